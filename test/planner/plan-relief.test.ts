import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DiskReport } from '../../src/planner/broker-space.ts';
import { planRelief, type ReliefPlan } from '../../src/planner/plan-relief.ts';
import { directory, diskReport, GIB } from '../fixtures/disks.ts';

interface Cluster {
  /** The free GiB of the brokers 0, 1 and so on, of 100. */
  readonly free: readonly number[];
  readonly racks?: readonly string[];
  readonly leaderRacks?: readonly string[];
  readonly partitions: readonly { readonly replicas: readonly number[]; readonly gib: number }[];
}

function planOf(
  { free, racks, leaderRacks = [], partitions }: Cluster,
  change = (report: DiskReport) => report,
): ReliefPlan {
  const brokers = free.map((gib, id) => {
    const sizes = partitions.flatMap((one, n) => (one.replicas.includes(id) ? [[`${n}`, one.gib] as const] : []));
    const report = change(diskReport(id, gib, Object.fromEntries(sizes)));
    return { report, role: gib < 10 ? 'source' : 'target', incoming: new Map() } as const;
  });
  const steps = planRelief({
    brokers,
    reservePercent: 10,
    rackOf: (id) => racks?.[id] ?? null,
    leaderRacksOf: () => leaderRacks,
    movable: (name) => {
      const partition = partitions[Number(name)];
      return partition === undefined ? null : { replicas: partition.replicas, bytes: partition.gib * GIB };
    },
  });
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

const on = (replicas: readonly number[], ...sizes: number[]) => sizes.map((gib) => ({ replicas, gib }));
const movedGib = ({ moves }: ReliefPlan): number[] => moves.map(({ bytes }) => bytes / GIB);
const causes = ({ unrelieved }: ReliefPlan): string[] => unrelieved.map(({ cause }) => cause);

test('moves small replicas rather than one that is far too large', () => {
  expect(movedGib(planOf({ free: [8, 90], partitions: on([0], 40, 4, 3, 2) }))).toEqual([4, 3]);
});

test('leaves the small replicas where they are if a large one must move anyway', () => {
  expect(movedGib(planOf({ free: [8, 90], partitions: on([0], 40, 20, 1, 1) }))).toEqual([20]);
});

test('keeps a replica in the rack that should lead, unless no broker there has space', () => {
  const cluster = { racks: ['a', 'b', 'c', 'a'], leaderRacks: ['a', 'b'], partitions: on([0, 1], 9, 30) };
  expect(planOf({ ...cluster, free: [8, 50, 90, 40] }).moves).toMatchObject([{ to: [3, 1] }]);
  expect(planOf({ ...cluster, free: [8, 50, 90, 21] }).moves).toMatchObject([{ to: [1, 2] }]);
});

test('says why a disk stays nearly full', () => {
  expect(causes(planOf({ free: [8, 90, 90], partitions: on([0, 1, 2], 9, 9) }))).toEqual(['no-broker']);
  const racks = ['a', 'b', 'b'];
  expect(causes(planOf({ free: [8, 90, 90], racks, partitions: on([0, 1], 9, 9) }))).toEqual(['no-broker']);
  expect(causes(planOf({ free: [8, 28], partitions: on([0], 9, 9) }))).toEqual(['no-space']);
  expect(causes(planOf({ free: [8, 90], partitions: on([0], 0, 0) }))).toEqual(['no-replicas']);
});

test('moves only replicas of the disk that is nearly full', () => {
  const withTwoDisks = (report: DiskReport): DiskReport => {
    if (report.brokerId !== 0) return report;
    const replicas = new Map([...report.replicas].map(([name, one]) => [name, { ...one, directory: Number(name) }]));
    return { ...report, directories: [directory(50), directory(8, { path: '/full' })], replicas };
  };
  expect(movedGib(planOf({ free: [8, 90], partitions: on([0], 7, 9) }, withTwoDisks))).toEqual([9]);
});

const clusters = fc.integer({ min: 2, max: 6 }).chain((count) => {
  const each = <T>(value: fc.Arbitrary<T>) => fc.array(value, { minLength: count, maxLength: count });
  const replicas = fc.uniqueArray(fc.nat(count - 1), { minLength: 1, maxLength: Math.min(3, count) });
  return fc.record({
    free: each(fc.oneof(fc.nat(12), fc.nat(60))),
    racks: each(fc.constantFrom('a', 'b', 'c')),
    partitions: fc.array(fc.record({ replicas, gib: fc.nat(12) }), { maxLength: 20, size: 'max' }),
  });
});

test('every plan keeps racks and replica counts, fills no target, and has no needless move', async () => {
  let moved = 0;
  await fc.assert(
    fc.property(clusters, (cluster) => {
      const { moves, unrelieved } = planOf(cluster);
      const free = [...cluster.free];
      const held = free.map((_, id) => cluster.partitions.filter(({ replicas }) => replicas.includes(id)).length);
      const sharedRacks = (ids: readonly number[]): number =>
        ids.flatMap((a) => ids.filter((b) => cluster.racks[a] === cluster.racks[b])).length;
      const steps = moves.map(({ from, to, bytes }) => {
        const [[source = -1, ...more], [target = -1]] = [
          from.filter((id) => !to.includes(id)),
          to.filter((id) => !from.includes(id)),
        ];
        expect([more, new Set(to).size]).toEqual([[], from.length]);
        expect(sharedRacks(to)).toBeLessThanOrEqual(sharedRacks(from));
        free[source] = (free[source] as number) + bytes / GIB;
        free[target] = (free[target] as number) - bytes / GIB;
        held[source] = (held[source] as number) - 1;
        return { source, target, gib: bytes / GIB };
      });
      for (const { source, target, gib } of steps) {
        expect(cluster.free[source]).toBeLessThan(10);
        expect((free[source] as number) - gib).toBeLessThan(15);
        expect(held[source]).toBeGreaterThan(0);
        expect(free[target]).toBeGreaterThanOrEqual(20);
      }
      expect(unrelieved.map(({ brokerId }) => brokerId)).toEqual(free.flatMap((gib, id) => (gib < 10 ? id : [])));
      moved += moves.length;
    }),
    { numRuns: 300 },
  );
  expect(moved).toBeGreaterThan(50);
});
