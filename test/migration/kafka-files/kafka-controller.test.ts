import { describe, expect, test } from 'vitest';
import { epoch, offset } from '../../../src/base/ids.ts';
import { LOG_DIRECTORY } from '../../../src/engine/storage/layout.ts';
import { QUORATE_VERSION } from '../../../src/metadata/features.ts';
import { imageHash } from '../../../src/metadata/image-hash.ts';
import { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { isKafkaKind } from '../../../src/metadata/record-levels.ts';
import {
  newKafkaDirectory,
  writeForKafka,
  writeLogForKafka,
} from '../../../src/migration/kafka-files/kafka-controller.ts';
import { readKafkaMetadata } from '../../../src/migration/kafka-files/kafka-metadata.ts';
import { encodeRecords } from '../../../src/schema/bytes/records.ts';
import { LogHarness } from '../../engine/storage/log-harness.ts';
import { MemoryDisk } from '../../engine/storage/memory-disk.ts';
import { RecordSource } from '../../metadata/random-records.ts';
import { formattedOnly } from './kafka-files.ts';

const ID = { offset: offset(5_000), epoch: epoch(7) };

describe("metadata for Kafka's controllers", () => {
  test('any state is unchanged after it is exported and read back', () => {
    for (let seed = 0; seed < 20; seed++) {
      const state = new MetadataState();
      const source = new RecordSource(seed);
      for (const { record, offset: at } of source.take(100)) {
        if (record.kind === 'Partitions' || record.kind === 'PartitionChanges' || isKafkaKind(record.kind))
          state.apply(record, at);
      }
      // Lower levels cannot represent all of this state.
      state.apply({ kind: 'FeatureLevel', name: 'metadata.version', level: 33 }, source.nextOffset);
      const disk = formattedOnly();
      expect(newKafkaDirectory(disk)).toMatchObject({ clusterId: 'the-cluster', nodeId: 3 });
      expect(writeForKafka(disk, { id: ID, state, lastContainedLogTimestampMs: 12_345 })).toEqual([]);
      const found = readKafkaMetadata(disk);
      expect(found).toMatchObject({ end: ID, lastAppendMs: 12_345 });
      expect(imageHash(found.state)).toEqual(imageHash(state));
    }
  });

  test('leaves quorate.version out, and says so', () => {
    const state = new MetadataState();
    state.features.set('metadata.version', 33);
    state.features.set(QUORATE_VERSION, 1);
    const disk = formattedOnly();
    const leftOut = writeForKafka(disk, { id: ID, state, lastContainedLogTimestampMs: 0 });
    expect(leftOut).toEqual(['the feature quorate.version and its records, which Kafka does not have']);
    expect(readKafkaMetadata(disk).state.features.all()).toEqual([['metadata.version', 33]]);
  });

  test('says that quorate.version is left out if it was raised after the last snapshot', () => {
    const quorate = new MemoryDisk();
    quorate.runSync([{ kind: 'makeDirectory', path: LOG_DIRECTORY }]);
    const { log } = new LogHarness(quorate);
    const payload = encodeRecords([{ kind: 'FeatureLevel', name: QUORATE_VERSION, level: 1 }]);
    const draft = { payload, offsetSpan: 1, recordCount: 1, transactional: false };
    log.append({ kind: 'draft', baseOffset: offset(0), endOffset: offset(1), epoch: epoch(1), draft }, 0, 33);
    log.flush();
    quorate.pump();
    expect(writeLogForKafka(new MemoryDisk(), quorate, null, [])).toEqual([expect.stringContaining(QUORATE_VERSION)]);
  });

  test('rejects a target directory that is unformatted or that a controller has used', () => {
    const disk = formattedOnly();
    writeForKafka(disk, { id: ID, state: new MetadataState(), lastContainedLogTimestampMs: 0 });
    expect(() => newKafkaDirectory(disk)).toThrow('a controller has used it');
    expect(() => newKafkaDirectory(new MemoryDisk())).toThrow('format it with kafka-storage first');
  });
});
