/**
 * The last report of each node. This is soft state: nodes report to each new active controller at once.
 *
 * Invariants:
 * 1. A report expires, so a node that is gone neither accuses nor defends a broker.
 * 2. A response that a node has seen stays a fact. No reports come while slow disks delay the replies to them.
 */
import { DELAYED_AFTER_MS, RECOVERY_SPREAD_MS } from '../../../base/brokers/watch-times.ts';
import type { Delay } from '../../../schema/commands/commands.ts';
import type { Now } from '../../outcome.ts';
import type { WatchReport } from './watch-report.ts';

/** A report without a delay is valid for this many of its intervals. */
const VALID_INTERVALS = 3;
/** An expired report is kept for this long (invariant 2). */
const KEEP_MS = 60_000;

interface Entry {
  readonly report: WatchReport;
  readonly untilMs: number;
}

export class NodeReports {
  readonly #entries = new Map<number, Entry>();
  readonly #last = new Map<number, { readonly report: WatchReport; readonly atMs: number }>();
  #lastOrderId = 0;

  /** A node reports a result with the id of its order. An earlier controller's orders have other ids too. */
  takeOrderId({ wallMs }: Now): number {
    this.#lastOrderId = Math.max(this.#lastOrderId + 1, Math.floor(wallMs));
    return this.#lastOrderId;
  }

  /** `intervalMs`: when the node reports again if it sees no delay. */
  note(report: WatchReport, intervalMs: number, nowMs: number): void {
    // A node that sees a delay reports five times a second, and soon notices when the fault has ended.
    const validMs = hasDelay(report) ? RECOVERY_SPREAD_MS : VALID_INTERVALS * intervalMs;
    this.#entries.set(report.nodeId, { report, untilMs: nowMs + validMs });
    this.#last.set(report.nodeId, { report, atMs: nowMs });
  }

  /** The reports that have not expired. */
  current(nowMs: number): readonly WatchReport[] {
    return [...this.#entries.values()].flatMap(({ report, untilMs }) => (untilMs > nowMs ? [report] : []));
  }

  canReadLogs(nodeId: number): boolean {
    const report = this.#entries.get(nodeId)?.report;
    return report?.hasBroker === true && report.canLockOut !== undefined;
  }

  hasEarlierRelease(nodeId: number): boolean {
    const report = this.#last.get(nodeId)?.report;
    return report?.hasBroker === true && report.canLockOut === undefined;
  }

  canLockOut(nodeId: number): boolean {
    return this.#entries.get(nodeId)?.report.canLockOut === true;
  }

  isLockedOut(nodeId: number): boolean {
    return this.#entries.get(nodeId)?.report.lockOutId !== undefined;
  }

  /** Whether another node has had a response from the broker within this time, and could still connect to it. */
  hasResponded(brokerId: number, withinMs: number, nowMs: number): boolean {
    return [...this.#last.values()].some(({ report: { nodeId, brokers }, atMs }) => {
      const seen = nodeId === brokerId ? undefined : brokers.find((one) => one.brokerId === brokerId);
      return seen?.hasResponded === true && seen.isUnreachable !== true && seen.waitingMs + nowMs - atMs < withinMs;
    });
  }

  dropExpired(nowMs: number): void {
    for (const [nodeId, { untilMs }] of this.#entries) if (untilMs <= nowMs) this.#entries.delete(nodeId);
    for (const [nodeId, { atMs }] of this.#last) if (nowMs - atMs >= KEEP_MS) this.#last.delete(nodeId);
  }
}

export function hasDelay({ disks, brokers, clientPorts = [] }: WatchReport): boolean {
  return disks.some(isDelayed) || brokers.some(isDelayed) || clientPorts.some(isDelayed);
}

export function isDelayed({ waitingMs, slowForMs }: Delay): boolean {
  return waitingMs >= DELAYED_AFTER_MS || slowForMs > 0;
}

export function areMostOverloaded(reports: readonly WatchReport[]): boolean {
  return 2 * reports.filter(({ isOverloaded }) => isOverloaded).length > reports.length;
}
