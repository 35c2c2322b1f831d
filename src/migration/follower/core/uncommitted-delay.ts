/**
 * Makes a stand-in a slow follower. It never campaigns, and must refuse its vote to a voter that is behind it. So if it
 * alone had the last batch of a dead leader, Kafka could elect none. Therefore it keeps an uncommitted batch only if
 * the leader sends it again a while later, when Kafka's followers have it too.
 */
import type { CheckedBatch } from '../../../net/kafka/log/checked-batch.ts';

export class UncommittedDelay {
  readonly #delayMs: number;
  /** The end of the batches that this leader has sent and that were not kept, and when it sent them. */
  #seen: { readonly endOffset: number; readonly atMs: number } | null = null;

  constructor(delayMs: number) {
    this.#delayMs = delayMs;
  }

  /** From then on, a fetch keeps the batches that were last left out. */
  get endsAtMs(): number {
    return this.#seen === null ? 0 : this.#seen.atMs + this.#delayMs;
  }

  /** Returns the batches to keep, of those that a fetch has brought. */
  admit(
    batches: readonly CheckedBatch[],
    highWatermark: number,
    sentAtMs: number,
    nowMs: number,
  ): readonly CheckedBatch[] {
    const last = batches.at(-1);
    if (this.#delayMs === 0 || last === undefined) return batches;
    const seenEnd = this.#seen?.endOffset ?? 0;
    const limit = Math.max(highWatermark, sentAtMs >= this.endsAtMs ? seenEnd : 0);
    if (limit >= seenEnd) this.#seen = limit >= last.endOffset ? null : { endOffset: last.endOffset, atMs: nowMs };
    return batches.filter(({ endOffset }) => endOffset <= limit);
  }

  /** Another leader may have other batches at the same offsets. */
  forget(): void {
    this.#seen = null;
  }
}
