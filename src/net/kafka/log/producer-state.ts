/**
 * What a broker remembers about the producers of a partition: their last batch, and their open transaction. It stores
 * that in `.snapshot` files, and the aborted transactions of each segment in a `.txnindex` file.
 */
import { crc32c } from '../../../base/crc32c.ts';
import { WireReader } from '../wire/reader.ts';
import type { Decoded } from '../wire/schema.ts';
import { coderOf } from '../wire/struct-coder.ts';
import { WireWriter } from '../wire/writer.ts';
import type { DataBatch } from './data-batch.ts';

const NONE = -1;
const SNAPSHOT_VERSION = 1;
/** The version and the checksum. */
const SNAPSHOT_HEAD_BYTES = 6;
const SEQUENCES = 2 ** 31;

const SNAPSHOT = {
  producers: [
    {
      producerId: 'int64',
      epoch: 'int16',
      lastSequence: 'int32',
      lastOffset: 'int64',
      offsetDelta: 'int32',
      timestamp: 'timestamp',
      coordinatorEpoch: 'int32',
      /** −1: it has no open transaction. */
      transactionOffset: 'int64',
    },
  ],
} as const;
const CODER = coderOf(SNAPSHOT, 0, Number.POSITIVE_INFINITY);

export type Producer = Decoded<typeof SNAPSHOT>['producers'][number];

export class ProducerState {
  readonly #producers = new Map<number, Producer>();

  /** null: the file is damaged, or has another version. */
  static decode(bytes: Uint8Array): ProducerState | null {
    if (bytes.length <= SNAPSHOT_HEAD_BYTES) return null;
    const reader = new WireReader(bytes);
    if (reader.int16() !== SNAPSHOT_VERSION || reader.uint32() !== crc32c(bytes, SNAPSHOT_HEAD_BYTES)) return null;
    const state = new ProducerState();
    const { producers } = CODER.read(reader) as Decoded<typeof SNAPSHOT>;
    for (const producer of producers) state.#producers.set(producer.producerId, producer);
    return state;
  }

  /** The producers with an open transaction, the oldest transaction first. */
  get open(): readonly Producer[] {
    const open = [...this.#producers.values()].filter(({ transactionOffset }) => transactionOffset !== NONE);
    return open.sort((a, b) => a.transactionOffset - b.transactionOffset);
  }

  /** Takes the next batch of the log. */
  add(batch: DataBatch): void {
    const { producerId, producerEpoch: epoch, baseOffset, endOffset, maxTimestamp: timestamp } = batch;
    if (producerId < 0) return;
    const noBatch = { lastSequence: NONE, lastOffset: NONE, offsetDelta: 0 };
    const before = this.#producers.get(producerId) ?? {
      ...{ producerId, epoch, timestamp, ...noBatch },
      ...{ coordinatorEpoch: NONE, transactionOffset: NONE },
    };
    if (batch.isControl) {
      const last = epoch === before.epoch ? {} : noBatch;
      this.#producers.set(producerId, { ...before, ...last, epoch, timestamp, transactionOffset: NONE });
      return;
    }
    const offsetDelta = endOffset - 1 - baseOffset;
    const lastSequence = (batch.baseSequence + offsetDelta) % SEQUENCES;
    const begins = batch.isTransactional && before.transactionOffset === NONE;
    const transactionOffset = begins ? baseOffset : before.transactionOffset;
    const last = { lastSequence, lastOffset: endOffset - 1, offsetDelta };
    this.#producers.set(producerId, { ...before, ...last, epoch, timestamp, transactionOffset });
  }

  encode(): Uint8Array {
    const writer = new WireWriter();
    writer.int16(SNAPSHOT_VERSION);
    writer.uint32(0);
    CODER.write(writer, { producers: [...this.#producers.values()] });
    const bytes = writer.finish();
    new DataView(bytes.buffer, bytes.byteOffset).setUint32(2, crc32c(bytes, SNAPSHOT_HEAD_BYTES));
    return bytes;
  }
}

/** Whether a broker can read these bytes as a `.txnindex` file. Each entry begins with the version 0. */
export function isAbortedIndex(bytes: Uint8Array): boolean {
  const entryBytes = 34;
  for (let at = 0; at < bytes.length; at += entryBytes) if (bytes[at] !== 0 || bytes[at + 1] !== 0) return false;
  return bytes.length % entryBytes === 0;
}

/** One entry of a `.txnindex` file. `stableOffset`: where the oldest transaction begins that is still open after it. */
export function abortedEntry(producer: Producer, markerOffset: number, stableOffset: number): Uint8Array {
  const writer = new WireWriter();
  writer.int16(0);
  for (const value of [producer.producerId, producer.transactionOffset, markerOffset, stableOffset])
    writer.int64(value);
  return writer.finish();
}
