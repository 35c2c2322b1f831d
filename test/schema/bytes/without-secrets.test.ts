import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { HIDDEN } from '../../../src/base/secret-configs.ts';
import { type MetadataRecord, totalOffsetSpan } from '../../../src/metadata/records.ts';
import { mayHoldSecrets, withoutSecrets } from '../../../src/metadata/security/record-secrets.ts';
import { decodeBatch, readBatchHeader, sealBatch, splitBatches } from '../../../src/schema/bytes/batch.ts';
import { encodeRecords } from '../../../src/schema/bytes/records.ts';
import { SnapshotDecoder, SnapshotEncoder } from '../../../src/schema/bytes/snapshot.ts';
import { WithoutSecrets } from '../../../src/schema/bytes/without-secrets.ts';
import { anyRecord } from './arbitraries.ts';

const batches = fc.array(fc.array(anyRecord, { minLength: 1, maxLength: 4 }), { minLength: 1, maxLength: 5 });

/** The batches as a log stores them, each with the checksum of the one before. */
function logOf(contents: readonly (readonly MetadataRecord[])[]): Uint8Array[] {
  let [baseOffset, prevBodyCrc] = [0, 0];
  return contents.map((records) => {
    const bytes = sealBatch({
      baseOffset,
      offsetSpan: totalOffsetSpan(records),
      epoch: 3,
      recordCount: records.length,
      appendTimeMs: 5,
      metadataVersion: 21,
      control: false,
      transactional: false,
      prevBodyCrc,
      durableEndOffset: 0,
      payload: encodeRecords(records),
    });
    baseOffset += totalOffsetSpan(records);
    prevBodyCrc = readBatchHeader(bytes).bodyCrc;
    return bytes;
  });
}

function snapshotOf(contents: readonly (readonly MetadataRecord[])[]): Uint8Array {
  const encoder = new SnapshotEncoder({
    epoch: 4,
    metadataVersion: 21,
    lastContainedLogTimestampMs: 99,
    endOffset: 7,
    kraftVersion: null,
    voters: null,
  });
  return Buffer.concat([encoder.start(), ...contents.map((records) => encoder.add(records)), encoder.finish()]);
}

const hidden = (record: MetadataRecord): MetadataRecord => (mayHoldSecrets(record) ? withoutSecrets(record) : record);

/** Replaces the secrets by others, also of other lengths. */
function withOthers(record: MetadataRecord): MetadataRecord {
  if (record.kind === 'UserScramCredential')
    return { ...record, salt: Uint8Array.of(1), storedKey: Uint8Array.of(2, 3) };
  const isSecret = record.kind === 'Config' && hidden(record) !== record;
  return isSecret ? { ...record, value: 'another password' } : record;
}

describe('the redacted log for read-only clients', () => {
  it('redacts secrets but keeps the records, their offsets and a valid checksum chain', async () => {
    await fc.assert(
      fc.property(batches, (contents) => {
        const filter = new WithoutSecrets();
        const sent = logOf(contents).map((bytes) => filter.batch(bytes));
        expect(splitBatches(Buffer.concat(sent))).toHaveLength(contents.length);
        const read = sent.map((bytes) => decodeBatch(bytes));
        expect(read.map((each) => (each.kind === 'records' ? each.batch.records : null))).toEqual(
          contents.map((records) => records.map(hidden)),
        );
      }),
    );
  });

  it('logs that differ only in their secrets give identical bytes and checksums', async () => {
    const secret: MetadataRecord = {
      kind: 'Config',
      resourceType: 'BROKER',
      resourceName: '1',
      name: 'ssl.key.password',
      value: 'x',
    };
    await fc.assert(
      fc.property(batches, (contents) => {
        const [one, other] = [new WithoutSecrets(), new WithoutSecrets()];
        const all = [[secret], ...contents];
        const ofOne = logOf(all).map((bytes) => one.batch(bytes));
        expect(logOf(all.map((records) => records.map(withOthers))).map((bytes) => other.batch(bytes))).toEqual(ofOne);
      }),
    );
  });

  it('redacts a snapshot in chunks of any size and keeps it valid', async () => {
    await fc.assert(
      fc.property(batches, fc.integer({ min: 1, max: 700 }), (contents, size) => {
        const [filter, decoder] = [new WithoutSecrets(), new SnapshotDecoder(4)];
        const bytes = snapshotOf(contents);
        const parts = [];
        for (let at = 0; at < bytes.length; at += size)
          parts.push(...decoder.push(filter.snapshotBytes(bytes.subarray(at, at + size))));
        decoder.end();
        const records = parts.flatMap((part) => (part.kind === 'records' ? [part.records] : []));
        expect(records).toEqual(contents.map((each) => each.map(hidden)));
      }),
    );
  });

  it('rejects corrupt bytes instead of giving them a new checksum', () => {
    const [bytes = new Uint8Array()] = logOf([[{ kind: 'NoOp' }]]);
    bytes[bytes.length - 1] = (bytes.at(-1) ?? 0) ^ 1;
    expect(() => new WithoutSecrets().batch(bytes)).toThrow('the checksum of a batch is wrong');
  });

  it('recognizes passwords and keys by config name, and does not redact their deletion', () => {
    const config = (name: string, value: string | null): MetadataRecord => ({
      ...{ kind: 'Config', resourceType: 'BROKER', resourceName: '', name, value },
    });
    expect(hidden(config('listener.name.a.ssl.keystore.password', 'x'))).toMatchObject({ value: HIDDEN });
    expect(hidden(config('ssl.key.password', null))).toMatchObject({ value: null });
    expect(hidden(config('log.cleaner.threads', '2'))).toMatchObject({ value: '2' });
  });
});
