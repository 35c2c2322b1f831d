/**
 * The log ends that brokers have reported for partitions that may need an unclean election, and the requests for more.
 * This is soft state of the active controller.
 *
 * Invariants:
 * 1. A report counts only for the leader epoch and the broker epoch at which it was requested. Without a leader a log
 *    does not change, unless its broker restarts. With one it may grow, so it is requested again and again.
 * 2. A broker has at most one request in flight.
 */
import { backoffMs } from '../../base/backoff.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type {
  LogEndFailure,
  LogEndResult,
  ReportedLog,
  RequestedPartition,
} from '../../metadata/partitions/log-end.ts';
import type { PartitionRecord } from '../../metadata/records.ts';
import { ByRegistration } from '../brokers/by-registration.ts';
import { RequestsInFlight } from '../brokers/requests-in-flight.ts';

const MAX_PARTITIONS_PER_REQUEST = 1_000;
const MAX_REQUESTS_IN_FLIGHT = 8;
const FIRST_BACKOFF_MS = 100;
const MAX_BACKOFF_MS = 5_000;
/** How often to read a log that may still grow. */
export const REFRESH_MS = 1_000;

export interface LogEndRequest {
  readonly broker: BrokerRegistration;
  readonly partitions: readonly RequestedPartition[];
}

/** What is known of one replica. */
export interface Report {
  /** When it was first requested. */
  readonly sinceMs: number;
  /** Since when Kafka's controller would have let this replica lead; null: it would not, or nothing waits for that. */
  electableSinceMs: number | null;
  logEnd: ReportedLog | null;
  failure: LogEndFailure | null;
  failures: number;
  /** When to request it again; Infinity: it is requested, or known. */
  retryAtMs: number;
}

interface PartitionReports {
  readonly leaderEpoch: number;
  readonly byBroker: ByRegistration<Report>;
  isInUse: boolean;
}

interface Wanted {
  readonly partition: RequestedPartition;
  readonly report: Report;
  readonly mayGrow: boolean;
}

interface BrokerQueue {
  readonly broker: BrokerRegistration;
  readonly wanted: Wanted[];
}

export class LogEndReports {
  readonly #partitions = new Map<string, PartitionReports>();
  readonly #queues = new Map<number, BrokerQueue>();
  readonly #inFlight = new RequestsInFlight<LogEndRequest, readonly Wanted[]>(MAX_REQUESTS_IN_FLIGHT);

  get isEmpty(): boolean {
    return this.#partitions.size === 0;
  }

  /** null: this replica was not requested in the present epochs. */
  get(partition: PartitionRecord, broker: BrokerRegistration): Readonly<Report> | null {
    const reports = this.#partitions.get(keyOf(partition));
    return reports?.leaderEpoch === partition.leaderEpoch ? (reports.byBroker.get(broker) ?? null) : null;
  }

  /** Queues a request for this replica, unless its log end is known, requested, or has failed a moment ago. */
  request(topic: string, partition: PartitionRecord, broker: BrokerRegistration, nowMs: number): Readonly<Report> {
    const { byBroker } = this.#getOrCreateReports(partition);
    const { brokerId, brokerEpoch } = broker;
    const report =
      byBroker.get(broker) ??
      byBroker.set(broker, {
        sinceMs: nowMs,
        electableSinceMs: null,
        logEnd: null,
        failure: null,
        failures: 0,
        retryAtMs: nowMs,
      });
    if (report.retryAtMs > nowMs) return report;
    report.retryAtMs = Number.POSITIVE_INFINITY;
    let queue = this.#queues.get(brokerId);
    if (queue?.broker.brokerEpoch !== brokerEpoch) {
      queue = { broker, wanted: [] };
      this.#queues.set(brokerId, queue);
    }
    const { topicId, leaderEpoch } = partition;
    const mayGrow = partition.leader >= 0;
    queue.wanted.push({ partition: { topic, topicId, partition: partition.partition, leaderEpoch }, report, mayGrow });
    return report;
  }

  /** Begins the wait for the longest log. False: it has begun before. The last leader must have been asked. */
  tryBeginWait(partition: PartitionRecord, lastLeader: BrokerRegistration, nowMs: number): boolean {
    const report = this.#getOrCreateReports(partition).byBroker.get(lastLeader);
    if (report?.electableSinceMs !== null) return false;
    report.electableSinceMs = nowMs;
    return true;
  }

  /** Forgets the log end of a replica without a leader, so that the next {@link request} asks for it again. */
  forget(partition: PartitionRecord, broker: BrokerRegistration, nowMs: number): void {
    const report = this.#getOrCreateReports(partition).byBroker.get(broker);
    if (report === undefined || report.logEnd === null) return;
    report.logEnd = null;
    report.retryAtMs = nowMs;
  }

  /** The requests to send now. Each must end with a call of {@link complete}. */
  takeRequests(): readonly LogEndRequest[] {
    const requests: LogEndRequest[] = [];
    for (const [brokerId, { broker, wanted: queued }] of this.#queues) {
      if (this.#inFlight.isFull) break;
      if (this.#inFlight.has(brokerId)) continue;
      const wanted = queued.splice(0, MAX_PARTITIONS_PER_REQUEST);
      if (queued.length === 0) this.#queues.delete(brokerId);
      const request = { broker, partitions: wanted.map(({ partition }) => partition) };
      this.#inFlight.begin(brokerId, request, wanted);
      requests.push(request);
    }
    return requests;
  }

  /** `results`: one for each partition of the request. Those of a request from an earlier term are ignored. */
  complete(request: LogEndRequest, results: readonly LogEndResult[], nowMs: number): void {
    const wanted = this.#inFlight.end(request.broker.brokerId, request);
    if (wanted === null) return;
    for (const [index, { report, mayGrow }] of wanted.entries()) {
      const result = results[index] ?? { reason: 'the broker left it out of its response', isPermanent: false };
      report.failure = 'reason' in result ? result : null;
      if (!('reason' in result)) {
        report.logEnd = result;
        if (mayGrow) report.retryAtMs = nowMs + REFRESH_MS; // invariant 1
      } else if (result.isPermanent) report.retryAtMs = nowMs + MAX_BACKOFF_MS;
      else report.retryAtMs = nowMs + backoffMs(++report.failures, FIRST_BACKOFF_MS, MAX_BACKOFF_MS);
    }
  }

  /** Keeps the reports of this partition at the next {@link prune}. */
  keep(partition: PartitionRecord): void {
    const reports = this.#partitions.get(keyOf(partition));
    if (reports !== undefined) reports.isInUse = true;
  }

  /** Forgets the partitions that were neither kept nor requested since the last call. */
  prune(): void {
    for (const [key, reports] of this.#partitions) {
      if (!reports.isInUse) this.#partitions.delete(key);
      reports.isInUse = false;
    }
  }

  #getOrCreateReports(partition: PartitionRecord): PartitionReports {
    const key = keyOf(partition);
    let reports = this.#partitions.get(key);
    if (reports?.leaderEpoch !== partition.leaderEpoch) {
      reports = { leaderEpoch: partition.leaderEpoch, byBroker: new ByRegistration(), isInUse: true };
      this.#partitions.set(key, reports);
    }
    reports.isInUse = true;
    return reports;
  }
}

function keyOf({ topicId, partition }: PartitionRecord): string {
  return `${topicId}/${partition}`;
}
