/** Batches in Kafka's format, with their bytes. */
import { caught, QuorateError } from '../../../../src/base/error.ts';
import { type BatchHead, BatchWriter } from '../../../../src/net/kafka/log/batch.ts';
import { type DecodedKafkaBatch, readBatches } from '../../../../src/net/kafka/log/read-batches.ts';
import type { ControlFields } from '../../../../src/net/kafka/wire/records.ts';

export type Batch = DecodedKafkaBatch & { readonly bytes: Uint8Array };
export type Voters = ControlFields<'VotersRecord'>['voters'];

/** The end of a log or of a snapshot, and the epoch of its last record. */
export interface Position {
  readonly endOffset: number;
  readonly epoch: number;
}

/** The fields offset and length, which the length does not count. */
const PREFIX_BYTES = 12;

/** The batches up to the first one that is incomplete or damaged. */
export function validBatches(bytes: Uint8Array): Batch[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const batches: Batch[] = [];
  for (let at = 0; at + PREFIX_BYTES <= bytes.length;) {
    const batch = decoded(bytes.subarray(at, at + PREFIX_BYTES + Math.max(0, view.getInt32(at + 8))));
    if (batch === null) break;
    batches.push(batch);
    at += batch.bytes.length;
  }
  return batches;
}

/** Every replica reads the same batches, and the invariants read them again at each fetch. */
const DECODED = new Map<string, Batch>();
const MAX_DECODED = 2_000;

/** null: the bytes are not one whole batch. */
function decoded(bytes: Uint8Array): Batch | null {
  const key = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
  const known = DECODED.get(key);
  if (known !== undefined) return known;
  const own = new Uint8Array(bytes);
  const read = caught(() => readBatches(own));
  if (read instanceof QuorateError || read[0] === undefined) return null;
  const batch = Object.assign(read[0], { bytes: own });
  if (DECODED.size === MAX_DECODED) DECODED.clear();
  DECODED.set(key, batch);
  return batch;
}

export function bytesOf(batches: readonly Batch[]): Uint8Array {
  return Buffer.concat(batches.map(({ bytes }) => bytes));
}

export function sizeOf(batches: readonly Batch[]): number {
  return batches.reduce((sum, { bytes }) => sum + bytes.length, 0);
}

export function newBatch(head: BatchHead, fill: (writer: BatchWriter) => void): Batch {
  const writer = new BatchWriter(head);
  fill(writer);
  return validBatches(writer.finish())[0] as Batch;
}

export function addVoters(writer: BatchWriter, voters: Voters): void {
  writer.addControl('KRaftVersionRecord', { version: 0, kRaftVersion: 1 });
  writer.addControl('VotersRecord', { version: 0, voters });
}

/** The voters of the last Voters record; null: there is none. */
export function lastVoters(batches: readonly Batch[]): Voters | null {
  const records = batches.flatMap((batch) => (batch.control ? batch.records : []));
  return records.findLast((record) => record.name === 'VotersRecord')?.fields.voters ?? null;
}

/** Whether a log that ends at `one` is older than one that ends at `other`. */
export function isBehind(one: Position, other: Position): boolean {
  return one.epoch < other.epoch || (one.epoch === other.epoch && one.endOffset < other.endOffset);
}
