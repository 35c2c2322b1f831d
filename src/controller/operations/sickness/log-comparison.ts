/**
 * Has the nodes read where the logs of a sick leader and its followers end, and save the tails.
 *
 * Invariants:
 * 1. If the leader's logs are read, no log is read before its node has locked its clients out. So the leader's files
 *    have every message that it will ever acknowledge.
 * 2. The leader's ends hold only during that same lock-out, and only while its node confirms it.
 * 3. An end holds only for the leadership in which it was read.
 */
import { LOCK_OUT_CONFIRMED_MS } from '../../../base/brokers/watch-times.ts';
import type { ComparedLog, ComparedLogEnd, LogTail, ReportNodeReply } from '../../../schema/commands/commands.ts';
import type { TailStart } from './successor.ts';
import type { WatchReport } from './watch-report.ts';

/** A disk that hangs may block reads too. So a node gets this long to read logs or to save tails. */
const ORDER_TIMEOUT_MS = 1_500;

/** A leadership that the sick broker may lose. */
export interface Leadership extends ComparedLog {
  readonly leaderEpoch: number;
  /** The brokers that could lead instead, the best first. */
  readonly successors: readonly [number, ...number[]];
}

export interface ComparisonOrder {
  readonly orderId: number;
  readonly leaderId: number;
  /** False: the leader's clients are not locked out, so only the followers' logs are read. */
  readonly readsLeader: boolean;
}

interface Saving {
  readonly orderId: number;
  readonly tails: readonly LogTail[];
  readonly untilMs: number;
  isConfirmed: boolean;
}

export class LogComparison {
  readonly readsLeader: boolean;
  readonly #leaderId: number;
  readonly #orderId: number;
  readonly #untilMs: number;
  readonly #leaderEpochs = new Map<string, number>();
  /** By node: the logs whose ends it has yet to report. */
  readonly #unread = new Map<number, ComparedLog[]>();
  readonly #ends = new Map<number, ReadonlyMap<string, ComparedLogEnd>>();
  #lockOut: { readonly id: number; readonly confirmedMs: number } | null = null;
  #isBroken = false;
  #saving: Saving | null = null;

  constructor(
    { orderId, leaderId, readsLeader }: ComparisonOrder,
    leaderships: readonly Leadership[],
    canRead: (nodeId: number) => boolean,
    nowMs: number,
  ) {
    this.readsLeader = readsLeader;
    this.#leaderId = leaderId;
    this.#orderId = orderId;
    // Each log may take a further millisecond.
    this.#untilMs = nowMs + ORDER_TIMEOUT_MS + leaderships.length;
    for (const { topic, topicId, partition, leaderEpoch, successors } of leaderships) {
      this.#leaderEpochs.set(nameOf({ topic, partition }), leaderEpoch);
      for (const nodeId of [...(readsLeader ? [leaderId] : []), ...successors.filter(canRead)]) {
        const logs = this.#unread.get(nodeId) ?? [];
        logs.push({ topic, topicId, partition });
        this.#unread.set(nodeId, logs);
      }
    }
  }

  /** Whether the node has let clients in since the comparison began (invariant 2). */
  get isBroken(): boolean {
    return this.#isBroken;
  }

  isLockedOut(nowMs: number): boolean {
    return !this.#isBroken && this.#lockOut !== null && nowMs - this.#lockOut.confirmedMs < LOCK_OUT_CONFIRMED_MS;
  }

  /** Whether the controller still waits for a node to lock clients out, to read logs, or to save tails. */
  isPending(nowMs: number): boolean {
    if (this.#saving?.isConfirmed === false && nowMs < this.#saving.untilMs) return true;
    return nowMs < this.#untilMs && this.#unread.size > 0;
  }

  /** Whether the leader's node was told to save all these tails. */
  hasOrdered(tails: readonly LogTail[]): boolean {
    const ordered = new Map(this.#saving?.tails.map((tail) => [nameOf(tail), tail]));
    return tails.every((tail) => {
      const saved = ordered.get(nameOf(tail));
      return saved !== undefined && saved.fromOffset <= tail.fromOffset && firstEpochOf(saved) <= firstEpochOf(tail);
    });
  }

  get hasSaved(): boolean {
    return this.#saving?.isConfirmed === true;
  }

  orderSaving(tails: readonly LogTail[], orderId: number, nowMs: number): void {
    this.#saving = { orderId, tails, untilMs: nowMs + ORDER_TIMEOUT_MS, isConfirmed: false };
  }

  ordersFor(nodeId: number): Pick<ReportNodeReply, 'readEnds' | 'saveTails'> {
    const logs = this.readsLeader && this.#lockOut === null ? undefined : this.#unread.get(nodeId); // invariant 1
    const saving = nodeId === this.#leaderId && this.#saving?.isConfirmed === false ? this.#saving : null;
    return {
      ...(logs !== undefined && { readEnds: { orderId: this.#orderId, logs } }),
      ...(saving !== null && { saveTails: { orderId: saving.orderId, tails: saving.tails } }),
    };
  }

  /** Returns whether the report has new evidence. */
  noteReport({ nodeId, lockOutId, logEnds, savedOrderId }: WatchReport, nowMs: number): boolean {
    const wasLockedOut = this.isLockedOut(nowMs);
    if (nodeId === this.#leaderId && this.readsLeader) {
      this.#isBroken ||= this.#lockOut !== null && this.#lockOut.id !== lockOutId; // invariant 2
      if (lockOutId !== undefined) this.#lockOut = { id: lockOutId, confirmedMs: nowMs };
    }
    const hasEnds = logEnds?.orderId === this.#orderId && this.#unread.has(nodeId);
    if (hasEnds) {
      this.#unread.delete(nodeId);
      this.#ends.set(nodeId, new Map(logEnds.ends.map((end) => [nameOf(end), end])));
    }
    const saving = nodeId === this.#leaderId ? this.#saving : null;
    const hasSaved = saving?.isConfirmed === false && saving.orderId === savedOrderId;
    if (hasSaved) saving.isConfirmed = true;
    return hasEnds || hasSaved || wasLockedOut !== this.isLockedOut(nowMs);
  }

  /** undefined: the end of that broker's log is not known. */
  endAt(leadership: Leadership, brokerId: number, nowMs: number): ComparedLogEnd | undefined {
    const name = nameOf(leadership);
    if (this.#leaderEpochs.get(name) !== leadership.leaderEpoch) return undefined; // invariant 3
    if (brokerId === this.#leaderId && !this.isLockedOut(nowMs)) return undefined; // invariant 2
    return this.#ends.get(brokerId)?.get(name);
  }
}

/** Infinite: the follower has reached the leader's last epoch. */
function firstEpochOf({ fromEpoch }: TailStart): number {
  return fromEpoch ?? Number.POSITIVE_INFINITY;
}

function nameOf({ topic, partition }: ComparedLog): string {
  return `${topic}-${partition}`;
}
