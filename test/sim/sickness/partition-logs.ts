/** The logs of one partition's replicas. They share their common beginning, so that copying costs nothing. */

/** A message is known by the time at which it was sent. That is the same in both runs of a comparison. */
export interface Message {
  readonly sentMs: number;
  /** When a leader has appended it, for each attempt. */
  readonly storedMs: number[];
}

/** The last entry of a log stands for that log. */
export interface Entry {
  readonly message: Message;
  readonly endOffset: number;
  readonly previous: Entry | null;
}

export class PartitionLogs {
  readonly #ends = new Map<number, Entry | null>();

  endAt(brokerId: number): Entry | null {
    return this.#ends.get(brokerId) ?? null;
  }

  append(brokerId: number, message: Message, nowMs: number): void {
    const previous = this.endAt(brokerId);
    message.storedMs.push(nowMs);
    this.#ends.set(brokerId, { message, endOffset: (previous?.endOffset ?? 0) + 1, previous });
  }

  /** The follower drops what its leader does not have, and copies up to `end`. */
  copy(followerId: number, end: Entry | null): void {
    this.#ends.set(followerId, end);
  }

  /** How often the broker's log has each message. */
  countsAt(brokerId: number): ReadonlyMap<Message, number> {
    const counts = new Map<Message, number>();
    for (let entry = this.endAt(brokerId); entry !== null; entry = entry.previous)
      counts.set(entry.message, (counts.get(entry.message) ?? 0) + 1);
    return counts;
  }
}
