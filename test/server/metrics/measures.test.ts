import { expect, test } from 'vitest';
import { Measures } from '../../../src/server/metrics/measures.ts';

test('counts only a different leader as a change, and measures the time without a leader', () => {
  let now = 0;
  const measures = new Measures({ monotonicMs: () => now, wallMs: () => now });
  const role = (atMs: number, to: string, leaderId: number | null): void => {
    now = atMs;
    measures.logged('role-changed', { to, leaderId });
  };
  role(10, 'follower', 2);
  role(100, 'prospective', null);
  role(110, 'follower', 2);
  role(200, 'prospective', null);
  role(220, 'candidate', null);
  role(240, 'leader', 1);
  expect([measures.leaderChanges, measures.elections]).toEqual([2, 1]);
  expect([measures.leaderless.count, measures.leaderless.sumSeconds]).toEqual([3, 0.06]);
});

test('counts logged events', () => {
  const measures = new Measures({ monotonicMs: () => 0, wallMs: () => 0 });
  measures.logged('broker-fenced', { brokerId: 1 });
  measures.logged('unclean-elections', { partitions: 3 });
  measures.logged('snapshot-failed', {});
  measures.logged('states-differ', {});
  expect(measures).toMatchObject({ brokerFencings: 1, uncleanElections: 3, snapshotFailures: 1, statesDiffer: true });
  measures.logged('states-agree-again', {});
  expect(measures.statesDiffer).toBe(false);
});
