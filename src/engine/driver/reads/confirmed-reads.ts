/**
 * Holds the leader's responses about the quorum until they are known to be current. Unlike reads of the metadata, they
 * need no active controller, so a leader that is still loading its log can be diagnosed.
 *
 * Invariants:
 * 1. A read succeeds only at a leader whose voters are committed, after a majority has confirmed a round that began
 *    after the read.
 * 2. Each read is called back exactly once.
 */

import { Queue } from '../../../base/collections/queue.ts';
import { type Failure, failure } from '../../../base/error.ts';
import type { Raft } from '../../../raft/raft.ts';
import type { DriverContext } from '../context.ts';

export interface ConfirmedReadsDependencies extends Pick<DriverContext, 'clock' | 'options' | 'runEffects' | 'wake'> {
  readonly raft: Pick<Raft, 'beginRead' | 'status'>;
}

/** `problem` is null if the read is confirmed. */
type Confirmed = (problem: Failure | null) => void;

interface WaitingRead {
  readonly round: number;
  readonly deadlineMs: number;
  readonly done: Confirmed;
}

export class ConfirmedReads {
  readonly #context: ConfirmedReadsDependencies;
  readonly #waiting = new Queue<WaitingRead>();
  #confirmedRound = 0;

  constructor(context: ConfirmedReadsDependencies) {
    this.#context = context;
  }

  /** When the oldest read times out. */
  get nextDeadlineMs(): number {
    return this.#waiting.first?.deadlineMs ?? Number.POSITIVE_INFINITY;
  }

  /** At the leader: begins to confirm a read. */
  add(done: Confirmed): void {
    const { raft, clock, options, runEffects, wake } = this.#context;
    const limit = options.limits.maxWaitingCommands;
    if (this.#waiting.size >= limit) {
      done(failure('OVERLOADED', `${limit} requests about the quorum are waiting already; try again in a moment`));
      return;
    }
    const nowMs = clock.monotonicMs();
    this.#waiting.push({ round: raft.beginRead(nowMs), deadlineMs: nowMs + options.timers.commandTimeoutMs, done });
    runEffects();
    // The next turn sends the round to the followers.
    wake();
  }

  /** Notes that a majority has confirmed this round, and all earlier ones. */
  confirm(round: number): void {
    this.#confirmedRound = round;
  }

  /** Calls back the reads that are confirmed or have timed out. */
  release(): void {
    for (let next = this.#waiting.first; next !== undefined; next = this.#waiting.first) {
      const isConfirmed = next.round <= this.#confirmedRound && this.#areVotersCommitted();
      if (!isConfirmed && next.deadlineMs > this.#context.clock.monotonicMs()) return;
      this.#waiting.shift();
      next.done(isConfirmed ? null : unconfirmed('no majority of the voters has responded in time'));
    }
  }

  /** Fails all reads, because leadership has ended. */
  failAll(): void {
    this.#confirmedRound = 0;
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift())
      next.done(unconfirmed('this controller has lost its leadership'));
  }

  #areVotersCommitted(): boolean {
    const { highWatermark, votersOffset } = this.#context.raft.status();
    return highWatermark !== null && (votersOffset ?? -1) < highWatermark;
  }
}

function unconfirmed(why: string): Failure {
  return failure('NOT_CONTROLLER', `the response could not be confirmed: ${why}. Ask the active controller`);
}
