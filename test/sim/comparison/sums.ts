/** Adds up what the runs cost with the watch and without it, and checks the seeds with several incidents together. */
import type { Counters } from '../counters.ts';
import { limitForCount } from '../known-failures.ts';
import { isNamed } from '../sickness/clients.ts';
import type { Outcome } from '../sickness/messages.ts';
import type { ObservedRun } from './observed-run.ts';

/** With fewer seeds that have several incidents, chance decides the sums. */
const MIN_SEEDS = 40;

const COSTS = {
  /** The longest wait of each partition. */
  waitedMs: ({ waits }: ObservedRun) => sum([...waits.values()].map(({ forMs }) => forMs)),
  tornTransactions: ({ world }: ObservedRun) => sum([...world.transactions.torn.values()]),
  lostMessages: (run: ObservedRun) =>
    sum(outcomesOf(run, false).map(({ lost, stranded }) => lost.length + stranded.length)),
  storedTwice: (run: ObservedRun) => sum(outcomesOf(run, false).map(({ storedTwice }) => storedTwice.length)),
  lostInNamedTopics: (run: ObservedRun) => sum(outcomesOf(run, true).map(({ lost }) => lost.length)),
} as const;

/** Messages are checked in each seed, by `losses.ts`. */
const CHECKED: readonly (keyof typeof COSTS)[] = ['waitedMs', 'tornTransactions'];

/** A known failure: in the recorded run, the watch tore 73 transactions, against 59 without it. */
const KNOWN_RATIO_OF_TORN = 73 / 59;

export interface HigherSum {
  readonly line: string;
  /** It is a known failure, and within its limit. */
  readonly isKnown: boolean;
}

export function addCosts(counters: Counters, on: ObservedRun, off: ObservedRun, incidents: number): void {
  const group = incidents === 1 ? 'single' : 'several';
  counters.add(`${group}.seeds`);
  for (const [name, costOf] of Object.entries(COSTS)) {
    counters.add(`${group}.${name}.on`, costOf(on));
    counters.add(`${group}.${name}.off`, costOf(off));
  }
}

/** The costs that are higher with the watch. null: there are too few seeds to say. */
export function higherSums(counters: Counters): readonly HigherSum[] | null {
  if (counters.get('several.seeds') < MIN_SEEDS) return null;
  return CHECKED.flatMap((name) => {
    const [on, off] = [counters.get(`several.${name}.on`), counters.get(`several.${name}.off`)];
    if (on <= off) return [];
    const line = `D6: with several incidents, ${name} is ${on} with the watch, and ${off} without it`;
    if (name !== 'tornTransactions') return { line, isKnown: false };
    const limit = limitForCount(off * KNOWN_RATIO_OF_TORN);
    return { line: `${line}; the goal is ${off}, and the limit is ${limit}`, isKnown: on <= limit };
  });
}

function outcomesOf({ world, outcomes }: ObservedRun, areNamed: boolean): readonly Outcome[] {
  return [...outcomes.values()].filter(({ topic }) => isNamed(world.plan, topic) === areNamed);
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}
