/**
 * What the other voters have said about their logs and disks since this process started. Only notes; decisions are made
 * elsewhere.
 */
import type { NodeId, OffsetAndEpoch } from '../../base/ids.ts';
import { MAX_FIRST_RECORDS } from '../records.ts';

export class OtherLogs {
  readonly startedMs: number;
  /** Voters that rejected this node because they run on another disk than the one that votes. */
  readonly onOtherDisks: Set<NodeId> = new Set();
  readonly #ends = new Map<NodeId, OffsetAndEpoch>();
  /** Voters that know of a committed record in their log. */
  readonly #committed = new Set<NodeId>();
  /** When a voter last sent something without saying that it is empty. */
  readonly #doubtedMs = new Map<NodeId, number>();

  constructor(nowMs: number) {
    this.startedMs = nowMs;
  }

  /**
   * Notes where a voter's log ends, and whether the voter knows that part of it is committed. Former releases do not
   * send the latter.
   */
  noteEnd(id: NodeId, end: OffsetAndEpoch, isCommitted: boolean, nowMs: number): void {
    this.#ends.set(id, end);
    if (isCommitted) this.#committed.add(id);
    if (end.offset === 0) this.#committed.delete(id);
    if (end.offset > 0) this.#doubtedMs.set(id, nowMs);
  }

  /** Notes that a voter would not vote for an empty one: it leads, follows a leader, or has a log. */
  noteRefusal(id: NodeId, nowMs: number): void {
    if (this.isEmpty(id)) this.#ends.delete(id);
    this.#doubtedMs.set(id, nowMs);
  }

  isEmpty(id: NodeId): boolean {
    return this.#ends.get(id)?.offset === 0;
  }

  quietSinceMs(id: NodeId): number {
    return this.#doubtedMs.get(id) ?? this.startedMs;
  }

  /**
   * A log with committed records: its owner reports that, or it is longer than leaders without a commit could have made
   * it.
   */
  committed(): { readonly id: NodeId; readonly end: OffsetAndEpoch } | null {
    for (const [id, end] of this.#ends)
      if (this.#committed.has(id) || end.offset > MAX_FIRST_RECORDS * end.epoch) return { id, end };
    return null;
  }
}
