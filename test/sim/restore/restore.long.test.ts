/** Brokers hold messages across a restore or a recovery. To repeat one seed, call `runRestore` with it. */
import { expect, test } from 'vitest';
import { type RunResult, runRestore } from './run-restore.ts';

const SEEDS = Array.from({ length: 200 }, (_, index) => index + 1);
const TIMEOUT_MS = 120_000;

test('loses no acknowledged message across a restore or a recovery, and elects all leaders', {
  timeout: TIMEOUT_MS,
}, () => {
  const results = SEEDS.map((seed) => runRestore(seed, false));
  expect(results.filter(({ violation }) => violation !== null)).toEqual([]);

  // The seeds reach the cases that matter.
  const share = (matches: (result: RunResult) => boolean): number => results.filter(matches).length / SEEDS.length;
  expect(share((result) => result.acknowledgedBefore > 0 && result.acknowledgedAfter > 0)).toBeGreaterThan(0.8);
  expect(share((result) => result.wasMovedAway)).toBeGreaterThan(0.05);
  expect(share((result) => result.hadUnknownBroker)).toBeGreaterThan(0.05);
  expect(share((result) => result.lostTail)).toBeGreaterThan(0.05);
  expect(share((result) => result.wasHeldBack)).toBeGreaterThan(0.05);
});

test('loses messages with the same seeds if the saved ISRs are trusted', { timeout: TIMEOUT_MS }, () => {
  const losses = SEEDS.map((seed) => runRestore(seed, true)).filter(
    ({ violation }) => violation?.kind === 'lost-message',
  );
  const recoveries = losses.filter(({ isRecovery }) => isRecovery).length;
  expect(losses.length).toBeGreaterThan(SEEDS.length / 4);
  expect(Math.min(recoveries, losses.length - recoveries)).toBeGreaterThan(SEEDS.length / 20);
});
