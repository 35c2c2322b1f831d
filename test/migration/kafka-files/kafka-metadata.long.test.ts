import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  formatMetaProperties,
  loadMetaProperties,
  type MetaProperties,
} from '../../../src/engine/storage/meta-properties.ts';
import { allSingles } from '../../../src/metadata/expand-record.ts';
import { imageHash } from '../../../src/metadata/image-hash.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { DIRECTORY_UNASSIGNED } from '../../../src/metadata/partitions/directory-table.ts';
import { isKafkaKind } from '../../../src/metadata/record-levels.ts';
import type { MetadataRecord, SingleRecord } from '../../../src/metadata/records.ts';
import { snapshotContent } from '../../../src/metadata/snapshot-content.ts';
import { checkLevel, readKafkaMetadata } from '../../../src/migration/kafka-files/kafka-metadata.ts';
import { BatchWriter } from '../../../src/net/kafka/log/batch.ts';
import { addRecord, recordEncoder } from '../../../src/net/kafka/log/records.ts';
import type { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import { RecordSource } from '../../metadata/random-records.ts';
import { formattedOnly, topic, write } from './kafka-files.ts';

const LOG = '__cluster_metadata-0';
const NEWEST = 33;
/** Number of records in each batch. */
const EACH = 7;
const LEVEL: SingleRecord = { kind: 'FeatureLevel', name: 'metadata.version', level: NEWEST };

/** Batches of one epoch with the given number of records each, as Kafka's controllers write them. */
function batches(records: readonly SingleRecord[], baseOffset: number, each = EACH): Uint8Array {
  const encode = recordEncoder(NEWEST);
  const out: Uint8Array[] = [];
  for (let at = 0; at < records.length; at += each) {
    const head = { baseOffset: baseOffset + at, epoch: 4, appendTimeMs: 1_000 + at, control: false };
    const batch = new BatchWriter(head);
    for (const record of records.slice(at, at + each)) expect(addRecord(batch, record, encode)).toBeNull();
    out.push(batch.finish());
  }
  return Buffer.concat(out);
}

/** No controller changes the replicas, and leaves them the directories of other brokers. */
function withDirectories(record: SingleRecord): SingleRecord {
  if (record.kind !== 'PartitionChange' || record.replicas === null) return record;
  return { ...record, directories: record.directories ?? record.replicas.map(() => DIRECTORY_UNASSIGNED) };
}

function segment(baseOffset: number): string {
  return `${LOG}/${String(baseOffset).padStart(20, '0')}.log`;
}

function directory(): MemoryDisk {
  const disk = formattedOnly();
  disk.runSync([{ kind: 'makeDirectory', path: LOG }]);
  return disk;
}

function replayOf(records: readonly MetadataRecord[]): MetadataState {
  const state = new MetadataState();
  let at = 0;
  for (const record of allSingles(records)) state.apply(record, at++);
  return state;
}

describe("metadata in a Kafka controller's directory", () => {
  test('is refused with a way out if Kafka has named its segments with Arabic digits', () => {
    const disk = directory();
    write(disk, `${LOG}/${'\u0660'.repeat(20)}.log`, batches([LEVEL], 0));
    expect(() => readKafkaMetadata(disk)).toThrow(/digits of its locale.*-Duser.language.format=en/);
  });

  test('reads the same state from two segments, with a snapshot at any offset or without one', async () => {
    const places = fc.nat(1000);
    await fc.assert(
      fc.property(
        fc.nat(),
        fc.nat(200),
        places,
        places,
        fc.boolean(),
        (seed, count, snapshotAt, splitAt, isTrimmed) => {
          const history = [...allSingles(new RecordSource(seed).take(count).map(({ record }) => record))];
          const records = [LEVEL, ...history.filter(({ kind }) => isKafkaKind(kind)).map(withDirectories)];
          const endOfBatch = (share: number): number => Math.floor((records.length * share) / 1000 / EACH) * EACH;
          const [snapshotEnd, split] = [endOfBatch(snapshotAt), endOfBatch(splitAt)];
          const disk = directory();
          if (snapshotEnd > 0) {
            const content = [...allSingles([...snapshotContent(replayOf(records.slice(0, snapshotEnd)))].flat())];
            write(disk, `${LOG}/${String(snapshotEnd).padStart(20, '0')}-0000000004.checkpoint`, batches(content, 0));
          }
          if (split > snapshotEnd || !isTrimmed) write(disk, segment(0), batches(records.slice(0, split), 0));
          write(disk, segment(split), batches(records.slice(split), split));
          const found = readKafkaMetadata(disk);
          expect(found).toMatchObject({ clusterId: 'the-cluster', nodeId: 3 });
          expect(found.end).toEqual({ offset: records.length, epoch: 4 });
          expect(imageHash(found.state)).toEqual(imageHash(replayOf(records)));
        },
      ),
    );
  });

  test('reads the complete batches if the last write was torn', () => {
    const records = [LEVEL, topic('a'), topic('b')];
    const bytes = batches(records, 0, 1);
    const disk = directory();
    write(disk, segment(0), bytes.subarray(0, bytes.length - 5));
    const { state, end } = readKafkaMetadata(disk);
    expect([[...state.topics.all()].length, end.offset]).toEqual([1, 2]);
  });

  test('applies only complete transactions, even if their markers share a batch with records', () => {
    const disk = directory();
    const begin = { kind: 'BeginTransaction', name: 'x' } as const;
    const records = [LEVEL, begin, topic('a'), { kind: 'EndTransaction' }, begin, topic('b')] as const;
    write(disk, segment(0), batches(records, 0));
    const { state, end } = readKafkaMetadata(disk);
    expect([[...state.topics.all()].map(({ name }) => name), end.offset]).toEqual([['a'], 6]);
  });

  test.each<[string, (disk: MemoryDisk) => void, string]>([
    [
      'that is not formatted',
      (disk) => disk.runSync([{ kind: 'remove', path: 'meta.properties' }]),
      'has no meta.properties',
    ],
    ['of a broker', () => undefined, 'it has no metadata'],
    [
      'of a Quorate controller',
      (disk) => write(disk, 'meta.properties', new TextEncoder().encode(formatMetaProperties(readProperties(disk)))),
      "Quorate's controllers, not of Kafka's",
    ],
    [
      'with an old metadata.version',
      (disk) => write(disk, segment(0), batches([{ ...LEVEL, level: 14 }], 0)),
      'at least 17',
    ],
    [
      'whose brokers still use ZooKeeper',
      (disk) => {
        const batch = new BatchWriter({ baseOffset: 1, epoch: 4, appendTimeMs: 1, control: false });
        // A ZkMigrationStateRecord of version 0 that says MIGRATION.
        batch.add((writer) => writer.data(Uint8Array.of(1, 21, 0, 1, 0)));
        write(disk, segment(0), Buffer.concat([batches([LEVEL], 0), batch.finish()]));
      },
      'its migration from ZooKeeper is not finished',
    ],
    [
      'with a corrupt byte in the middle of the log',
      (disk) => {
        const bytes = batches([LEVEL, topic('a'), topic('b')], 0, 1);
        bytes[70] = (bytes[70] ?? 0) ^ 1;
        write(disk, segment(0), bytes);
      },
      'position 0',
    ],
    [
      'with a missing segment',
      (disk) => {
        write(disk, segment(0), batches([LEVEL], 0));
        write(disk, segment(3), batches([topic('a')], 3));
      },
      'offsets 1 to 2 are missing',
    ],
  ])('rejects a directory %s, and says why', (_name, prepare, message) => {
    const disk = directory();
    prepare(disk);
    expect(() => checkLevel(readKafkaMetadata(disk))).toThrow(message);
  });
});

function readProperties(disk: MemoryDisk): MetaProperties {
  const properties = loadMetaProperties(disk);
  if (properties === null) throw new Error('no meta.properties');
  return properties;
}
