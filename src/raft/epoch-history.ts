/**
 * Tracks in which epoch each part of the log was written.
 *
 * Invariants:
 * 1. Epochs and start offsets both increase strictly.
 * 2. No entry starts at or after the log end.
 */
import { assert, broken } from '../base/assert.ts';
import { type Epoch, type Offset, type OffsetAndEpoch, ZERO_EPOCH } from '../base/ids.ts';

/** The first offset of an epoch. */
export interface EpochStart {
  readonly epoch: Epoch;
  readonly startOffset: Offset;
}

/** The epochs of a log from its start to its end, and where each begins. */
export class EpochHistory {
  #entries: EpochStart[];
  /** The epoch of the record before the log start, or null if it is not known. */
  #baseEpoch: Epoch | null;

  constructor(baseEpoch: Epoch | null, entries: readonly EpochStart[]) {
    this.#baseEpoch = baseEpoch;
    this.#entries = [];
    for (const entry of entries) this.noteAppend(entry.epoch, entry.startOffset);
  }

  /** The epoch of the record before the log start, or null if it is not known. */
  get baseEpoch(): Epoch | null {
    return this.#baseEpoch;
  }

  /** The epoch of the last record, or the base epoch if the log is empty. */
  get lastEpoch(): Epoch {
    return this.#entries.at(-1)?.epoch ?? this.#baseEpoch ?? ZERO_EPOCH;
  }

  /** The start of the newest epoch that has more than `count` records, or null if there is none. */
  startOfLonger(count: number, logEndOffset: Offset): Offset | null {
    let next: Offset = logEndOffset;
    for (const { startOffset } of this.#entries.toReversed()) {
      if (next - startOffset > count) return startOffset;
      next = startOffset;
    }
    return null;
  }

  /** Notes that a batch of `epoch` was appended at `baseOffset`. */
  noteAppend(epoch: Epoch, baseOffset: Offset): void {
    const last = this.#entries.at(-1);
    if (last !== undefined && last.epoch === epoch) return;
    if (last === undefined && this.#baseEpoch === epoch) return;
    if (epoch < this.lastEpoch)
      broken(`epoch-history invariant 1: epoch ${epoch} cannot follow epoch ${this.lastEpoch} at offset ${baseOffset}`);
    assert(
      last === undefined || baseOffset > last.startOffset,
      `epoch-history invariant 1: epoch ${epoch} cannot start at offset ${baseOffset}`,
    );
    this.#entries.push({ epoch, startOffset: baseOffset });
  }

  /** Notes that the log was truncated to `endOffset`. */
  truncate(endOffset: Offset): void {
    while ((this.#entries.at(-1)?.startOffset ?? -1) >= endOffset) this.#entries.pop();
  }

  /** Notes that the log now starts at `startOffset`. */
  trimStart(startOffset: Offset): void {
    this.#baseEpoch = this.epochBefore(startOffset);
    const base = this.#baseEpoch;
    this.#entries = this.#entries.filter((entry) => base === null || entry.epoch > base);
  }

  /** The epoch of the record before `offset`, or null if it is not known. */
  epochBefore(offset: Offset): Epoch | null {
    for (let i = this.#entries.length - 1; i >= 0; i--) {
      const entry = this.#entries[i];
      if (entry !== undefined && entry.startOffset < offset) return entry.epoch;
    }
    return this.#baseEpoch;
  }

  /**
   * The highest epoch of this log that is not above `epoch`, with its end offset; null if all known epochs are above
   * it.
   */
  endOffsetFor(epoch: Epoch, logEndOffset: Offset): OffsetAndEpoch | null {
    let next: Offset = logEndOffset;
    for (let i = this.#entries.length - 1; i >= 0; i--) {
      const entry = this.#entries[i];
      if (entry === undefined) break;
      if (entry.epoch <= epoch) return { epoch: entry.epoch, offset: next };
      next = entry.startOffset;
    }
    return this.#baseEpoch !== null && this.#baseEpoch <= epoch ? { epoch: this.#baseEpoch, offset: next } : null;
  }
}
