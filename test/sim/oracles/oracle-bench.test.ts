import { expect, test } from 'vitest';
import { scenarioSchema } from '../scenario.ts';
import { World } from '../world/world.ts';
import { LegalState } from './node-laws.ts';

test('an oracle that stumbles over what it is shown: reported as its law, with what it stumbled over', () => {
  const { bench } = new World(scenarioSchema.parse({ profile: 'lite', seed: 1 }));
  const oracle = new LegalState();
  bench.guard(() => {
    throw new RangeError('the snapshot ends too early');
  }, oracle);
  const { id, law } = oracle;
  expect(bench.violation).toMatchObject({ oracle: id, law });
  expect(bench.violation?.message).toContain('the snapshot ends too early');
});
