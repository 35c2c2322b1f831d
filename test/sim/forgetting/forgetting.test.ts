import { expect, test } from 'vitest';
import { drawPlan } from './plan.ts';
import { runForgetting } from './run-forgetting.ts';

test('a cluster whose disks forget mends itself or says no', () => {
  for (const seed of [1, 2, 3, 4, 5, 6]) expect(runForgetting(drawPlan(seed)).violation, `seed ${seed}`).toBeNull();
});
