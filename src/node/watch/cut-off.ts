/**
 * Decides when a node that is cut off sends its broker's clients away. The other side replaces that broker, which
 * cannot learn so. It would hold its clients, and acknowledge messages with acks=1 that are lost.
 *
 * Invariants:
 * 1. The node has reached neither an active controller nor most of the brokers that it probes. So nothing happens while
 *    only the controllers are down.
 * 2. A broker counts as missing only if it has responded before, and new connections to it fail now.
 * 3. It happens once, until an active controller has replied again. The node may only have outlived most of the others.
 * 4. The last reply of an active controller has permitted it.
 * 5. While the node is overloaded, it waits several times as long. The other machines may only have paused.
 */
import type { ReportNodeCommand, ReportNodeReply } from '../../schema/commands/node-reports.ts';
import { OVERLOAD_FACTOR } from '../../schema/stalls.ts';

/** By then, the clients that reach the other side have moved there. */
export const CUT_OFF_LOCK_OUT_MS = 10_000;

export class CutOff {
  /** null: invariants 3 and 4. */
  #last: { readonly afterMs: number; readonly repliedMs: number; readonly watchedIds: readonly number[] } | null = null;

  noteReply({ cutOffAfterMs: afterMs, watched }: ReportNodeReply, repliedMs: number): void {
    const watchedIds = watched.map(({ brokerId }) => brokerId);
    this.#last = afterMs === undefined ? null : { afterMs, repliedMs, watchedIds };
  }

  /** Returns true once. */
  hasJustBegun({ nodeId, brokers, isOverloaded }: ReportNodeCommand, nowMs: number): boolean {
    if (this.#last === null) return false;
    const { repliedMs, watchedIds } = this.#last;
    const afterMs = this.#last.afterMs * (isOverloaded ? OVERLOAD_FACTOR : 1); // invariant 5
    if (nowMs - repliedMs < afterMs) return false;
    const otherIds = watchedIds.filter((id) => id !== nodeId);
    const missing = brokers.filter(
      ({ brokerId, hasResponded, isUnreachable, waitingMs }) =>
        otherIds.includes(brokerId) && hasResponded && isUnreachable === true && waitingMs >= afterMs, // invariant 2
    );
    if (2 * missing.length <= otherIds.length) return false; // invariant 1
    this.#last = null;
    return true;
  }
}
