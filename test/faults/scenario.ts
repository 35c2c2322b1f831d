/** The interface of scenarios for main.ts, and the options of each run. */
import type { Violation } from './invariants.ts';

export interface RunOptions {
  /** Equal seeds give equal faults, but not the same interleaving. */
  readonly seed: number;
  /** How long there are faults. */
  readonly minutes: number;
  /** The directory for all files of the cluster. */
  readonly dir: string;
  /** The folder of the programs to run: the checkout, or a build with a planted bug. */
  readonly build: string;
  /** The clock of the run. */
  readonly nowMs: () => number;
  /** Prints a line with the time of the run. */
  readonly report: (line: string) => void;
}

export interface RunOutcome {
  readonly summary: string;
  readonly violations: readonly Violation[];
}

export interface Scenario {
  readonly run: (options: RunOptions) => Promise<RunOutcome>;
  /** Default number of runs, and default length of the faults in each. */
  readonly runs: number;
  readonly minutes: number;
  /** Its runs mostly wait, so they run in parallel. */
  readonly sideBySide: boolean;
}

/** Formats a time of the run. */
export function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(3)} s`;
}
