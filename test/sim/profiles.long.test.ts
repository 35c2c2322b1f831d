/** The first seeds of the profiles that have one subject. For more, use `npm run sim -- --profile NAME`. */
import { expect, test } from 'vitest';
import { Counters } from './counters.ts';
import { generate } from './generate/generate.ts';
import { formatFailure } from './report.ts';
import { run } from './run.ts';
import type { Profile } from './scenario.ts';
import { BOUNDARIES } from './world/kafka-boundaries.ts';

const TIMEOUT_MS = 120_000;

/** Runs the seeds, and checks that each of the `cases` was counted. */
function expectSound(profile: Profile, seeds: number, cases: readonly string[]): void {
  const counters = new Counters();
  for (let seed = 1; seed <= seeds; seed++) {
    const outcome = run(generate(profile, seed));
    const replay = `npm run sim -- --profile ${profile} --replay ${seed}`;
    expect(outcome.violation === null ? null : formatFailure(outcome, replay)).toBeNull();
    counters.merge(outcome.world.counters);
  }
  expect(cases.filter((name) => counters.get(name) === 0)).toEqual([]);
}

test('fences a broker before its session ends only on evidence of a crash', { timeout: TIMEOUT_MS }, () => {
  expectSound('evidence', 10, ['mark.controller: crashed broker fenced', 'listener.firewall', 'listener.reset']);
});

test('serves a Kafka broker at each boundary of the log, and through large snapshots', { timeout: TIMEOUT_MS }, () => {
  expectSound('kafka', 6, [
    ...BOUNDARIES.flatMap((boundary) => [`kafka.before.${boundary}`, `kafka.at.${boundary}`]),
    'kafka.transfer.partial',
    'kafka.transfer.newLeader',
    'kafka.transfer.finished.newerSnapshot',
    'kafka.transfer.abandoned.newerSnapshot',
  ]);
});

test('moves replicas safely, ends every job, and leaves no throttle behind', { timeout: TIMEOUT_MS }, () => {
  expectSound('moves', 8, [
    ...['StartMoveJob', 'CancelMoveJob', 'RecommissionBroker'].map((kind) => `command.${kind}`),
    ...['DescribeMoveJobs', 'DescribeStopImpact'].map((kind) => `command.${kind}`),
    'mark.controller: healing starts a job',
    'mark.controller: move left as a reassignment',
  ]);
});

test('makes progress over links that stay narrow', { timeout: TIMEOUT_MS }, () => {
  expectSound('narrow', 4, ['fault.permanentlyNarrowLink', 'fault.crash', 'mark.raft: response arrives slowly']);
});
