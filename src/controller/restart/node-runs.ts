/**
 * What the nodes have reported about their processes, and the orders that their next replies carry. This is soft state.
 *
 * Invariants:
 * 1. A report counts only for a short time. A node without one is never taken to be ready.
 * 2. The result of a check counts only for the newest request.
 * 3. An order to restart names one run, and expires soon. So it follows closely on the check that allowed it.
 */
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { ReportNodeReply } from '../../schema/commands/node-reports.ts';
import type { NodeRun, OutdatedNode } from '../../schema/commands/node-run.ts';
import type { Now } from '../outcome.ts';
import { reportIntervalMs } from '../sickness/watch-plan.ts';

const LATE_REPORT_MS = 5_000;
const ORDER_MS = 1_000;
const MAX_TEXT_LENGTH = 2_000;
const MAX_RUN_ID_LENGTH = 64;
const MAX_CHANGES = 8;

export class NodeRuns {
  readonly #state: ReadonlyState;
  readonly #reports = new Map<number, { readonly run: NodeRun; readonly atMs: number }>();
  readonly #checks = new Map<number, { readonly runId: string; readonly checkId: number }>();
  readonly #orders = new Map<number, { readonly runId: string; readonly untilMs: number }>();
  readonly #activeSinceMs: number;

  constructor(state: ReadonlyState, nowMs: number) {
    this.#state = state;
    this.#activeSinceMs = nowMs;
  }

  /** Returns the orders for the node. */
  note(nodeId: number, run: NodeRun, nowMs: number): Pick<ReportNodeReply, 'checkId' | 'restartRunId'> {
    this.#reports.set(nodeId, { run: shortened(run), atMs: nowMs });
    if (this.#checks.get(nodeId)?.runId !== run.runId) this.#checks.delete(nodeId);
    const [check, order] = [this.#checks.get(nodeId), this.#orders.get(nodeId)];
    return {
      ...(check !== undefined && check.checkId !== run.check?.checkId && { checkId: check.checkId }),
      ...(order?.runId === run.runId && nowMs <= order.untilMs && { restartRunId: order.runId }),
    };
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

  forgetCheck(nodeId: number): void {
    this.#checks.delete(nodeId);
  }

  /** Asks the node whether it could start, unless it has been asked. null: its result is awaited (invariant 2). */
  requestCheck(nodeId: number, now: Now): { readonly problem: string | null } | null {
    const run = this.of(nodeId, now.monotonicMs);
    if (run === null) return null;
    const { runId, check } = run;
    if (!this.#checks.has(nodeId))
      this.#checks.set(nodeId, { runId, checkId: Math.max(Math.floor(now.wallMs), (check?.checkId ?? 0) + 1) });
    if (check === null || check.checkId !== this.#checks.get(nodeId)?.checkId) return null;
    const problem = check.problem ?? this.#releaseProblem(check.maxMetadataVersion);
    return { problem: problem === null ? null : `node ${nodeId} would not start again: ${problem}` };
  }

  /** Invariant 3. */
  order(nodeId: number, runId: string, fromMs: number): void {
    this.#orders.set(nodeId, { runId, untilMs: fromMs + ORDER_MS });
  }

  withdrawOrders(): void {
    this.#orders.clear();
  }

  #releaseProblem(maxLevel: number): string | null {
    const level = this.#state.features.metadataVersion;
    if (maxLevel === 0 || maxLevel >= level) return null;
    return `its Kafka supports metadata.version up to ${maxLevel}, and the cluster has ${level}: install a newer Kafka`;
  }
}

function shortened(run: NodeRun): NodeRun {
  const cut = (text: string): string => text.slice(0, MAX_TEXT_LENGTH);
  return {
    ...run,
    runId: run.runId.slice(0, MAX_RUN_ID_LENGTH),
    changes: run.changes.slice(0, MAX_CHANGES).map(cut),
    problem: run.problem && cut(run.problem),
    check: run.check && { ...run.check, problem: run.check.problem && cut(run.check.problem) },
  };
}
