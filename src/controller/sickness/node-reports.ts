/**
 * The last report of each node. This is soft state: nodes report to each new active controller at once.
 *
 * Invariants:
 * 1. A report expires, so a node that is gone neither accuses nor defends a broker.
 */
import type { Delay, ReportNodeCommand } from '../../schema/commands/commands.ts';

/** A node that sees a delay reports five times a second. */
const DELAY_VALID_MS = 2_000;
/** Any other report is valid for this many of its intervals. */
const VALID_INTERVALS = 3;
/** A node also reports a probe that has only just begun. */
const NOTABLE_MS = 150;

export class NodeReports {
  readonly #entries = new Map<number, { readonly report: ReportNodeCommand; readonly untilMs: number }>();

  /** `intervalMs`: when the node reports again if it sees no delay. */
  note(report: ReportNodeCommand, intervalMs: number, nowMs: number): void {
    const validMs = hasDelay(report) ? DELAY_VALID_MS : VALID_INTERVALS * intervalMs;
    this.#entries.set(report.nodeId, { report, untilMs: nowMs + validMs });
  }

  /** The reports that have not expired. */
  current(nowMs: number): readonly ReportNodeCommand[] {
    for (const [nodeId, { untilMs }] of this.#entries) if (untilMs <= nowMs) this.#entries.delete(nodeId);
    return Array.from(this.#entries.values(), ({ report }) => report);
  }

  clear(): void {
    this.#entries.clear();
  }
}

export function hasDelay({ disks, brokers }: ReportNodeCommand): boolean {
  return disks.some(isDelayed) || brokers.some(isDelayed);
}

export function isDelayed({ waitingMs, slowForMs }: Delay): boolean {
  return waitingMs >= NOTABLE_MS || slowForMs > 0;
}

export function areMostOverloaded(reports: readonly ReportNodeCommand[]): boolean {
  return 2 * reports.filter(({ isOverloaded }) => isOverloaded).length > reports.length;
}
