/**
 * Produce requests whose messages are in the log and whose acknowledgement is not due yet.
 *
 * Invariants:
 * 1. Each is answered exactly once. It is removed before it is answered, so that its callback sees a consistent list.
 * 2. The messages are in the log, so they may become visible even if the request fails here.
 */
import { type LogFailure, logFailure } from './log-error.ts';

/**
 * When a request is answered. 0: at once; 1: when the leader has flushed it; −1 (all): when it is below the high
 * watermark.
 */
export type Acks = 0 | 1 | -1;

export interface Produced {
  readonly baseOffset: number;
  readonly leaderEpoch: number;
}

export interface WaitingProduce {
  readonly produced: Produced;
  /** Exclusive. */
  readonly endOffset: number;
  readonly acks: 1 | -1;
  /** min.insync.replicas of the topic. */
  readonly minInsyncReplicas: number;
  readonly deadlineMs: number;
  readonly reply: (result: Produced | LogFailure) => void;
}

/** The leader's progress. */
export interface Reached {
  readonly flushedEndOffset: number;
  readonly highWatermark: number;
  readonly isr: readonly number[];
}

export class WaitingProduces {
  readonly #name: string;
  #waiting: WaitingProduce[] = [];

  /** `name` is the name of the partition, for error messages. */
  constructor(name: string) {
    this.#name = name;
  }

  get count(): number {
    return this.#waiting.length;
  }

  add(produce: WaitingProduce): void {
    this.#waiting.push(produce);
  }

  /** Acknowledges the requests that have reached their acks level. */
  acknowledge({ flushedEndOffset, highWatermark, isr }: Reached): void {
    const done = this.#take(({ acks, endOffset }) => endOffset <= (acks === -1 ? highWatermark : flushedEndOffset));
    for (const { acks, minInsyncReplicas, reply, produced } of done) {
      if (acks === -1 && isr.length < minInsyncReplicas) {
        const text = `the ISR of ${this.#name} shrank to ${isr} before the messages were acknowledged`;
        reply(logFailure('NOT_ENOUGH_REPLICAS_AFTER_APPEND', text, true));
      } else {
        reply(produced);
      }
    }
  }

  /** Fails the requests that have timed out. */
  expire(isr: readonly number[], nowMs: number): void {
    for (const { reply, endOffset } of this.#take(({ deadlineMs }) => deadlineMs <= nowMs)) {
      const text = `offset ${endOffset - 1} of ${this.#name} did not reach all of the ISR (${isr}) in time`;
      reply(logFailure('REQUEST_TIMED_OUT', text, true));
    }
  }

  /** Fails all requests, because this broker no longer leads the partition. */
  leadershipLost(): void {
    for (const { reply } of this.#take(() => true)) {
      const text = `this broker lost the leadership of ${this.#name} before the messages were acknowledged`;
      reply(logFailure('NOT_LEADER_OR_FOLLOWER', text, true));
    }
  }

  #take(isOver: (produce: WaitingProduce) => boolean): readonly WaitingProduce[] {
    const over = this.#waiting.filter(isOver);
    if (over.length > 0) this.#waiting = this.#waiting.filter((produce) => !isOver(produce));
    return over;
  }
}
