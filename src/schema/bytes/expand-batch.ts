/** Expands the bulk records of a batch to single records, each with its own offset. */
import type { Offset } from '../../base/ids.ts';
import { singlesOf } from '../../metadata/expand-record.ts';
import type { RecordBatch, SingleRecord } from '../../metadata/records.ts';

export { expandRecord } from '../../metadata/expand-record.ts';

/** A single record and its offset in the log. */
export interface PlacedRecord {
  readonly offset: Offset;
  readonly record: SingleRecord;
}

/** The single records of a batch in order, one at a time. */
export function* expandBatch(batch: RecordBatch): Generator<PlacedRecord> {
  let offset: number = batch.baseOffset;
  for (const record of batch.records) {
    for (const single of singlesOf(record)) yield { offset: offset++ as Offset, record: single };
  }
}
