/** What all probes of a node share. Types only. */
import type { Log } from '../../base/log.ts';
import type { DelayMeter } from './delay-meter.ts';
import type { RunningClock } from './running-clock.ts';

export interface ProbeContext {
  readonly clock: Pick<RunningClock, 'nowMs'>;
  readonly log: Log;
  /** Notes in the meter that its probe has succeeded. If that ends a delay, the node reports it at once. */
  noteSuccess(meter: DelayMeter): void;
}
