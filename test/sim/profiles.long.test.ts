/** The first seeds of the profile `narrow`. `npm run test:long` runs the other profiles through `main.ts`. */
import { expect, test } from 'vitest';
import { Counters } from './counters.ts';
import { generate } from './generate/generate.ts';
import { formatFailure } from './report.ts';
import { run } from './run.ts';

const SEEDS = 4;

test('makes progress over links that stay narrow', () => {
  const counters = new Counters();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const outcome = run(generate('narrow', seed));
    const replay = `npm run sim -- --profile narrow --replay ${seed}`;
    expect(outcome.violation === null ? null : formatFailure(outcome, replay)).toBeNull();
    counters.merge(outcome.world.counters);
  }
  const cases = ['fault.permanentlyNarrowLink', 'fault.crash', 'mark.raft: response arrives slowly'];
  expect(cases.filter((name) => counters.get(name) === 0)).toEqual([]);
});
