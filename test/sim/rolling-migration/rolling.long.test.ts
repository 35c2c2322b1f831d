/** To repeat one seed: `npm run sim -- --profile rolling-migration --seed 4711 --trace`. */
import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { drawPlan, withoutMigration } from './plan.ts';
import { reportOf } from './report.ts';
import { runMigration } from './run-migration.ts';

/** For all seeds together. Otherwise the runs test less than they seem to. */
const MIN_COVERAGE: Readonly<Record<string, number>> = {
  'takeOver.complete': 120,
  'takeOver.underFaults': 45,
  'conversion.powerLost': 4,
  'conversion.ofLeftOver': 20,
  'standIn.vote': 100,
  'standIn.truncation': 3,
  'standIn.snapshotInstalled': 5,
  'handBack.standIn': 10,
  'handBack.sealed': 3,
  'kafka.leftOver': 10,
  'kafka.quorumLost': 4,
  'kafka.commitAfterTakeOver': 1,
  'crash.at.vote': 10,
  'crash.at.snapshot': 3,
};

function seeds(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

test("Kafka's voters alone keep all invariants under faults", () => {
  expect(seeds(30).flatMap((seed) => reportOf(runMigration(withoutMigration(drawPlan(seed)))) ?? [])).toEqual([]);
});

test('rolling migrations keep all invariants, and reach the rare states', () => {
  const counters = new Counters();
  for (const seed of seeds(120)) {
    const world = runMigration(drawPlan(seed));
    expect(reportOf(world)).toBeNull();
    counters.merge(world.counters);
  }
  for (const [name, min] of Object.entries(MIN_COVERAGE)) expect(counters.get(name), name).toBeGreaterThanOrEqual(min);
});
