import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { DirectoryMove } from '../../src/planner/disk-draft.ts';
import type { Steps } from '../../src/planner/draft.ts';
import { directoryObstacle, planDiskRelief, planEmptying, planEvenDisks } from '../../src/planner/plan-disks.ts';
import { BrokerDisks, type TestDisk } from '../fixtures/broker-disks.ts';
import { directory, GIB } from '../fixtures/disks.ts';

const RESERVE = 10;
const RUNS = { numRuns: 400 };

function atOnce<T>(steps: Steps<T>): T {
  for (;;) {
    const next = steps.next();
    if (next.done === true) return next.value;
  }
}

const even = (broker: BrokerDisks, isSettling = false) =>
  atOnce(planEvenDisks(broker.report(), { reservePercent: RESERVE, isSettling }));

/** The old logs are not deleted yet. */
function carryOut(broker: BrokerDisks, moves: readonly DirectoryMove[]): void {
  for (const { name, fromPath, toPath } of moves) {
    expect(broker.places[name]).toBe(fromPath);
    expect(broker.order(name, toPath)).toBeNull();
  }
  expect(broker.futures.size).toBe(moves.length);
  broker.copy(Number.POSITIVE_INFINITY);
}

function percentOf(broker: BrokerDisks, path: string): number {
  return (100 * broker.usedOf(path)) / (broker.disk(path).size ?? 100);
}

function expectTargetsAtMost(percent: number, broker: BrokerDisks, moves: readonly DirectoryMove[]): void {
  for (const { toPath } of moves) expect(percentOf(broker, toPath)).toBeLessThanOrEqual(percent);
}

function sized(prefix: string, ...sizes: readonly number[]): Record<string, number> {
  return Object.fromEntries(sizes.map((gib, partition) => [`${prefix}-${partition}`, gib]));
}

const anyDisk = fc.record({
  size: fc.constantFrom(100, 100, 250, 1000),
  other: fc.constantFrom(0, 0, 1, 30),
  sizes: fc.array(fc.oneof(fc.nat(6), fc.nat(90)), { maxLength: 30, size: 'max' }),
  isCordoned: fc.constantFrom(false, false, false, true),
});

/** No two disks have the same size, so none are taken for one. */
const anyDisks = fc.array(anyDisk, { minLength: 1, maxLength: 5 }).map((disks) =>
  disks.map(({ size, other, sizes, isCordoned }, at): TestDisk => {
    let used = other;
    const fitting: number[] = [];
    for (const gib of sizes) {
      if (used + gib > size) continue;
      used += gib;
      fitting.push(gib);
    }
    return { path: `/d${at}`, size: size + at, other, isCordoned, replicas: sized(`t${at}`, ...fitting) };
  }),
);

async function forAnyBroker(check: (broker: BrokerDisks) => void): Promise<void> {
  await fc.assert(
    fc.property(anyDisks, (disks) => check(new BrokerDisks(1, disks))),
    RUNS,
  );
}

describe('evening out', () => {
  test('spreads a disk at 93 percent over the empty ones', () => {
    const full = { path: '/a', replicas: sized('t', ...Array<number>(31).fill(3)) };
    const broker = new BrokerDisks(1, [full, { path: '/b' }, { path: '/c' }]);
    carryOut(broker, even(broker).moves);
    broker.deleteOldLogs();
    expect(['/a', '/b', '/c'].map((path) => broker.usedOf(path)).sort()).toEqual([30, 30, 33]);
  });

  test('leaves disks alone that differ by at most ten percent, unless one is nearly full', () => {
    const brokerWith = (other: number): BrokerDisks =>
      new BrokerDisks(1, [
        { path: '/a', other, replicas: sized('t', 3, 3, 3) },
        { path: '/b', other },
      ]);
    expect(even(brokerWith(50)).moves).toEqual([]);
    expect(even(brokerWith(83)).moves).toHaveLength(1);
  });

  test('moves nothing between directories that share a disk', () => {
    const directories = [directory(20, { path: '/a', bytes: 80 * GIB }), directory(20, { path: '/b' })];
    const replicas = new Map([0, 1].map((at) => [`t-${at}`, { bytes: 40 * GIB, directory: 0 }]));
    const options = { reservePercent: RESERVE, isSettling: false };
    expect(atOnce(planEvenDisks({ brokerId: 1, directories, replicas }, options)).moves).toEqual([]);
  });

  test('overfills no disk, also before the old logs are deleted, and makes the fullest one no fuller', async () => {
    await forAnyBroker((broker) => {
      const fullest = (): number => Math.max(...broker.disks.map(({ path }) => percentOf(broker, path)));
      const before = fullest();
      const { moves } = even(broker);
      carryOut(broker, moves);
      expectTargetsAtMost(100 - RESERVE, broker, moves);
      broker.deleteOldLogs();
      expect(fullest()).toBeLessThanOrEqual(before);
    });
  });

  test('leaves nothing for a second plan, before and after the old logs are deleted', async () => {
    let checked = 0;
    await forAnyBroker((broker) => {
      const { moves, lacksSpace } = even(broker);
      if (lacksSpace) return;
      checked += Number(moves.length > 0);
      carryOut(broker, moves);
      expect(even(broker, true).moves).toEqual([]);
      broker.deleteOldLogs();
      expect(even(broker).moves).toEqual([]);
    });
    expect(checked).toBeGreaterThan(RUNS.numRuns / 4);
  });
});

describe('a relief', () => {
  test('takes the smallest replica that is enough', () => {
    const broker = new BrokerDisks(1, [{ path: '/a', replicas: sized('t', 50, 30, 9, 4) }, { path: '/b' }]);
    expect(atOnce(planDiskRelief(broker.report(), RESERVE))).toMatchObject([{ name: 't-2', toPath: '/b' }]);
  });

  test('moves only from nearly full disks, and leaves its targets so empty that nothing moves back', async () => {
    await forAnyBroker((broker) => {
      const moves = atOnce(planDiskRelief(broker.report(), RESERVE));
      for (const { fromPath } of moves) expect(percentOf(broker, fromPath)).toBeGreaterThan(100 - RESERVE);
      carryOut(broker, moves);
      expectTargetsAtMost(80, broker, moves);
      broker.deleteOldLogs();
      const later = atOnce(planDiskRelief(broker.report(), RESERVE));
      expect(later.filter(({ name }) => moves.some((move) => move.name === name))).toEqual([]);
    });
  });
});

describe('emptying', () => {
  test('moves every replica without overfilling a disk, or says what is missing', async () => {
    await forAnyBroker((broker) => {
      const plan = atOnce(planEmptying(broker.report(), ['/d0'], RESERVE));
      expect(plan === null).toBe(broker.disks.slice(1).every(({ isCordoned }) => isCordoned));
      if (plan === null || plan.shortages.length > 0) return;
      carryOut(broker, plan.moves);
      expect(Object.values(broker.places)).not.toContain('/d0');
      expectTargetsAtMost(100 - RESERVE, broker, plan.moves);
    });
  });

  test('names the bytes that are missing', () => {
    const broker = new BrokerDisks(1, [
      { path: '/a', replicas: sized('t', 30, 20) },
      { path: '/b', other: 45 },
    ]);
    const { shortages } = atOnce(planEmptying(broker.report(), ['/a'], RESERVE)) ?? {};
    expect(shortages).toEqual([{ brokerId: 1, path: '/b', missingBytes: 5 * GIB }]);
  });

  test('spreads empty replicas by their number', () => {
    const broker = new BrokerDisks(1, [
      { path: '/a', replicas: sized('t', 0, 0, 0, 0) },
      { path: '/b', other: 5 },
      { path: '/c' },
    ]);
    const plan = atOnce(planEmptying(broker.report(), ['/a'], RESERVE));
    expect(plan?.moves.map(({ toPath }) => toPath).sort()).toEqual(['/b', '/b', '/c', '/c']);
  });
});

test('no plan chooses a directory whose cordon the broker ignores', () => {
  const reported = new BrokerDisks(1, [{ path: '/a', replicas: { 't-0': 10 } }, { path: '/b' }]).report();
  const directories = reported.directories.map((one) => ({
    ...one,
    ...(one.path === '/b' && { isCordonIgnored: true as const }),
  }));
  const report = { ...reported, directories };
  expect(planEmptying(report, ['/a'], 10).next().value).toBeNull();
  expect(planEmptying(reported, ['/a'], 10).next().value).toMatchObject({ moves: [{ toPath: '/b' }] });
  expect(directoryObstacle(report, '/b')).toContain('is cordoned');
});
