/** Checks plans for topics that prefer racks for their leaders. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import { layoutOf, StripedReplicaPlacer } from '../../src/controller/topics/striped-replica-placer.ts';
import { Layout, type LayoutPartition } from '../../src/planner/layout.ts';
import { type PlanBroker, planAtOnce } from '../../src/planner/plan-moves.ts';
import { GIB } from '../fixtures/disks.ts';

const MIB = 1024 * 1024;
const RUNS = { numRuns: 500 };

interface Partition extends LayoutPartition {
  readonly topic: number;
  readonly rate: number;
}

interface Cluster {
  /** The ids are the positions in the list. */
  readonly brokers: readonly PlanBroker[];
  readonly partitions: readonly Partition[];
  /** By topic. */
  readonly preferences: readonly (readonly string[])[];
}

function planned(cluster: Cluster, balance = true): Cluster & { readonly changed: readonly number[]; copies: number } {
  const { brokers, partitions, preferences } = cluster;
  const layout = new Layout();
  for (const partition of partitions) layout.add(partition, partition.topic);
  layout.setWriteRates(Float64Array.from(partitions, ({ rate }) => rate));
  const leaderRacksOf = (index: number): readonly string[] => preferences[partitions[index]?.topic ?? -1] ?? [];
  const { changed, replicasOf } = planAtOnce(layout, brokers, { balance, leaderRacksOf });
  const after = partitions.map((one, index): Partition => ({ ...one, replicas: replicasOf(index) }));
  const copies = after.flatMap(({ replicas }, at) => replicas.filter((id) => !partitions[at]?.replicas.includes(id)));
  return { ...cluster, partitions: after, changed, copies: copies.length };
}

const withoutPreferences = (cluster: Cluster): Cluster => ({ ...cluster, preferences: [] });

function withBroker(cluster: Cluster, rack: string): Cluster {
  return { ...cluster, brokers: [...cluster.brokers, { brokerId: cluster.brokers.length, rack, role: 'target' }] };
}

function withRole(cluster: Cluster, brokerId: number, role: PlanBroker['role']): Cluster {
  return {
    ...cluster,
    brokers: cluster.brokers.with(brokerId, { ...(cluster.brokers[brokerId] as PlanBroker), role }),
  };
}

function racksOf({ brokers }: Cluster, { replicas }: Partition): readonly (string | null | undefined)[] {
  return replicas.map((id) => brokers[id]?.rack);
}

function ranksOf(cluster: Cluster, partition: Partition): number[] {
  const preferred = cluster.preferences[partition.topic] ?? [];
  return racksOf(cluster, partition).map((rack) => [...preferred, rack].indexOf(rack));
}

function eachChange(before: Cluster, after: Cluster, check: (was: Partition, is: Partition) => void): void {
  for (const [at, was] of before.partitions.entries()) check(was, after.partitions[at] as Partition);
}

/** For each broker of the rack, how many partitions of the topic it leads. */
function leadsIn({ brokers, partitions }: Cluster, topic: number, rack: string): number[] {
  return brokers
    .filter((broker) => broker.rack === rack)
    .map(({ brokerId }) => partitions.filter((one) => one.topic === topic && one.replicas[0] === brokerId).length);
}

const widthOf = (values: readonly number[]): number => Math.max(...values) - Math.min(...values);

const anyTopic = fc.record({
  count: fc.integer({ min: 1, max: 24 }),
  factor: fc.integer({ min: 1, max: 4 }),
  preferred: fc.constantFrom<readonly string[]>([], ['a'], ['a'], ['a', 'b'], ['b', 'c', 'a']),
  /** Whether it was created after the config was set. */
  isNew: fc.boolean(),
});

/** The controller's own placer has placed the topics. `racks`: a letter for each broker. */
const anyCluster: fc.Arbitrary<Cluster> = fc
  .record({
    racks: fc.stringMatching(/^ab[abc]{1,6}d?$/),
    topics: fc.array(anyTopic, { minLength: 1, maxLength: 6 }),
    hasWeights: fc.boolean(),
    seed: fc.nat(),
  })
  .map(({ racks, topics, hasWeights, seed }) => {
    const random = new SeededRandom(seed, 'clusters');
    const brokers = [...racks].map((rack, brokerId) => ({ brokerId, rack, role: 'target', fenced: false }) as const);
    const weight = (): number => (hasWeights ? 1 + random.nextInt(100) / 100 : 0);
    const partitions = topics.flatMap(({ count, factor, preferred, isNew }, topic) => {
      const placer = new StripedReplicaPlacer(layoutOf(brokers), random, isNew ? preferred : []);
      const [bytes, rate] = [GIB * weight() ** 5, (MIB / 64) * weight() ** 6];
      return Array.from({ length: count }, (): Partition => {
        const out = new Int32Array(Math.min(factor, brokers.length));
        placer.place(out.length, out, 0);
        return { topic, replicas: [...out], bytes: Math.round(bytes * weight()), rate: rate * weight() };
      });
    });
    return { brokers, partitions, preferences: topics.map(({ preferred }) => preferred) };
  });

const anyGrownCluster = fc
  .tuple(anyCluster, fc.constantFrom(null, 'a', 'b', 'e'))
  .map(([cluster, rack]) => (rack === null ? cluster : withBroker(cluster, rack)));

describe('a rebalance of topics that prefer racks', () => {
  test('puts the replicas in the order of the racks, and no partition into fewer racks or a worse one', async () => {
    await fc.assert(
      fc.property(anyGrownCluster, (before) => {
        eachChange(before, planned(before), (was, is) => {
          const ranks = ranksOf(before, is);
          expect(ranks).toEqual(ranks.toSorted());
          expect(ranks[0]).toBeLessThanOrEqual(Math.min(...ranksOf(before, was)));
          expect(new Set(racksOf(before, is)).size).toBeGreaterThanOrEqual(new Set(racksOf(before, was)).size);
          expect(new Set(is.replicas).size).toBe(was.replicas.length);
        });
      }),
      RUNS,
    );
  });

  test('leaves nothing for a second one', async () => {
    await fc.assert(
      fc.property(anyGrownCluster, (cluster) => {
        expect(planned(planned(cluster)).changed).toEqual([]);
      }),
      RUNS,
    );
  });

  test('copies nothing in a cluster that is even', async () => {
    await fc.assert(
      fc.property(anyCluster, (cluster) => {
        const even = planned(withoutPreferences(cluster));
        fc.pre(planned(even).copies === 0);
        expect(planned({ ...even, preferences: cluster.preferences }).copies).toBe(0);
      }),
      RUNS,
    );
  });

  test('leaves no leader that a follower of its rack with two fewer of the topic could replace', async () => {
    await fc.assert(
      fc.property(anyGrownCluster, (before) => {
        const after = planned(before);
        const leadsOf = (topic: number, id: number | undefined): number =>
          after.partitions.filter((one) => one.topic === topic && one.replicas[0] === id).length;
        for (const partition of after.partitions) {
          const { topic, replicas } = partition;
          const ranks = ranksOf(after, partition);
          for (const id of replicas.filter((_, at) => ranks[at] === ranks[0]))
            expect(leadsOf(topic, replicas[0])).toBeLessThan(leadsOf(topic, id) + 2);
        }
      }),
      RUNS,
    );
  });

  test('gives a new broker in the rack as many leaders of each topic as the others there', async () => {
    const anySizes = fc.tuple(...Array(3).fill(fc.integer({ min: 1, max: 4 })));
    const anyCounts = fc.array(fc.integer({ min: 2, max: 24 }), { minLength: 1, maxLength: 8 });
    await fc.assert(
      fc.property(anySizes, anyCounts, fc.nat(), (sizes, counts, seed) => {
        const racks = [...'abc'].flatMap((rack, at) => Array<string>(sizes[at] as number).fill(rack));
        const brokers = racks.map((rack, brokerId) => ({ brokerId, rack, role: 'target', fenced: false }) as const);
        const random = new SeededRandom(seed);
        const partitions = counts.flatMap((count, topic) => {
          const placer = new StripedReplicaPlacer(layoutOf(brokers), random, ['a']);
          return Array.from({ length: count }, (): Partition => {
            const out = new Int32Array(3);
            placer.place(3, out, 0);
            return { topic, replicas: [...out], rate: 0 };
          });
        });
        const after = planned(withBroker({ brokers, partitions, preferences: counts.map(() => ['a']) }, 'a'));
        for (const topic of counts.keys()) expect(widthOf(leadsIn(after, topic, 'a'))).toBeLessThanOrEqual(1);
      }),
      RUNS,
    );
  });

  test('gives no leadership to a broker that must get nothing, and takes none from it within the best rack', () => {
    const brokers = [...'aabc'].map((rack, brokerId): PlanBroker => ({ brokerId, rack, role: 'target' }));
    const lists = [
      [2, 0, 3],
      [0, 2, 3],
    ];
    const partitions = lists.map((replicas, topic) => ({ topic, replicas, rate: 0 }));
    const cluster = withRole({ brokers, partitions, preferences: [['a', 'b'], ['a']] }, 0, 'keep');
    expect(planned(cluster).partitions.map(({ replicas }) => replicas)).toEqual(lists);
  });
});

describe('a plan that only makes required moves', () => {
  test('keeps the leaders of a drained broker in its rack, and changes no other partition', async () => {
    await fc.assert(
      fc.property(anyCluster, (cluster) => {
        const before = withRole(withBroker(cluster, 'a'), 0, 'drain');
        const after = planned(before, false);
        expect(after.copies).toBe(planned(withoutPreferences(before), false).copies);
        eachChange(before, after, (was, is) => {
          if (!was.replicas.includes(0)) return expect(is.replicas).toEqual(was.replicas);
          expect(ranksOf(before, is)[0]).toBeLessThanOrEqual(Math.min(...ranksOf(before, was)));
          expect(new Set(racksOf(before, is)).size).toBeGreaterThanOrEqual(new Set(racksOf(before, was)).size);
        });
      }),
      RUNS,
    );
  });

  test('keeps the best rack for a lower factor, and gains the first for a higher one', async () => {
    await fc.assert(
      fc.property(anyCluster, fc.integer({ min: 1, max: 3 }), (cluster, factor) => {
        const before = { ...cluster, partitions: cluster.partitions.map((one) => ({ ...one, factor })) };
        eachChange(before, planned(before, false), (was, is) => {
          if (factor === was.replicas.length) return;
          const [rank] = ranksOf(before, is);
          expect(rank).toBeLessThanOrEqual(Math.min(...ranksOf(before, was)));
          if (factor > was.replicas.length) expect(rank).toBe(0);
        });
      }),
      RUNS,
    );
  });
});
