/**
 * The last report of each node. This is soft state: nodes report to each new active controller at once.
 *
 * Invariants:
 * 1. A report expires, so a node that is gone neither accuses nor defends a broker.
 * 2. A response that a node has seen stays a fact. Reports pause while slow disks delay the replies to them.
 */
import type { Delay, ReportNodeCommand } from '../../../schema/commands/commands.ts';
import type { Now } from '../../outcome.ts';
import { RECOVERY_SPREAD_MS } from './symptoms.ts';

/** A report without a delay is valid for this many of its intervals. */
const VALID_INTERVALS = 3;
/** A node also reports a probe that has only just begun. */
const NOTABLE_MS = 150;
/** An expired report is kept for this long (invariant 2). */
const KEEP_MS = 60_000;

interface Entry {
  readonly report: ReportNodeCommand;
  readonly idempotentTopics: ReadonlySet<string>;
  readonly untilMs: number;
}

export class NodeReports {
  readonly #entries = new Map<number, Entry>();
  readonly #controllersWithoutPauses = new Set<number>();
  readonly #last = new Map<number, { readonly report: ReportNodeCommand; readonly atMs: number }>();
  #lastOrderId = 0;

  /** A node reports a result with the id of its order. An earlier controller's orders have other ids too. */
  takeOrderId({ wallMs }: Now): number {
    this.#lastOrderId = Math.max(this.#lastOrderId + 1, Math.floor(wallMs));
    return this.#lastOrderId;
  }

  /** `intervalMs`: when the node reports again if it sees no delay. Returns whether it names more idempotent topics. */
  note(report: ReportNodeCommand, intervalMs: number, nowMs: number): boolean {
    // A node that sees a delay reports five times a second, and soon notices when the fault has ended.
    const validMs = hasDelay(report) ? RECOVERY_SPREAD_MS : VALID_INTERVALS * intervalMs;
    const idempotentTopics = new Set(report.hasBroker ? report.idempotentTopics : []);
    const hasMore = idempotentTopics.size > (this.#entries.get(report.nodeId)?.idempotentTopics.size ?? 0);
    this.#entries.set(report.nodeId, { report, idempotentTopics, untilMs: nowMs + validMs });
    this.#last.set(report.nodeId, { report, atMs: nowMs });
    return hasMore;
  }

  /** The reports that have not expired. */
  current(nowMs: number): readonly ReportNodeCommand[] {
    return [...this.#entries.values()].flatMap(({ report, untilMs }) => (untilMs > nowMs ? [report] : []));
  }

  /** Whether the node has found only batches of idempotent producers at the ends of its replicas of the topic. */
  isIdempotent(nodeId: number, topic: string): boolean {
    return this.#entries.get(nodeId)?.idempotentTopics.has(topic) === true;
  }

  /** Whether the node has named its idempotent topics, or cannot do so. */
  hasRead(nodeId: number): boolean {
    const report = this.#entries.get(nodeId)?.report;
    return report?.hasBroker !== true || report.idempotentTopics !== undefined;
  }

  canReadEnds(nodeId: number): boolean {
    const report = this.#entries.get(nodeId)?.report;
    return report?.hasBroker === true && report.canLockOut !== undefined;
  }

  /** Whether the node's new connections to the broker's port for replicas fail. */
  cannotConnect(nodeId: number, brokerId: number): boolean {
    const sightings = this.#entries.get(nodeId)?.report.brokers ?? [];
    return sightings.some((sighting) => sighting.brokerId === brokerId && sighting.isUnreachable === true);
  }

  canLockOut(nodeId: number): boolean {
    return this.#entries.get(nodeId)?.report.canLockOut === true;
  }

  canAwaitMetadata(nodeId: number): boolean {
    return this.#last.get(nodeId)?.report.canAwaitMetadata === true;
  }

  isLockedOut(nodeId: number): boolean {
    return this.#entries.get(nodeId)?.report.lockOutId !== undefined;
  }

  /** False if a controller is known to run release 0.5 or older. */
  get doAllControllersEndPauses(): boolean {
    return this.#controllersWithoutPauses.size === 0;
  }

  /** For each report of a controller's node, also while the probes are off. */
  noteRelease({ nodeId, canAwaitMetadata }: ReportNodeCommand): void {
    if (canAwaitMetadata === undefined) this.#controllersWithoutPauses.add(nodeId);
    else this.#controllersWithoutPauses.delete(nodeId);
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

export function hasDelay({ disks, brokers, clientPorts = [] }: ReportNodeCommand): boolean {
  return disks.some(isDelayed) || brokers.some(isDelayed) || clientPorts.some(isDelayed);
}

export function isDelayed({ waitingMs, slowForMs }: Delay): boolean {
  return waitingMs >= NOTABLE_MS || slowForMs > 0;
}

export function areMostOverloaded(reports: readonly ReportNodeCommand[]): boolean {
  return 2 * reports.filter(({ isOverloaded }) => isOverloaded).length > reports.length;
}
