/** Reading the files of a Kafka that is running. */
import { expect, test } from 'vitest';
import type { DiskReader } from '../../../src/engine/storage/disk.ts';
import { readBesideKafka } from '../../../src/migration/follower/kafka-log.ts';
import { readKafkaMetadata } from '../../../src/migration/kafka-files/kafka-metadata.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import { topic, write } from './kafka-files.ts';
import { type Entry, LEVEL, segmentBytes, writeKafkaFiles } from './kafka-log-files.ts';

const LOG: readonly Entry[] = [LEVEL, topic('a'), topic('b'), topic('c')].map((record) => ({ epoch: 4, record }));
const SEGMENT = '__cluster_metadata-0/00000000000000000000.log';

/** A directory whose snapshot ends at `snapshotEnd`, and whose log begins there. */
function directoryFrom(snapshotEnd: number): MemoryDisk {
  const disk = new MemoryDisk();
  writeKafkaFiles(disk, 1, LOG, snapshotEnd);
  disk.runSync([{ kind: 'remove', path: SEGMENT }]);
  const rest = segmentBytes(LOG).subarray(segmentBytes(LOG.slice(0, snapshotEnd)).length);
  write(disk, SEGMENT.replace('0.log', `${snapshotEnd}.log`), rest);
  return disk;
}

/** Simulates that Kafka takes a snapshot and deletes the older files after the given number of reads. */
function cleanedAfter(reads: number): DiskReader {
  const [before, after] = [directoryFrom(1), directoryFrom(3)];
  let left = reads;
  const now = (): MemoryDisk => (left-- > 0 ? before : after);
  return {
    list: (path) => now().list(path),
    size: (path) => now().size(path),
    readSync: (path, position, length) => now().readSync(path, position, length),
  };
}

test('reads all metadata even if Kafka deletes old files meanwhile', () => {
  for (let reads = 0; reads < 30; reads++) {
    const disk = cleanedAfter(reads);
    const { end, state } = readBesideKafka(() => readKafkaMetadata(disk));
    expect([end.offset, state.topics.size], `after ${reads} reads`).toEqual([4, 3]);
  }
});

test('reports corruption that persists after a retry', () => {
  const disk = directoryFrom(3);
  disk.runSync([
    {
      kind: 'remove',
      path: `__cluster_metadata-0/${disk.list('__cluster_metadata-0').find((name) => name.endsWith('.checkpoint'))}`,
    },
  ]);
  expect(() => readBesideKafka(() => readKafkaMetadata(disk))).toThrow('the log has a gap');
});
