/** Checks that the plans of move jobs are valid, respect racks, are even, and copy little. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { BrokerSpace } from '../../src/planner/broker-space.ts';
import { Layout, type LayoutPartition } from '../../src/planner/layout.ts';
import { type Plan, type PlanBroker, planAtOnce, planMoves } from '../../src/planner/plan-moves.ts';
import { diskReport, GIB } from '../fixtures/disks.ts';

const IDS = [11, 12, 13, 14, 15, 16, 17];

type Lists = readonly (readonly number[])[];

interface Partition extends LayoutPartition {
  readonly topic?: number | null;
  readonly rate?: number;
}

function layoutOf(partitions: readonly Partition[]): Layout {
  const layout = new Layout();
  for (const partition of partitions) layout.add(partition, partition.topic);
  layout.setWriteRates(Float64Array.from(partitions, ({ rate = 0 }) => rate));
  return layout;
}

function planned(
  partitions: readonly Partition[],
  brokers: readonly PlanBroker[],
  balance: boolean,
): Plan & { readonly after: Lists; readonly copies: Lists } {
  const plan = planAtOnce(layoutOf(partitions), brokers, { balance });
  const after = partitions.map((_, index) => plan.replicasOf(index));
  const copies = after.map((ids, index) => ids.filter((id) => !partitions[index]?.replicas.includes(id)));
  return { ...plan, after, copies };
}

/** Brokers 0, 1, 2 and so on. */
function targets(racks: readonly (string | null)[]): readonly PlanBroker[] {
  return racks.map((rack, brokerId) => ({ brokerId, rack, role: 'target' }));
}

const noRacks = (count: number): readonly PlanBroker[] => targets(Array.from({ length: count }, () => null));
const countOn = (lists: Lists, id: number): number => lists.filter((ids) => ids.includes(id)).length;

function striped(count: number, brokers: number, factor: number): readonly LayoutPartition[] {
  return Array.from({ length: count }, (_, index) => ({
    replicas: Array.from({ length: factor }, (_, position) => (index + position) % brokers),
  }));
}

const anyBrokers = fc
  .tuple(
    fc.boolean(),
    fc.array(fc.tuple(fc.constantFrom('a', 'b', 'c'), fc.constantFrom('target', 'target', 'target', 'keep', 'drain')), {
      minLength: IDS.length,
      maxLength: IDS.length,
    }),
  )
  .map(([hasRacks, rows]) =>
    rows.map(([rack, role], at): PlanBroker => ({ brokerId: IDS[at] as number, rack: hasRacks ? rack : null, role })),
  );
const anyReplicas = fc.shuffledSubarray(IDS, { minLength: 1, maxLength: 4 });
const anyBytes = fc.oneof(fc.constant(0), fc.integer({ min: 0, max: 50 * GIB }));
const anyRates = fc.array(fc.integer({ min: 0, max: 10_000_000 }), { maxLength: 7 });

/** Up to 80 partitions, in topics of one size. The rates repeat, and there may be none. */
function inTopics(partition: fc.Arbitrary<LayoutPartition>): fc.Arbitrary<readonly Partition[]> {
  return fc
    .tuple(fc.array(partition, { maxLength: 80, size: 'max' }), fc.constantFrom(1, 4, 12, 80), anyRates)
    .map(([partitions, size, rates]) =>
      partitions.map((one, at) => ({ ...one, topic: Math.floor(at / size), rate: rates[at % rates.length] ?? 0 })),
    );
}

const anyPartitions = inTopics(
  fc.record(
    {
      replicas: anyReplicas,
      bytes: anyBytes,
      factor: fc.integer({ min: 1, max: 5 }),
      fixed: fc.constantFrom(false, false, true),
      lost: fc.subarray(IDS, { maxLength: 1 }),
      lagging: fc.subarray(IDS, { maxLength: 2 }),
    },
    { requiredKeys: ['replicas'] },
  ),
);
const plainPartitions = inTopics(fc.record({ replicas: anyReplicas, bytes: anyBytes }));

describe('the plan of a move job', () => {
  test('gives each partition its factor on allowed brokers, or leaves it unchanged if there are too few', async () => {
    await fc.assert(
      fc.property(anyPartitions, anyBrokers, fc.boolean(), (partitions, brokers, balance) => {
        const { after, changed, unplaced } = planned(partitions, brokers, balance);
        for (const [index, { replicas, factor = replicas.length, fixed, lost }] of partitions.entries()) {
          const allowed = brokers
            .filter(({ brokerId, role }) => role === 'target' || (role === 'keep' && replicas.includes(brokerId)))
            .map(({ brokerId }) => brokerId)
            .filter((id) => !(replicas.includes(id) && lost?.includes(id)));
          const ids = after[index] ?? [];
          expect(unplaced.includes(index)).toBe(fixed !== true && allowed.length < factor);
          expect(changed.includes(index)).toBe(ids.join() !== replicas.join());
          if (fixed === true || allowed.length < factor) expect(ids).toEqual(replicas);
          else expect([ids.length, allowed.filter((id) => ids.includes(id)).length]).toEqual([factor, factor]);
        }
      }),
    );
  });

  test('without balancing, copies only the replicas that are missing', async () => {
    await fc.assert(
      fc.property(anyPartitions, anyBrokers, (partitions, withRacks) => {
        const brokers = withRacks.map((broker) => ({ ...broker, rack: null }));
        const drained = brokers.filter(({ role }) => role === 'drain').map(({ brokerId }) => brokerId);
        const { copies, changed } = planned(partitions, brokers, false);
        for (const index of changed) {
          const { replicas, factor = replicas.length, lost = [] } = partitions[index] as LayoutPartition;
          const staying = replicas.filter((id) => !drained.includes(id) && !lost.includes(id)).length;
          expect(copies[index]?.length).toBe(Math.max(0, factor - staying));
          expect([staying, factor]).not.toEqual([replicas.length, replicas.length]);
        }
      }),
    );
  });

  test('keeps each partition in as many racks as before, or reports it if no other rack has a broker', async () => {
    await fc.assert(
      fc.property(plainPartitions, anyBrokers, fc.boolean(), (partitions, brokers, balance) => {
        const racksOf = (ids: readonly number[]): ReadonlySet<unknown> =>
          new Set(ids.map((id) => brokers[IDS.indexOf(id)]?.rack));
        const { after, changed, fewerRacks } = planned(partitions, brokers, balance);
        const fewer = changed.filter(
          (index) => racksOf(after[index] ?? []).size < racksOf(partitions[index]?.replicas ?? []).size,
        );
        expect(fewerRacks).toEqual(fewer);
        for (const index of fewer) {
          const used = racksOf(after[index] ?? []);
          expect(brokers.filter(({ role, rack }) => role === 'target' && !used.has(rack))).toEqual([]);
        }
      }),
    );
  });

  test('with balancing, spreads each partition over as many racks as possible, and a second plan copies nothing', async () => {
    await fc.assert(
      fc.property(plainPartitions, anyBrokers, (partitions, some) => {
        const brokers = some.map((broker): PlanBroker => ({ ...broker, role: 'target' }));
        const racks = new Set(brokers.map(({ rack }) => rack)).size;
        const { after } = planned(partitions, brokers, true);
        for (const ids of after)
          expect(new Set(ids.map((id) => brokers[IDS.indexOf(id)]?.rack)).size).toBe(Math.min(racks, ids.length));
        const moved = partitions.map((partition, index) => ({ ...partition, replicas: after[index] ?? [] }));
        expect(planned(moved, brokers, true).changed).toEqual([]);
      }),
    );
  });

  test('with balancing and without racks or sizes, brokers differ by at most one replica', async () => {
    await fc.assert(
      fc.property(fc.array(fc.record({ replicas: anyReplicas }), { maxLength: 80, size: 'max' }), (partitions) => {
        const brokers = [...IDS, 18].map((brokerId): PlanBroker => ({ brokerId, rack: null, role: 'target' }));
        const { after } = planned(partitions, brokers, true);
        const counts = brokers.map(({ brokerId }) => countOn(after, brokerId));
        expect(Math.max(...counts) - Math.min(...counts)).toBeLessThanOrEqual(1);
      }),
    );
  });

  test('gives a new broker its share of each topic and of the leaders, and copies nothing to other brokers', () => {
    const { after, copies } = planned(striped(3000, 5, 3), noRacks(6), true);
    expect(copies.flat()).toEqual(Array.from({ length: 1500 }, () => 5));
    for (let start = 0; start < 3000; start += 100) {
      const ofTopic = countOn(after.slice(start, start + 100), 5);
      expect(Math.abs(ofTopic - 50)).toBeLessThanOrEqual(5);
    }
    const leaders = after.map((ids) => ids.slice(0, 1));
    expect([0, 1, 2, 3, 4, 5].map((id) => countOn(leaders, id))).toEqual([500, 500, 500, 500, 500, 500]);
  });

  test('fills a new broker only from its own rack if each rack has one replica of every partition', () => {
    const { after, copies } = planned(striped(600, 6, 3), targets(['a', 'b', 'c', 'a', 'b', 'c', 'a']), true);
    expect([0, 1, 2, 3, 4, 5, 6].map((id) => countOn(after, id))).toEqual([200, 300, 300, 200, 300, 300, 200]);
    expect(copies.flat()).toHaveLength(200);
  });

  test('spreads large partitions by bytes, and small ones by number', () => {
    const sizes = [60, 20, 20, 20].map((size) => size * GIB);
    const partitions = [...sizes, 0, 0, 0, 0].map((bytes) => ({ replicas: [bytes === 0 ? 1 : 0], bytes }));
    const { after } = planned(partitions, noRacks(2), true);
    const bytesOnFirst = sizes.reduce((sum, bytes, index) => sum + (after[index]?.includes(0) ? bytes : 0), 0);
    expect([bytesOnFirst, countOn(after.slice(4), 0)]).toEqual([60 * GIB, 2]);
  });

  test('leaves brokers alone whose bytes differ by a few percent', () => {
    const partitions = striped(200, 2, 1).map((one, index) => ({ ...one, bytes: (index % 2 ? 1.06 : 1) * GIB }));
    expect(planned(partitions, noRacks(2), true).changed).toEqual([]);
  });

  test('spreads the replicas of a drained broker evenly', () => {
    const brokers = noRacks(5).map((one): PlanBroker => (one.brokerId === 0 ? { ...one, role: 'drain' } : one));
    const { after } = planned(striped(100, 5, 2), brokers, false);
    expect([0, 1, 2, 3, 4].map((id) => countOn(after, id))).toEqual([0, 50, 50, 50, 50]);
  });

  test('drops a lagging replica first, then one in a crowded rack, and keeps the preferred leader', () => {
    const partitions = [
      { replicas: [0, 2, 3], factor: 2, lagging: [0] },
      { replicas: [0, 1, 2], factor: 2 },
      { replicas: [2, 3, 0], factor: 1 },
    ];
    expect(planned(partitions, targets(['a', 'a', 'b', 'c']), false).after.map((ids) => [...ids].sort())).toEqual([
      [2, 3],
      [0, 2],
      [2],
    ]);
  });

  test('pauses at least once for each thousand partitions', () => {
    const steps = [...planMoves(layoutOf(striped(20_000, 5, 3)), noRacks(6), { balance: true })];
    expect(steps.length).toBeGreaterThanOrEqual(20);
  });
});

describe('a plan for brokers with limited space', () => {
  const anyFree = fc.array(fc.integer({ min: 0, max: 300 }), { minLength: IDS.length, maxLength: IDS.length });
  const withSpace = (brokers: readonly PlanBroker[], free: readonly number[]): readonly PlanBroker[] =>
    brokers.map((one, at) => ({ ...one, space: new BrokerSpace(diskReport(one.brokerId, free[at] ?? 0), 10) }));
  const copiedTo = (partitions: readonly LayoutPartition[], copies: Lists, id: number): number =>
    partitions.reduce((sum, { bytes = 0 }, index) => sum + (copies[index]?.includes(id) ? bytes : 0), 0);

  test('copies to each broker at most what it has above the reserve, and names what is missing', async () => {
    await fc.assert(
      fc.property(anyPartitions, anyBrokers, anyFree, fc.boolean(), (partitions, brokers, free, balance) => {
        const plan = planned(partitions, withSpace(brokers, free), balance);
        for (const [at, id] of IDS.entries()) {
          if (countOn(plan.copies, id) > 0)
            expect(copiedTo(partitions, plan.copies, id)).toBeLessThanOrEqual(((free[at] ?? 0) - 10) * GIB);
        }
        for (const index of plan.unfit) expect(plan.after[index]).toEqual(partitions[index]?.replicas);
        expect(plan.shortages.length > 0).toBe(plan.unfit.length > 0);
        expect(plan.unplaced).toEqual(planned(partitions, brokers, balance).unplaced);
      }),
    );
  });

  test('leaves out a lost replica only if no broker has space left for it', async () => {
    await fc.assert(
      fc.property(plainPartitions, anyFree, (plain, free) => {
        const partitions = plain.map((one) => ({ ...one, lost: one.replicas.slice(0, 1) }));
        const brokers = IDS.map((brokerId): PlanBroker => ({ brokerId, rack: null, role: 'target' }));
        const { copies, unfit } = planned(partitions, withSpace(brokers, free), false);
        const spare = IDS.map((id, at) => ((free[at] ?? 0) - 10) * GIB - copiedTo(partitions, copies, id));
        for (const { replicas, bytes = 0 } of partitions.filter((_, index) => unfit.includes(index)))
          expect(IDS.filter((id, at) => !replicas.includes(id) && bytes <= (spare[at] ?? 0))).toEqual([]);
      }),
    );
  });

  test('is the plan without limits if there is enough space', async () => {
    await fc.assert(
      fc.property(anyPartitions, anyBrokers, fc.boolean(), (partitions, brokers, balance) => {
        const ample = withSpace(brokers, Array(IDS.length).fill(1e5));
        expect(planned(partitions, ample, balance).after).toEqual(planned(partitions, brokers, balance).after);
      }),
    );
  });

  test('fits if the largest replica gets the only disk that can hold it', () => {
    const partitions = [10, 10, 40].map((gib) => ({ replicas: [2], bytes: gib * GIB, lost: [2] }));
    expect(planned(partitions, withSpace(noRacks(2), [50, 30]), false).after).toEqual([[1], [1], [0]]);
  });

  test('does not crowd a rack to find space', () => {
    const partitions = [{ replicas: [0, 3], bytes: 20 * GIB, lost: [3] }];
    const { unfit, shortages } = planned(partitions, withSpace(targets(['a', 'a', 'b', 'b']), [90, 90, 25, 0]), false);
    expect([unfit, shortages]).toEqual([[0], [{ brokerId: 2, path: '/data', missingBytes: 5 * GIB }]]);
  });
});
