/** Finds what the cluster did to its brokers without a reason. */
import type { NodeEvent } from './node-events.ts';

/**
 * `events`: those since the clients began. No broker may end. None may be sidelined or fenced either, except after
 * `firstPause`, a time in ISO format; null: there was no pause.
 */
export function harmDone(events: readonly NodeEvent[], firstPause: string | null): readonly string[] {
  const isExcused = ({ time }: NodeEvent): boolean => firstPause !== null && time >= firstPause;
  return events
    .filter((one) => isEnd(one) || (isSetback(one) && !isExcused(one)))
    .map((one) => `a broker came to harm without a failure: ${JSON.stringify(one)}`);
}

/** A node that dies logs no end of its broker, but its next start shows it. */
function isEnd({ event }: NodeEvent): boolean {
  return event === 'kafka-broker-ended' || event === 'kafka-broker-started';
}

function isSetback({ event, stage }: NodeEvent): boolean {
  return event === 'broker-fenced' || (event === 'broker-sick' && stage !== 'REPORTED');
}
