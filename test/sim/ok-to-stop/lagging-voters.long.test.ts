/** To repeat one seed, call `runLaggingVoters` with it. */
import { expect, test } from 'vitest';
import { runLaggingVoters, type StopRun } from './lagging-voters.ts';

const SEEDS = 16;

test('ok-to-stop counts only on voters that run and keep up, in every state of lag', async () => {
  const runs: StopRun[] = [];
  for (let seed = 1; seed <= SEEDS; seed++) runs.push(await runLaggingVoters(seed));
  expect(runs.filter(({ violation }) => violation !== null)).toEqual([]);

  // The seeds reach the cases that matter.
  const states = new Set(runs.flatMap((run) => run.states));
  expect(states).toEqual(new Set(['leader', 'in-step', 'lagging', 'behind', 'silent']));
  expect(new Set(runs.map(({ okToStop }) => okToStop))).toEqual(new Set([true, false]));
});
