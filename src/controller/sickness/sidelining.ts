/**
 * The periodic work for sick brokers. It passes over the partitions of each sidelined broker again and again, in
 * steps. A pass takes the broker out of leaderships and ISRs, and counts the partitions that depend on it.
 *
 * Invariants:
 * 1. Fencing is tried before a pass. It frees the leaders without a new leader epoch, which would pause their
 *    followers.
 * 2. When `tick` returns null, `dueMs` is in the future.
 * 3. News about the broker, or about the topics, starts the next pass at once.
 * 4. If the broker has many partitions, the busy topics get each news first, also during a pass.
 */

import { MAX_REPLICAS } from '../../metadata/partitions/isr-mask.ts';
import type { Symptom } from '../../schema/commands/commands.ts';
import { BatchBuilder } from '../batch-builder.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { leaderAndIsrBytes } from '../kafka-size.ts';
import type { TickOutcome } from '../outcome.ts';
import { HEAD_START_MS } from '../partitions/busy-topics.ts';
import { StepBudget } from '../partitions/step-budget.ts';
import type { Dependents, Partitions, SickCase } from './sick-case.ts';
import { fenceIfSpare } from './sick-fencing.ts';
import { SickReplicas } from './sick-replicas.ts';

const PASS_INTERVAL_MS = 1_000;
/** The shortest pause between two steps of a pass, so that commands can run. */
const STEP_PAUSE_MS = 2;
const NEVER = Number.POSITIVE_INFINITY;

/** What a pass was based on. */
interface Basis {
  readonly symptom: Symptom | null;
  readonly news: string;
}

interface Visit {
  readonly kind: 'visiting';
  readonly basis: Basis;
  readonly dueMs: number;
  readonly nextRow: number;
  /** Whether the broker must leave the ISRs under all leaders, because its symptom is new. */
  readonly mustLeave: boolean;
  readonly found: Dependents;
  readonly risked: Partitions;
}

type Pass =
  | { readonly kind: 'waiting'; readonly basis: Basis; readonly dueMs: number }
  | { readonly kind: 'fencingTried'; readonly basis: Basis; readonly mustLeave: boolean }
  | Visit;

const NO_PASS: Pass = { kind: 'waiting', basis: { symptom: null, news: '' }, dueMs: 0 };

/** What the busy topics were last decided on, and until when the others wait for them. */
interface HeadStart {
  readonly basis: Basis;
  readonly untilMs: number;
}

const NO_HEAD_START: HeadStart = { basis: NO_PASS.basis, untilMs: 0 };

export class Sidelining {
  readonly #context: ControllerContext;
  readonly #passes = new WeakMap<SickCase, Pass>();
  readonly #headStarts = new WeakMap<SickCase, HeadStart>();

  constructor(context: ControllerContext) {
    this.#context = context;
  }

  get dueMs(): number {
    const { sickness } = this.#context;
    let { dueMs } = sickness;
    if (sickness.cases.size > 0)
      for (const sick of sickness.cases.values()) dueMs = Math.min(dueMs, this.#dueMsOf(sick));
    return dueMs;
  }

  tick(decision: Decision): TickOutcome | null {
    const { sickness, now } = decision;
    if (sickness.dueMs <= now.monotonicMs) sickness.examine(now);
    for (const sick of sickness.cases.values()) {
      while (this.#dueMsOf(sick) <= now.monotonicMs) {
        const outcome = this.#hasNews(sick) ? this.#giveHeadStart(decision, sick) : this.#step(decision, sick);
        if (outcome !== null) return outcome;
      }
    }
    return null;
  }

  #dueMsOf(sick: SickCase): number {
    if (!sick.isSidelined || this.#context.sickness.caseOf(sick.brokerId) === null) return NEVER;
    return this.#hasNews(sick) ? 0 : Math.max(this.#headStartOf(sick).untilMs, this.#stepDueMs(sick));
  }

  #stepDueMs(sick: SickCase): number {
    const pass = this.#passes.get(sick) ?? NO_PASS;
    if (pass.kind === 'fencingTried') return 0;
    return pass.kind === 'waiting' && pass.basis.news !== this.#basisOf(sick).news ? 0 : pass.dueMs; // invariant 3
  }

  #basisOf({ finding: { symptom }, mandate }: SickCase): Basis {
    return { symptom, news: `${symptom} ${mandate} ${this.#context.sickness.reports.readings}` };
  }

  #headStartOf(sick: SickCase): HeadStart {
    return this.#headStarts.get(sick) ?? NO_HEAD_START;
  }

  #hasNews(sick: SickCase): boolean {
    return this.#headStartOf(sick).basis.news !== this.#basisOf(sick).news;
  }

  /** Invariant 4. */
  #giveHeadStart(decision: Decision, sick: SickCase): TickOutcome | null {
    const { busyTopics, options, now } = decision;
    const [last, basis] = [this.#headStartOf(sick), this.#basisOf(sick)];
    const replicas = new SickReplicas(decision);
    const builder = new BatchBuilder(options);
    const risked = none();
    for (const row of busyTopics.firstRowsOf(sick.brokerId)) {
      const { change, verdict } = replicas.decideAt(row, sick, basis.symptom !== last.basis.symptom);
      if (change !== null) builder.addChange(change);
      if (verdict === 'FORCED') replicas.addTo(risked, row);
    }
    sick.noteRisk(risked, now);
    this.#headStarts.set(sick, { basis, untilMs: builder.isEmpty ? last.untilMs : now.monotonicMs + HEAD_START_MS });
    return builder.isEmpty ? null : { kind: 'records', records: builder.take(), reply: null };
  }

  #step(decision: Decision, sick: SickCase): TickOutcome | null {
    const { state, now } = decision;
    const pass = this.#passes.get(sick) ?? NO_PASS;
    if (pass.kind === 'waiting') {
      const basis = this.#basisOf(sick);
      this.#passes.set(sick, { kind: 'fencingTried', basis, mustLeave: basis.symptom !== pass.basis.symptom });
      return fenceIfSpare(decision, sick); // invariant 1
    }
    if (pass.kind === 'fencingTried') {
      const wasFenced = state.brokers.get(sick.brokerId)?.fenced === true;
      const found = { needing: none(), complete: none(), staying: none(), wasFenced };
      this.#passes.set(sick, { ...pass, kind: 'visiting', dueMs: 0, nextRow: 0, found, risked: none() });
      return null;
    }
    if (pass.nextRow < state.partitions.rowEnd) {
      const builder = new BatchBuilder(decision.options);
      const budget = new StepBudget(decision);
      const nextRow = visitSome(decision, sick, pass, builder, budget);
      const pauseMs = Math.max(STEP_PAUSE_MS, budget.pauseMs);
      const dueMs = now.monotonicMs + (nextRow < state.partitions.rowEnd ? pauseMs : 0);
      this.#passes.set(sick, { ...pass, nextRow, dueMs });
      return builder.isEmpty ? null : { kind: 'records', records: builder.take(), reply: null };
    }
    sick.notePass(pass.found);
    sick.noteRisk(pass.risked, now);
    this.#passes.set(sick, { kind: 'waiting', basis: pass.basis, dueMs: now.monotonicMs + PASS_INTERVAL_MS });
    return null;
  }
}

function none(): Partitions {
  return { count: 0, example: '' };
}

/** Returns the row at which the next step begins. */
function visitSome(
  decision: Decision,
  sick: SickCase,
  visit: Visit,
  builder: BatchBuilder,
  budget: StepBudget,
): number {
  const { state, options } = decision;
  const { partitions } = state;
  const { found } = visit;
  const replicas = new SickReplicas(decision);
  const rows = new Int32Array(
    Math.min(options.maxElectionsPerTick, builder.capacityFor(leaderAndIsrBytes(MAX_REPLICAS))),
  );
  const step = partitions.scanReplicas(sick.brokerId, visit.nextRow, options.maxScanRowsPerStep, rows);
  for (const row of rows.subarray(0, step.found)) {
    if (budget.isSpent) return row;
    const { change, verdict } = replicas.decideAt(row, sick, visit.mustLeave);
    if (change !== null) {
      builder.addChange(change);
      budget.charge(change.leader ?? partitions.leaderOf(row));
    }
    if (verdict === 'STAYS') replicas.addTo(found.staying, row);
    if (verdict === 'FORCED') replicas.addTo(visit.risked, row);
    const isNeeded = !replicas.canSpareSick(row);
    const isEligible = (partitions.elrMaskOf(row) & partitions.replicaBitOf(row, sick.brokerId)) !== 0;
    if (isNeeded) replicas.addTo(found.needing, row);
    if (isEligible || (isNeeded && partitions.isInIsr(row, sick.brokerId))) replicas.addTo(found.complete, row);
  }
  return step.nextRow;
}
