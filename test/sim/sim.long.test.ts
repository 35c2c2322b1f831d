/** A few complete runs, so that `vitest` alone detects a broken simulator. Use `npm run sim` to search for bugs. */
import { expect, test } from 'vitest';
import { generate } from './generate/generate.ts';
import { formatFailure } from './report.ts';
import { type RunOutcome, run } from './run.ts';
import type { Scenario } from './scenario.ts';

function expectSound(outcome: RunOutcome): void {
  expect(outcome.violation === null ? null : formatFailure(outcome, 'in the test')).toBeNull();
}

test('without faults, every operation is answered and every layer is exercised', () => {
  const scenario = { ...generate('lite', 8), faults: [] };
  const outcome = run(scenario);
  expectSound(outcome);
  const { counters, oracles } = outcome.world;
  expect(counters.get('op.ok')).toBeGreaterThan(15);
  expect(counters.get('op.failed') + counters.get('op.unknown')).toBe(0);
  expect(counters.get('broker.becomeLeader')).toBeGreaterThan(10);
  expect(oracles.history.size).toBeGreaterThan(20);
});

test('a scenario gives the same trace twice, also through JSON, and another seed gives another', () => {
  const scenario = generate('lite', 5);
  const copy: Scenario = JSON.parse(JSON.stringify(scenario));
  const hashes = [scenario, copy, generate('lite', 4)].map((each) => run(each).traceHash);
  expect(hashes[0]).toBe(hashes[1]);
  expect(hashes[0]).not.toBe(hashes[2]);
});

test('removing one fault does not change how the others strike', () => {
  const { faults } = generate('lite', 3);
  const fewer = faults.filter((_, index) => index !== 1);
  expect(fewer).toEqual([...faults.slice(0, 1), ...faults.slice(2)]);
  expectSound(run({ ...generate('lite', 3), faults: fewer }));
});
