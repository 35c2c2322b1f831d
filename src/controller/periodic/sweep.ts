/**
 * Passes over all partitions in steps, and elects leaders by a rule.
 *
 * Invariants:
 * 1. A step limits both the rows to scan and the elections to decide.
 * 2. The rows that the rule puts first get a step of their own, and a head start.
 */

import { sometimes } from '../../base/coverage.ts';
import type { ScanStep } from '../../metadata/partitions/partition-rows.ts';
import { BatchBuilder } from '../batch-builder.ts';
import type { Decision } from '../context.ts';
import type { TickOutcome } from '../outcome.ts';
import { BACKLOG_POLL_MS, BrokerBacklog } from '../partitions/broker-backlog.ts';
import { HEAD_START_MS } from '../partitions/busy-topics.ts';
import type { Election } from '../partitions/partition-change.ts';
import { RowElections } from '../partitions/row-elections.ts';
import { StepBudget } from '../partitions/step-budget.ts';
import { NEVER, type Task } from './task.ts';

/** The shortest pause between two steps. */
export const SWEEP_PAUSE_MS = 10;

export interface SweepStep {
  readonly fromRow: number;
  readonly nowMs: number;
  /** Takes the rows that are found. */
  readonly out: Int32Array;
  readonly budget: StepBudget;
}

export interface SweepRule {
  readonly election: Election;
  /** Whether a step waits until the brokers have applied the log. */
  readonly awaitsBrokers: boolean;
  /** While this is false, the sweep is not due. */
  isNeeded?(): boolean;
  firstRows?(nowMs: number): readonly number[];
  /** Finds the next rows that need an election. */
  scan(step: SweepStep): ScanStep;
}

export class Sweep implements Task {
  readonly #rule: SweepRule;
  readonly #intervalMs: number;
  readonly #backlog = new BrokerBacklog();
  #dueMs: number;
  /** null: no pass has begun. */
  #nextRow: number | null = null;

  /** `intervalMs`: from the end of one pass to the next. */
  constructor(rule: SweepRule, intervalMs: number, firstMs: number) {
    this.#rule = rule;
    this.#intervalMs = intervalMs;
    this.#dueMs = firstMs;
  }

  get dueMs(): number {
    return this.#rule.isNeeded?.() === false ? NEVER : this.#dueMs;
  }

  /** Begins a pass now, unless the sweep is turned off. */
  restart(nowMs: number): void {
    if (this.#intervalMs === NEVER) return;
    this.#dueMs = nowMs;
    this.#nextRow = null;
  }

  tick(decision: Decision): TickOutcome | null {
    const { state, options } = decision;
    const { election, awaitsBrokers } = this.#rule;
    const nowMs = decision.now.monotonicMs;
    const out = new Int32Array(Math.min(options.maxElectionsPerTick, options.maxBatchOffsets));
    const budget = new StepBudget(decision);
    const { found, nextRow } = this.#find({ fromRow: this.#nextRow ?? 0, nowMs, out, budget });
    if (found === 0) this.#backlog.cancel();
    else if (awaitsBrokers && !this.#backlog.tryBeginStep(decision)) {
      this.#dueMs = nowMs + BACKLOG_POLL_MS;
      return null;
    }
    const builder = new BatchBuilder(options);
    new RowElections(decision, { changed: null, leaving: -1, unclean: false, election }, builder).decide(out, found);
    if (!builder.isEmpty) sometimes(`controller: sweep elects, ${election}`);
    const isOver = nextRow >= state.partitions.rowEnd;
    const pauseMs = nextRow === 0 ? HEAD_START_MS : Math.max(SWEEP_PAUSE_MS, budget.pauseMs);
    this.#nextRow = isOver ? null : nextRow;
    this.#dueMs = nowMs + (isOver ? this.#intervalMs : pauseMs);
    return builder.isEmpty ? null : { kind: 'records', records: builder.take(), reply: null };
  }

  #find(step: SweepStep): ScanStep {
    const first = this.#nextRow === null ? this.#rule.firstRows?.(step.nowMs).slice(0, step.out.length) : undefined;
    if (first === undefined || first.length === 0) return this.#rule.scan(step);
    step.out.set(first);
    return { found: first.length, nextRow: 0 }; // invariant 2
  }
}
