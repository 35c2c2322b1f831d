/** The losses that one feature level or one config shows by itself. */
import { expect, test } from 'vitest';
import { KEEP_DELETED_TOPICS, MAX_KEPT_TOPICS } from '../../../src/base/settings/kept-topics.ts';
import { featureLosses } from '../../../src/controller/losses/feature-losses.ts';
import { keepingLoss } from '../../../src/controller/losses/keeping-loss.ts';
import { endsTiering } from '../../../src/controller/losses/tiering-loss.ts';
import { activeWorld, World } from '../world.ts';

test.each([
  ['metadata.version', 23, 20, 'UNSAFE_DOWNGRADE', ['metadata that the lower level cannot hold is deleted']],
  ['metadata.version', 22, 21, 'SAFE_DOWNGRADE', []],
  ['metadata.version', 23, 23, 'UNSAFE_DOWNGRADE', []],
  ['quorate.version', 1, 1, 'UPGRADE', []],
  ['custom.version', 20, 23, 'UPGRADE', []],
] as const)('a change of %s from %i to %i by %s loses %j', (feature, level, maxVersionLevel, upgradeType, losses) => {
  const { state } = new World();
  state.apply({ kind: 'FeatureLevel', name: feature, level }, 0);
  expect(featureLosses(state.features, { feature, maxVersionLevel, upgradeType })).toMatchObject(
    losses.map((text) => ({ text: expect.stringContaining(text) })),
  );
});

test('the preview of an impossible upgrade fails as the upgrade does', () => {
  const world = activeWorld();
  const updates = [{ feature: 'metadata.version', maxVersionLevel: 999, upgradeType: 'UPGRADE' }] as const;
  const change = { kind: 'UpdateFeatures', updates, validateOnly: false } as const;
  const { outcome } = world.run({ kind: 'PreviewChange', change });
  expect(outcome.kind).toBe('failed');
  expect(outcome).toEqual(world.run(change).outcome);
});

test.each([KEEP_DELETED_TOPICS, MAX_KEPT_TOPICS])('%s loses topics only if it is lowered for all brokers', (name) => {
  const write = { resourceType: 'BROKER', resourceName: '', name, before: '5000', value: '4999' } as const;
  expect(keepingLoss(write)).toContain('cannot be restored');
  expect(keepingLoss({ ...write, value: '5000' })).toBeNull();
  expect(keepingLoss({ ...write, resourceName: '1' })).toBeNull();
  expect(keepingLoss({ ...write, resourceType: 'GROUP' })).toBeNull();
});

test('tiered storage ends only if its own switch is turned off for a topic', () => {
  const name = 'remote.storage.enable';
  const write = { resourceType: 'TOPIC', resourceName: 'orders', name, before: 'true', value: 'false' } as const;
  expect(endsTiering(write)).toBe(true);
  expect(endsTiering({ ...write, value: ' TRUE' })).toBe(false);
  expect(endsTiering({ ...write, name: 'preallocate' })).toBe(false);
  expect(endsTiering({ ...write, resourceType: 'BROKER' })).toBe(false);
});
