import { expect, test } from 'vitest';
import { scenarioSchema } from '../scenario.ts';
import { World } from '../world/world.ts';
import { LegalState } from './node-laws.ts';

test('reports an oracle that throws as a violation of its invariant, with the error', () => {
  const { bench } = new World(scenarioSchema.parse({ profile: 'lite', seed: 1 }));
  const oracle = new LegalState();
  bench.guard(() => {
    throw new RangeError('the snapshot ends too early');
  }, oracle);
  const { id, law } = oracle;
  expect(bench.violation).toMatchObject({ oracle: id, law });
  expect(bench.violation?.message).toContain('the snapshot ends too early');
});
