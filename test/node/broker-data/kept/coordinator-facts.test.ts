import { describe, expect, test } from 'vitest';
import { ONE_UUID, type Uuid } from '../../../../src/base/uuid.ts';
import { factsAfter } from '../../../../src/node/broker-data/kept/coordinator-facts.ts';
import type { DeletedOffset, Found } from '../../../../src/node/broker-data/kept/read-coordinators.ts';
import type { CoordinatorFacts, TransactionEnd } from '../../../../src/schema/commands/reports/kept-reports.ts';
import { deleted, NEW_ID, OLD_ID } from './broker-folders.ts';

const NOTHING: Found = { offsets: [], hasUnclearOffsets: false, transactions: new Map(), ends: [] };
const FIRST = { topic: deleted('orders', OLD_ID, 100), coordinators: null, hasFinalFacts: false };
const SECOND = { ...FIRST, topic: deleted('orders', NEW_ID, 200) };

describe('offsets', () => {
  /** The offset is also its place in the coordinator's log. */
  function deletedOffset(groupId: string, offset: number, topicId: Uuid | null = null): DeletedOffset {
    return { groupId, partition: 0, offset, metadata: '', committedMs: 0, logOffset: offset, topicId };
  }

  function summaryOf({ offsets, areOffsetsInDoubt = undefined }: CoordinatorFacts): readonly string[] {
    return [...offsets.map(({ groupId, offset }) => `${groupId} ${offset}`), ...(areOffsetsInDoubt ? ['doubt'] : [])];
  }

  test('belong to the topic with their id, however often the name was deleted', () => {
    const offsets = [deletedOffset('a', 3, NEW_ID), deletedOffset('a', 2, OLD_ID), deletedOffset('b', 1, ONE_UUID)];
    expect(summaryOf(factsAfter(FIRST, [SECOND], { ...NOTHING, offsets }))).toEqual(['a 2']);
    expect(summaryOf(factsAfter(SECOND, [FIRST], { ...NOTHING, offsets }))).toEqual(['a 3']);
  });

  test('without an id belong to the first deletion if they were read before the second one', () => {
    const early = [deletedOffset('a', 2), deletedOffset('b', 1)];
    const first = { ...FIRST, coordinators: factsAfter(FIRST, [], { ...NOTHING, offsets: early }) };
    const found = { ...NOTHING, offsets: [deletedOffset('a', 3), ...early] };
    expect(summaryOf(factsAfter(first, [SECOND], found))).toEqual(['b 1', 'a 2']);
    expect(summaryOf(factsAfter(SECOND, [first], found))).toEqual(['a 3']);
  });

  test('without an id are left out, and in doubt, if two deletions came before the first reading', () => {
    const found = { ...NOTHING, offsets: [deletedOffset('a', 3)] };
    const first = { ...FIRST, coordinators: factsAfter(FIRST, [SECOND], found) };
    expect(summaryOf(first.coordinators)).toEqual(['doubt']);
    expect(summaryOf(factsAfter(SECOND, [first], found))).toEqual(['doubt']);
  });

  test('stay when compaction has removed them', () => {
    const coordinators = factsAfter(FIRST, [], { ...NOTHING, offsets: [deletedOffset('a', 2)] });
    expect(summaryOf(factsAfter({ ...FIRST, coordinators }, [], NOTHING))).toEqual(['a 2']);
  });
});

describe('transactions', () => {
  /** The records of producer 7, the oldest first. */
  function found(...records: readonly (readonly [startedMs: number, epoch: number, end: TransactionEnd])[]): Found {
    const all = records.map(([startedMs, producerEpoch, end], logOffset) => ({
      startedMs,
      producerEpoch,
      end,
      logOffset,
    }));
    return { ...NOTHING, transactions: new Map([[7, all.reverse()]]) };
  }

  function runsOf({ producers }: CoordinatorFacts): readonly string[] {
    return producers.flatMap(({ runs }) =>
      runs.map(({ firstEpoch, lastEpoch, end }) => `${firstEpoch}-${lastEpoch} ${end}`),
    );
  }

  test('that end alike become one run, and an end may have raised the epoch', () => {
    const records = found(
      [1, 5, 'COMMIT'],
      [2, 5, 'OPEN'],
      [2, 6, 'COMMIT'],
      [3, 6, 'OPEN'],
      [3, 7, 'ABORT'],
      [4, 7, 'OPEN'],
    );
    expect(runsOf(factsAfter(FIRST, [], records))).toEqual(['4-5 COMMIT', '6-6 ABORT', '7-7 OPEN']);
  });

  test('get their end however late it comes, but not that of another one', () => {
    const known = { ...FIRST, coordinators: factsAfter(FIRST, [], found([1, 5, 'OPEN'])), hasFinalFacts: true };
    expect(runsOf(factsAfter(known, [], found([1, 6, 'COMMIT'])))).toEqual(['5-5 COMMIT']);
    expect(runsOf(factsAfter(known, [], found([2, 6, 'COMMIT'])))).toEqual(['5-5 OPEN']);
  });
});
