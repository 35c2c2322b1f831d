/** What a failure costs one producer, and the summary of several runs. */
import { ms, quantile, spread } from '../table.ts';

export interface Impact {
  /** The longest time from `send` to its result. It may end after the mend. */
  readonly longestWaitMs: number;
  /** At the mend, a message had been waiting for more than a second: the cluster had not helped itself. */
  readonly lastedUntilMended: boolean;
  /** The messages that were sent during the failure. The other counts are parts of these. */
  readonly sent: number;
  /** They waited for more than a second. */
  readonly delayed: number;
  readonly failed: number;
  /** They were acknowledged, but the consumer never got them. */
  readonly unread: number;
}

/**
 * Waits and delayed messages are medians. Failed and unread messages are sums, because a median would hide a single
 * loss. Delayed messages are a share only if each failure was held for the same time, and otherwise a number.
 */
export function summarize(runs: readonly Impact[], isHeld: boolean): string {
  const sum = (count: 'failed' | 'unread'): number => runs.reduce((total, run) => total + run[count], 0);
  // A producer that sent nothing was blocked for the whole time.
  const shares = runs.map(({ delayed, sent }) => (sent === 0 ? 1 : delayed / sent));
  const counts = runs.map(({ delayed }) => delayed);
  const delayed = isHeld ? `${(100 * quantile(shares, 0.5)).toFixed(1)} %` : `${quantile(counts, 0.5)} messages`;
  return `${longestWait(runs)}; ${delayed} waited over 1 s; ${sum('failed')} failed; ${sum('unread')} never read`;
}

/** A wait that only the mend has ended shows the length of the failure, so it is never given as a figure. */
function longestWait(runs: readonly Impact[]): string {
  const ended = runs.filter((run) => !run.lastedUntilMended);
  const stuck = `until mended in ${runs.length - ended.length} of ${runs.length}`;
  const waits = runs.map((run) => (run.lastedUntilMended ? Number.POSITIVE_INFINITY : run.longestWaitMs));
  const median = quantile(waits, 0.5);
  if (ended.length === runs.length) return spread(waits);
  if (ended.length === 0) return 'until mended';
  return Number.isFinite(median) ? `${ms(median)}, but ${stuck}` : stuck;
}
