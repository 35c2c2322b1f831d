/** Checks that plans spread what clients feel: each topic, and the bytes written per second. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/random.ts';
import { Layout, type LayoutPartition } from '../../src/planner/layout.ts';
import { type PlanBroker, planAtOnce } from '../../src/planner/plan-moves.ts';
import { GIB } from '../fixtures/disks.ts';

const MIB = 1024 * 1024;

interface Partition extends LayoutPartition {
  readonly topic: number;
  readonly rate?: number;
}

type Partitions = readonly Partition[];

function planned(partitions: Partitions, brokers: readonly PlanBroker[], balance = true, layout = new Layout()) {
  for (const partition of partitions) layout.add(partition, partition.topic);
  layout.setWriteRates(Float64Array.from(partitions, ({ rate = 0 }) => rate));
  const { changed, replicasOf } = planAtOnce(layout, brokers, { balance });
  const after = partitions.map((one, index): Partition => ({ ...one, replicas: replicasOf(index) }));
  const copiedTo = after.flatMap(({ replicas }, at) => replicas.filter((id) => !partitions[at]?.replicas.includes(id)));
  return { after, changed, copiedTo };
}

/** Brokers 0, 1, 2 and so on, which take turns over the racks. */
function brokersOf(count: number, racks = 0): readonly PlanBroker[] {
  const rackOf = (id: number): string | null => (racks === 0 ? null : `rack-${id % racks}`);
  return Array.from({ length: count }, (_, brokerId) => ({ brokerId, rack: rackOf(brokerId), role: 'target' }));
}

const withDrained = (brokers: readonly PlanBroker[], id: number): readonly PlanBroker[] =>
  brokers.map((one) => (one.brokerId === id ? { ...one, role: 'drain' } : one));

/** A topic as a controller places it: the leaders take turns, and the distance to the followers changes each round. */
function placed(topic: number, count: number, factor: number, brokers: number): Partitions {
  return Array.from({ length: count }, (_, index) => {
    const followerAt = (position: number): number => 1 + ((Math.floor(index / brokers) + position - 1) % (brokers - 1));
    const offsets = Array.from({ length: factor }, (_, position) => (position === 0 ? 0 : followerAt(position)));
    return { topic, replicas: offsets.map((offset) => (topic + index + offset) % brokers) };
  });
}

const ofTopic = (partitions: Partitions, wanted: number): Partitions =>
  partitions.filter(({ topic }) => topic === wanted);
const topicsOf = (partitions: Partitions): readonly Partitions[] =>
  [...new Set(partitions.map(({ topic }) => topic))].map((topic) => ofTopic(partitions, topic));
const asLeaders = (partitions: Partitions): Partitions =>
  partitions.map((one) => ({ ...one, replicas: one.replicas.slice(0, 1) }));

function sums(
  partitions: Partitions,
  brokers: readonly PlanBroker[],
  weightOf = (_: Partition): number => 1,
): number[] {
  return brokers.map(({ brokerId }) =>
    partitions.reduce((sum, one) => sum + (one.replicas.includes(brokerId) ? weightOf(one) : 0), 0),
  );
}

const rateOf = ({ rate = 0 }: Partition): number => rate;
const widthOf = (values: readonly number[]): number => Math.max(...values) - Math.min(...values);
const spreadOf = (values: readonly number[]): number => widthOf(values) / Math.max(...values);

const anyShape = fc.record({ count: fc.integer({ min: 1, max: 30 }), factor: fc.integer({ min: 1, max: 3 }) });
const anyCluster = fc
  .record({
    size: fc.integer({ min: 3, max: 8 }),
    shapes: fc.array(anyShape, { minLength: 1, maxLength: 8 }),
    seed: fc.nat(),
  })
  .map(({ size, shapes, seed }) => {
    const partitions = shapes.flatMap(({ count, factor }, topic) => placed(topic, count, factor, size));
    return { size, partitions, seed };
  });
const anyRacks = fc.constantFrom(0, 2, 3);

/** Numbers from 0 to 1. */
function randomParts(seed: number): () => number {
  const random = new SeededRandom(seed, 'plans');
  return () => random.nextInt(1_001) / 1_000;
}

/** Sizes and rates that differ much between topics, and less within one. */
function weighed(partitions: Partitions, seed: number): Partitions {
  const next = randomParts(seed);
  return topicsOf(partitions).flatMap((topic) => {
    const [bytes, rate] = [GIB * 100 ** next(), MIB * next() ** 4];
    return topic.map((one) => ({ ...one, bytes: Math.round(bytes * (1 + next())), rate: rate * (1 + next()) }));
  });
}

/** Beside the others, a topic with at least six replicas for each broker. Its rates differ by up to `skew` times. */
const anyBusyCluster = fc
  .tuple(anyCluster, fc.integer({ min: 1, max: 3 }), fc.nat(12), fc.constantFrom(1, 2, 5))
  .map(([{ size, partitions, seed }, factor, more, skew]) => {
    const next = randomParts(seed);
    const busy = placed(99, Math.ceil((6 * (size + 1)) / factor) + more, factor, size);
    const idle = weighed(partitions, seed).map((one) => ({ ...one, rate: 0 }));
    return {
      size,
      seed,
      partitions: [...idle, ...busy.map((one) => ({ ...one, bytes: GIB, rate: MIB * skew ** next() }))],
    };
  });

describe('a rebalance after a broker is added', () => {
  test('gives each broker three leaders and nine replicas of every topic of twelve partitions', () => {
    const brokers = brokersOf(4);
    const partitions = [0, 1, 2, 3].flatMap((topic) => placed(topic, 12, 3, 3));
    const { after, copiedTo, changed } = planned(partitions, brokers);
    for (const topic of topicsOf(after))
      expect([sums(asLeaders(topic), brokers), sums(topic, brokers)]).toEqual([Array(4).fill(3), Array(4).fill(9)]);
    expect([copiedTo, changed.length]).toEqual([Array(36).fill(3), 36]);
  });

  test('lets no broker lead more than its share plus one of any topic, whatever racks, sizes and writes are', async () => {
    await fc.assert(
      fc.property(anyCluster, anyRacks, fc.boolean(), ({ size, partitions, seed }, racks, hasWeights) => {
        const brokers = brokersOf(size + 1, racks);
        const { after } = planned(hasWeights ? weighed(partitions, seed) : partitions, brokers);
        for (const topic of topicsOf(after)) {
          expect(Math.max(...sums(asLeaders(topic), brokers))).toBeLessThanOrEqual(topic.length / brokers.length + 1);
          if (racks > 0) continue;
          const [counts, factor, share] = [
            sums(topic, brokers),
            topic[0]?.replicas.length ?? 0,
            topic.length / (size + 1),
          ];
          expect(widthOf(sums(asLeaders(topic), brokers))).toBeLessThanOrEqual(1);
          expect(Math.min(...counts)).toBeGreaterThanOrEqual(factor * Math.floor(share));
          expect(Math.max(...counts)).toBeLessThanOrEqual(factor * Math.ceil(share));
        }
      }),
    );
  });

  test('gives the new broker its share of a small topic, and leaves the stripes of the others as they are', () => {
    const small = [0, 1, 2].flatMap((topic) => placed(topic, 3, 3, 3));
    expect(topicsOf(planned(small, brokersOf(4)).after).map((one) => widthOf(sums(one, brokersOf(4))))).toEqual([
      1, 1, 1,
    ]);
    const striped = Array.from({ length: 20 }, (_, topic) => placed(topic, 6, 3, 20)).flat();
    expect(planned(striped, brokersOf(20)).changed).toEqual([]);
  });

  test('copies hardly more than the share of the new broker', async () => {
    await fc.assert(
      fc.property(anyCluster, ({ size, partitions }) => {
        const even = planned(partitions, brokersOf(size)).after;
        const share = Math.ceil(even.flatMap(({ replicas }) => replicas).length / (size + 1));
        expect(planned(even, brokersOf(size + 1)).copiedTo.length).toBeLessThanOrEqual(1.1 * share + 3);
      }),
    );
  });

  test('lets the bytes written per broker differ by at most a fifth, with one busy topic among idle ones', async () => {
    await fc.assert(
      fc.property(anyBusyCluster, ({ size, partitions }) => {
        const brokers = brokersOf(size + 1);
        expect(spreadOf(sums(planned(partitions, brokers).after, brokers, rateOf))).toBeLessThanOrEqual(0.2);
      }),
    );
  });
});

describe('a rebalance of four busy partitions among twelve, with two replicas each', () => {
  test('gives each of four brokers one busy leader, wherever the followers were', () => {
    const brokers = brokersOf(4);
    const uneven = Array.from({ length: 200 }, (_, seed) => seed).filter((seed) => {
      const random = new SeededRandom(seed, 'followers');
      const partitions = Array.from({ length: 12 }, (_, index): Partition => {
        const rate = ((index % 3 === 0 ? 4 : 1) * MIB) / 12;
        const replicas = [index % 3, (index + 1 + random.nextInt(2)) % 3];
        return { topic: 0, replicas, rate, bytes: 110 * rate };
      });
      return spreadOf(sums(asLeaders(planned(partitions, brokers).after), brokers, rateOf)) > 0.2;
    });
    expect(uneven).toEqual([]);
  });
});

describe('a second rebalance', () => {
  test('plans nothing', async () => {
    await fc.assert(
      fc.property(anyCluster, anyRacks, fc.boolean(), ({ size, partitions, seed }, racks, hasWeights) => {
        const brokers = brokersOf(size + 1, racks);
        const { after } = planned(hasWeights ? weighed(partitions, seed) : partitions, brokers);
        expect(planned(after, brokers).changed).toEqual([]);
      }),
    );
  });

  test('seldom plans anything if each rate of a busy topic is off by up to 5%', async () => {
    const changing = (await fc.sample(fc.tuple(anyBusyCluster, anyRacks), { numRuns: 100 })).filter(
      ([{ size, partitions, seed }, racks]) => {
        const [brokers, next] = [brokersOf(size + 1, racks), randomParts(seed + 1)];
        const { after } = planned(partitions, brokers);
        const noisy = after.map((one) => ({ ...one, rate: rateOf(one) * (0.95 + 0.1 * next()) }));
        return planned(noisy, brokers).changed.length > 0;
      },
    );
    // src/planner/README.md says why a few clusters get another plan.
    expect(changing.length).toBeLessThanOrEqual(3);
  });
});

describe('a rebalance of a cluster whose topics are even', () => {
  const brokers = brokersOf(2);
  /** The partitions take turns on the brokers, and those on broker 0 have `rate`. */
  const lopsided = (rate: number, other: number, factor = 1): Partitions =>
    placed(0, 8, factor, 2).map((one) => ({ ...one, rate: one.replicas[0] === 0 ? rate : other }));

  test('trades busy partitions for quiet ones', () => {
    const { after, changed } = planned(lopsided(3 * MIB, MIB), brokers);
    expect([sums(after, brokers, rateOf), sums(after, brokers), changed.length]).toEqual([
      [8 * MIB, 8 * MIB],
      [4, 4],
      4,
    ]);
  });

  test('trades large partitions for small ones', () => {
    const partitions = lopsided(3, 1).map((one) => ({ ...one, bytes: rateOf(one) * GIB }));
    expect(sums(planned(partitions, brokers).after, brokers, ({ bytes = 0 }) => bytes / GIB)).toEqual([8, 8]);
  });

  test('spreads what producers send without a copy, if the brokers have the same replicas', () => {
    const { after, copiedTo } = planned(lopsided(3 * MIB, MIB, 2), brokers);
    expect([sums(asLeaders(after), brokers, rateOf), copiedTo]).toEqual([[8 * MIB, 8 * MIB], []]);
  });

  test('spreads busy topics of one partition, and keeps the numbers even with idle ones', () => {
    const partitions = lopsided(MIB, 0).map((one, topic) => ({ ...one, topic }));
    const { after } = planned(partitions, brokers);
    expect([sums(after, brokers, rateOf), sums(after, brokers)]).toEqual([
      [2 * MIB, 2 * MIB],
      [4, 4],
    ]);
  });

  test.each([
    ['a trickle', 3_000, 1_000],
    ['a small difference', 1.14 * MIB, MIB],
  ])('moves nothing for %s', (_, rate, other) => {
    expect(planned(lopsided(rate, other), brokers).changed).toEqual([]);
  });
});

describe('a plan that has to copy or drop replicas', () => {
  test('chooses brokers so that no broker with a new replica could leave it to one with two fewer of its topic', async () => {
    await fc.assert(
      fc.property(anyCluster, ({ size, partitions, seed }) => {
        const before = planned(weighed(partitions, seed), brokersOf(size + 1)).after;
        const brokers = withDrained(brokersOf(size + 1), size);
        const { after, copiedTo } = planned(before, brokers, false);
        expect(copiedTo).toHaveLength(sums(before, brokers)[size] ?? 0);
        for (const [at, { topic, replicas }] of after.entries()) {
          const counts = sums(ofTopic(after, topic), brokers.slice(0, size));
          const fewest = Math.min(...counts.filter((_, id) => !replicas.includes(id)));
          for (const id of replicas.filter((one) => !before[at]?.replicas.includes(one)))
            expect(counts[id]).toBeLessThan(fewest + 2);
        }
      }),
    );
  });

  test('spreads the leaders and the writes of a drained broker, although another topic is lopsided', () => {
    const brokers = withDrained(brokersOf(3), 2);
    const drained = [4, 1, 4, 1].map((mib): Partition => ({ topic: 0, replicas: [2], rate: mib * MIB }));
    const { after } = planned([...drained, ...Array<Partition>(9).fill({ topic: 1, replicas: [0] })], brokers, false);
    expect([sums(after, brokers, rateOf), sums(after, brokers)]).toEqual([
      [5 * MIB, 5 * MIB, 0],
      [11, 2, 0],
    ]);
  });

  test('drops followers evenly for a lower factor, although another topic is lopsided', () => {
    const lowered = placed(0, 12, 3, 3).map((one) => ({ ...one, factor: 2 }));
    const others = Array<Partition>(20).fill({ topic: 1, replicas: [0] });
    const { after, copiedTo } = planned([...lowered, ...others], brokersOf(3), false);
    expect([sums(ofTopic(after, 0), brokersOf(3)), copiedTo]).toEqual([[8, 8, 8], []]);
    expect(asLeaders(ofTopic(after, 0))).toEqual(asLeaders(lowered));
  });
});

test.each([
  ['more topics', (scale: number) => ({ topics: 50 * scale, count: 20 })],
  ['larger topics', (scale: number) => ({ topics: 2, count: 500 * scale })],
])('the work of a rebalance grows no faster than a cluster that gets %s', (_, shapeAt) => {
  class CountingLayout extends Layout {
    looks = 0;
    override startOf(index: number): number {
      this.looks++;
      return super.startOf(index);
    }
  }
  const looksAt = (scale: number): number => {
    const { topics, count } = shapeAt(scale);
    const partitions = Array.from({ length: topics }, (_, topic) => placed(topic, count, 3, 6)).flat();
    const layout = new CountingLayout();
    planned(weighed(partitions, 1), brokersOf(7, 3), true, layout);
    return layout.looks;
  };
  expect(looksAt(8)).toBeLessThan(1.5 * 8 * looksAt(1));
});
