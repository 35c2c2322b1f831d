/** Checks what one client gets that follows the log, and when its stream ends (A3, A4, A6, A7). */
import type { Failure } from '../../../src/base/error.ts';
import type { Counters } from '../counters.ts';
import type { NodeView } from '../oracles/oracle.ts';
import { isDenial, type Visit } from './calls.ts';
import type { History } from './history.ts';
import { broken } from './invariants.ts';
import { TO_FOLLOW } from './needs.ts';
import { has } from './rights.ts';
import { userText } from './users.ts';

/** A controller ends a stream in its next turn, and no turn waits this long. */
const END_WITHIN_MS = 50;

export class StreamOracle {
  /** The end of what the client has got. */
  endOffset = 0;
  readonly #visit: Visit;
  readonly #history: History;
  readonly #counters: Counters;
  /** When the controller was first seen to have applied the loss of the right, and nothing uncommitted. */
  #lost: { readonly atMs: number; readonly offset: number } | null = null;

  constructor(visit: Visit, history: History, counters: Counters) {
    this.#visit = visit;
    this.#history = history;
    this.#counters = counters;
  }

  /** The client has got records below `endOffset`, in batches or in a snapshot. */
  delivered(what: 'batches' | 'snapshot', endOffset: number): void {
    const { startOffset, user } = this.#visit;
    const committed = this.#history.endOffset;
    const got = `${this.#text()} has got ${what} up to offset ${endOffset}`;
    if (endOffset > committed || !this.#hasEver(endOffset, committed))
      throw broken('A3', `${got}, but has had no right from there to the committed offset ${committed}`);
    if (!this.#hasEver(startOffset, committed))
      throw broken('A4', `${got}, but has had no right since offset ${startOffset}`);
    this.endOffset = endOffset;
    if (!user.isSuper) this.#counters.add(`check.A3.${what}`);
  }

  ended(why: Failure): void {
    if (!isDenial(why)) return;
    const { fromOffset, user } = this.#visit;
    if (this.#history.between(fromOffset, this.#history.endOffset).every((state) => has(state, user, TO_FOLLOW)))
      throw broken('A6', `${this.#text()} was denied: ${why.message}`);
    this.#counters.add(this.endOffset === 0 ? 'stream.denied' : 'stream.endedWithRight');
  }

  /** Call this from time to time, while the stream is open. */
  stillOpen(node: NodeView, nowMs: number): void {
    const offset = node.stableOffset;
    if (offset < node.raft.logEndOffset || node.pausedUntilMs > nowMs) return;
    const lost = this.#lost;
    const isStillLost = lost !== null && node.pausedUntilMs <= lost.atMs && !this.#hasEver(lost.offset, offset);
    if (!isStillLost) this.#lost = this.#hasEver(offset, offset) ? null : { atMs: nowMs, offset };
    else if (nowMs - lost.atMs > END_WITHIN_MS)
      throw broken('A7', `${this.#text()} is open, but has had no right since offset ${lost.offset}`);
  }

  /** Whether the client has the right at any of these offsets. The newest are the most likely. */
  #hasEver(from: number, to: number): boolean {
    return this.#history.between(from, to).findLast((state) => has(state, this.#visit.user, TO_FOLLOW)) !== undefined;
  }

  #text(): string {
    return `the stream of ${userText(this.#visit.user)} at controller ${this.#visit.node}`;
  }
}
