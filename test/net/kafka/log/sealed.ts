/** Stored batches for tests. */

import { type MetadataRecord, totalOffsetSpan } from '../../../../src/metadata/records.ts';
import { sealBatch, type UnsealedBatch } from '../../../../src/schema/bytes/batch.ts';
import { type AnyControlRecord, encodeControlRecords } from '../../../../src/schema/bytes/control-records.ts';
import { encodeRecords } from '../../../../src/schema/bytes/records.ts';

export const BASE_OFFSET = 5_000_000_000;
export const EPOCH = 7;
export const APPEND_TIME_MS = 1_797_558_605_982;

/** A batch of one record by default. */
export function sealed(parts: Partial<UnsealedBatch> & Pick<UnsealedBatch, 'payload'>): Uint8Array {
  return sealBatch({
    baseOffset: BASE_OFFSET,
    offsetSpan: 1,
    epoch: EPOCH,
    recordCount: 1,
    appendTimeMs: APPEND_TIME_MS,
    metadataVersion: 21,
    control: false,
    transactional: false,
    prevBodyCrc: 0,
    durableEndOffset: 0,
    ...parts,
  });
}

export function sealedRecords(records: readonly MetadataRecord[], metadataVersion = 21): Uint8Array {
  const offsetSpan = totalOffsetSpan(records);
  return sealed({ offsetSpan, recordCount: records.length, metadataVersion, payload: encodeRecords(records) });
}

export function sealedControl(records: readonly AnyControlRecord[]): Uint8Array {
  const { length } = records;
  return sealed({ offsetSpan: length, recordCount: length, control: true, payload: encodeControlRecords(records) });
}
