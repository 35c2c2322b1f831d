/**
 * Says when a node disconnects its broker's clients. Times are passed in.
 *
 * Invariants:
 * 1. The other brokers get time to read the change first, or they would send the clients back. A second round frees
 *    the clients that were sent back all the same.
 * 2. There are no more rounds while the broker leads anything. Each one uses up a retry of the clients that must wait
 *    for it, and lengthens their backoff.
 * 3. An order ends unless replies repeat it, so a node without a controller leaves its broker alone.
 */
import type { DisconnectOrder } from '../../schema/commands/node-reports.ts';

/** The order itself reaches the node only with the reply to its next report. */
export const FIRST_AFTER_MS = 50;
const AGAIN_AFTER_MS = 900;
const ROUNDS = 2;
const VALID_MS = 1_000;

interface Progress {
  readonly order: DisconnectOrder;
  readonly rounds: number;
  readonly dueMs: number;
}

export class Disconnections {
  #progress: Progress | null = null;
  #validUntilMs = 0;

  /** Takes the order of a reply; null: it has none. */
  note(order: DisconnectOrder | null, nowMs: number): void {
    this.#validUntilMs = order === null ? 0 : nowMs + VALID_MS;
    if (order === null) return;
    this.#progress =
      this.#progress?.order.movedTimestampMs === order.movedTimestampMs
        ? { ...this.#progress, order }
        : { order, rounds: 0, dueMs: nowMs + FIRST_AFTER_MS };
  }

  /** Returns the round that is due for the process with this registration, and counts it as done. */
  take(brokerEpoch: number | null, nowMs: number): 'first' | 'repetition' | null {
    if (this.#progress === null || nowMs >= this.#validUntilMs) return null; // invariant 3
    const { order, rounds, dueMs } = this.#progress;
    if (order.brokerEpoch !== brokerEpoch || nowMs < dueMs) return null; // invariant 1
    if (rounds >= ROUNDS && !order.isRepeated) return null; // invariant 2
    this.#progress = { order, rounds: rounds + 1, dueMs: nowMs + AGAIN_AFTER_MS };
    return rounds === 0 ? 'first' : 'repetition';
  }
}
