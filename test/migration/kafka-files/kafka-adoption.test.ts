/** A Kafka controller's log becomes the beginning of Quorate's, and the other way round, record by record. */

import { describe, expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { formatDirectory } from '../../../src/engine/storage/format.ts';
import { loadQuorumState } from '../../../src/engine/storage/quorum-state-file.ts';
import { replayDirectory } from '../../../src/engine/storage/replayed-directory.ts';
import { imageHash } from '../../../src/metadata/image-hash.ts';
import type { SingleRecord } from '../../../src/metadata/records.ts';
import { readAdoptable } from '../../../src/migration/adoption/adopt-node.ts';
import { adoptionRequest, lastEpochOf } from '../../../src/migration/kafka-files/kafka-adoption.ts';
import { writeForKafka, writeLogForKafka } from '../../../src/migration/kafka-files/kafka-controller.ts';
import {
  type KafkaMetadata,
  readKafkaMetadata,
  splitKafkaLog,
} from '../../../src/migration/kafka-files/kafka-metadata.ts';
import { BatchWriter } from '../../../src/net/kafka/log/batch.ts';
import { readBatches } from '../../../src/net/kafka/log/read-batches.ts';
import { addRecord, recordEncoder } from '../../../src/net/kafka/log/records.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import { formattedOnly, META, topic, write } from './kafka-files.ts';
import { adoptedNode, type Entry, kafkaVoter, segmentBytes, stateOf, writeKafkaFiles } from './kafka-log-files.ts';

const LEVEL = 33;
const VOTERS = [{ id: 3, directoryId: null, endpoints: [], kraftVersion: { min: 0, max: 1 } }];

const BEGIN = { kind: 'BeginTransaction', name: 'x' } as const;
const SET_LEVEL: SingleRecord = { kind: 'FeatureLevel', name: 'metadata.version', level: LEVEL };
/** Each with its epoch; null: a leader was elected. */
type Batches = readonly (readonly [number, readonly SingleRecord[] | null])[];

/** A controller that has seen two leaders, and whose last transaction is open. */
const TWO_LEADERS: Batches = [
  [1, null],
  [1, [SET_LEVEL]],
  [1, [topic('a'), { kind: 'ProducerIds', brokerId: 1, brokerEpoch: 1, nextProducerId: 1000 }]],
  [4, null],
  [4, [BEGIN, topic('b'), { kind: 'EndTransaction' }, { kind: 'NoOp' }]],
  [4, [BEGIN, topic('c')]],
];

function kafkaDirectory(batches: Batches = TWO_LEADERS): MemoryDisk {
  const disk = formattedOnly();
  disk.runSync([{ kind: 'makeDirectory', path: '__cluster_metadata-0' }]);
  const encode = recordEncoder(LEVEL);
  let at = 0;
  const bytes = batches.map(([ofEpoch, records]) => {
    const batch = new BatchWriter({
      baseOffset: at,
      epoch: ofEpoch,
      appendTimeMs: 1000 + at,
      control: records === null,
    });
    if (records === null)
      batch.addControl('LeaderChangeMessage', { version: 0, leaderId: 1, voters: [], grantingVoters: [] });
    for (const record of records ?? []) expect(addRecord(batch, record, encode)).toBeNull();
    at += batch.count;
    return batch.finish();
  });
  write(disk, '__cluster_metadata-0/00000000000000000000.log', Buffer.concat(bytes));
  write(disk, '__cluster_metadata-0/quorum-state', '{"leaderId":-1,"leaderEpoch":6,"data_version":0}');
  return disk;
}

function adopt(kafka: MemoryDisk, committed: KafkaMetadata | null = null): MemoryDisk {
  const disk = new MemoryDisk();
  const { found, base } = splitKafkaLog(kafka, committed, false);
  const options = { directoryId: 'kNKVMSSPSBCWNs_EbeSDVA' as never, wallMs: 1, base };
  formatDirectory(disk, adoptionRequest(kafka, found, adoptedNode(3), options));
  return disk;
}

test('adoption keeps the state and the offset of every record, and allows no second vote in an epoch', () => {
  const kafka = kafkaDirectory();
  const disk = adopt(kafka);
  const [before, after] = [readKafkaMetadata(kafka), replayDirectory(disk)];
  expect(imageHash(after.state)).toEqual(imageHash(before.state));
  expect([...after.state.topics.all()].map(({ name }) => name)).toEqual(['a', 'b']);
  const distance = 2 ** 20;
  expect(after.end).toEqual({ offset: before.end.offset + distance, epoch: before.end.epoch + 1000 });
  // Kafka has no snapshot, so every record can still be truncated.
  expect(after.report).toMatchObject({
    logStartOffset: distance,
    snapshotId: { offset: distance, epoch: 1000 },
  });
  expect(loadQuorumState(disk)).toEqual({ leaderId: null, leaderEpoch: 2006, votedId: null, votedDirectoryId: null });
});

test('handing back keeps the state and the offsets, with static and dynamic voters', () => {
  const disk = adopt(kafkaDirectory());
  const { state, end } = replayDirectory(disk);
  const directoryId = 'zF_8HUlJSUKpO2C1fWeO_g' as never;
  for (const voters of [null, VOTERS.map((voter) => ({ ...voter, directoryId }))]) {
    const kafka = new MemoryDisk();
    expect(writeLogForKafka(kafka, disk, voters, VOTERS)).toEqual([]);
    write(kafka, 'meta.properties', META);
    const found = readKafkaMetadata(kafka);
    expect(imageHash(found.state)).toEqual(imageHash(state));
    expect([found.end, found.voters?.map(({ id }) => id)]).toEqual([end, voters?.map(({ id }) => id)]);
    expect(lastEpochOf(kafka, found)).toBe(3006 + 2000);
  }
});

test('handing back merges a transaction that directly follows the snapshot into the snapshot', () => {
  const records = [BEGIN, topic('b'), { kind: 'EndTransaction' }, { kind: 'NoOp' }] as const;
  const adopted = kafkaDirectory([
    [1, [SET_LEVEL]],
    [1, records],
  ]);
  const state = stateOf(logOf(SET_LEVEL));
  writeForKafka(adopted, { id: { offset: offset(1), epoch: epoch(1) }, state, lastContainedLogTimestampMs: 1 });
  const disk = adopt(adopted);
  const { snapshotId } = replayDirectory(disk).report;
  const kafka = new MemoryDisk();
  writeLogForKafka(kafka, disk, null, VOTERS);
  const behind = (snapshotId?.offset ?? 0) + 3;
  expect(kafka.list('__cluster_metadata-0')).toEqual([
    `${String(behind).padStart(20, '0')}-0000001001.checkpoint`,
    `${String(behind).padStart(20, '0')}.log`,
    'quorum-state',
  ]);
});

test('rejects a controller that has a log but has lost the epoch of its last vote', () => {
  const kafka = kafkaDirectory();
  kafka.runSync([{ kind: 'remove', path: '__cluster_metadata-0/quorum-state' }]);
  expect(() => adopt(kafka)).toThrow("the epoch of the controller's last vote is not known");
  expect(
    lastEpochOf(new MemoryDisk(), { ...readKafkaMetadata(kafka), end: { offset: offset(0), epoch: epoch(0) } }),
  ).toBe(2000);
});

function logOf(...records: readonly Entry['record'][]): Entry[] {
  return records.map((record) => ({ epoch: 1, record }));
}

function directoryWith(log: readonly Entry[], snapshotEnd = 0): MemoryDisk {
  const disk = new MemoryDisk();
  writeKafkaFiles(disk, 3, log, snapshotEnd);
  return disk;
}

test('converts a record to the same bytes wherever the snapshot of a node ends', () => {
  const log = logOf(SET_LEVEL, topic('a'), topic('b'), topic('c'));
  const [long, short] = [1, 3].map((snapshotEnd) => {
    const disk = adopt(directoryWith(log, snapshotEnd));
    return disk.raw(`__cluster_metadata-0/${String(2 ** 20 + snapshotEnd).padStart(20, '0')}.log`);
  }) as [Uint8Array, Uint8Array];
  expect(long.subarray(-short.length)).toEqual(short);
});

test('keeps a ClearElrRecord and a VotersRecord in the log, where they can be truncated', () => {
  const voters = { kind: 'Voters', voters: [1, 2, 3, 4].map(kafkaVoter), removed: [] } as const;
  const log = logOf(SET_LEVEL, topic('a'), { kind: 'ClearElr', topicName: '' }, voters);
  const found = replayDirectory(adopt(directoryWith(log, 2)));
  expect([found.report.snapshotId?.offset, found.voters.length]).toEqual([2 ** 20 + 2, 4]);
});

describe('the conversion of a stand-in', () => {
  const voters = { kind: 'Voters', voters: [1, 2, 3, 4].map(kafkaVoter), removed: [] } as const;
  const log = logOf(
    SET_LEVEL,
    topic('a'),
    topic('b'),
    BEGIN,
    topic('c'),
    { kind: 'EndTransaction' },
    voters,
    topic('d'),
  );
  const appliedUpTo = (end: number): KafkaMetadata => readKafkaMetadata(directoryWith(log.slice(0, end)));

  test.each([
    ['the records that it has applied', 3, 3],
    ['the whole log if that is committed', 8, 8],
    ["Kafka's snapshot if that is newer", 1, 2],
    ["Kafka's snapshot if the applied records end within a transaction", 5, 2],
  ])('takes %s as its snapshot, and ends with the same metadata', (_name, applied, snapshotEnd) => {
    const kafka = directoryWith(log, 2);
    const [plain, found] = [replayDirectory(adopt(kafka)), replayDirectory(adopt(kafka, appliedUpTo(applied)))];
    expect(found.report.snapshotId?.offset).toBe(2 ** 20 + snapshotEnd);
    expect([imageHash(found.state), found.end]).toEqual([imageHash(plain.state), plain.end]);
    expect(found.voters.map(({ id }) => id)).toEqual([1, 2, 3, 4]);
  });

  test('rejects a log that does not continue the applied records', () => {
    const kafka = directoryWith([]);
    write(kafka, '__cluster_metadata-0/00000000000000000000.log', segmentBytes(log.slice(6), 6));
    expect(() => adopt(kafka, appliedUpTo(3))).toThrow('offsets 3 to 5 are missing');
  });

  test('sees a feature level that may still be uncommitted', () => {
    const kafka = directoryWith([...log, ...logOf({ kind: 'FeatureLevel', name: 'group.version', level: 9 })]);
    const { base, found } = splitKafkaLog(kafka, appliedUpTo(3), false);
    expect([base, found].map(({ state }) => state.features.levelOf('group.version'))).toEqual([0, 9]);
  });
});

test('ignores the metadata that a node was formatted with, unless its log is empty', () => {
  const state = stateOf(logOf(SET_LEVEL, { kind: 'FeatureLevel', name: 'group.version', level: 1 }));
  const levels = [logOf(SET_LEVEL), []].map((log) => {
    const kafka = directoryWith(log);
    const id = { offset: offset(0), epoch: epoch(0) };
    writeForKafka(kafka, { id, state, lastContainedLogTimestampMs: 1, voters: [kafkaVoter(3)] });
    const adopted = replayDirectory(adopt(kafka));
    expect([adopted.state.features.levelOf('group.version'), adopted.voters.length]).toEqual([0, 1]);
    return readKafkaMetadata(kafka).state.features.levelOf('group.version');
  });
  expect(levels).toEqual([0, 1]);
});

test("does not convert a log that Kafka has fetched from Quorate's controllers", () => {
  const voters = { kind: 'Voters', voters: [1, 2, 2 ** 31 - 1 - 3].map(kafkaVoter), removed: [] } as const;
  expect(replayDirectory(adopt(directoryWith(logOf(SET_LEVEL, voters), 2))).end.offset).toBe(0);
});

test('names the brokers that are too old, except those on a node with a controller', () => {
  const broker = (brokerId: number, ...names: readonly string[]): SingleRecord => ({
    kind: 'RegisterBroker',
    brokerId,
    incarnationId: 'kNKVMSSPSBCWNs_EbeSDVA' as never,
    brokerEpoch: 1,
    listeners: [],
    features: ['metadata.version', ...names].map((name) => ({ name, minVersion: 0, maxVersion: LEVEL })),
    rack: null,
    fenced: false,
    inControlledShutdown: false,
    logDirs: [],
    cordonedLogDirs: [],
  });
  const kafka = directoryWith(logOf(SET_LEVEL, broker(2), broker(7), broker(8, 'kraft.version')));
  expect(() => readAdoptable(kafka, adoptedNode(3))).toThrow('would reject these at their next start: 7.');
});

test('ignores a torn batch that is followed by zeros', () => {
  const kafka = directoryWith([]);
  const bytes = segmentBytes(logOf(SET_LEVEL, topic('a'), topic('b')));
  const torn = Buffer.concat([bytes.subarray(0, -10), new Uint8Array(4096)]);
  write(kafka, '__cluster_metadata-0/00000000000000000000.log', torn);
  expect(readKafkaMetadata(kafka).end.offset).toBe(2);
});

test('reads a delegation token whose lifetime ends after 2^53', () => {
  const batch = new BatchWriter({ baseOffset: 0, epoch: 1, appendTimeMs: 1, control: false });
  const late = [0x40, 0, 0, 0, 0, 0, 0, 1];
  // Frame, type and version; owner, requester and no renewers; three times; the id and no tagged fields.
  const value = [1, 10, 0, 2, 97, 2, 97, 1, ...new Uint8Array(8), ...late, ...late, 2, 97, 0];
  batch.add((writer) => writer.data(Uint8Array.from(value)));
  expect(readBatches(batch.finish())[0]?.records[0]?.fields).toMatchObject({ maxTimestamp: Number.MAX_SAFE_INTEGER });
});
