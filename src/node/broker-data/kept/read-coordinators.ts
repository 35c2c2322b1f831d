/**
 * Finds the records about deleted topics in the node's replicas of the coordinators' topics. It reads them backwards
 * down to the marks, and further only for the value of a deleted offset. The calls block.
 *
 * A coordinator deletes an offset by a tombstone. The offset is the last committed value before that tombstone.
 */
import { closeSync, readSync } from 'node:fs';
import { type Uuid, ZERO_UUID } from '../../../base/uuid.ts';
import {
  type OffsetKey,
  offsetKeyOf,
  offsetValueOf,
  TRANSACTION_STATUS,
  transactionValueOf,
} from '../../../net/kafka/log/coordinator-records.ts';
import { type DataBatch, isCommit, readDataBatch, recordsOf } from '../../../net/kafka/log/data-batch.ts';
import type { GroupOffset } from '../../../schema/commands/kept-topics.ts';
import type { TransactionEnd } from '../../../schema/commands/reports/kept-reports.ts';
import { batchesBackwards, openToRead, segmentsIn, unlessMissing, unreadable } from '../logs/segments.ts';
import type { Marks } from './kept-files.ts';
import { foldersIn, type ReplicaFolder } from './link-folders.ts';

const ENDS: Readonly<Partial<Record<number, TransactionEnd>>> = {
  [TRANSACTION_STATUS.ongoing]: 'OPEN',
  [TRANSACTION_STATUS.prepareCommit]: 'COMMIT',
  [TRANSACTION_STATUS.prepareAbort]: 'ABORT',
};
/** Searching a batch for more names than this takes as long as decoding it. */
const MAX_SEARCHED_NAMES = 10;

export interface Search {
  readonly name: string;
  readonly marks: Marks;
  /** It needs no offsets, and of each producer only the first transaction that ends. */
  readonly isForEnds: boolean;
}

export interface DeletedOffset extends GroupOffset {
  readonly logOffset: number;
  /** null: the coordinator has not stored it. */
  readonly topicId: Uuid | null;
}

export interface TransactionRecord {
  readonly producerEpoch: number;
  readonly startedMs: number;
  readonly end: TransactionEnd;
  readonly logOffset: number;
}

/** The records after the marks, the newest first. They may belong to any topic that has had the name. */
export interface Found {
  readonly offsets: DeletedOffset[];
  /** A deleted offset has no value any more, or its last one is part of a transaction that has not ended. */
  hasUnclearOffsets: boolean;
  /** By producer id. */
  readonly transactions: Map<number, TransactionRecord[]>;
  /** Where the transactions' logs ended, by partition. */
  readonly ends: readonly number[];
}

interface OpenSearch extends Search {
  readonly found: Found;
}

type ByName = ReadonlyMap<string, readonly OpenSearch[]>;

/** One result for each search. Throws if a log cannot be read, because the results would be incomplete. */
export function readCoordinators(dirs: readonly string[], searches: readonly Search[]): readonly Found[] {
  const ends: number[] = [];
  const open = searches.map(
    (search): OpenSearch => ({
      ...search,
      found: { offsets: [], hasUnclearOffsets: false, transactions: new Map(), ends },
    }),
  );
  const [forTransactions, forOffsets] = [byName(open), byName(open.filter(({ isForEnds }) => !isForEnds))];
  for (const folder of dirs.flatMap((dir) => unlessMissing(() => foldersIn(dir)) ?? [])) {
    if (folder.kind !== 'current') continue;
    if (folder.topic === '__consumer_offsets' && forOffsets.size > 0) readOffsets(folder, forOffsets);
    if (folder.topic === '__transaction_state') ends[folder.partition] = readTransactions(folder, forTransactions);
  }
  return open.map(({ found }) => found);
}

function byName(searches: readonly OpenSearch[]): ByName {
  const grouped = new Map<string, OpenSearch[]>(searches.map(({ name }) => [name, []]));
  for (const search of searches) grouped.get(search.name)?.push(search);
  return grouped;
}

function lowestMark(searches: ByName, kind: keyof Marks, partition: number): number {
  const all = [...searches.values()].flat();
  return all.reduce((min, { marks }) => Math.min(min, marks[kind][partition] ?? 0), Number.POSITIVE_INFINITY);
}

/** A tombstone whose value is still to be found. */
interface Wanted {
  readonly logOffset: number;
  readonly results: readonly Found[];
  /** Kafka also deletes the offsets of a transaction that is then aborted. */
  hasAbortedValue: boolean;
}

function readOffsets({ path, partition: own }: ReplicaFolder, searches: ByName): void {
  const lowest = lowestMark(searches, 'offsets', own);
  const wanted = new Map<string, Wanted>();
  const isDone = (batch: DataBatch): boolean => batch.endOffset <= lowest && wanted.size === 0;
  for (const record of offsetRecordsBackwards(path, [...searches.keys()], isDone)) {
    const { batch, key, isCommitted } = record;
    const named = searches.get(key.topic);
    if (named === undefined) continue;
    const { groupId, topic, partition } = key;
    const name = `${topic} ${partition} ${groupId}`;
    const tombstone = wanted.get(name);
    if (record.value === null) {
      const results = named.flatMap(({ marks, found }) => (batch.endOffset > (marks.offsets[own] ?? 0) ? found : []));
      if (results.length === 0) wanted.delete(name);
      else wanted.set(name, { logOffset: batch.baseOffset, results, hasAbortedValue: false });
    } else if (tombstone !== undefined && isCommitted === true) {
      const { offset, metadata, committedMs, topicId } = offsetValueOf(record.value);
      const value = { offset, metadata, committedMs: Math.max(0, committedMs) };
      const source = { logOffset: tombstone.logOffset, topicId: topicId === ZERO_UUID ? null : topicId };
      if (offset >= 0)
        for (const { offsets } of tombstone.results) offsets.push({ groupId, partition, ...value, ...source });
      wanted.delete(name);
    } else if (tombstone !== undefined) {
      tombstone.hasAbortedValue = true;
      if (isCommitted === undefined) for (const found of tombstone.results) found.hasUnclearOffsets = true;
    }
  }
  for (const { results, hasAbortedValue } of wanted.values())
    for (const found of results) found.hasUnclearOffsets ||= !hasAbortedValue;
}

interface OffsetRecord {
  readonly batch: DataBatch;
  readonly key: OffsetKey;
  /** null: a tombstone. */
  readonly value: Uint8Array | null;
  /** undefined: its transaction has not ended. */
  readonly isCommitted: boolean | undefined;
}

/** The bytes of a topic's name in the key of an offset, where it follows its length. */
export function nameInKey(topic: string): Buffer {
  return Buffer.from([0, topic.length, ...Buffer.from(topic)]);
}

/** Has all records about `topics`, and may have others. Ends before the first batch for which `isDone` holds. */
export function* offsetRecordsBackwards(
  folder: string,
  topics: readonly string[],
  isDone: (batch: DataBatch) => boolean,
): Generator<OffsetRecord> {
  /** Whether the transaction that is being read backwards was committed, by producer id. */
  const committed = new Map<number, boolean>();
  const names = topics.length > MAX_SEARCHED_NAMES ? null : topics.map(nameInKey);
  for (const { batch, bytes } of wholeBatchesBackwards(folder)) {
    if (isDone(batch)) return;
    if (batch.isControl) {
      committed.set(batch.producerId, recordsOf(bytes).some(isCommit));
      continue;
    }
    if (names !== null && !names.some((name) => bytes.includes(name))) continue;
    const isCommitted = batch.isTransactional ? committed.get(batch.producerId) : true;
    for (const record of recordsOf(bytes).toReversed()) {
      const key = offsetKeyOf(record);
      if (key !== null) yield { batch, key, value: record.value, isCommitted };
    }
  }
}

/** Returns the end of the log. */
function readTransactions({ path, partition: own }: ReplicaFolder, searches: ByName): number {
  const lowest = lowestMark(searches, 'transactions', own);
  let endOffset = 0;
  for (const { batch, bytes } of wholeBatchesBackwards(path)) {
    endOffset = Math.max(endOffset, batch.endOffset);
    if (batch.endOffset <= lowest) break;
    for (const { value } of recordsOf(bytes).toReversed()) {
      if (value === null) continue;
      const { producerId, producerEpoch, status, topics, startedMs } = transactionValueOf(value);
      const end = ENDS[status];
      if (end === undefined) continue;
      const record = { producerEpoch, startedMs: Math.max(0, startedMs), end, logOffset: batch.baseOffset };
      for (const { marks, isForEnds, found } of (topics ?? []).flatMap(({ name }) => searches.get(name) ?? [])) {
        if (batch.endOffset <= (marks.transactions[own] ?? 0) || (isForEnds && end === 'OPEN')) continue;
        const newer = isForEnds ? undefined : found.transactions.get(producerId);
        if (newer === undefined) found.transactions.set(producerId, [record]);
        else newer.push(record);
      }
    }
  }
  return endOffset;
}

function* wholeBatchesBackwards(folder: string): Generator<{ batch: DataBatch; bytes: Buffer }> {
  for (const segment of segmentsIn(folder)) {
    const fd = openToRead(segment.path);
    try {
      for (const { header, position } of batchesBackwards([segment])) {
        const bytes = Buffer.allocUnsafe(header.size);
        const batch = readSync(fd, bytes, 0, bytes.length, position) === bytes.length ? readDataBatch(bytes) : null;
        if (batch === null) throw unreadable(segment, position, 'it has been truncated');
        if (batch.isCompressed) throw unreadable(segment, position, 'the batch is compressed');
        yield { batch, bytes };
      }
    } finally {
      closeSync(fd);
    }
  }
}
