/**
 * Makes a failing scenario smaller. First whole faults, operations, nodes and settings are removed ({@link descend}),
 * then single messages and crash points are singled out.
 */
import type { Violation } from '../oracles/oracle.ts';
import { type RunOptions, type RunOutcome, run } from '../run.ts';
import type { Scenario } from '../scenario.ts';
import { refine } from './refine.ts';
import { SameFailure } from './same-failure.ts';
import { descend } from './scenario-tree.ts';

export interface Shrunk {
  readonly scenario: Scenario;
  readonly violation: Violation;
  /** The path to the result of the first stage, for the token. */
  readonly path: string;
  readonly runs: number;
}

/** The part of the time that the first stage may use. */
const FIRST_STAGE = 0.75;

/** null: the scenario does not fail. `requests` are the options of the runs. */
export function shrinkScenario(
  scenario: Scenario,
  withinMs: number,
  requests: Partial<RunOptions> = {},
): Shrunk | null {
  const startedAt = performance.now();
  const original = run(scenario, requests);
  if (original.violation === null) return null;
  const failure = new SameFailure(original, original.violation, requests);
  let best = scenario;
  let outcome: RunOutcome = original;
  const fails = (smaller: Scenario): boolean => {
    const failed = failure.of(smaller);
    if (failed === null) return false;
    best = smaller;
    outcome = failed;
    return true;
  };
  const path = descend(scenario, fails, () => performance.now() > startedAt + withinMs * FIRST_STAGE);
  const refined = refine(best, outcome, failure, startedAt + withinMs);
  const { violation } = refined.outcome;
  if (violation === null) throw new Error('a failure that was kept is no failure');
  return { scenario: refined.scenario, violation, path, runs: failure.runs };
}
