/** Voters whose votes take about as long as the election timeout, as on an overloaded machine. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ElectionBackoff } from '../../../src/raft/elections/election-backoff.ts';
import { Cluster } from '../cluster.ts';
import { runSlowly } from '../slow-cluster.ts';

function started(seed: number): { readonly cluster: Cluster; readonly stalls: string[] } {
  const stalls: string[] = [];
  const cluster = new Cluster({
    voters: 3,
    seed,
    onEffect: (_, effect) => {
      if (effect.kind === 'standstill') stalls.push(effect.why);
    },
  });
  for (const id of cluster.nodes.keys()) cluster.start(id);
  return { cluster, stalls };
}

function epochOf(cluster: Cluster): number {
  return Math.max(...cluster.running.map((node) => node.up.status().epoch));
}

test('elects a leader within a few epochs when votes take longer than the election timeout', () => {
  fc.assert(
    fc.property(fc.integer({ min: 1, max: 1_000 }), (seed) => {
      const { cluster } = started(seed);
      const isLed = runSlowly(cluster, { messageMs: 70, writeMs: 150 }, 30_000);
      expect([isLed, epochOf(cluster)]).toEqual([true, expect.toSatisfy((epoch: number) => epoch <= 8)]);
    }),
    { numRuns: 50 },
  );
});

test('the controllers log the reason when no election can finish in time', () => {
  const { cluster, stalls } = started(1);
  const [leader] = runSlowly(cluster, { messageMs: 1, writeMs: 1 }, 1_000) ? cluster.leaders : [];
  if (leader === undefined) throw new Error('nobody leads');
  cluster.crash(leader.id);
  expect(runSlowly(cluster, { messageMs: 100, writeMs: 3_000 }, 60_000)).toBe(false);
  expect(new Set(stalls)).toEqual(new Set([expect.stringContaining('too slow for the timeouts')]));
});

test('doubles the election timeout after two failed elections, up to a limit, until there is a leader', () => {
  const backoff = new ElectionBackoff();
  const factors = [1, 2, 3, 4, 5, 6, 7, 100].map(() => {
    backoff.noteEpoch();
    return backoff.factor;
  });
  expect(factors).toEqual([1, 1, 2, 4, 8, 8, 8, 8]);
  backoff.noteLeader();
  expect(backoff.factor).toBe(1);
});

test('detects three lost elections within a minute', () => {
  const backoff = new ElectionBackoff();
  expect([0, 50_000, 70_000, 100_000, 200_000].map((nowMs) => backoff.noteLost(nowMs))).toEqual([
    false,
    false,
    false,
    true,
    false,
  ]);
});
