/**
 * Gives brokers that have returned their leaderships back, without waiting for the regular balancing.
 *
 * Invariants:
 * 1. A restarted broker that still copies logs gets none, unless it is promoted.
 */

import { CopyingBrokers } from '../brokers/copying-brokers.ts';
import type { ControllerContext, Decision } from '../context.ts';
import type { TickOutcome } from '../outcome.ts';
import { SWEEP_PAUSE_MS, Sweep } from './sweep.ts';
import { preferredRule } from './sweep-rules.ts';
import { NEVER, type Task } from './task.ts';

export class LeaderReturn implements Task {
  readonly #context: ControllerContext;
  readonly #sweep: Sweep;
  #copying = new CopyingBrokers();
  /** When the search that has begun goes on; NEVER: there is none. */
  #stepMs = NEVER;

  constructor(context: ControllerContext, nowMs: number) {
    const rule = preferredRule(context, (brokerId, atMs) => this.#mayLead(brokerId, atMs));
    this.#context = context;
    this.#sweep = new Sweep(rule, NEVER, NEVER);
    // The previous controller may have been waiting for these.
    const { brokers, partitions } = context.state;
    for (const { brokerId } of brokers.active()) {
      if (partitions.leadsOf(brokerId) === 0 && partitions.inIsrOf(brokerId) > 0)
        context.returns.noteArrival(brokerId, nowMs);
    }
  }

  get dueMs(): number {
    return this.#stepMs === NEVER ? this.#context.returns.dueMs : this.#stepMs;
  }

  tick(decision: Decision): TickOutcome | null {
    const nowMs = decision.now.monotonicMs;
    if (this.#stepMs === NEVER) {
      decision.returns.beginSearch(nowMs);
      this.#copying = new CopyingBrokers();
    }
    if (!this.#copying.tryFinish(decision)) {
      this.#stepMs = nowMs + SWEEP_PAUSE_MS;
      return null;
    }
    const outcome = this.#sweep.tick(decision);
    this.#stepMs = this.#sweep.dueMs;
    return outcome;
  }

  #mayLead(brokerId: number, nowMs: number): boolean {
    const { returns, sessions } = this.#context;
    if (this.#copying.has(brokerId) && !returns.isPromoted(brokerId)) return false; // invariant 1
    return returns.isReady(brokerId, nowMs) && sessions.get(brokerId)?.heard === true;
  }
}
