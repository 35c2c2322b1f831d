import { expect, test } from 'vitest';
import { Violation } from '../oracles/oracle.ts';
import { SEPARATE_WORLDS, type SeparateWorld } from '../separate-worlds.ts';
import { keepOnly, shrinkPlan } from './shrink-plan.ts';

/** Of nine faults, 2 and 7 together break T1. Fault 2 alone breaks another invariant. Seed 0 has no faults. */
const toyWorld: SeparateWorld = async (seed, keep) => {
  const faults = Array.from({ length: 9 * seed }, (_, id) => id).filter((id) => keep({ id }));
  const violation = faults.includes(2) ? new Violation(faults.includes(7) ? 'T1' : 'T2', '', '') : null;
  return { world: {} as never, violation, report: null };
};

test('keeps only the parts that break the same invariant', async () => {
  expect(await shrinkPlan(toyWorld, 1, () => true)).toMatchObject({ kept: [2, 7] });
});

test('stops shrinking when the time is up', async () => {
  expect((await shrinkPlan(toyWorld, 1, () => false))?.kept).toHaveLength(9);
});

test('has nothing to shrink in a seed that passes', async () => {
  expect(await shrinkPlan(toyWorld, 0, () => true)).toBeNull();
});

test('a plan without its parts runs without their faults', async () => {
  const [whole, bare] = await Promise.all([null, []].map((kept) => SEPARATE_WORLDS.formation(3, keepOnly(kept), null)));
  expect([whole, bare].map((run) => run?.world.counters.get('emptied.none'))).toEqual([0, 1]);
});
