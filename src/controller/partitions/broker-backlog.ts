/**
 * Lets work that has time wait until Kafka's brokers have applied the log. They apply it in order, so an urgent change
 * would wait behind all that they have not reached. Their heartbeats say how far they are.
 *
 * Invariants:
 * 1. Only brokers with many partitions are awaited.
 * 2. No wait is longer than a session, so a broker that applies nothing stops no work.
 */
import type { Decision } from '../context.ts';

/** How often to ask again. */
export const BACKLOG_POLL_MS = 100;

export class BrokerBacklog {
  #wait: { readonly endOffset: number; readonly untilMs: number } | null = null;

  /** Returns whether the next step may begin. The first call for a step notes the end of the log. */
  tryBeginStep({ state, sessions, busyTopics, options, nextOffset, now }: Decision): boolean {
    if (state.brokers.clusterKind() !== 'kafka') return true;
    const wait = this.#wait ?? { endOffset: nextOffset, untilMs: now.monotonicMs + options.brokerSessionTimeoutMs };
    const isBehind = (brokerId: number): boolean =>
      busyTopics.hasManyPartitions(brokerId) && (sessions.get(brokerId)?.metadataEndOffset ?? 0) < wait.endOffset;
    const mustWait =
      now.monotonicMs < wait.untilMs && state.brokers.active().some(({ brokerId }) => isBehind(brokerId));
    this.#wait = mustWait ? wait : null;
    return !mustWait;
  }

  /** The step is no longer needed. */
  cancel(): void {
    this.#wait = null;
  }
}
