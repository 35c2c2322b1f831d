/** Weighs a delay against the limit for its kind. A severity of 1 is enough to act on. */
import type { Delay, DiskSighting } from '../../schema/commands/commands.ts';

/** From this severity on, a delay confirms what another node saw, or shows that more than one broker has a problem. */
export const NOTABLE = 1 / 3;
/** Slowness must last this many times as long as a stall. */
const SLOW_FACTOR = 2.5;
/** Kafka does not wait for flushes, and those of a healthy disk can take seconds under load. */
const FLUSH_FACTOR = 5;

export interface Severity {
  readonly value: number;
  /** False: probes succeed, but slowly. */
  readonly isStall: boolean;
  readonly forMs: number;
}

export function severityOf({ waitingMs, slowForMs }: Delay, stallMs: number): Severity {
  const [stall, slow] = [waitingMs / stallMs, slowForMs / (SLOW_FACTOR * stallMs)];
  // A slow link also stalls now and then, which must not change the verdict back and forth.
  if (stall >= slow) return { value: stall, isStall: true, forMs: waitingMs };
  return { value: slow, isStall: false, forMs: slowForMs };
}

export function severityOfDisk(disk: DiskSighting, stallMs: number): Severity {
  return severityOf(disk, disk.operation === 'FLUSH' ? FLUSH_FACTOR * stallMs : stallMs);
}
