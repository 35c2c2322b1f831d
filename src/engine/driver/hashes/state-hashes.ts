/**
 * This node's own state hashes. At common offsets (the end of the unit that crosses a multiple of the interval) the
 * state is frozen and hashed in slices between other work. The hash is kept once that offset is stable.
 *
 * Invariants:
 * 1. A hash is taken at the end of a batch of metadata records, outside of a transaction; the place depends only on the
 *    log.
 * 2. A hash is sent to others only when its offset is stable: a state that is rolled back leaves none.
 * 3. One hash is taken at a time: points that are reached meanwhile are skipped, as by a node that is down at the time.
 */
import type { Clock } from '../../../base/clock.ts';
import { type Offset, offset } from '../../../base/ids.ts';
import { formatImageHash, type ImageHash, imageHashSteps, STATE_HASH_VERSION } from '../../../metadata/image-hash.ts';
import type { MetadataState } from '../../../metadata/metadata-state.ts';
import type { FrozenState } from '../../../metadata/state-view.ts';
import type { StateHash } from '../../../raft/messages.ts';

/** How many hashes a node keeps. Members that are less than this apart have one in common. */
const KEPT = 8;

interface Taking {
  readonly offset: Offset;
  readonly frozen: FrozenState;
  readonly steps: Generator<void, ImageHash, undefined>;
}

export class StateHashes {
  readonly #clock: Clock;
  readonly #interval: number;
  #taking: Taking | null = null;
  /** Hashes at offsets that are not stable yet, oldest first. */
  #waiting: StateHash[] = [];
  #kept: readonly StateHash[] = [];
  #version = 0;

  /**
   * `interval` is a number of offsets. Nodes whose intervals are powers of two have the points of the longer one in
   * common.
   */
  constructor(clock: Clock, interval: number) {
    this.#clock = clock;
    this.#interval = interval;
  }

  /** The last hashes, oldest first. */
  get kept(): readonly StateHash[] {
    return this.#kept;
  }

  /** Increases with each new hash. */
  get version(): number {
    return this.#version;
  }

  /** Records from `startOffset` on were applied. In a transaction, `startOffset` is the offset of its begin marker. */
  applied(state: MetadataState, startOffset: number): void {
    const end = state.appliedEndOffset;
    if (state.openTransactionOffset !== null || !this.#crosses(startOffset, end)) return;
    if (this.#taking !== null) return;
    const frozen = state.freeze();
    this.#taking = { offset: offset(end), frozen, steps: imageHashSteps(frozen) };
  }

  /** Works until `untilMs`, at least one step. Returns whether there is more to do at once. */
  run(untilMs: number, stableOffset: Offset): boolean {
    const taking = this.#taking;
    if (taking !== null) this.#work(taking, untilMs);
    for (let first = this.#waiting[0]; first !== undefined && first.offset <= stableOffset; first = this.#waiting[0]) {
      this.#waiting.shift();
      this.#kept = [...this.#kept.filter((hash) => hash.offset < first.offset), first].slice(-KEPT);
      this.#version++;
    }
    return this.#taking !== null;
  }

  /** The state was rolled back to `endOffset`. */
  rolledBack(endOffset: Offset): void {
    if (this.#taking !== null && this.#taking.offset > endOffset) this.abandon();
    this.#waiting = this.#waiting.filter((hash) => hash.offset <= endOffset);
  }

  /** Another state replaces this one. */
  abandon(): void {
    this.#taking?.frozen.release();
    this.#taking = null;
  }

  #crosses(startOffset: number, endOffset: number): boolean {
    return Math.floor(endOffset / this.#interval) > Math.floor(startOffset / this.#interval);
  }

  #work({ offset: at, frozen, steps }: Taking, untilMs: number): void {
    for (let step = steps.next(); ; step = steps.next()) {
      if (step.done === true) {
        frozen.release();
        this.#taking = null;
        this.#waiting.push({ offset: at, version: STATE_HASH_VERSION, hash: formatImageHash(step.value) });
        return;
      }
      if (this.#clock.monotonicMs() >= untilMs) return;
    }
  }
}
