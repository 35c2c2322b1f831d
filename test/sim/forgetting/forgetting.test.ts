import { expect, test } from 'vitest';
import { drawPlan } from './plan.ts';
import { runForgetting } from './run-forgetting.ts';

test('a cluster whose disks forget mends itself or says no', () => {
  // In seed 200 a broker, and in seed 976 a voter, meets the second leader of an epoch.
  for (const seed of [1, 2, 5, 200, 976]) expect(runForgetting(drawPlan(seed)).violation, `seed ${seed}`).toBeNull();
});
