/**
 * Requests that wait at the leader: fetches until there is something to send, and requests for a read offset until it
 * is confirmed.
 *
 * Invariants:
 * 1. A table has at most one request per replica: a newer one replaces the older one.
 */
import type { Offset } from '../../base/ids.ts';
import type { ReplyTo } from '../events.ts';
import type { FetchRequest, ReadOffsetRequest } from '../messages.ts';

interface Parked {
  /** The replica's id and directory. */
  readonly replica: string;
  readonly replyTo: ReplyTo;
  /** When to answer at the latest, with whatever there is. */
  deadlineMs: number;
}

/** A valid fetch that waits. */
export interface ParkedFetch extends Parked {
  readonly request: FetchRequest;
  /** New records are sent from this time on. */
  readonly recordsAtMs: number;
}

/** A follower's request for the offset from which it may answer reads. */
export interface ParkedReadOffset extends Parked {
  readonly request: ReadOffsetRequest;
  /** The response, to be sent once its round is confirmed; null: the high watermark is not known yet in this epoch. */
  proof: { readonly offset: Offset; readonly round: number } | null;
}

export class ParkedRequests<T extends Parked> {
  readonly #parked = new Map<string, T>();

  get size(): number {
    return this.#parked.size;
  }

  has(replica: string): boolean {
    return this.#parked.has(replica);
  }

  /** Returns the request that this one replaces, if any: it still needs a response. */
  park(request: T): T | undefined {
    const older = this.#parked.get(request.replica);
    this.#parked.set(request.replica, request);
    return older;
  }

  /** Returns the replica whose request it was, or null if no such request was waiting. */
  cancel(replyTo: ReplyTo): string | null {
    return this.takeIf((request) => request.replyTo === replyTo)[0]?.replica ?? null;
  }

  /** Removes and returns the requests for which `isDue` is true. */
  takeIf(isDue: (request: T) => boolean): T[] {
    const due: T[] = [];
    for (const request of this.#parked.values()) if (isDue(request)) due.push(request);
    for (const request of due) this.#parked.delete(request.replica);
    return due;
  }

  earliestDeadlineMs(): number {
    let earliest = Number.POSITIVE_INFINITY;
    for (const request of this.#parked.values()) earliest = Math.min(earliest, request.deadlineMs);
    return earliest;
  }
}
