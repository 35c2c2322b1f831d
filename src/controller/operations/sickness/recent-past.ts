/** What one active controller remembers of the last moments of each broker. One report alone can mislead. */
import { FIRST_REPORTS_MS, ORDERS_FOR_MS, QUIET_MS, WAKE_UP_MS } from '../../../base/brokers/watch-times.ts';
import { isDelayed } from './node-reports.ts';
import { type Finding, isHang } from './symptoms.ts';
import type { WatchReport } from './watch-report.ts';

/** The queue of a busy broker is empty now and then. */
const BUSY_MS = 5_000;
const LONG_AGO = Number.NEGATIVE_INFINITY;

export class RecentPast {
  /** When this controller became active. */
  readonly sinceMs: number;
  readonly #arrivedMs = new Map<number, number>();
  /** When each broker was last slow towards its own node. No entry: that node reports nothing about it. */
  readonly #slowMs = new Map<number, number>();
  readonly #pausedMs = new Map<number, number>();
  readonly #fetchOverdueMs = new Map<number, number>();
  readonly #lockedOutMs = new Map<number, number>();
  #stalledMs = LONG_AGO;

  constructor(sinceMs: number) {
    this.sinceMs = sinceMs;
  }

  /** When this controller last unfenced the broker. */
  arrivedMs(brokerId: number): number {
    return this.#arrivedMs.get(brokerId) ?? LONG_AGO;
  }

  hasStayedPrompt(brokerId: number, nowMs: number): boolean {
    return nowMs - (this.#slowMs.get(brokerId) ?? nowMs) >= BUSY_MS;
  }

  mayHavePaused(brokerId: number, nowMs: number): boolean {
    return nowMs - (this.#pausedMs.get(brokerId) ?? LONG_AGO) < WAKE_UP_MS;
  }

  wasFetchOverdue(brokerId: number, nowMs: number): boolean {
    return nowMs - (this.#fetchOverdueMs.get(brokerId) ?? LONG_AGO) < WAKE_UP_MS;
  }

  /** Whether the probes of other nodes may still fail because of a lock-out. */
  wasLockedOut(brokerId: number, nowMs: number): boolean {
    return nowMs - (this.#lockedOutMs.get(brokerId) ?? LONG_AGO) < WAKE_UP_MS;
  }

  /** Whether a broker has just begun to hang, or its connections to fail. */
  hasNewStall(nowMs: number): boolean {
    return nowMs - this.#stalledMs < QUIET_MS;
  }

  noteArrival(brokerId: number, nowMs: number): void {
    this.#arrivedMs.set(brokerId, nowMs);
  }

  noteReport({ nodeId, hasBroker, brokers, lockOutId }: WatchReport, nowMs: number): void {
    if (lockOutId !== undefined) this.#lockedOutMs.set(nodeId, nowMs);
    const own = brokers.find(({ brokerId }) => hasBroker && brokerId === nodeId);
    if (own === undefined) this.#slowMs.delete(nodeId);
    else this.#slowMs.set(nodeId, isDelayed(own) ? nowMs : (this.#slowMs.get(nodeId) ?? LONG_AGO));
  }

  noteOverdueFetch(brokerId: number, nowMs: number): void {
    this.#fetchOverdueMs.set(brokerId, nowMs);
  }

  noteFindings(findings: readonly Finding[], nowMs: number): void {
    for (const finding of findings) {
      const { brokerId, symptom, mandate, blocked, forMs } = finding;
      const isLost = symptom === 'LOST' && nowMs - this.sinceMs >= FIRST_REPORTS_MS;
      if (isLost || symptom === 'FROZEN') this.#pausedMs.set(brokerId, nowMs);
      if (mandate === 'NOTHING') continue;
      if ((isHang(finding) || blocked !== null) && forMs < ORDERS_FOR_MS) this.#stalledMs = nowMs;
    }
  }
}
