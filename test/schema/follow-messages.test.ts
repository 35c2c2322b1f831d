import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { QuorateError } from '../../src/base/error.ts';
import { epoch, offset } from '../../src/base/ids.ts';
import { uuidFromBytes } from '../../src/base/uuid.ts';
import type { MetadataRecord, PartitionsRecord } from '../../src/metadata/records.ts';
import { sealBatch } from '../../src/schema/bytes/batch.ts';
import { encodeControlRecords } from '../../src/schema/bytes/control-records.ts';
import { encodeRecords } from '../../src/schema/bytes/records.ts';
import { SnapshotDecoder, SnapshotEncoder } from '../../src/schema/bytes/snapshot.ts';
import {
  decodeFollowFrame,
  encodeBatches,
  encodeExpandedBatches,
  encodeExpandedSnapshot,
  encodeSnapshotBegin,
  encodeSnapshotChunk,
  encodeSnapshotEnd,
  type FollowEvent,
  followRequest,
} from '../../src/schema/follow-messages.ts';
import { aLeader, anOffset, aPosition, someBatches } from '../net/peer/arbitraries.ts';
import { received } from './proto.ts';

const TOPIC = uuidFromBytes(new Uint8Array(16).fill(9));
const PROGRESS = { stableEndOffset: offset(50_000), leader: null };

/** `count` partitions with one replica each, as one bulk record. */
function bulk(count: number): PartitionsRecord {
  return {
    kind: 'Partitions',
    topicId: TOPIC,
    firstPartition: 0,
    count,
    replicationFactor: 1,
    replicas: new Int32Array(count).map((_, row) => row % 3),
    directories: new Uint16Array(count),
    directoryIds: [TOPIC],
    isr: null,
    leaders: null,
    leaderEpochs: null,
    partitionEpochs: null,
    recovering: null,
  };
}

function batchOf(baseOffset: number, records: readonly MetadataRecord[], offsetSpan: number): Uint8Array {
  return sealBatch({
    baseOffset,
    offsetSpan,
    epoch: 4,
    recordCount: records.length,
    appendTimeMs: 0,
    metadataVersion: 21,
    control: false,
    transactional: false,
    prevBodyCrc: 0,
    durableEndOffset: 0,
    payload: encodeRecords(records),
  });
}

/** A batch with one control record. */
function controlBatchOf(baseOffset: number): Uint8Array {
  return sealBatch({
    baseOffset,
    offsetSpan: 1,
    epoch: 5,
    recordCount: 1,
    appendTimeMs: 0,
    metadataVersion: 21,
    control: true,
    transactional: false,
    prevBodyCrc: 0,
    durableEndOffset: 0,
    payload: encodeControlRecords([{ kind: 'LeaderChange', leaderId: 1, voters: [], grantingVoters: [] }]),
  });
}

describe('follow messages', () => {
  test('any request round-trips', async () => {
    await fc.assert(
      fc.property(
        fc.option(aPosition, { nil: null }),
        fc.string(),
        fc.boolean(),
        (position, followerName, unfolded) => {
          const request = { position, followerName, unfolded };
          expect(followRequest.decode(followRequest.encode(request))).toEqual(request);
        },
      ),
    );
  });

  test('stored snapshots and batches round-trip', async () => {
    const chunks = someBatches(2).map((batch) => batch.bytes);
    await fc.assert(
      fc.property(aPosition, fc.maxSafeNat(), anOffset, aLeader, (position, sizeBytes, stableEndOffset, leader) => {
        const begin = decodeFollowFrame(encodeSnapshotBegin(position, sizeBytes));
        expect(begin).toEqual({ kind: 'snapshotBegin', position, sizeBytes });
        const batches = decodeFollowFrame(encodeBatches(chunks, { stableEndOffset, leader }));
        expect(batches).toMatchObject({ kind: 'batches', stableEndOffset, leader });
        const received = batches.kind === 'batches' ? batches.chunks : [];
        expect(received.map((chunk) => [...chunk])).toEqual(chunks.map((chunk) => [...chunk]));
      }),
    );
    expect(decodeFollowFrame(encodeSnapshotEnd())).toEqual({ kind: 'snapshotEnd' });
    const chunk = decodeFollowFrame(encodeSnapshotChunk(new Uint8Array([1, 2])));
    expect(chunk.kind === 'snapshotChunk' ? [...chunk.bytes] : null).toEqual([1, 2]);
  });

  test('expands a bulk record to single records at their own offsets, in frames of limited size', () => {
    const frames = [...encodeExpandedBatches([batchOf(100, [{ kind: 'NoOp' }, bulk(5000)], 5001)], PROGRESS)];
    expect(frames.length).toBeGreaterThan(3);
    for (const frame of frames) expect(frame.length).toBeLessThan(70_000);
    const records = frames.map(decodeFollowFrame).flatMap((event) => (event.kind === 'records' ? event.records : []));
    expect(records.map((placed) => placed.offset)).toEqual(Array.from({ length: 5001 }, (_, i) => 100 + i));
    expect(records[4]).toMatchObject({ epoch: epoch(4), record: { kind: 'Partition', partition: 3, leader: 0 } });
  });

  test('a generic protobuf reader finds typed records in expanded batches', () => {
    const [frame = new Uint8Array()] = encodeExpandedBatches([batchOf(7, [bulk(2)], 2)], PROGRESS);
    const message = received('FollowResponse', frame);
    expect(
      message.records?.records?.map(
        (placed: { record?: { partition?: { partition?: number } } }) => placed.record?.partition?.partition ?? 0,
      ),
    ).toEqual([0, 1]);
    expect(message.records?.stableEndOffset).toBe(50_000);
  });

  test('sends one frame with the stable offset if there are no batches', () => {
    const events: FollowEvent[] = [...encodeExpandedBatches([], PROGRESS)].map(decodeFollowFrame);
    expect(events).toEqual([{ kind: 'records', records: [], ...PROGRESS }]);
  });

  test('sends an empty frame if the stable log ends with control records', () => {
    const progress = { stableEndOffset: offset(6), leader: null };
    const events = [...encodeExpandedBatches([batchOf(3, [bulk(2)], 2), controlBatchOf(5)], progress)].map(
      decodeFollowFrame,
    );
    expect(events.map((event) => (event.kind === 'records' ? event.records.length : null))).toEqual([2, 0]);
  });

  test('sends no frame for control records in mid-log, since an empty frame means the end', () => {
    const progress = { stableEndOffset: offset(7), leader: null };
    expect([...encodeExpandedBatches([controlBatchOf(5)], progress)]).toEqual([]);
  });

  test('omits the records before the start offset when starting inside a batch', () => {
    const frames = [...encodeExpandedBatches([batchOf(100, [bulk(5)], 5)], PROGRESS, offset(103))];
    const records = frames.map(decodeFollowFrame).flatMap((event) => (event.kind === 'records' ? event.records : []));
    expect(records.map((placed) => placed.offset)).toEqual([103, 104]);
  });

  test('expands the bulk records of a snapshot and omits its header and footer', () => {
    const encoder = new SnapshotEncoder({
      epoch: 4,
      metadataVersion: 21,
      lastContainedLogTimestampMs: 0,
      endOffset: 0,
      kraftVersion: null,
      voters: null,
    });
    const bytes = Buffer.concat([encoder.start(), encoder.add([bulk(3)]), encoder.finish()]);
    const events = [...encodeExpandedSnapshot(new SnapshotDecoder(4).push(bytes))].map(decodeFollowFrame);
    const kinds = events.flatMap((event) => (event.kind === 'snapshotRecords' ? event.records.map((r) => r.kind) : []));
    expect(kinds).toEqual(['Partition', 'Partition', 'Partition']);
  });

  test('keeps the records that Kafka lacks from a broker that may not know them', () => {
    const own: MetadataRecord = { kind: 'BrokerDecommission', brokerId: 1, decommissioned: true };
    const header = { epoch: 4, metadataVersion: 21, lastContainedLogTimestampMs: 0, endOffset: 0 };
    const encoder = new SnapshotEncoder({ ...header, kraftVersion: null, voters: null });
    const snapshot = Buffer.concat([encoder.start(), encoder.add([own, bulk(1)]), encoder.finish()]);
    const kinds = (hides: boolean): readonly string[] =>
      [
        ...encodeExpandedSnapshot(new SnapshotDecoder(4).push(snapshot), hides),
        ...encodeExpandedBatches([batchOf(7, [own, bulk(1)], 2)], PROGRESS, offset(0), hides),
      ]
        .map(decodeFollowFrame)
        .flatMap((event) => ('records' in event ? event.records.map((r) => ('kind' in r ? r : r.record).kind) : []));
    expect(kinds(false)).toEqual(['BrokerDecommission', 'Partition', 'BrokerDecommission', 'Partition']);
    expect(kinds(true)).toEqual(['Partition', 'NoOp', 'Partition']);
  });

  test('random bytes decode to an event or a typed error', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 60 }), (bytes) => {
        for (const read of [decodeFollowFrame, followRequest.decode]) {
          try {
            read(bytes);
          } catch (error) {
            expect(error).toBeInstanceOf(QuorateError);
          }
        }
      }),
      { numRuns: 500 },
    );
  });
});
