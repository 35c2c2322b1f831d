/** Checks the messages of a run with the watch by those of its twin without it. */
import { type GatePlan, isNamed } from '../sickness/clients.ts';
import type { Harm, Outcome } from '../sickness/messages.ts';
import type { Message } from '../sickness/partition-logs.ts';
import { waitsForFollowers } from '../sickness/topics.ts';

/** A message is in flight at a return if a leader has appended it at most this long before or after. */
const IN_FLIGHT_MS = 300;
const WORDS = { lost: 'are lost', stranded: 'are only on a dead node', storedTwice: 'are stored twice' } as const;

type Outcomes = ReadonlyMap<string, Outcome>;

/** Describes the messages that only the run with the watch harms; null: there are none. */
export function extraHarm(harm: Harm, plan: GatePlan, on: Outcomes, off: Outcomes): string | null {
  for (const [name, outcome] of on) {
    const { topic, returnsMs } = outcome;
    const twin = off.get(name);
    // A return costs what is in flight, but it comes at another time in each run. So each one of the twin pays for one.
    const sharedMs = returnsMs.slice(0, twin?.returnsMs.length ?? 0);
    const isInFlight = ({ storedMs }: Message): boolean =>
      sharedMs.some((returnMs) => storedMs.some((ms) => Math.abs(ms - returnMs) <= IN_FLIGHT_MS));
    // Nothing excuses the loss of a message that was acknowledged with acks=all.
    const isStrict = harm !== 'storedTwice' && waitsForFollowers(topic);
    if (!isStrict && isNamed(plan, topic)) continue;
    const anyway = new Set(twin?.[harm].map(({ sentMs }) => sentMs));
    const extra = outcome[harm].filter((one) => !anyway.has(one.sentMs) && (isStrict || !isInFlight(one)));
    if (extra.length === 0) continue;
    const fromMs = Math.min(...extra.map(({ sentMs }) => sentMs));
    const totals = `${outcome[harm].length} in all, against ${anyway.size}`;
    return `from ${fromMs} ms, ${extra.length} messages of ${name} ${WORDS[harm]} only with the watch (${totals})`;
  }
  return null;
}
