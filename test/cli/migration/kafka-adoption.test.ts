/** A Kafka controller's log becomes the beginning of Quorate's, and the other way round, record by record. */

import { expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { adoptedBase, lastEpochOf } from '../../../src/cli/migration/kafka-adoption.ts';
import { writeLogForKafka } from '../../../src/cli/migration/kafka-controller.ts';
import { readKafkaMetadata } from '../../../src/cli/migration/kafka-metadata.ts';
import { foldDirectory } from '../../../src/engine/storage/folded-directory.ts';
import { formatDirectory } from '../../../src/engine/storage/format.ts';
import { loadQuorumState } from '../../../src/engine/storage/quorum-state-file.ts';
import { imageHash } from '../../../src/metadata/image-hash.ts';
import type { SingleRecord } from '../../../src/metadata/unfold-record.ts';
import { BatchWriter } from '../../../src/net/kafka/log/batch.ts';
import { addRecord, recordEncoder } from '../../../src/net/kafka/log/records.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import { formattedOnly, META, topic, write } from './kafka-files.ts';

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

function adopt(kafka: MemoryDisk): MemoryDisk {
  const found = readKafkaMetadata(kafka);
  const disk = new MemoryDisk();
  formatDirectory(disk, {
    properties: { clusterId: 'the-cluster', nodeId: 3, directoryId: 'kNKVMSSPSBCWNs_EbeSDVA' as never },
    bootstrapRecords: [{ kind: 'FeatureLevel', name: 'metadata.version', level: LEVEL }],
    metadataVersion: LEVEL,
    voters: VOTERS,
    wallMs: 1,
    base: adoptedBase(kafka, found),
    lastEpoch: lastEpochOf(kafka, found),
  });
  return disk;
}

test('the state is the same, each record keeps its place in the log, and no epoch is voted in twice', () => {
  const kafka = kafkaDirectory();
  const disk = adopt(kafka);
  const [before, after] = [readKafkaMetadata(kafka), foldDirectory(disk)];
  expect(imageHash(after.state)).toEqual(imageHash(before.state));
  expect([...after.state.topics.all()].map(({ name }) => name)).toEqual(['a', 'b']);
  const distance = 2 ** 20;
  expect(after.end).toEqual({ offset: before.end.offset + distance, epoch: before.end.epoch + 1000 });
  // The snapshot has only what comes before the level is known: all behind it can still be cut.
  expect(after.report).toMatchObject({
    logStartOffset: distance + 2,
    snapshotId: { offset: distance + 2, epoch: 1001 },
  });
  expect(loadQuorumState(disk)).toEqual({ leaderId: null, leaderEpoch: 2006, votedId: null, votedDirectoryId: null });
});

test('and back: the same state at the same places, for static and for other voters', () => {
  const disk = adopt(kafkaDirectory());
  const { state, end } = foldDirectory(disk);
  const directoryId = 'zF_8HUlJSUKpO2C1fWeO_g' as never;
  for (const voters of [null, VOTERS.map((voter) => ({ ...voter, directoryId }))]) {
    const kafka = new MemoryDisk();
    expect(writeLogForKafka(kafka, disk, voters, VOTERS)).toEqual([]);
    write(kafka, 'meta.properties', META);
    const found = readKafkaMetadata(kafka);
    expect(imageHash(found.state)).toEqual(imageHash(state));
    expect([found.end, found.voters?.map(({ id }) => id)]).toEqual([end, voters?.map(({ id }) => id)]);
    expect(lastEpochOf(kafka, found)).toBe(2007 + 2000);
  }
});

test('back, with a transaction right behind the snapshot: it becomes part of it, because Kafka cannot read it there', () => {
  const records = [BEGIN, topic('b'), { kind: 'EndTransaction' }, { kind: 'NoOp' }] as const;
  const disk = adopt(
    kafkaDirectory([
      [1, [SET_LEVEL]],
      [1, records],
    ]),
  );
  const { snapshotId } = foldDirectory(disk).report;
  const kafka = new MemoryDisk();
  writeLogForKafka(kafka, disk, null, VOTERS);
  const behind = (snapshotId?.offset ?? 0) + 3;
  expect(kafka.list('__cluster_metadata-0')).toEqual([
    `${String(behind).padStart(20, '0')}-0000001001.checkpoint`,
    `${String(behind).padStart(20, '0')}.log`,
    'quorum-state',
  ]);
});

test('a controller that has a log, and has forgotten in which epoch it voted: is refused', () => {
  const kafka = kafkaDirectory();
  kafka.runSync([{ kind: 'remove', path: '__cluster_metadata-0/quorum-state' }]);
  expect(() => adopt(kafka)).toThrow('nobody knows in which epoch the controller voted');
  expect(
    lastEpochOf(new MemoryDisk(), { ...readKafkaMetadata(kafka), end: { offset: offset(0), epoch: epoch(0) } }),
  ).toBe(2000);
});
