/**
 * Conflicts between topic configs that test/kafka/vectors does not cover: at creation, and in configs stored by an
 * earlier release.
 */

import { expect, test } from 'vitest';
import { isFailure } from '../../../src/base/error.ts';
import type { CreateTopicsReply } from '../../../src/schema/commands/commands.ts';
import { changeSettings, topic, worldOf } from '../requests.ts';
import type { World } from '../world.ts';

function created(world: World, settings: Readonly<Record<string, string>>): string {
  const configs = Object.entries(settings).map(([name, value]) => ({ name, value }));
  const { reply } = world.run({ kind: 'CreateTopics', topics: [topic('t', { configs })], validateOnly: false });
  const { result } = (reply as CreateTopicsReply).topics[0] ?? {};
  return result !== undefined && isFailure(result) ? `${result.code}: ${result.message}` : 'done';
}

const LAGS = { 'min.compaction.lag.ms': '10', 'max.compaction.lag.ms': '5' };
const REMOTE = { 'remote.storage.enable': 'true' };

test.each([
  [
    "rejects a minimum compaction lag above the maximum for Kafka's brokers",
    'kafka',
    false,
    LAGS,
    /^INVALID_CONFIG: min.compaction.lag.ms is 10, but must be at most max/,
  ],
  [
    'rejects a minimum compaction lag above the maximum for native brokers',
    'native',
    false,
    LAGS,
    /^INVALID_CONFIG: min.compaction.lag.ms is 10/,
  ],
  [
    "rejects tiered storage if Kafka's brokers lack it",
    'kafka',
    false,
    REMOTE,
    /^INVALID_CONFIG: .*set defaults.remoteStorageEnable/,
  ],
  ["accepts tiered storage if Kafka's brokers have it", 'kafka', true, REMOTE, /^done$/],
  ['always accepts tiered storage for native brokers', 'native', false, REMOTE, /^done$/],
  [
    'rejects tiered storage together with compaction',
    'kafka',
    true,
    { ...REMOTE, 'cleanup.policy': 'compact' },
    /^INVALID_CONFIG: .*cannot be compacted/,
  ],
] as const)('topic creation %s', (_name, kind, hasTiers, settings, expected) => {
  expect(created(worldOf(kind, { remoteStorageEnable: hasTiers }), settings)).toMatch(expected);
});

test('if the brokers lack tiered storage, a topic must turn it off before other changes are accepted', () => {
  const world = worldOf('kafka', { remoteStorageEnable: false });
  created(world, {});
  const [name, value] = ['remote.storage.enable', 'true'];
  world.write([{ kind: 'Config', resourceType: 'TOPIC', resourceName: 't', name, value }]);
  const set = (settings: Readonly<Record<string, string>>): string | null =>
    changeSettings(world, { resourceType: 'TOPIC', resourceName: 't' }, settings)?.message ?? null;
  expect(set({ 'max.message.bytes': '100' })).toMatch(/cannot have remote.storage.enable=true/);
  expect(set({ 'remote.storage.enable': 'false' })).toMatch(/set remote.log.delete.on.disable=true/);
  expect(set({ 'remote.storage.enable': 'false', 'remote.log.delete.on.disable': 'true' })).toBeNull();
  expect(set({ 'max.message.bytes': '100' })).toBeNull();
});
