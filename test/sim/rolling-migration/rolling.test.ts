import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { readBugs } from '../mutants/bundled-bugs.ts';
import { drawPlan, withoutMigration } from './plan.ts';
import { reportOf } from './report.ts';
import { runMigration } from './run-migration.ts';

test("Kafka's voters alone keep all invariants under faults", () => {
  expect(reportOf(runMigration(withoutMigration(drawPlan(1))))).toBeNull();
});

test.each([2, 4])('a rolling migration keeps all invariants, and ends with the take-over (seed %i)', (seed) => {
  const world = runMigration(drawPlan(seed));
  expect(reportOf(world)).toBeNull();
  expect(world.counters.get('takeOver.complete')).toBe(1);
});

test('the same seed generates the same events of a migration', () => {
  const [one, other] = [runMigration(drawPlan(2)), runMigration(drawPlan(2))];
  expect(one.timeline.trace.hash()).toBe(other.timeline.trace.hash());
});

test('every planted bug of a migration applies to the current source', () => {
  for (const { path } of readBugs('rolling-migration'))
    expect(spawnSync('git', ['apply', '--check', path], { encoding: 'utf8' }).stderr, path).toBe('');
});
