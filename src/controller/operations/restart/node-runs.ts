/**
 * What the nodes have reported about their processes, and the orders that their next replies carry. This is soft state.
 *
 * Invariants:
 * 1. A report counts only for a short time. A node without one is never taken to be ready.
 * 2. The result of a check counts only for the newest request, and for the changes that this request accepts.
 * 3. An order to restart names one run, and expires soon. So it follows closely on the check that allowed it.
 * 4. Only the nodes of one rack check at a time, because a check takes memory and processor time from their brokers. A
 *    node without a rack checks alone.
 */
import { CORDONED_LOG_DIRS } from '../../../metadata/configs.ts';
import type { ReadonlyState } from '../../../metadata/readonly-state.ts';
import type { ReportNodeReply } from '../../../schema/commands/node-reports.ts';
import {
  type CheckTerms,
  type FailedStart,
  limitedCheck,
  limitedText,
  type NodeRun,
  type OutdatedNode,
  type StartCheck,
} from '../../../schema/commands/node-run.ts';
import type { PlannedNode } from '../../../schema/commands/restarts.ts';
import type { Now } from '../../outcome.ts';
import { reportIntervalMs } from '../sickness/watch-plan.ts';

const LATE_REPORT_MS = 5_000;
const ORDER_MS = 1_000;
const MAX_RUN_ID_LENGTH = 64;
const MAX_CHANGES = 8;
/** Of the nodes that wait for their check, so many report often. All of them would be too many reports. */
const NEXT_TO_CHECK = 2;
const NOT_COMPARED =
  'the old and new settings were not compared, because one of the releases cannot do that: change them in a later restart';

type CheckResult = Pick<PlannedNode, 'problem' | 'differences' | 'warnings'>;

interface CheckOrder {
  readonly runId: string;
  readonly checkId: number;
  readonly checkTerms: CheckTerms | undefined;
}

export class NodeRuns {
  readonly #state: ReadonlyState;
  readonly #reports = new Map<number, { readonly run: NodeRun; readonly atMs: number }>();
  readonly #checks = new Map<number, CheckOrder>();
  /** The nodes that have been sent a request for a check, and have not reported its result. */
  readonly #checking = new Set<number>();
  /** Those that wait for another rack to finish, in the order of their first reports. */
  readonly #waiting = new Set<number>();
  readonly #orders = new Map<number, { readonly runId: string; readonly untilMs: number }>();
  readonly #activeSinceMs: number;

  constructor(state: ReadonlyState, nowMs: number) {
    this.#state = state;
    this.#activeSinceMs = nowMs;
  }

  /** Returns the orders for the node. */
  note(nodeId: number, run: NodeRun, nowMs: number): Pick<ReportNodeReply, 'checkId' | 'checkTerms' | 'restartRunId'> {
    this.#reports.set(nodeId, { run: shortened(run), atMs: nowMs });
    if (this.#checks.get(nodeId)?.runId !== run.runId) this.#checks.delete(nodeId);
    const [check, order] = [this.#checks.get(nodeId), this.#orders.get(nodeId)];
    const isDue = check !== undefined && check.checkId !== run.check?.checkId && !run.isStopping;
    if (!isDue) this.#checking.delete(nodeId);
    const mayCheck = isDue && this.#tryBeginCheck(nodeId, nowMs);
    if (isDue && !mayCheck) this.#waiting.add(nodeId);
    else this.#waiting.delete(nodeId);
    return {
      ...(mayCheck && { checkId: check.checkId, checkTerms: check.checkTerms }),
      ...(order?.runId === run.runId && nowMs <= order.untilMs && { restartRunId: order.runId }),
    };
  }

  /** Whether the node should report often, so that its check begins as soon as the one before it has ended. */
  isNextToCheck(nodeId: number, nowMs: number): boolean {
    const reporting = this.#waiting.values().filter((id) => this.overdueMs(id, nowMs) === 0);
    return this.#waiting.has(nodeId) && reporting.take(NEXT_TO_CHECK).some((id) => id === nodeId);
  }

  /** Invariant 1. */
  of(nodeId: number, nowMs: number): NodeRun | null {
    return this.overdueMs(nodeId, nowMs) > 0 ? null : (this.#reports.get(nodeId)?.run ?? null);
  }

  /** For how long a report of the node has been overdue. */
  overdueMs(nodeId: number, nowMs: number): number {
    const lastMs = this.#reports.get(nodeId)?.atMs ?? this.#activeSinceMs;
    return Math.max(0, nowMs - lastMs - reportIntervalMs(this.#state.brokers) - LATE_REPORT_MS);
  }

  /** In ascending order. */
  current(nowMs: number): readonly (NodeRun & { readonly nodeId: number })[] {
    return [...this.#reports]
      .flatMap(([nodeId, { run }]) => (this.overdueMs(nodeId, nowMs) > 0 ? [] : [{ nodeId, ...run }]))
      .sort((a, b) => a.nodeId - b.nodeId);
  }

  outdated(nowMs: number): readonly OutdatedNode[] {
    return this.current(nowMs).flatMap(({ nodeId, changes }) => (changes.length === 0 ? [] : [{ nodeId, changes }]));
  }

  failedStarts(nowMs: number): readonly FailedStart[] {
    return this.current(nowMs).flatMap(({ nodeId, hasFailedStart, isStopping, problem }) =>
      hasFailedStart && !isStopping && problem !== null ? [{ nodeId, problem }] : [],
    );
  }

  unsupervised(nowMs: number): readonly number[] {
    const { brokers } = this.#state;
    if (brokers.clusterKind() !== 'kafka') return [];
    return brokers
      .all()
      .flatMap(({ brokerId, fenced }) => (!fenced && this.overdueMs(brokerId, nowMs) > 0 ? brokerId : []));
  }

  forgetCheck(nodeId: number): void {
    this.#checks.delete(nodeId);
  }

  /**
   * Asks the node whether it could start, unless it has been asked. null: its result is awaited (invariant 2). Without
   * `acceptedKeys`, the node uses those of the plan, which it remembers through any fail-over.
   */
  requestCheck(nodeId: number, now: Now, acceptedKeys?: readonly string[]): CheckResult | null {
    const run = this.of(nodeId, now.monotonicMs);
    if (run === null) return null;
    const { runId, check } = run;
    const asked = this.#checks.get(nodeId);
    if (asked === undefined || (acceptedKeys && acceptedKeys.join() !== asked.checkTerms?.acceptedKeys.join())) {
      const checkId = Math.max(Math.floor(now.wallMs), (check?.checkId ?? 0) + 1, (asked?.checkId ?? 0) + 1);
      const checkTerms = acceptedKeys && this.#termsOf(nodeId, acceptedKeys);
      this.#checks.set(nodeId, { runId, checkId, checkTerms });
      return null;
    }
    return check?.checkId === asked.checkId ? this.#resultOf(nodeId, check) : null;
  }

  /** Whether the node still has this run, and has got no order to end it. */
  isUntouched(nodeId: number, runId: string, nowMs: number): boolean {
    const run = this.of(nodeId, nowMs);
    return run?.runId === runId && !run.isStopping && !this.#orders.has(nodeId);
  }

  /** Invariant 3. */
  order(nodeId: number, runId: string, fromMs: number): void {
    this.#orders.set(nodeId, { runId, untilMs: fromMs + ORDER_MS });
  }

  withdrawOrders(): void {
    this.#orders.clear();
  }

  /** Invariant 4. A node that has fallen silent holds up no other. */
  #tryBeginCheck(nodeId: number, nowMs: number): boolean {
    const groupOf = (id: number): string | number => this.#state.brokers.get(id)?.rack || id;
    for (const other of this.#checking) {
      if (this.overdueMs(other, nowMs) > 0) this.#checking.delete(other);
      else if (groupOf(other) !== groupOf(nodeId)) return false;
    }
    this.#checking.add(nodeId);
    return true;
  }

  #resultOf(nodeId: number, check: StartCheck): CheckResult {
    const { differences, warnings = [], isRefused } = check;
    const problem = check.problem ?? this.#releaseProblem(check.maxMetadataVersion);
    return {
      problem:
        problem === null
          ? null
          : `node ${nodeId} ${isRefused ? 'must not restart' : 'would not start again'}: ${problem}`,
      differences: differences ?? [],
      warnings: differences === undefined && problem === null ? [...warnings, NOT_COMPARED] : warnings,
    };
  }

  #termsOf(nodeId: number, acceptedKeys: readonly string[]): CheckTerms {
    const { brokers, configs } = this.#state;
    const cordonedLogDirs = configs.valueOf('BROKER', String(nodeId), CORDONED_LOG_DIRS);
    return { acceptedKeys, brokerCount: brokers.size, ...(cordonedLogDirs !== null && { cordonedLogDirs }) };
  }

  #releaseProblem(maxLevel: number): string | null {
    const level = this.#state.features.metadataVersion;
    if (maxLevel === 0 || maxLevel >= level) return null;
    return `its Kafka supports metadata.version up to ${maxLevel}, and the cluster has ${level}: install a newer Kafka`;
  }
}

function shortened(run: NodeRun): NodeRun {
  return {
    ...run,
    runId: run.runId.slice(0, MAX_RUN_ID_LENGTH),
    changes: run.changes.slice(0, MAX_CHANGES).map(limitedText),
    problem: run.problem && limitedText(run.problem),
    peerError: run.peerError && limitedText(run.peerError),
    check: run.check && limitedCheck(run.check),
  };
}
