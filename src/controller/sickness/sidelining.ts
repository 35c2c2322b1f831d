/**
 * The periodic work for sick brokers. It passes over the partitions of each sidelined broker again and again, in
 * steps. A pass takes the broker out of leaderships and ISRs, and counts the partitions that depend on it.
 *
 * Invariants:
 * 1. Fencing is tried before a pass. It frees the leaders without a new leader epoch, which would pause their
 *    followers.
 * 2. When `tick` returns null, `dueMs` is in the future.
 */

import { MAX_REPLICAS } from '../../metadata/partitions/isr-mask.ts';
import { BatchBuilder } from '../batch-builder.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { leaderAndIsrBytes } from '../kafka-size.ts';
import type { TickOutcome } from '../outcome.ts';
import { type Dependents, isSidelined, type Partitions, type SickCase } from './sick-case.ts';
import { fenceIfSpare } from './sick-fencing.ts';
import { SickReplicas } from './sick-replicas.ts';

const PASS_INTERVAL_MS = 1_000;
/** The pause between two steps of a pass, so that commands can run. */
const STEP_PAUSE_MS = 2;
const NEVER = Number.POSITIVE_INFINITY;

interface Pass {
  /** null: the pass has not begun. */
  found: Dependents | null;
  hasTriedFencing: boolean;
  mustLeave: boolean;
  nextRow: number;
  dueMs: number;
}

export class Sidelining {
  readonly #context: ControllerContext;
  readonly #passes = new WeakMap<SickCase, Pass>();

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
        const outcome = this.#step(decision, sick, this.#passOf(sick));
        if (outcome !== null) return outcome;
      }
    }
    return null;
  }

  #dueMsOf(sick: SickCase): number {
    if (!isSidelined(sick) || this.#context.sickness.caseOf(sick.brokerId) === null) return NEVER;
    const pass = this.#passOf(sick);
    return sick.mustLeave && pass.found === null ? 0 : pass.dueMs;
  }

  #passOf(sick: SickCase): Pass {
    const pass = this.#passes.get(sick) ?? {
      found: null,
      hasTriedFencing: false,
      mustLeave: false,
      nextRow: 0,
      dueMs: 0,
    };
    this.#passes.set(sick, pass);
    return pass;
  }

  #step(decision: Decision, sick: SickCase, pass: Pass): TickOutcome | null {
    const { state, now } = decision;
    if (pass.found === null && !pass.hasTriedFencing) {
      pass.hasTriedFencing = true;
      return fenceIfSpare(decision, sick); // invariant 1
    }
    if (pass.found === null) {
      const wasFenced = state.brokers.get(sick.brokerId)?.fenced === true;
      pass.found = { needing: { count: 0, example: '' }, complete: { count: 0, example: '' }, wasFenced };
      pass.mustLeave = sick.mustLeave;
      pass.nextRow = 0;
      sick.mustLeave = false;
    }
    if (pass.nextRow < state.partitions.rowEnd) {
      const outcome = visitSome(decision, sick, pass, pass.found);
      pass.dueMs = now.monotonicMs + (pass.nextRow < state.partitions.rowEnd ? STEP_PAUSE_MS : 0);
      return outcome;
    }
    sick.dependents = pass.found;
    pass.found = null;
    pass.hasTriedFencing = false;
    pass.dueMs = now.monotonicMs + PASS_INTERVAL_MS;
    return null;
  }
}

function visitSome(decision: Decision, sick: SickCase, pass: Pass, found: Dependents): TickOutcome | null {
  const { state, options } = decision;
  const { partitions } = state;
  const builder = new BatchBuilder(options);
  const replicas = new SickReplicas(decision);
  const rows = new Int32Array(
    Math.min(options.maxElectionsPerTick, builder.capacityFor(leaderAndIsrBytes(MAX_REPLICAS))),
  );
  const step = partitions.scanReplicas(sick.brokerId, pass.nextRow, options.maxScanRowsPerStep, rows);
  pass.nextRow = step.nextRow;
  const count = (partitionsOfKind: Partitions, row: number): void => {
    if (partitionsOfKind.count++ === 0) partitionsOfKind.example = replicas.nameAt(row);
  };
  for (const row of rows.subarray(0, step.found)) {
    const change = replicas.changeAt(row, sick, pass.mustLeave);
    if (change !== null) builder.addChange(change);
    const isNeeded = !replicas.canSpareSick(row);
    const isEligible = (partitions.elrMaskOf(row) & partitions.replicaBitOf(row, sick.brokerId)) !== 0;
    if (isNeeded) count(found.needing, row);
    if (isEligible || (isNeeded && partitions.isInIsr(row, sick.brokerId))) count(found.complete, row);
  }
  return builder.isEmpty ? null : { kind: 'records', records: builder.take(), reply: null };
}
