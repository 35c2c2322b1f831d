/**
 * Says where a run with the watch for sick brokers is worse than the same run without it. After the watch has acted on
 * one incident, the next can hit the brokers that remain. So the waits of several incidents are checked by `sums.ts`.
 */
import { Violation } from '../oracles/oracle.ts';
import type { Harm } from '../sickness/messages.ts';
import { extraHarm } from './losses.ts';
import type { ObservedRun, Wait } from './observed-run.ts';

const INVARIANTS = {
  D1: 'a cluster that becomes whole without the watch becomes whole with it',
  D2: 'the watch does not take a broker out of service again and again',
  D3: 'after a single incident, no partition waits longer than without the watch, but for a fail-over and a load balancer',
  D4: 'a single incident tears no transaction in a partition that stays whole without the watch',
  D5: 'no message is lost, or left only on a dead node, because of the watch, unless its topic is named',
  D7: 'no message is stored twice because of the watch, unless its topic is named',
} as const;

/** A hang that ends just after the limit pays for a lock-out and a change of leaders. */
const FAIL_OVER_MS = 2_000;
/** One incident can show as two symptoms, and the controller tries three times for each. */
const REMOVALS_PER_INCIDENT = 6;

export interface LongerWait extends Wait {
  readonly name: string;
  /** Beyond the longest wait without the watch. */
  readonly extraMs: number;
}

/** At most one violation of each invariant, in the order above. */
export function compareRuns(on: ObservedRun, off: ObservedRun, incidents: number): readonly Violation[] {
  const isSingle = incidents === 1;
  const extra = (harm: Harm): string | null => extraHarm(harm, on.world.plan, on.outcomes, off.outcomes);
  const found: Record<keyof typeof INVARIANTS, string | null> = {
    D1: off.leftOver === null ? on.leftOver : null,
    D2: extraRemovals(on, off, incidents),
    D3: isSingle ? unexplainedWait(on, off) : null,
    D4: isSingle ? extraTear(on, off) : null,
    D5: extra('lost') ?? extra('stranded'),
    D7: extra('storedTwice'),
  };
  return (Object.keys(INVARIANTS) as (keyof typeof INVARIANTS)[]).flatMap((id) => {
    const what = found[id];
    return what === null ? [] : new Violation(id, INVARIANTS[id], what);
  });
}

function extraRemovals(on: ObservedRun, off: ObservedRun, incidents: number): string | null {
  for (const [id, count] of on.removals) {
    const without = off.removals.get(id) ?? 0;
    if (count > without + REMOVALS_PER_INCIDENT * incidents)
      return `broker ${id} was taken out ${count} times, not ${without}`;
  }
  return null;
}

/** The partitions that wait longer than a fail-over explains, the worst first. */
export function longerWaits(on: ObservedRun, off: ObservedRun): readonly LongerWait[] {
  return [...on.waits]
    .map(([name, wait]) => ({ name, ...wait, extraMs: wait.forMs - (off.waits.get(name)?.forMs ?? 0) }))
    .filter(({ extraMs }) => extraMs > FAIL_OVER_MS)
    .sort((a, b) => b.extraMs - a.extraMs);
}

/** A load balancer drops a fenced broker. The manual names that cost for the partitions that the broker keeps. */
function unexplainedWait(on: ObservedRun, off: ObservedRun): string | null {
  const worst = longerWaits(on, off).find(({ extraMs, balancerMs }) => extraMs - balancerMs > FAIL_OVER_MS);
  if (worst === undefined) return null;
  return `from ${worst.fromMs} ms, ${worst.name} waits for ${worst.forMs} ms, not ${worst.forMs - worst.extraMs} ms`;
}

/** Whether a transaction is open at the wrong moment is chance. So a partition is whole if it always had a leader. */
function extraTear(on: ObservedRun, off: ObservedRun): string | null {
  const name = [...on.world.transactions.torn.keys()].find((each) => !off.leaderless.has(each));
  return name === undefined ? null : `a marker for ${name} is dropped`;
}
