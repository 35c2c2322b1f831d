/** When Quorate noticed a failure and acted on it, according to the logs of the nodes. */
import { spread } from '../../../bench/table.ts';

/** The log events that show where the time goes. */
const EVENTS = [
  'active-controller',
  'broker-sick',
  'broker-fenced',
  'kafka-broker-hung',
  'kafka-broker-ended',
] as const;

/** The milliseconds from the failure to the first line of each event. Events that were not logged are missing. */
export type Steps = Readonly<Partial<Record<(typeof EVENTS)[number], number>>>;

/** `log`: lines of all nodes, in any order. The two times are wall times. */
export function stepsIn(log: string, failedAtMs: number, mendedAtMs: number): Steps {
  const lines = log.split('\n');
  const steps = EVENTS.flatMap((event) => {
    const times = lines
      .filter((line) => line.includes(`"event":"${event}"`) && line.endsWith('}'))
      .map((line): { readonly time: string } => JSON.parse(line))
      .map(({ time }) => Date.parse(time))
      .filter((atMs) => atMs >= failedAtMs && atMs <= mendedAtMs);
    return times.length === 0 ? [] : [[event, Math.min(...times) - failedAtMs] as const];
  });
  return Object.fromEntries(steps);
}

/** The median and range for each event. The text is empty if no run has one. */
export function summarizeSteps(runs: readonly Steps[]): string {
  return EVENTS.flatMap((event) => {
    const times = runs.flatMap((steps) => steps[event] ?? []);
    if (times.length === 0) return [];
    return [`${event} ${spread(times)}${times.length < runs.length ? ` in ${times.length} of ${runs.length}` : ''}`];
  }).join('; ');
}
