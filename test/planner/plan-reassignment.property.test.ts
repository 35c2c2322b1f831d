/**
 * Checks that plans are valid, as balanced as possible, and copy no more than needed. Small plans are compared with
 * every alternative.
 */
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type BrokerPlace, type PartitionReplicas, planReassignment } from '../../src/planner/plan-reassignment.ts';

function brokersOf(racks: readonly (string | null)[]): readonly BrokerPlace[] {
  return racks.map((rack, index) => ({ brokerId: 101 + index, rack }));
}

/** Partitions on brokers 101 to 101 + `known` − 1, some of which may have gone since. */
function partitions(known: number, max: number, limit: number): fc.Arbitrary<readonly PartitionReplicas[]> {
  const ids = Array.from({ length: known }, (_, index) => 101 + index);
  return fc
    .array(fc.shuffledSubarray(ids, { minLength: 1, maxLength: limit }), { minLength: 1, maxLength: max })
    .map((lists) => lists.map((replicas, partition) => ({ topic: 't', partition, replicas })));
}

function loadsOf(lists: readonly (readonly number[])[], brokers: readonly BrokerPlace[]): readonly number[] {
  return brokers.map(({ brokerId }) => lists.filter((replicas) => replicas.includes(brokerId)).length);
}

const squares = (loads: readonly number[]): number => loads.reduce((sum, load) => sum + load * load, 0);

/** The replicas that have to be copied to another broker. */
function copies(before: readonly PartitionReplicas[], after: readonly (readonly number[])[]): number {
  return after.flatMap((replicas, at) => replicas.filter((id) => !before[at]?.replicas.includes(id))).length;
}

function subsets(ids: readonly number[], size: number): readonly (readonly number[])[] {
  if (size === 0) return [[]];
  return ids.flatMap((id, at) => subsets(ids.slice(at + 1), size - 1).map((rest) => [id, ...rest]));
}

function choices<T>(options: readonly (readonly T[])[]): readonly (readonly T[])[] {
  return options.reduce<readonly (readonly T[])[]>(
    (prefix, next) => prefix.flatMap((chosen) => next.map((one) => [...chosen, one])),
    [[]],
  );
}

describe('a reassignment plan', () => {
  test('without racks, is as balanced and copies as few replicas as the best possible plan', () => {
    fc.assert(
      fc.property(fc.integer({ min: 3, max: 4 }), partitions(5, 4, 3), (count, before) => {
        const brokers = brokersOf(Array.from({ length: count }, () => null));
        const after = planReassignment(before, brokers).map(({ replicas }) => replicas);
        const ids = brokers.map(({ brokerId }) => brokerId);
        const ways = choices(before.map(({ replicas }) => subsets(ids, replicas.length)));
        const scored = ways.map((way) => [squares(loadsOf(way, brokers)), copies(before, way)] as const);
        const evenest = Math.min(...scored.map(([unevenness]) => unevenness));
        const min = Math.min(...scored.flatMap(([unevenness, moved]) => (unevenness === evenest ? [moved] : [])));
        expect([squares(loadsOf(after, brokers)), copies(before, after)]).toEqual([evenest, min]);
      }),
      { numRuns: 150 },
    );
  });

  test('with racks, spreads each partition over as many racks as possible and keeps its replica count', () => {
    const racks = fc.array(fc.constantFrom('a', 'b', 'c'), { minLength: 4, maxLength: 8 });
    fc.assert(
      fc.property(racks, partitions(9, 30, 4), (names, before) => {
        const brokers = brokersOf(names);
        const rackOf = new Map(brokers.map(({ brokerId, rack }) => [brokerId, rack]));
        for (const [at, { replicas, ...rest }] of planReassignment(before, brokers).entries()) {
          const known = before[at];
          expect({ ...rest, count: replicas.length }).toEqual({
            topic: 't',
            partition: known?.partition,
            count: known?.replicas.length,
          });
          expect(new Set(replicas).size).toBe(replicas.length);
          expect(replicas.every((id) => rackOf.has(id))).toBe(true);
          const spread = new Set(replicas.map((id) => rackOf.get(id))).size;
          expect(spread).toBe(Math.min(replicas.length, new Set(names).size));
        }
      }),
      { numRuns: 150 },
    );
  });

  test('balances preferred leaders as far as the replicas allow', () => {
    fc.assert(
      fc.property(partitions(4, 5, 3), (before) => {
        const brokers = brokersOf([null, null, null, null]);
        const after = planReassignment(before, brokers).map(({ replicas }) => replicas);
        const ways = choices(after.map((replicas) => replicas.map((id) => [id])));
        const evenest = Math.min(...ways.map((way) => squares(loadsOf(way, brokers))));
        expect(
          squares(
            loadsOf(
              after.map((replicas) => replicas.slice(0, 1)),
              brokers,
            ),
          ),
        ).toBe(evenest);
      }),
      { numRuns: 150 },
    );
  });

  test('is empty once the previous plan has been executed', () => {
    fc.assert(
      fc.property(partitions(7, 40, 3), (before) => {
        const brokers = brokersOf(['a', 'b', 'a', 'b', 'c']);
        const after = planReassignment(before, brokers);
        const again = planReassignment(after, brokers);
        expect(
          copies(
            after,
            again.map(({ replicas }) => replicas),
          ),
        ).toBe(0);
      }),
      { numRuns: 100 },
    );
  });

  test('gives a new broker its share, and moves nothing to other brokers', () => {
    const before = Array.from({ length: 3000 }, (_, partition) => ({
      topic: 't',
      partition,
      replicas: [101 + (partition % 5), 101 + ((partition + 1) % 5), 101 + ((partition + 2) % 5)],
    }));
    const after = planReassignment(before, brokersOf([null, null, null, null, null, null]));
    const lists = after.map(({ replicas }) => replicas);
    expect(copies(before, lists)).toBe(1500);
    expect(loadsOf(lists, brokersOf([null, null, null, null, null, null]))).toEqual([
      1500, 1500, 1500, 1500, 1500, 1500,
    ]);
  });

  test('is rejected, naming the topic, if there are more replicas than brokers', () => {
    const before = [{ topic: 'orders', partition: 7, replicas: [101, 102, 103] }];
    expect(() => planReassignment(before, brokersOf([null, null]))).toThrow(
      'partition orders-7 has 3 replicas, but there are only 2 brokers; name more brokers',
    );
  });
});
