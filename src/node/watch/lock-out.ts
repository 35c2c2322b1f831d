/**
 * Decides when a node keeps its broker's clients out, and when it lets them in again. Times are passed in.
 *
 * Invariants:
 * 1. A lock-out has an id only while it has been in effect without a gap.
 * 2. It ends when the broker has applied the change.
 * 3. Without replies, it ends when the broker has worked for the time of a lease.
 * 4. It holds for one registration of the broker.
 * 5. One that the node has begun by itself has a fixed time instead of a lease, until a controller orders it too.
 * 6. The reply to a report from before such a lock-out does not end it. The broker may not know yet what has changed.
 */
import { LOCK_OUT_LEASE_MS } from '../../base/brokers/watch-times.ts';
import type { LetInOrder, ReportNodeReply } from '../../schema/commands/node-reports.ts';
import { AppliedOffset } from './applied-offset.ts';

/** A broker that has not responded for this long does not work. */
const HUNG_MS = 500;
/** A query may cost the broker a TLS handshake. So the gap after one is as long as it took, up to a limit. */
const QUERY_GAP_MS = { min: 40, max: 400 };

/** The means of a node. Each `done` is called once. */
export interface LockOutMeans {
  /** The registration of the running process; null: there is none. */
  runningEpoch(): number | null;
  isLockedOut(): boolean;
  lockOut(done: () => void): void;
  letIn(): void;
  /** Asks the broker for the offset of its image of the metadata; null: the query has failed. */
  queryOffset(done: (offset: number | null) => void): void;
  /** The active controller needs a report now. */
  reportNow(): void;
  nowMs(): number;
}

interface Running {
  readonly brokerEpoch: number;
  /** null: it is not in effect. */
  id: number | null;
  isLocking: boolean;
  /** null: the controller has not ended it. */
  letIn: LetInOrder | null;
  /** When the controller last asked for it, or the broker last hung. */
  neededMs: number;
  repliedMs: number;
  /** Invariant 5; null: a controller has ordered it. */
  untilMs: number | null;
  query: { readonly kind: 'sent' | 'due'; readonly atMs: number };
  readonly offset: AppliedOffset;
}

export class LockOut {
  readonly #means: LockOutMeans;
  #running: Running | null = null;
  #count = 0;
  #respondedMs = Number.NEGATIVE_INFINITY;

  constructor(means: LockOutMeans) {
    this.#means = means;
  }

  get isRunning(): boolean {
    return this.#running !== null;
  }

  /** Invariant 1. */
  get id(): number | null {
    return this.#means.isLockedOut() ? (this.#running?.id ?? null) : null;
  }

  /** The time since the broker last responded through a lock-out, which the node's own probes cannot pass. */
  get silentMs(): number {
    return Math.round(this.#means.nowMs() - this.#respondedMs);
  }

  /** `reportedId`: the id in the report that this is the reply to. */
  noteReply({ lockOutEpoch, letIn }: ReportNodeReply, reportedId: number | undefined): void {
    const nowMs = this.#means.nowMs();
    const isOrdered = lockOutEpoch !== undefined && lockOutEpoch === this.#means.runningEpoch();
    if (isOrdered) this.#running ??= newRunning(lockOutEpoch, nowMs);
    const running = this.#running;
    if (running === null) return;
    running.repliedMs = nowMs;
    if (isOrdered) {
      running.neededMs = nowMs;
      running.letIn = null;
      running.untilMs = null;
    } else if (letIn !== undefined) {
      // Each reply covers all changes that relied on the lock-out, so the lowest offset is enough.
      running.letIn = { ...letIn, offset: Math.min(letIn.offset, running.letIn?.offset ?? letIn.offset) };
    } else if (reportedId === undefined && running.untilMs === null) this.end(); // invariant 6
  }

  /** Begins a lock-out without an order, or prolongs the one that runs (invariant 5). */
  beginFor(durationMs: number): void {
    const [brokerEpoch, nowMs] = [this.#means.runningEpoch(), this.#means.nowMs()];
    if (brokerEpoch === null) return;
    this.#running ??= newRunning(brokerEpoch, nowMs);
    this.#running.untilMs = nowMs + durationMs;
  }

  /** Call this after each reply, and often while it runs. `areDisksHung`: the broker can write no message. */
  step(areDisksHung: boolean): void {
    const running = this.#running;
    if (running === null) return;
    const nowMs = this.#means.nowMs();
    const { query } = running;
    if (areDisksHung || (query.kind === 'sent' && nowMs - query.atMs >= HUNG_MS)) running.neededMs = nowMs;
    if (running.brokerEpoch !== this.#means.runningEpoch() || isOver(running, nowMs))
      this.end(); // invariant 4
    else if (this.id === null) this.#lock(running);
    else if (query.kind === 'due' && nowMs >= query.atMs) this.#query(running, nowMs);
  }

  end(): void {
    if (this.#running === null) return;
    this.#running = null;
    this.#means.letIn();
    this.#means.reportNow();
  }

  #lock(running: Running): void {
    if (running.isLocking) return;
    running.id = null;
    running.isLocking = true;
    this.#means.lockOut(() => {
      running.isLocking = false;
      if (running !== this.#running || !this.#means.isLockedOut()) return;
      running.id = ++this.#count;
      this.#means.reportNow();
    });
  }

  #query(running: Running, sentMs: number): void {
    running.query = { kind: 'sent', atMs: sentMs };
    this.#means.queryOffset((offset) => {
      const nowMs = this.#means.nowMs();
      const tookMs = nowMs - sentMs;
      const isWokenUp = tookMs >= HUNG_MS;
      // The time of the first query is that of the hang.
      const costMs = running.offset.shown === 0 ? 0 : tookMs;
      const gapMs = offset === null ? QUERY_GAP_MS.max : Math.max(QUERY_GAP_MS.min, costMs);
      running.query = { kind: 'due', atMs: nowMs + Math.min(gapMs, QUERY_GAP_MS.max) };
      if (offset === null || running !== this.#running) return;
      this.#respondedMs = nowMs;
      running.offset.noteShown(offset);
      if (isOver(running, nowMs)) this.end();
      else if (isWokenUp) this.#means.reportNow();
    });
  }
}

function newRunning(brokerEpoch: number, nowMs: number): Running {
  return {
    brokerEpoch,
    id: null,
    isLocking: false,
    letIn: null,
    neededMs: nowMs,
    repliedMs: nowMs,
    untilMs: null,
    query: { kind: 'due', atMs: nowMs },
    offset: new AppliedOffset(),
  };
}

function isOver({ letIn, offset, neededMs, repliedMs, untilMs }: Running, nowMs: number): boolean {
  if (letIn !== null && offset.applied >= letIn.offset) return true; // invariant 2
  if (untilMs !== null) return nowMs >= untilMs; // invariant 5
  const timeoutMs = nowMs - repliedMs < LOCK_OUT_LEASE_MS ? (letIn?.timeoutMs ?? 0) : 0;
  return nowMs - neededMs >= Math.max(LOCK_OUT_LEASE_MS, timeoutMs); // invariant 3
}
