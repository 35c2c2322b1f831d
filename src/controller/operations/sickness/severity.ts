/** Weighs a delay against the limit for its kind. A severity of 1 is enough to act on. */
import { HANG_FACTOR, SLOW_FACTOR } from '../../../base/brokers/watch-times.ts';
import type { BrokerSighting, Delay } from '../../../schema/commands/commands.ts';

/** From this severity on, a delay confirms what another node saw, or shows that more than one broker has a problem. */
export const CONFIRMING_SEVERITY = 1 / 3;

export interface Severity {
  readonly value: number;
  /** False: probes succeed, but slowly. */
  readonly isStall: boolean;
  readonly forMs: number;
}

/** For a process or a disk. */
export function severityOfHang(delay: Delay, stallMs: number): Severity {
  const value = delay.waitingMs / (HANG_FACTOR * stallMs);
  return value >= 1 ? { value, isStall: true, forMs: delay.waitingMs } : stallOrSlowness(delay, value, stallMs);
}

/**
 * For a broker on another node. If its machine accepts connections, the probe may only wait in a queue. Such a wait
 * counts for as long as the broker has shown no life either: `lifelessMs`.
 */
export function severityOfLink(
  sighting: BrokerSighting,
  lifelessMs: number,
  stallMs: number,
  unreachableMs: number,
): Severity {
  if (sighting.isUnreachable === true)
    return stallOrSlowness(sighting, Math.max(sighting.waitingMs / unreachableMs, CONFIRMING_SEVERITY), stallMs);
  const stall = sighting.waitingMs / stallMs;
  const hang = Math.min(sighting.waitingMs, lifelessMs) / (HANG_FACTOR * stallMs);
  return stallOrSlowness(sighting, Math.max(hang, Math.min(stall, CONFIRMING_SEVERITY)), stallMs);
}

function stallOrSlowness({ waitingMs, slowForMs }: Delay, stall: number, stallMs: number): Severity {
  const slow = slowForMs / (SLOW_FACTOR * stallMs);
  // A slow link also stalls now and then, which must not change the verdict back and forth.
  if (stall >= slow) return { value: stall, isStall: true, forMs: waitingMs };
  return { value: slow, isStall: false, forMs: slowForMs };
}
