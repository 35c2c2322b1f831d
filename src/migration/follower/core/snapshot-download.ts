/** Collects the parts of the leader's snapshot in memory, and checks each batch as soon as it is whole. */
import { concatenated } from '../../../base/bytes.ts';
import type { OffsetAndEpoch } from '../../../base/ids.ts';
import { type CheckedBatch, checkBatches } from '../../../net/kafka/log/checked-batch.ts';
import type { KafkaSnapshot } from './events.ts';

const MAX_SNAPSHOT_BYTES = 2 ** 31;

export interface SnapshotPart {
  readonly snapshotId: { readonly endOffset: number; readonly epoch: number };
  readonly size: number;
  readonly position: number;
  readonly unalignedRecords: Uint8Array;
}

export class SnapshotDownload {
  readonly id: OffsetAndEpoch;
  readonly #batches: CheckedBatch[] = [];
  /** The beginning of a batch that is not whole yet. */
  #rest: Uint8Array = new Uint8Array(0);
  #position = 0;

  constructor(id: OffsetAndEpoch) {
    this.id = id;
  }

  /** Where the next part begins. */
  get position(): number {
    return this.#position;
  }

  /** Returns the snapshot after its last part, and null before. If the part is bad, returns the reason as a string. */
  add({ snapshotId, size, position, unalignedRecords: part }: SnapshotPart): KafkaSnapshot | null | string {
    const isRequested =
      snapshotId.endOffset === this.id.offset && snapshotId.epoch === this.id.epoch && position === this.#position;
    if (!isRequested || part.length === 0 || position + part.length > size) return 'it is not the requested part';
    if (size > MAX_SNAPSHOT_BYTES) return `it has ${size} bytes, and the limit is ${MAX_SNAPSHOT_BYTES}`;
    this.#position += part.length;
    this.#rest = concatenated([this.#rest, part]);
    const batches = checkBatches(this.#rest);
    if (typeof batches === 'string') return batches;
    for (const batch of batches) {
      this.#batches.push(batch);
      this.#rest = this.#rest.subarray(batch.bytes.length);
    }
    if (this.#position < size) return null;
    // The footer is a control batch.
    if (this.#rest.length > 0 || this.#batches.at(-1)?.control !== true) return 'its end is missing';
    return { id: this.id, batches: this.#batches };
  }
}
