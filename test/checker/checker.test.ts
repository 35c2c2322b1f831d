import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { ProcessEnd } from '../../src/checker/cluster/checked-process.ts';
import { check, type Enough } from '../../src/checker/history/checker.ts';
import type { History } from '../../src/checker/history/history.ts';
import { INVARIANTS, type Invariant } from '../../src/checker/history/invariants.ts';
import { BREAKAGES } from './breakages.ts';
import { goodHistory } from './history-arbitrary.ts';

const ENOUGH: Enough = {
  faults: 1,
  faultsByKind: { kill: 1 },
  acked: 1,
  ackedUnderFaults: 1,
  topicsAckedUnderFaults: 1,
  keysReadUnderFaults: 0,
  consumers: 3,
  partitionsThatMoved: 0,
};

function brokenInvariants(history: History, enough = ENOUGH): ReadonlySet<Invariant> {
  return new Set(check(history, enough).map(({ invariant }) => invariant));
}

async function aGoodHistory(seed = 1): Promise<History> {
  const [history] = await fc.sample(goodHistory, { numRuns: 1, seed });
  if (history === undefined) throw new Error('no history');
  return history;
}

test('finds no violation in valid histories', async () => {
  await fc.assert(
    fc.property(goodHistory, (history) => {
      expect(check(history, ENOUGH)).toEqual([]);
    }),
    { numRuns: 500 },
  );
});

for (const [invariant, name, apply] of BREAKAGES) {
  test(`reports a violation of '${invariant}' for ${name}`, async () => {
    let broken = 0;
    await fc.assert(
      fc.property(goodHistory, fc.nat(), (history, at) => {
        const bad = apply(history, at);
        if (bad === undefined) return;
        broken++;
        expect(brokenInvariants(bad)).toContain(invariant);
      }),
    );
    // A breakage that never applies tests nothing.
    expect(broken).toBeGreaterThan(20);
  });
}

test('every violation comes with evidence that names what is affected', async () => {
  const lost = BREAKAGES.find(([invariant]) => invariant === 'acked message kept');
  const bad = lost?.[2](await aGoodHistory(), 0);
  const [violation] =
    bad === undefined ? [] : check(bad, ENOUGH).filter(({ invariant }) => invariant === 'acked message kept');
  expect(violation?.evidence).toMatch(
    /message \d+ of p\d to t\/\d, sent at .* acknowledged .* offset \d+ in epoch \d+/,
  );
});

test('reports a few of a thousand equal violations, and counts the rest', async () => {
  const history = await aGoodHistory();
  const creations = Array.from({ length: 1000 }, (_, i) => ({
    name: `gone-${i}`,
    partitions: 1,
    replicationFactor: 1,
    calledMs: 0,
    endedMs: 1,
    outcome: 'acked' as const,
    code: '',
  }));
  const reported = check({ ...history, creations: [...history.creations, ...creations] }, ENOUGH);
  expect(reported.length).toBeLessThan(20);
  expect(reported.at(-1)?.evidence).toBe('and 992 more of this kind');
});

test('allows the loss of a message that only the leader has acknowledged', async () => {
  await fc.assert(
    fc.property(goodHistory, (history) => {
      const kept = new Set(history.readings.flatMap(({ ids }) => ids));
      const lost = history.attempts.filter(({ acks, firstId }) => acks === 'leader' && !kept.has(firstId));
      fc.pre(lost.length > 0);
      expect(check(history, ENOUGH)).toEqual([]);
      // If the whole ISR had the message, the same loss violates the invariant.
      const attempts = history.attempts.map((a) => (a === lost[0] ? { ...a, acks: 'all' as const } : a));
      expect(brokenInvariants({ ...history, attempts })).toContain('acked message kept');
    }),
  );
});

test('reports a process that exited by itself, unless its reason is allowed', async () => {
  const end: ProcessEnd = {
    process: 'controller-1',
    atMs: 5,
    code: 1,
    signal: null,
    cause: 'by itself',
    excused: false,
    lastWords: 'invariant 3',
  };
  expect(brokenInvariants({ ...(await aGoodHistory()), ends: [end] })).toEqual(new Set(['processes stay up']));
  expect(brokenInvariants({ ...(await aGoodHistory()), ends: [{ ...end, excused: true }] })).toEqual(new Set());
});

test('reports anything that did not recover after the faults', async () => {
  const stuck = [{ what: 'full ISRs', state: 't/0: leader -1' }];
  expect(brokenInvariants({ ...(await aGoodHistory()), stuck })).toEqual(new Set(['progress after faults']));
});

test('gives no verdict if a message id was sent twice', async () => {
  const history = await aGoodHistory();
  const [first] = history.attempts;
  if (first === undefined) throw new Error('no attempt');
  expect(() => check({ ...history, attempts: [...history.attempts, first] }, ENOUGH)).toThrow('was sent twice');
});

describe('void runs', () => {
  const empty: History = {
    attempts: [],
    readings: [],
    operations: [],
    creations: [],
    topics: [],
    faults: [],
    ends: [],
    stuck: [],
  };

  test('a run in which nothing happened misses every minimum', () => {
    const enough = { ...ENOUGH, partitionsThatMoved: 1, keysReadUnderFaults: 1 };
    expect(check(empty, enough).map(({ invariant }) => invariant)).toEqual(new Array(9).fill('run not void'));
  });

  test('a run is void if it misses any one minimum', async () => {
    const history = await aGoodHistory();
    const minima: readonly Partial<Enough>[] = [
      { faults: 2 },
      { faultsByKind: { pause: 1 } },
      { acked: 10_000 },
      { ackedUnderFaults: 10_000 },
      { topicsAckedUnderFaults: 10_000 },
      { keysReadUnderFaults: 1 },
      { consumers: 4 },
      { partitionsThatMoved: 3 },
    ];
    for (const more of minima) {
      expect(brokenInvariants(history, { ...ENOUGH, ...more }), JSON.stringify(more)).toEqual(
        new Set(['run not void']),
      );
    }
  });

  test('a run is void if messages were acknowledged only before and after the faults', async () => {
    const history = await aGoodHistory();
    const faults = [{ kind: 'kill', detail: 'broker 1', startedMs: 0, endedMs: 1 }];
    expect(brokenInvariants({ ...history, faults })).toEqual(new Set(['run not void']));
  });
});

test('every invariant is violated by some test', () => {
  const broken = new Set<string>([
    ...BREAKAGES.map(([invariant]) => invariant),
    ...['processes stay up', 'progress after faults', 'run not void'],
    // See check-keys.test.ts.
    'linearizable keys',
  ]);
  expect(Object.keys(INVARIANTS).filter((invariant) => !broken.has(invariant))).toEqual([]);
});
