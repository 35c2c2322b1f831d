/**
 * Replies that wait until everything in the log at the time of the decision is stable. Errors and responses
 * that wrote nothing wait as well: they may be based on a record that is lost.
 *
 * Invariants:
 * 1. Offsets in the queue never decrease, so replies are sent in the order of their commands.
 * 2. Each reply is sent exactly once: as it is, or as an error.
 */

import { assert } from '../../base/assert.ts';
import { Queue } from '../../base/collections/queue.ts';
import { sometimes } from '../../base/coverage.ts';
import { type Failure, failure } from '../../base/error.ts';
import type { Offset } from '../../base/ids.ts';
import type { CommandResult, LeaderAddress } from '../../schema/descriptions.ts';

/** A way to answer a command. */
export type Done = (result: CommandResult) => void;

export function failed(why: Failure, leader: LeaderAddress | null = null): CommandResult {
  return { kind: 'failed', failure: why, leader };
}

interface PendingReply {
  /** The reply is sent once everything below this offset is stable, */
  readonly endOffset: Offset;
  /** and this round of reads is confirmed; 0: it needs none. */
  readonly readRound: number;
  /** The command wrote records: if leadership is lost, its outcome is unknown. */
  readonly wrote: boolean;
  readonly deadlineMs: number;
  readonly result: CommandResult;
  readonly done: Done;
}

export class PendingReplies {
  readonly #waiting = new Queue<PendingReply>();
  #confirmedRound = 0;
  readonly #committed: (deadlineMs: number, nowMs: number) => void;

  /** `committed` is called for each reply to a command that wrote records. */
  constructor(committed: (deadlineMs: number, nowMs: number) => void = () => {}) {
    this.#committed = committed;
  }

  get size(): number {
    return this.#waiting.size;
  }

  /** When the oldest reply times out. */
  get nextDeadlineMs(): number {
    return this.#waiting.first?.deadlineMs ?? Number.POSITIVE_INFINITY;
  }

  add(
    { endOffset, readRound, wrote, deadlineMs }: Omit<PendingReply, 'result' | 'done'>,
    result: CommandResult,
    done: Done,
  ): void {
    const { last } = this.#waiting;
    assert(
      last === undefined || last.endOffset <= endOffset,
      'pending-replies invariant 1: a reply has an earlier log end than the reply before it',
    );
    this.#waiting.push({ endOffset, readRound, wrote, deadlineMs, result, done });
  }

  /** The reads of this round, and of all earlier ones, are confirmed. */
  confirmReads(round: number): void {
    this.#confirmedRound = Math.max(this.#confirmedRound, round);
  }

  /** Sends every reply whose log end is stable and whose round of reads is confirmed. */
  release(stableOffset: Offset, nowMs: number): void {
    for (let next = this.#waiting.first; next !== undefined; next = this.#waiting.first) {
      if (next.endOffset > stableOffset || next.readRound > this.#confirmedRound) return;
      this.#waiting.shift();
      if (next.wrote) this.#committed(next.deadlineMs, nowMs);
      next.done(next.result);
    }
  }

  /** Fails the replies that have timed out: their records may be committed or not. */
  expire(nowMs: number): void {
    for (let next = this.#waiting.first; next !== undefined && next.deadlineMs <= nowMs; next = this.#waiting.first) {
      this.#waiting.shift();
      next.done(lost(next.wrote, 'the quorum did not commit it in time', null));
    }
  }

  /** Fails all replies, because leadership is lost. */
  failAll(leader: LeaderAddress | null): void {
    this.#confirmedRound = 0;
    for (let next = this.#waiting.shift(); next !== undefined; next = this.#waiting.shift())
      next.done(lost(next.wrote, 'this controller lost its leadership before it was committed', leader));
  }
}

/**
 * The response when the outcome of a command is not known here. `wrote`: records were written for it, and may be
 * committed.
 */
export function lost(wrote: boolean, why: string, leader: LeaderAddress | null): CommandResult {
  sometimes(wrote ? 'driver: outcome unknown' : 'driver: answer not confirmed');
  if (wrote) {
    return failed(
      failure('OUTCOME_UNKNOWN', `the command was accepted, but ${why}: it may or may not have been applied`),
      leader,
    );
  }
  const what = `the result could not be confirmed: ${why}. Nothing was applied; ask the active controller`;
  return failed(failure('NOT_CONTROLLER', what), leader);
}
