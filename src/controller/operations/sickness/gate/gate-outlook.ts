/**
 * Knows for each broker what the gate would say if it failed now. Operators ask for that, and a node must know it
 * before it is cut off. One pass over all partitions, in steps, serves all brokers.
 *
 * Invariants:
 * 1. Logs are read only when an operator asks, and a pass follows only a change. So an idle cluster pays nothing.
 */

import { STEP_GAP_MS } from '../../../../base/brokers/watch-times.ts';
import { NO_LEADER } from '../../../../metadata/records.ts';
import type { ReadLogsOrder } from '../../../../schema/commands/reports/log-reading.ts';
import { BatchBuilder } from '../../../batch-builder.ts';
import type { GateDescription } from '../../../operations-view.ts';
import type { Now, Steps } from '../../../outcome.ts';
import { liveRows, visitRows } from '../../../partitions/row-scan.ts';
import type { LifeContext } from '../circumstances.ts';
import type { NodeReports } from '../node-reports.ts';
import { reportIntervalMs } from '../watch-plan.ts';
import type { WatchReport } from '../watch-report.ts';
import { ClosedTopics } from './closed-topics.ts';
import { LogReadings } from './log-readings.ts';
import { type GateContext, gateConfigsOf, PartitionGates, VISIT_COST } from './partition-gates.ts';

const NEVER = Number.POSITIVE_INFINITY;
/** The shortest time between two readings of all logs. */
const READING_GAP_MS = 30_000;
/** How long a node may take to read them, once it has the order. */
const READING_MS = 4_000;
/** The time between two passes while the metadata keeps changing. It keeps their cost near 1% of a core. */
const PASS_GAP_MS = { min: 2_000, perPartition: 0.06 };

/** What a pass has found, and what it has gone by. A broker whose gate is open has no entry. */
interface Verdicts {
  readonly closed: ReadonlyMap<number, ClosedTopics>;
  readonly atMs: number;
  readonly changes: number;
  readonly configs: string;
  /** null: they were not complete. */
  readonly readings: LogReadings | null;
}

export class GateOutlook {
  dueMs: number = NEVER;
  readonly #context: LifeContext;
  readonly #reports: NodeReports;
  #readings = new LogReadings();
  #askedMs = Number.NEGATIVE_INFINITY;
  #verdicts: Verdicts | null = null;
  #pass: Steps | null = null;

  constructor(context: LifeContext, reports: NodeReports) {
    this.#context = context;
    this.#reports = reports;
  }

  /** Whether only producers can close the broker's gate. Its node finds out about those by itself. */
  dependsOnlyOnProducers(brokerId: number, nowMs: number): boolean {
    const verdicts = this.#currentVerdicts(nowMs);
    const closed = verdicts?.closed.get(brokerId);
    return verdicts !== null && !closed?.has('LOSSLESS') && !closed?.has('ONE_REPLICA');
  }

  /** Has the logs read if that is due (invariant 1), and returns the last verdict. */
  describe(brokerId: number, now: Now): GateDescription {
    const nowMs = now.monotonicMs;
    if (nowMs - this.#askedMs >= READING_GAP_MS) this.#askAllNodes(now);
    const isReading = this.#currentVerdicts(nowMs)?.readings !== this.#readings;
    if (isReading && !this.#readings.isPending(nowMs)) this.#passSoon(nowMs);
    return { isReading, closers: this.#verdicts?.closed.get(brokerId)?.list ?? [] };
  }

  orderFor(nodeId: number): ReadLogsOrder | undefined {
    return this.#readings.orderFor(nodeId);
  }

  noteReport(report: WatchReport, nowMs: number): void {
    if (this.#readings.noteReport(report) && !this.#readings.isPending(nowMs)) this.#passSoon(nowMs);
  }

  /** Takes one step of a pass. It writes nothing. */
  tick(decision: GateContext & { readonly now: Now }): null {
    this.#pass ??= this.#passOver(decision);
    if (this.#pass.next().done === true) this.#pass = null;
    this.dueMs = this.#pass === null ? NEVER : decision.now.monotonicMs + STEP_GAP_MS;
    return null;
  }

  /** null: there are none for the present configs. Begins a pass if one is due. */
  #currentVerdicts(nowMs: number): Verdicts | null {
    const { state } = this.#context;
    const verdicts = this.#verdicts;
    if (verdicts?.changes === state.changes) return verdicts; // invariant 1
    const isValid = verdicts?.configs === JSON.stringify(gateConfigsOf(state));
    const gapMs = Math.max(PASS_GAP_MS.min, PASS_GAP_MS.perPartition * state.partitions.liveRows);
    if (!isValid || nowMs - verdicts.atMs >= gapMs) this.#passSoon(nowMs);
    return isValid ? verdicts : null;
  }

  #passSoon(nowMs: number): void {
    if (this.#pass === null) this.dueMs = nowMs;
  }

  #askAllNodes(now: Now): void {
    const { brokers } = this.#context.state;
    const untilMs = now.monotonicMs + reportIntervalMs(brokers) + READING_MS;
    this.#askedMs = now.monotonicMs;
    this.#readings = new LogReadings();
    for (const { brokerId } of brokers.active())
      if (this.#reports.canReadLogs(brokerId))
        this.#readings.ask(brokerId, null, this.#reports.takeOrderId(now), untilMs);
  }

  *#passOver(decision: GateContext & { readonly now: Now }): Steps {
    const { state, options, now } = decision;
    const { partitions, changes } = state;
    const readings = this.#readings.isPending(now.monotonicMs) ? null : this.#readings;
    const configs = JSON.stringify(gateConfigsOf(state));
    const gates = new PartitionGates(decision, this.#readings);
    const closed = new Map<number, ClosedTopics>();
    const visit = (row: number): void => {
      const [leader, isr] = [partitions.leaderOf(row), partitions.isrOf(row)];
      if (leader === NO_LEADER) return;
      for (const brokerId of isr.length === 2 ? isr : [leader]) {
        const closer = gates.closerAt(row, brokerId);
        if (closer !== null)
          closed.getOrInsertComputed(brokerId, () => new ClosedTopics()).add(closer, gates.topicAt(row));
      }
    };
    yield* visitRows(decision, new BatchBuilder(options), liveRows(partitions, VISIT_COST), (rows, count) =>
      rows.subarray(0, count).forEach(visit),
    );
    this.#verdicts = { closed, atMs: now.monotonicMs, changes, configs, readings };
  }
}
