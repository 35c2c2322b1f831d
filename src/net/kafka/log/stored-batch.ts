/** Converts a stored batch to Kafka's format: one batch becomes one batch with the same offsets. */
import type { Epoch, Offset } from '../../../base/ids.ts';
import { allSingles } from '../../../metadata/expand-record.ts';
import type { SingleRecord } from '../../../metadata/records.ts';
import { decodeBatch, readBatchHeader } from '../../../schema/bytes/batch.ts';
import { BatchWriter } from './batch.ts';
import { addControlRecord } from './control-records.ts';
import { addRecord, recordEncoder } from './records.ts';

/**
 * Number of records that are encoded in one step: a fraction of a millisecond, or a few milliseconds in a process that
 * has just started.
 */
const RECORDS_PER_STEP = 200;

/** A batch of Kafka's log. */
export interface KafkaBatch {
  readonly baseOffset: Offset;
  /** Exclusive. */
  readonly endOffset: Offset;
  readonly epoch: Epoch;
  readonly bytes: Uint8Array;
  /** The metadata.version of its records. */
  readonly metadataVersion: number;
  /**
   * Records that became no-ops because Kafka's format cannot contain them, with the reasons. Mostly empty; worth a
   * warning.
   */
  readonly leftOut: readonly string[];
}

/**
 * Converts a stored batch whose checksums have been checked. Four kilobytes of columns can contain thousands of
 * partitions, which are hundreds of kilobytes in Kafka's format, so other work can be done between the steps. The last
 * step returns the batch. `asNoOps`: the records have no effect, as after an aborted transaction. `brokerId`: the
 * broker that reads the batch; -1: any.
 */
export function* convertBatch(
  stored: Uint8Array,
  asNoOps = false,
  brokerId: number = -1,
): Generator<undefined, KafkaBatch> {
  const header = readBatchHeader(stored);
  const { baseOffset, endOffset, epoch, metadataVersion } = header;
  const batch = new BatchWriter(asNoOps ? { ...header, control: false } : header);
  const leftOut: string[] = [];
  const decoded = asNoOps ? null : decodeBatch(stored);
  if (decoded?.kind === 'control') {
    for (const record of decoded.records) addControlRecord(batch, record, brokerId);
  } else {
    const encode = recordEncoder(metadataVersion);
    for (const record of decoded === null ? noOps(endOffset - baseOffset) : allSingles(decoded.batch.records)) {
      const problem = addRecord(batch, record, encode);
      if (problem !== null) leftOut.push(`offset ${baseOffset + batch.count - 1}: ${problem}`);
      if (batch.count % RECORDS_PER_STEP === 0) yield;
    }
  }
  return { baseOffset, endOffset, epoch, bytes: batch.finish(), metadataVersion, leftOut };
}

/** Does all steps at once, for small batches. */
export function convertWholeBatch(stored: Uint8Array, asNoOps = false): KafkaBatch {
  const steps = convertBatch(stored, asNoOps);
  let step = steps.next();
  while (step.done !== true) step = steps.next();
  return step.value;
}

function* noOps(count: number): Generator<SingleRecord> {
  for (let i = 0; i < count; i++) yield { kind: 'NoOp' };
}
