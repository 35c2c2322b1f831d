/** Checks whether a smaller scenario fails in the same way: with the same oracle, within a time limit. */
import type { Violation } from '../oracles/oracle.ts';
import { type RunOptions, type RunOutcome, run } from '../run.ts';
import type { Scenario } from '../scenario.ts';

/** A smaller scenario may take this much longer than the original failure. */
const TIMEOUT_MS = 1500;

export class SameFailure {
  readonly #kind: string;
  readonly #requests: Partial<RunOptions>;
  #atMs: number;
  /** Number of scenarios that were run. */
  runs = 0;

  /** `outcome` is the result of the original scenario, which ran with `requests`. */
  constructor(outcome: RunOutcome, violation: Violation, requests: Partial<RunOptions>) {
    this.#kind = kindOf(violation);
    this.#requests = requests;
    this.#atMs = outcome.world.timeline.nowMs;
  }

  /** null: it does not fail, or in another way. */
  of(scenario: Scenario): RunOutcome | null {
    this.runs++;
    let outcome: RunOutcome;
    try {
      outcome = run(scenario, { ...this.#requests, untilMs: this.#atMs + TIMEOUT_MS });
    } catch (error) {
      if (error instanceof RangeError) return null; // the scenario cannot be simulated
      throw error;
    }
    if (outcome.violation === null || kindOf(outcome.violation) !== this.#kind) return null;
    this.#atMs = Math.min(this.#atMs, outcome.world.timeline.nowMs);
    return outcome;
  }
}

/** The oracle. For oracles that report various errors, also the message without its numbers. */
function kindOf({ oracle, message }: Violation): string {
  if (oracle !== 'R13' && oracle !== 'M*') return oracle;
  const summary = (message.split('\n')[0] ?? '').replaceAll(/\d+/g, '#').replace(/^node #( at #)?/, '');
  return `${oracle} ${summary.slice(0, 60)}`;
}
