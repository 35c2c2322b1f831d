/**
 * Converts a stored snapshot to Kafka's format while a broker requests it, chunk by chunk. Only the last chunk is kept.
 * Equal files give equal bytes, so a broker can continue on another connection.
 */
import { messageOf } from '../../base/error.ts';
import type { OffsetAndEpoch } from '../../base/ids.ts';
import { SnapshotConversion } from '../../net/kafka/log/snapshot.ts';
import type { EncodedBatches } from './encoded-batches.ts';

/** Number of bytes of the stored file that are decoded at a time: about a millisecond. */
const SLICE_BYTES = 10_000;

export interface SnapshotPiece {
  readonly bytes: Uint8Array;
  /** Size of the whole snapshot. Before its end is known, a number larger than the converted part. */
  readonly sizeBytes: number;
  /** The metadata.version of its records. */
  readonly metadataVersion: number;
}

type Work = Pick<EncodedBatches, 'turns' | 'report'>;

interface PendingFetch {
  readonly position: number;
  readonly maxBytes: number;
  /** null: these bytes were dropped already, and the broker must start the snapshot again. */
  readonly done: (piece: SnapshotPiece | null) => void;
}

export class SnapshotFeed {
  readonly id: OffsetAndEpoch;
  readonly #more: () => void;
  readonly #work: Work;
  readonly #conversion: SnapshotConversion;
  /** Parts of the stored file that are not converted yet. */
  readonly #stored: Uint8Array[] = [];
  #converting: Iterator<Uint8Array> | null = null;
  readonly #made: Uint8Array[] = [];
  #madeBytes = 0;
  /** Position of the first converted bytes in Kafka's file. */
  #position = 0;
  #last: (SnapshotPiece & { readonly position: number }) | null = null;
  #fetch: PendingFetch | null = null;
  #isStoredWhole = false;
  #isWhole = false;
  #working = false;
  #isBroken = false;

  /** `brokerId`: the broker that reads the snapshot. `more` requests the next part of the stored file. */
  constructor(id: OffsetAndEpoch, brokerId: number, work: Work, more: () => void) {
    this.id = id;
    this.#work = work;
    this.#more = more;
    this.#conversion = new SnapshotConversion(id.epoch, brokerId);
  }

  /** Adds the next part of the stored file. */
  push(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length; at += SLICE_BYTES) this.#stored.push(bytes.subarray(at, at + SLICE_BYTES));
    this.#goOn();
  }

  /** The stored file is complete. */
  end(): void {
    this.#isStoredWhole = true;
    this.#goOn();
  }

  /** Requests the bytes from `position` on. Calls back later, unless another request comes first. */
  ask(position: number, maxBytes: number, done: (piece: SnapshotPiece | null) => void): void {
    this.#fetch = { position, maxBytes, done };
    this.#goOn();
  }

  /** Does one step in each turn of the event loop. */
  #goOn(): void {
    if (this.#working) return;
    this.#working = true;
    this.#work.turns.defer(() => {
      this.#working = false;
      const fetch = this.#fetch;
      if (fetch !== null && this.#attempt(fetch)) this.#goOn();
    });
  }

  /** A file that cannot be read fails every request; the node itself takes a new snapshot. */
  #attempt(fetch: PendingFetch): boolean {
    try {
      if (!this.#isBroken) return this.#step(fetch);
    } catch (thrown) {
      this.#isBroken = true;
      this.#work.report([`the snapshot ${this.id.offset}-${this.id.epoch}: ${messageOf(thrown)}`]);
    }
    this.#fetch = null;
    fetch.done(null);
    return false;
  }

  /** Does one step for the request. Returns whether there is more to do at once. */
  #step(fetch: PendingFetch): boolean {
    const { position, maxBytes, done } = fetch;
    if (position < this.#position) {
      this.#fetch = null;
      done(this.#last?.position === position ? this.#last : null);
      return false;
    }
    this.#skipTo(position);
    if (this.#position === position && (this.#isWhole || this.#madeBytes >= maxBytes)) {
      this.#fetch = null;
      this.#last = { position, ...this.#take(maxBytes) };
      done(this.#last);
      return false;
    }
    return this.#make();
  }

  /** Converts a little more; false: more of the stored file is needed. */
  #make(): boolean {
    const next = this.#converting?.next();
    if (next !== undefined && next.done !== true) {
      this.#add(next.value);
      return true;
    }
    const slice = this.#stored.shift();
    this.#converting = slice === undefined ? null : this.#conversion.push(slice);
    if (slice !== undefined) return true;
    if (this.#isWhole) return false;
    if (!this.#isStoredWhole) {
      this.#more();
      return false;
    }
    this.#add(this.#conversion.end());
    this.#isWhole = true;
    if (this.#conversion.leftOut.length > 0) this.#work.report(this.#conversion.leftOut);
    return true;
  }

  #add(bytes: Uint8Array): void {
    this.#made.push(bytes);
    this.#madeBytes += bytes.length;
  }

  /** Drops the bytes before `position`. */
  #skipTo(position: number): void {
    while (this.#position < position && this.#madeBytes > 0) this.#takeFirst(position - this.#position);
  }

  #take(maxBytes: number): SnapshotPiece {
    const length = Math.min(maxBytes, this.#madeBytes);
    const bytes = new Uint8Array(length);
    for (let at = 0; at < length;) {
      const part = this.#takeFirst(length - at);
      bytes.set(part, at);
      at += part.length;
    }
    const isLast = this.#isWhole && this.#madeBytes === 0;
    const { metadataVersion } = this.#conversion;
    return { bytes, sizeBytes: isLast ? this.#position : this.#position + 1, metadataVersion };
  }

  /** Takes at most this many bytes of the first converted chunk. */
  #takeFirst(atMost: number): Uint8Array {
    const first = this.#made[0] ?? new Uint8Array();
    const part = first.subarray(0, atMost);
    if (part.length === first.length) this.#made.shift();
    else this.#made[0] = first.subarray(part.length);
    this.#madeBytes -= part.length;
    this.#position += part.length;
    return part;
  }
}
