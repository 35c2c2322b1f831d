/**
 * Fetches that wait at the leader until there is something to send.
 *
 * Invariants:
 * 1. At most one fetch per replica: a newer one replaces the older one.
 */
import type { ReplyTo } from './events.ts';
import type { FetchRequest } from './messages.ts';

/** A valid fetch that waits. */
export interface ParkedFetch {
  /** The replica's id and directory. */
  readonly replica: string;
  readonly replyTo: ReplyTo;
  readonly request: FetchRequest;
  /** New records are sent from this time on. */
  readonly recordsAtMs: number;
  /** When to answer at the latest, with whatever there is. */
  deadlineMs: number;
}

export class ParkedFetches {
  #parked = new Map<string, ParkedFetch>();

  get size(): number {
    return this.#parked.size;
  }

  has(replica: string): boolean {
    return this.#parked.has(replica);
  }

  /** Returns the fetch that this one replaces, if any: it still needs an answer. */
  park(fetch: ParkedFetch): ParkedFetch | undefined {
    const older = this.#parked.get(fetch.replica);
    this.#parked.set(fetch.replica, fetch);
    return older;
  }

  /** Returns the replica whose fetch it was, or null if no such fetch was waiting. */
  cancel(replyTo: ReplyTo): string | null {
    for (const [replica, fetch] of this.#parked) {
      if (fetch.replyTo !== replyTo) continue;
      this.#parked.delete(replica);
      return replica;
    }
    return null;
  }

  /** Removes and returns the fetches for which `isDue` is true. */
  takeIf(isDue: (fetch: ParkedFetch) => boolean): ParkedFetch[] {
    const due: ParkedFetch[] = [];
    for (const fetch of this.#parked.values()) if (isDue(fetch)) due.push(fetch);
    for (const fetch of due) this.#parked.delete(fetch.replica);
    return due;
  }

  earliestDeadlineMs(): number {
    let earliest = Number.POSITIVE_INFINITY;
    for (const fetch of this.#parked.values()) earliest = Math.min(earliest, fetch.deadlineMs);
    return earliest;
  }
}
