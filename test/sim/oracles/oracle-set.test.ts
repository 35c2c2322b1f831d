import { expect, test } from 'vitest';
import { scenarioSchema } from '../scenario.ts';
import { World } from '../world/world.ts';
import { LegalState } from './node-invariants.ts';

test('reports an oracle that throws as a violation of its invariant, with the error', () => {
  const { oracles } = new World(scenarioSchema.parse({ profile: 'lite', seed: 1 }));
  const oracle = new LegalState();
  oracles.guard(() => {
    throw new RangeError('the snapshot ends too early');
  }, oracle);
  const { id, invariant: check } = oracle;
  expect(oracles.violation).toMatchObject({ oracle: id, invariant: check });
  expect(oracles.violation?.message).toContain('the snapshot ends too early');
});
