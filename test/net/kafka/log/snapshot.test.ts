import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { expandRecord } from '../../../../src/metadata/expand-record.ts';
import { metadataRecordOf } from '../../../../src/net/kafka/log/convert-records.ts';
import { type DecodedKafkaBatch, readBatches } from '../../../../src/net/kafka/log/read-batches.ts';
import { SnapshotConversion } from '../../../../src/net/kafka/log/snapshot.ts';
import { SnapshotEncoder } from '../../../../src/schema/bytes/snapshot.ts';
import { partitions, voter } from '../../../schema/bytes/arbitraries.ts';

const HEAD = { lastContainedLogTimestampMs: 1_797_558_605_982, endOffset: 500, epoch: 5, metadataVersion: 21 };

/** Converts the stored file to Kafka's format, in chunks of `pieceBytes`. */
function converted(stored: Uint8Array, pieceBytes: number): DecodedKafkaBatch[] {
  const conversion = new SnapshotConversion(HEAD.epoch);
  const out: Uint8Array[] = [];
  for (let at = 0; at < stored.length; at += pieceBytes) {
    out.push(...conversion.push(stored.subarray(at, at + pieceBytes)));
  }
  out.push(conversion.end());
  expect(conversion.leftOut).toEqual([]);
  return readBatches(Buffer.concat(out));
}

it('converts a snapshot in chunks of any size to a header, the same records and a footer', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.array(partitions, { minLength: 1, maxLength: 3 }), { maxLength: 3 }),
      fc.array(voter, { maxLength: 3 }),
      fc.integer({ min: 1, max: 5000 }),
      (slices, voters, pieceBytes) => {
        const kraftVersion = { kind: 'KRaftVersion', kraftVersion: 1 } as const;
        const encoder = new SnapshotEncoder({
          ...HEAD,
          kraftVersion,
          voters: { kind: 'Voters', voters, removed: [] },
        });
        const stored = [encoder.start(), ...slices.map((slice) => encoder.add(slice)), encoder.finish()];
        const batches = converted(Buffer.concat(stored), pieceBytes);
        let nextOffset = 0;
        for (const batch of batches) {
          expect(batch).toMatchObject({ baseOffset: nextOffset, epoch: HEAD.epoch });
          nextOffset = batch.endOffset;
        }
        expect(batches[0]?.records.map(({ name }) => name)).toEqual([
          'SnapshotHeaderRecord',
          'KRaftVersionRecord',
          'VotersRecord',
        ]);
        expect(batches[0]?.records[0]?.fields).toMatchObject({ lastContainedLogTimestamp: 1_797_558_605_982 });
        expect(batches.at(-1)?.records.map(({ name }) => name)).toEqual(['SnapshotFooterRecord']);
        const records = batches.flatMap((batch) => (batch.control ? [] : batch.records.map(metadataRecordOf)));
        expect(records).toEqual(slices.flat().flatMap(expandRecord));
      },
    ),
  );
});

it('rejects a truncated snapshot file', () => {
  const encoder = new SnapshotEncoder({ ...HEAD, kraftVersion: null, voters: null });
  const conversion = new SnapshotConversion(HEAD.epoch);
  expect([...conversion.push(encoder.start())]).toHaveLength(1);
  expect(() => conversion.end()).toThrow('the file ends before its footer');
});

it.each([
  [999, [999]],
  [1000, [1000]],
  [1001, [1000, 1]],
  [2001, [1000, 1000, 1]],
])('keeps all of %i records where a batch ends', (count, sizes) => {
  const records = Array.from(
    { length: count },
    (_, at) => ({ kind: 'FeatureLevel', name: `f${at}`, level: 1 }) as const,
  );
  const encoder = new SnapshotEncoder({ ...HEAD, kraftVersion: null, voters: null });
  const batches = converted(Buffer.concat([encoder.start(), encoder.add(records), encoder.finish()]), 5000);
  expect(batches.slice(1, -1).map((batch) => batch.records.length)).toEqual(sizes);
  expect(batches.flatMap((batch) => (batch.control ? [] : batch.records.map(metadataRecordOf)))).toEqual(records);
  expect(batches.slice(1).map(({ baseOffset }) => baseOffset)).toEqual(
    batches.slice(0, -1).map(({ endOffset }) => endOffset),
  );
});
