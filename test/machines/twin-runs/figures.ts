/** What one run of a case has cost the producers of one load. */
import { quantile } from '../../../bench/table.ts';

const LONG_WAIT_MS = 400;

/** The result of one message. The times are wall times. */
export type Sent = readonly [number: number, dueMs: number, doneMs: number, isAcknowledged: boolean];

export interface Figures {
  readonly acknowledged: number;
  /** They were acknowledged, but are not in the topic. */
  readonly lost: number;
  readonly failed: number;
  readonly longestMs: number;
  readonly p99Ms: number;
  /** Acknowledged messages a second. */
  readonly rate: number;
}

/** One run of a case. */
export interface Outcome {
  /** By the name of the load. */
  readonly figures: Readonly<Record<string, Figures>>;
  /** Changes of a partition's leader, including those back to the preferred one. */
  readonly moves: number;
  readonly fencings: number;
  /** The brokers that were sidelined although nothing was wrong with them. */
  readonly blamed?: readonly number[];
}

/**
 * `sent` lasts until the cluster has recovered, which takes different times. So the percentile and the rate count only
 * from `fromMs` to `toMs`, which is equally long in all runs.
 */
export function figuresOf(sent: readonly Sent[], read: ReadonlySet<number>, fromMs: number, toMs: number): Figures {
  const affected = sent.filter(([, , doneMs]) => doneMs >= fromMs);
  const acknowledged = affected.filter(([, , , isAcknowledged]) => isAcknowledged);
  const waitOf = ([, dueMs, doneMs]: Sent): number => doneMs - dueMs;
  return {
    acknowledged: acknowledged.length,
    // The failure can also cost a message that was acknowledged just before it.
    lost: sent.filter(([number, , , isAcknowledged]) => isAcknowledged && !read.has(number)).length,
    failed: affected.length - acknowledged.length,
    longestMs: quantile(affected.map(waitOf), 1),
    p99Ms: quantile(affected.filter(([, dueMs]) => dueMs < toMs).map(waitOf), 0.99),
    rate: (1000 * acknowledged.filter(([, , doneMs]) => doneMs < toMs).length) / (toMs - fromMs),
  };
}

/** For each second in which a message was due that waited for long: the time, and the longest wait. */
export function longWaits(sent: readonly Sent[]): readonly string[] {
  const bySecond = new Map<string, number>();
  for (const [, dueMs, doneMs] of sent) {
    if (doneMs - dueMs < LONG_WAIT_MS) continue;
    const second = new Date(dueMs).toISOString().slice(11, 19);
    bySecond.set(second, Math.max(bySecond.get(second) ?? 0, doneMs - dueMs));
  }
  return [...bySecond].map(([second, waitMs]) => `${second} ${waitMs} ms`);
}
