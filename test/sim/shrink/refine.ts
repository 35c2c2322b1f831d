/**
 * The second stage of shrinking: makes faults more specific. A fault of the leader becomes one of a certain node. A
 * crash after a number of operations happens at a fixed time. A cut becomes the few messages that it delayed or lost.
 */
import { type RunOutcome, run } from '../run.ts';
import type { Fault, Scenario } from '../scenario.ts';
import { disturbedMessages } from './disturbed-messages.ts';
import { minimize } from './list-removal.ts';
import { PASSES } from './passes.ts';
import type { SameFailure } from './same-failure.ts';

export interface Refined {
  readonly scenario: Scenario;
  readonly outcome: RunOutcome;
}

/** This many faults of single messages are as easy to understand as the one fault that they replace. */
const MESSAGES_PER_FAULT = 2;

/** `outcome` is the result of the scenario. Stops when `performance.now()` reaches `until`. */
export function refine(scenario: Scenario, outcome: RunOutcome, failure: SameFailure, until: number): Refined {
  const search = new Search({ scenario, outcome }, failure, until);
  search.nameLeaders();
  search.pinCrashes();
  for (const fault of search.best.scenario.faults) search.singleOutMessages(fault);
  search.tidy();
  return search.best;
}

class Search {
  readonly #failure: SameFailure;
  readonly #until: number;
  best: Refined;

  constructor(best: Refined, failure: SameFailure, until: number) {
    this.best = best;
    this.#failure = failure;
    this.#until = until;
  }

  nameLeaders(): void {
    const { scenario, outcome } = this.best;
    if (outcome.struck.length === scenario.faults.length) this.#try({ ...scenario, faults: outcome.struck });
  }

  /** Lets crashes happen at fixed times, not after a number of operations. */
  pinCrashes(): void {
    const { faults } = this.best.scenario;
    if (!faults.some((fault) => fault.kind === 'crash' && fault.trigger.kind !== 'now')) return;
    const moments = new Map<number, number[]>();
    run(this.best.scenario, {
      untilMs: this.best.outcome.world.timeline.nowMs,
      onEvent: ({ timeline }) => {
        const event = timeline.trace.last?.event;
        if (event?.kind === 'crash') moments.set(event.node, [...(moments.get(event.node) ?? []), event.timeMs]);
      },
    });
    for (const fault of faults) {
      if (fault.kind !== 'crash' || fault.trigger.kind === 'now') continue;
      const atMs = moments.get(fault.node)?.find((moment) => moment >= fault.atMs);
      if (atMs !== undefined) this.#tryInstead(fault, [{ ...fault, atMs, trigger: { kind: 'now' } }]);
    }
  }

  /** Replaces a fault by the few messages that it delays or loses, if these alone cause the failure. */
  singleOutMessages(fault: Fault): void {
    const messages = disturbedMessages(this.best.scenario, fault);
    if (messages.length === 0) return;
    const before = this.best;
    if (!this.#tryInstead(fault, messages)) return;
    const others = before.scenario.faults.filter((other) => other !== fault);
    const kept = minimize(messages, (fewer) => this.#tryFaults([...others, ...fewer]));
    if (kept.length > MESSAGES_PER_FAULT) this.best = before;
  }

  /** Runs the passes again, because remaining parts may not be needed any more, and times may be simplified. */
  tidy(): void {
    for (const pass of PASSES) while (this.#step(pass(this.best.scenario, null))) {}
  }

  #step(candidates: ReturnType<(typeof PASSES)[number]>): boolean {
    const self = JSON.stringify(this.best.scenario);
    for (const { scenario } of candidates) {
      if (performance.now() > this.#until) return false;
      if (JSON.stringify(scenario) !== self && this.#try(scenario)) return true;
    }
    return false;
  }

  #tryInstead(fault: Fault, others: readonly Fault[]): boolean {
    return this.#tryFaults([...this.best.scenario.faults.filter((other) => other !== fault), ...others]);
  }

  #tryFaults(faults: readonly Fault[]): boolean {
    return this.#try({ ...this.best.scenario, faults: faults.toSorted((a, b) => a.atMs - b.atMs) });
  }

  #try(scenario: Scenario): boolean {
    if (performance.now() > this.#until) return false;
    const outcome = this.#failure.of(scenario);
    if (outcome === null) return false;
    this.best = { scenario, outcome };
    return true;
  }
}
