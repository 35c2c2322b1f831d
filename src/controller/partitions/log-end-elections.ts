/**
 * Scans the partitions without a leader, requests the log ends of their replicas, and elects the most complete replica:
 * after a restore, after all complete replicas have stopped uncleanly, and in topics that allow unclean elections.
 * A scan runs in units, and only after something changed.
 * It also requests the log ends where the leader is fenced or silent, for the election that replaces that leader.
 *
 * Invariants:
 * 1. `__transaction_state` gets its leaders last. A coordinator that has loaded its log sends the markers of the
 *    transactions that were ending, and Kafka drops a marker for a partition without a leader. So while a partition of
 *    another topic has no leader, only this scan and an operator give one to a partition of `__transaction_state`.
 * 2. Such a partition waits at most `MAX_DEFERRAL_MS` from the moment at which it could have a leader. A new active
 *    controller counts from the start.
 * 3. The scan changes no partition that has a leader. Its departure elects the next one, in the same record, with the
 *    log ends that are known by then.
 * 4. While a partition of another topic waits for its longest log, the wait of invariant 2 goes on, for at most
 *    `MAX_REPLICA_WAIT_MS` more. On Kafka that partition would have a leader, and would get its markers.
 * 5. When the wait for the longest log begins, all replicas are asked again. One that has reported earlier may have
 *    died unnoticed, and as the only member of the ISR it would keep the partition offline.
 */

import { must } from '../../base/assert.ts';
import { sometimes } from '../../base/coverage.ts';
import { bestLeader, type ReplicaLog } from '../../metadata/partitions/log-end.ts';
import { offlineCount } from '../../metadata/partitions/offline-partitions.ts';
import { isRestored } from '../../metadata/partitions/restored-partitions.ts';
import { TRANSACTIONS_TOPIC } from '../../metadata/partitions/transaction-log.ts';
import type { PartitionChangeRecord, PartitionRecord } from '../../metadata/records.ts';
import type { Topic } from '../../metadata/topics.ts';
import { BatchBuilder } from '../batch-builder.ts';
import { canRequestLogEnds, electsUncleanly, isDeferred } from '../configs/replication-rules.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { partitionAt } from '../lookups.ts';
import type { TickOutcome } from '../outcome.ts';
import { AcceptableReplicas } from './acceptable-replicas.ts';
import { designateLeader, replicaLogs, restoreVerdict, uncleanLeader, undeferredElection } from './log-end-choice.ts';
import { REFRESH_MS } from './log-end-reports.ts';
import { awaitedLogs, MAX_REPLICA_WAIT_MS, returnedLeader } from './longest-log.ts';
import { leaderlessOrLedBy } from './row-scan.ts';

/**
 * How long an unclean election waits for a replica that does not report. A restored partition waits without a limit.
 */
export const LOG_END_TIMEOUT_MS = 3_000;
/** Brokers that start together arrive within this time. It is a quarter of Kafka's default timeout of a transaction. */
export const MAX_DEFERRAL_MS = 15_000;
/** A leader counts as silent after this part of its session without a heartbeat. */
const SILENT_SHARE = 0.5;
const ROWS_PER_UNIT = 500;
/** The pause between two units of a scan. */
const PAUSE_MS = 10;
const NEVER = Number.POSITIVE_INFINITY;

export class LogEndElections {
  readonly #context: ControllerContext;
  #dueMs = NEVER;
  /** The earliest time for the next unit. */
  #earliestMs = 0;
  /** The scan that has begun; null: none. */
  #scan: { nextRow: number; readonly number: number; nextScanMs: number; isWaiting: boolean } | null = null;
  #scans = 0;
  #lastCompleteScan = 0;
  /** The last scan in which a partition outside `__transaction_state` waited for its longest log. */
  #lastComparingScan = Number.NEGATIVE_INFINITY;
  /** When the last scan ended. */
  #scannedMs = Number.NEGATIVE_INFINITY;
  readonly #isUnfencedLeader = (brokerId: number): boolean =>
    this.#context.state.brokers.get(brokerId)?.fenced === false && this.#context.state.partitions.leadsOf(brokerId) > 0;
  /** The deferred partitions of `__transaction_state`, by their numbers. An entry holds only for its leader epoch. */
  readonly #deferrals = new Map<number, { readonly leaderEpoch: number; readonly untilMs: number }>();

  constructor(context: ControllerContext, nowMs: number) {
    this.#context = context;
    this.noteChange(nowMs);
  }

  get dueMs(): number {
    return Math.max(Math.min(this.#dueMs, this.#silenceDueMs()), this.#earliestMs);
  }

  /** No record says that a leader has become silent, so this needs a timer. */
  #silenceDueMs(): number {
    if (!canRequestLogEnds(this.#context)) return NEVER;
    const { sessions, options } = this.#context;
    const endMs = sessions.nextSilent(this.#isUnfencedLeader)?.dueMs ?? NEVER;
    return Math.max(endMs - options.brokerSessionTimeoutMs * (1 - SILENT_SHARE), this.#scannedMs + REFRESH_MS);
  }

  /** The brokers that lead partitions, and are fenced or silent. */
  #doubtfulLeaderIds({ state, sessions, options, now }: Decision): readonly number[] {
    const isSessionRunningOut = (brokerId: number): boolean =>
      now.monotonicMs - (sessions.get(brokerId)?.lastContactMs ?? NEVER) >=
      options.brokerSessionTimeoutMs * SILENT_SHARE;
    return state.brokers
      .all()
      .flatMap(({ brokerId, fenced }) =>
        state.partitions.leadsOf(brokerId) > 0 && (fenced || isSessionRunningOut(brokerId)) ? brokerId : [],
      );
  }

  /** The metadata has changed, or reports have arrived. */
  noteChange(nowMs: number): void {
    const { state, logEnds } = this.#context;
    if ((offlineCount(state) > 0 || !logEnds.isEmpty) && canRequestLogEnds(this.#context)) this.#scanAt(nowMs);
  }

  /** Starts a scan. The result reports whether a later scan has found that no election has to wait for a report. */
  refresh(nowMs: number): () => boolean {
    const before = this.#scans;
    this.#scanAt(nowMs);
    return () => this.#lastCompleteScan > before;
  }

  #scanAt(atMs: number): void {
    if (this.#scan === null) this.#dueMs = Math.min(this.#dueMs, atMs);
    else this.#scan.nextScanMs = Math.min(this.#scan.nextScanMs, atMs);
  }

  /** Does one unit of the scan. */
  tick(decision: Decision): TickOutcome | null {
    const { partitions, topics } = decision.state;
    this.#scan ??= { nextRow: 0, number: ++this.#scans, nextScanMs: NEVER, isWaiting: false };
    const scan = this.#scan;
    // The silence that has started the scan may end before the scan does.
    this.#dueMs = Math.min(this.#dueMs, decision.now.monotonicMs);
    const rows = new Int32Array(ROWS_PER_UNIT);
    const search = leaderlessOrLedBy(partitions, this.#doubtfulLeaderIds(decision), 0);
    const step = search.scan(scan.nextRow, Math.ceil(decision.options.maxScanRowsPerStep / search.rowCost), rows);
    const acceptable = new AcceptableReplicas(decision.state, null);
    const builder = new BatchBuilder(decision.options);
    scan.nextRow = step.nextRow;
    for (const row of rows.subarray(0, step.found)) {
      if (builder.isFull) {
        scan.nextRow = row;
        break;
      }
      const topic = topics.byNumber(partitions.topicNumberOf(row));
      if (topic === undefined) continue;
      if (partitions.leaderOf(row) >= 0) {
        this.#prepare(decision, topic, row, acceptable);
        continue;
      }
      const partition = partitionAt(decision.state, topic, row);
      const change =
        topic.name === TRANSACTIONS_TOPIC
          ? this.#decideLast(decision, partition, acceptable)
          : this.#decide(decision, topic.name, partition, acceptable);
      if (change) builder.addChange(change);
    }
    this.#earliestMs = decision.now.monotonicMs + PAUSE_MS;
    if (scan.nextRow >= partitions.rowEnd) {
      decision.logEnds.prune();
      if (!scan.isWaiting) this.#lastCompleteScan = scan.number;
      this.#dueMs = scan.nextScanMs;
      this.#scan = null;
      this.#scannedMs = decision.now.monotonicMs;
    }
    return builder.isEmpty ? null : { kind: 'records', records: builder.take(), reply: null };
  }

  /** Invariant 3. If the leader is fenced, an operator may elect uncleanly in any topic. */
  #prepare(decision: Decision, topic: Topic, row: number, acceptable: AcceptableReplicas): void {
    const leader = decision.state.partitions.leaderOf(row);
    if (!acceptable.isFenced(leader) && !electsUncleanly(decision, topic.name)) return;
    if (acceptable.successorOf(row, (brokerId) => brokerId === leader) >= 0) return;
    const partition = partitionAt(decision.state, topic, row);
    const others = replicaLogs(decision, partition, acceptable.accepts).flatMap(({ brokerId, isAvailable }) =>
      isAvailable && brokerId !== leader ? brokerId : [],
    );
    const waitUntilMs = this.#request(decision, topic.name, partition, others);
    if (others.length > 1) this.#noteWait(waitUntilMs, decision.now.monotonicMs);
  }

  /** An election by an operator waits for the reports too. */
  #noteWait(untilMs: number, nowMs: number): void {
    if (untilMs <= nowMs || this.#scan === null) return;
    this.#scan.isWaiting = true;
    this.#scanAt(untilMs);
  }

  /** Invariants 1, 2 and 4. */
  #decideLast(
    decision: Decision,
    partition: PartitionRecord,
    acceptable: AcceptableReplicas,
  ): PartitionChangeRecord | null {
    const change =
      undeferredElection(decision, TRANSACTIONS_TOPIC, partition, acceptable.accepts) ??
      this.#decide(decision, TRANSACTIONS_TOPIC, partition, acceptable);
    if (change === null || !isDeferred(decision, TRANSACTIONS_TOPIC)) {
      this.#deferrals.delete(partition.partition);
      return change;
    }
    const { leaderEpoch } = partition;
    const nowMs = decision.now.monotonicMs;
    const known = this.#deferrals.get(partition.partition);
    const untilMs = known?.leaderEpoch === leaderEpoch ? known.untilMs : nowMs + MAX_DEFERRAL_MS;
    // This scan may not have reached the waiting partition yet.
    const isComparing = this.#lastComparingScan >= this.#scans - 1;
    const endMs = isComparing ? untilMs + MAX_REPLICA_WAIT_MS : untilMs;
    if (endMs <= nowMs) return change;
    this.#deferrals.set(partition.partition, { leaderEpoch, untilMs });
    this.#scanAt(untilMs > nowMs ? untilMs : Math.min(endMs, nowMs + REFRESH_MS));
    return null;
  }

  #decide(
    decision: Decision,
    topic: string,
    partition: PartitionRecord,
    acceptable: AcceptableReplicas,
  ): PartitionChangeRecord | null {
    decision.logEnds.keep(partition);
    const logs = replicaLogs(decision, partition, acceptable.accepts);
    const available = logs.filter(({ isAvailable }) => isAvailable).map(({ brokerId }) => brokerId);
    const waitUntilMs = this.#request(decision, topic, partition, available);
    const isWaiting = waitUntilMs > decision.now.monotonicMs && (available.length > 1 || isRestored(partition));
    if (isWaiting) this.#noteWait(waitUntilMs, decision.now.monotonicMs);
    const last = returnedLeader(decision, topic, partition, logs);
    let leader: number | null = null;
    if (isRestored(partition)) {
      const verdict = restoreVerdict(decision, partition, logs);
      if (verdict.kind === 'elect') leader = verdict.leader;
    } else if (last !== null) leader = this.#compare(decision, topic, partition, last, logs);
    else if (!isWaiting && electsUncleanly(decision, topic)) leader = uncleanLeader(decision, topic, partition, logs);
    if (leader === null) return null;
    sometimes('controller: election by log ends');
    return designateLeader(decision, topic, partition, leader, logs);
  }

  /** The replica with the longest log; null: the election waits. */
  #compare(
    decision: Decision,
    topic: string,
    partition: PartitionRecord,
    last: ReplicaLog,
    logs: readonly ReplicaLog[],
  ): number | null {
    const nowMs = decision.now.monotonicMs;
    const broker = must(decision.state.brokers.get(last.brokerId), 'an available replica has a registered broker');
    if (decision.logEnds.tryBeginWait(partition, broker, nowMs)) {
      for (const replica of partition.replicas.flatMap((brokerId) => decision.state.brokers.get(brokerId) ?? []))
        decision.logEnds.forget(partition, replica, nowMs); // invariant 5
      this.#scanAt(nowMs);
    } else {
      const awaited = awaitedLogs(decision, partition, last, logs, nowMs);
      if (awaited.length === 0) return bestLeader(last.brokerId, logs);
      for (const { untilMs } of awaited) this.#scanAt(untilMs);
    }
    if (topic !== TRANSACTIONS_TOPIC) this.#lastComparingScan = this.#scans;
    return null;
  }

  /** Requests the missing log ends of these replicas. Returns until when an unclean election waits for them. */
  #request(decision: Decision, topic: string, partition: PartitionRecord, brokerIds: readonly number[]): number {
    let waitUntilMs = Number.NEGATIVE_INFINITY;
    for (const brokerId of brokerIds) {
      const broker = decision.state.brokers.get(brokerId);
      if (broker === undefined) continue;
      const report = decision.logEnds.request(topic, partition, broker, decision.now.monotonicMs);
      this.#scanAt(report.retryAtMs);
      if (report.logEnd === null && report.failure?.isPermanent !== true)
        waitUntilMs = Math.max(waitUntilMs, report.sinceMs + LOG_END_TIMEOUT_MS);
    }
    return waitUntilMs;
  }
}
