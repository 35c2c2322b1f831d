import { expect, test } from 'vitest';
import { generate } from '../generate/generate.ts';
import { run } from '../run.ts';
import type { Scenario } from '../scenario.ts';
import { COMMAND_COVERAGE } from './command-coverage.ts';

/** From this many scenarios, choose those with the most operations that have not run yet. */
const SEEDS = 300;
const MAX_RUNS = 40;

/** The properties of a scenario that decide which commands are sent. */
function workOf({ config, ops }: Scenario): string[] {
  const ofBrokers = config.errands && config.secondDirectories ? ['errands'] : [];
  return [
    ...ofBrokers,
    ...ops.map((op) => {
      if (op.kind === 'ask') return op.about;
      if (op.kind === 'token') return op.what;
      return op.kind === 'alterOtherSetting' && op.operation === 'REPLACE' ? op.operation : op.kind;
    }),
  ];
}

test('every command is sent by some workload', () => {
  const missing = new Set(COMMAND_COVERAGE.map(({ name }) => name));
  const tried = new Map<string, number>();
  const drawn = Array.from({ length: SEEDS }, (_, seed) => {
    const scenario = generate('lite', seed + 1);
    return { scenario, work: [...new Set(workOf(scenario))] };
  });
  /** Higher for operations that have run rarely or never. */
  const worthOf = (work: readonly string[]): number =>
    work.reduce((sum, each) => sum + 10 ** -(tried.get(each) ?? 0), 0);
  for (let runs = 0; runs < MAX_RUNS && missing.size > 0; runs++) {
    const best = drawn.reduce((a, b) => (worthOf(b.work) > worthOf(a.work) ? b : a));
    for (const each of best.work) tried.set(each, (tried.get(each) ?? 0) + 1);
    const { counters } = run(best.scenario).world;
    for (const name of missing) if (counters.get(name) > 0) missing.delete(name);
  }
  expect([...missing]).toEqual([]);
});
