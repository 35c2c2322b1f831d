/**
 * Runs inside a build that may have a planted bug. Each question has its own process. The first question: which oracle
 * reports a violation? The second: was the planted code reached? That one must count from the start of its process,
 * because V8 does not count every block of code that was compiled before.
 */
import { generate } from '../generate/generate.ts';
import { run } from '../run.ts';
import type { Profile } from '../scenario.ts';
import type { PlantedLines } from './build.ts';
import { Reach } from './reach.ts';

export interface KillRequest {
  readonly kind: 'kill';
  readonly profile: Profile;
  /** Up to `count` seeds are run from each of these. */
  readonly firsts: readonly number[];
  readonly count: number;
}

export interface ReachRequest {
  readonly kind: 'reach';
  readonly profile: Profile;
  /** The seeds to run. If the mutant was found: only the seed that did it, which then continues with all oracles. */
  readonly seeds: readonly number[];
  readonly kill: TrialKill | null;
  readonly planted: readonly PlantedLines[];
}

export interface TrialKill {
  readonly seed: number;
  readonly oracle: string;
  readonly what: string;
  /** Number of events until the violation. */
  readonly events: number;
}

/** How many events the run continues for the other oracles. It may not end by itself any more. */
const EVENTS_MORE = 4_000;

/** One result for each first seed; null: no violation. */
export type KillResult = readonly (TrialKill | null)[];

export interface ReachResult {
  /** All oracles that report a violation when the run continues. */
  readonly fired: readonly string[];
  /** Planted code that was not reached. */
  readonly unreached: readonly string[];
}

export function runKillTrial({ profile, firsts, count }: KillRequest): KillResult {
  return firsts.map((first) => firstKill(profile, first, count));
}

export function runReachTrial({ profile, seeds, kill, planted }: ReachRequest): ReachResult {
  const reach = new Reach();
  const fired = kill === null ? [] : allThatFire(profile, kill);
  if (kill === null) for (const seed of seeds) run(generate(profile, seed));
  return { fired, unreached: reach.unreached(planted) };
}

function firstKill(profile: Profile, first: number, count: number): TrialKill | null {
  for (let seed = first; seed < first + count; seed++) {
    const { violation, world } = run(generate(profile, seed));
    process.stderr.write('.'); // shows that the process is working
    if (violation === null) continue;
    return { seed, oracle: violation.oracle, what: firstLine(violation.message), events: world.timeline.trace.count };
  }
  return null;
}

/** Continues the run after the first violation, to find out which other oracles would have noticed the bug. */
function allThatFire(profile: Profile, { seed, events }: TrialKill): string[] {
  const fired = new Set<string>();
  run(generate(profile, seed), {
    untilEvent: events + EVENTS_MORE,
    onWorld: (world) => world.oracles.keepGoing((violation) => fired.add(violation.oracle)),
  });
  return [...fired];
}

function firstLine(text: string): string {
  return text.split('\n', 1)[0] ?? '';
}
