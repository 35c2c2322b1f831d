/** To repeat one seed: `npm run sim -- --profile rolling-migration --seed 4711 --trace`. */
import { expect, test } from 'vitest';
import { Counters } from '../counters.ts';
import { SEPARATE_COVERAGE } from '../coverage/separate-coverage.ts';
import { drawPlan, withoutMigration } from './plan.ts';
import { reportOf } from './report.ts';
import { runMigration } from './run-migration.ts';

const COVERAGE = SEPARATE_COVERAGE['rolling-migration'];

function seeds(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}

test("Kafka's voters alone keep all invariants under faults", () => {
  expect(seeds(30).flatMap((seed) => reportOf(runMigration(withoutMigration(drawPlan(seed)))) ?? [])).toEqual([]);
});

test('rolling migrations keep all invariants, and reach the rare states', () => {
  const counters = new Counters();
  for (const seed of seeds(COVERAGE.seeds)) {
    const world = runMigration(drawPlan(seed));
    expect(reportOf(world)).toBeNull();
    counters.merge(world.counters);
  }
  for (const [name, min] of Object.entries(COVERAGE.counts))
    expect(counters.get(name), name).toBeGreaterThanOrEqual(min);
});
