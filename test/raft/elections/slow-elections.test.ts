/** Voters whose messages or flushes take longer than the timeouts, as on an overloaded machine. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { ElectionBackoff } from '../../../src/raft/elections/election-backoff.ts';
import { Cluster, type Message, type TestNode } from '../cluster.ts';
import { SlowCluster, type Slowness } from '../slow-cluster.ts';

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

const FAST: Slowness = { messageMs: () => 1, flushMs: () => 1 };

function between(cluster: Cluster, minMs: number, maxMs: number): () => number {
  return () => minMs + cluster.random.nextInt(maxMs - minMs);
}

function elect(slow: SlowCluster, withinMs: number): TestNode {
  slow.run(withinMs, () => slow.leader !== undefined);
  return must(slow.leader, `a leader within ${withinMs} ms`);
}

/** Commits records one after the other, without an election. */
function expectKept(cluster: Cluster, slow: SlowCluster, leader: TestNode, records: number): void {
  const epoch = epochOf(cluster);
  for (let i = 0; i < records; i++) {
    expect(cluster.append(leader, 'record').kind).toBe('appended');
    expect(slow.run(30_000, () => leader.up.status().highWatermark === leader.logEnd)).toBe(true);
  }
  expect(epochOf(cluster)).toBe(epoch);
}

async function forSeeds(check: (cluster: Cluster) => void): Promise<void> {
  await fc.assert(
    fc.property(fc.integer({ min: 1, max: 1_000 }), (seed) => check(started(seed).cluster)),
    { numRuns: 20 },
  );
}

test('elects a leader within a few epochs when votes take longer than the election timeout', async () => {
  await forSeeds((cluster) => {
    elect(new SlowCluster(cluster, { messageMs: () => 70, flushMs: () => 150 }), 30_000);
    expect(epochOf(cluster)).toBeLessThanOrEqual(8);
  });
});

test('elects a leader and keeps it when every flush takes 5 to 9 s', async () => {
  await forSeeds((cluster) => {
    const slow = new SlowCluster(cluster, { ...FAST, flushMs: between(cluster, 5_000, 9_000) });
    expectKept(cluster, slow, elect(slow, 60_000), 2);
  });
});

test('elects a leader when one of two remaining voters has a slow disk', async () => {
  await forSeeds((cluster) => {
    const slow = new SlowCluster(cluster, FAST);
    cluster.crash(elect(slow, 2_000).id);
    slow.slowness = { ...FAST, flushMs: (node) => (node === cluster.running[0] ? 7_000 : 1) };
    expectKept(cluster, slow, elect(slow, 60_000), 1);
  });
});

test('keeps its leader when all flushes become slow, and gives it up when they hang', () => {
  const { cluster } = started(1);
  const slow = new SlowCluster(cluster, FAST);
  const leader = elect(slow, 2_000);
  slow.slowness = { ...FAST, flushMs: between(cluster, 5_000, 9_000) };
  expectKept(cluster, slow, leader, 5);
  expect(cluster.running.map((node) => node.up.status().timeoutFactor)).toEqual([1, 1, 1]);
  slow.slowness = { ...FAST, flushMs: () => 1e9 };
  cluster.append(leader, 'record');
  expect(slow.run(45_000, () => slow.leader === undefined)).toBe(true);
});

test.each([300, 3_000])('elects a leader and keeps it when messages take up to %i ms', async (longestMs) => {
  await forSeeds((cluster) => {
    const slow = new SlowCluster(cluster, { ...FAST, messageMs: between(cluster, longestMs / 3, longestMs) });
    expectKept(cluster, slow, elect(slow, 60 * longestMs), 20);
  });
});

test('fails over in the usual time once the machines are fast again', () => {
  const { cluster } = started(1);
  const slow = new SlowCluster(cluster, { ...FAST, messageMs: () => 500 });
  const leader = elect(slow, 30_000);
  slow.slowness = FAST;
  slow.run(95_000);
  cluster.crash(leader.id);
  expect(elect(slow, 500)).not.toBe(leader);
});

test('the controllers log the reason when they keep losing elections', () => {
  const { cluster, stalls } = started(1);
  const slow = new SlowCluster(cluster, FAST);
  cluster.crash(elect(slow, 2_000).id);
  const isVote = ({ body }: Message): boolean =>
    'request' in body && body.request.kind === 'Vote' && !body.request.preVote;
  slow.slowness = { ...FAST, messageMs: (message) => (isVote(message) ? 1e9 : 1) };
  expect(slow.run(20_000, () => slow.leader !== undefined)).toBe(false);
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

test.each([30, 60, 100])('a fail-over needs only one epoch if a round trip takes %i ms', async (roundTripMs) => {
  await forSeeds((cluster) => {
    const slow = new SlowCluster(cluster, { messageMs: () => roundTripMs / 2, flushMs: () => 1 });
    const former = elect(slow, 10_000);
    slow.run(1_000);
    const epoch = epochOf(cluster);
    cluster.crash(former.id);
    for (const node of cluster.running) cluster.step(node, { kind: 'connectionLost', to: former.id });
    elect(slow, 10_000);
    expect(epochOf(cluster)).toBe(epoch + 1);
  });
});
