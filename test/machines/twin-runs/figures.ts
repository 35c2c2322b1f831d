/** What one run of a case has cost one application. */
import { quantile } from '../../../bench/table.ts';
import type { Steps } from './steps.ts';

const LONG_WAIT_MS = 500;
/** Longer than a move of a leadership takes, and shorter than a broker's session. */
export const STALL_MS = 5000;

/** The result of one message. The times are wall times. `committedMs` is 0 if no group has read it. */
export type Sent = readonly [
  number: number,
  dueMs: number,
  doneMs: number,
  isAcknowledged: boolean,
  partition: number,
  committedMs: number,
];

export interface Figures {
  readonly acknowledged: number;
  /** They were acknowledged, but are not in the topic, or the group has passed over them. */
  readonly lost: number;
  /** Those of them that were sent before the leaderships could return. */
  readonly lostInFailure: number;
  /** The other lost ones. */
  readonly lostAtReturn: number;
  /** The topic has them more than once. */
  readonly storedTwice: number;
  /** Sends, or whole transactions. */
  readonly failed: number;
  /** Transactions of which the topic has some messages, but not all. */
  readonly torn: number;
  /** From a send until the group has committed the message. Without a group, until the result. */
  readonly longestMs: number;
  /** When that message was due, from the start of the failure. */
  readonly longestAtMs: number;
  /** The longest wait without those at the return of the leaderships. */
  readonly outageMs: number;
  /** The share of the partitions in which a message waited for more than {@link STALL_MS}. */
  readonly stalledPercent: number;
  readonly meanMs: number;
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
  /** How often the other brokers read a transaction log that had not moved. */
  readonly needlessLoads?: number;
  readonly steps?: Steps;
  /** From the mend until all replicas were in sync. */
  readonly inSyncMs?: number;
  /** When the case began. */
  readonly activeController?: number;
  /** The applications that had not gone on when the hidden fault was mended. */
  readonly stuck?: readonly string[];
}

/** What became of the messages of one load. */
export interface Trace {
  readonly sent: readonly Sent[];
  /** How often the topic has each message, by its number. */
  readonly inTopic: ReadonlyMap<number, number>;
  readonly hasGroup: boolean;
  readonly isTransactional: boolean;
}

/**
 * `sent` lasts until the cluster has recovered, which takes different times. So the percentile and the rate count only
 * from `fromMs` to `toMs`.
 */
export function figuresOf(trace: Trace, fromMs: number, toMs: number): Figures {
  const { sent, isTransactional } = trace;
  const affected = sent.filter((one) => endOf(one) >= fromMs);
  const acknowledged = affected.filter(([, , , isAcknowledged]) => isAcknowledged);
  // The failure can also cost a message that was acknowledged just before it.
  const lost = sent.filter((one) => isLost(one, trace));
  const lostInFailure = lost.filter(([, dueMs]) => dueMs < toMs);
  const failed = sent.filter(([, , , isAcknowledged]) => !isAcknowledged);
  const longestMs = quantile(affected.map(waitOf), 1);
  const earlyWaits = affected.filter(([, dueMs]) => dueMs < toMs).map(waitOf);
  const partitionsIn = (some: readonly Sent[]): number => new Set(some.map(partitionOf)).size;
  return {
    acknowledged: acknowledged.length,
    lost: lost.length,
    lostInFailure: lostInFailure.length,
    lostAtReturn: lost.length - lostInFailure.length,
    storedTwice: sent.filter((one) => isStoredTwice(one, trace)).length,
    // A transaction has one message in each partition.
    failed: failed.filter((one) => !isTransactional || partitionOf(one) === 0).length,
    torn: isTransactional ? countTorn(trace) : 0,
    longestMs,
    longestAtMs: (affected.find((one) => waitOf(one) === longestMs)?.[1] ?? Number.NaN) - fromMs,
    stalledPercent: (100 * partitionsIn(affected.filter((one) => waitOf(one) > STALL_MS))) / partitionsIn(affected),
    outageMs: quantile(earlyWaits, 1),
    meanMs: earlyWaits.reduce((sum, one) => sum + one, 0) / earlyWaits.length,
    p99Ms: quantile(earlyWaits, 0.99),
    rate: (1000 * acknowledged.filter(([, , doneMs]) => doneMs < toMs).length) / (toMs - fromMs),
  };
}

/** A line for each lost, repeated or failed message, and for the first message of each long wait of a partition. */
export function waitLines(name: string, trace: Trace): readonly string[] {
  const waitsUntilMs = new Map<number, number>();
  return trace.sent.flatMap((one) => {
    const [number, dueMs, doneMs, isAcknowledged, partition] = one;
    const line = (end: string): string =>
      `${new Date(dueMs).toISOString().slice(11, -1)} ${name} partition ${partition}: result after ${doneMs - dueMs} ms, ${end}`;
    if (!isAcknowledged) return line('FAILED');
    if (isLost(one, trace)) return line(`message ${number} LOST`);
    if (isStoredTwice(one, trace)) return line(`message ${number} STORED TWICE`);
    if (endOf(one) - Math.max(dueMs, waitsUntilMs.get(partition) ?? 0) < LONG_WAIT_MS) return [];
    waitsUntilMs.set(partition, endOf(one));
    return line(`complete after ${waitOf(one)} ms`);
  });
}

/** The messages of a transaction are due at the same time, and each partition gets one. Producers can share a time. */
function countTorn({ sent, inTopic }: Trace): number {
  const readByTime = new Map<number, Map<number, number>>();
  for (const [number, dueMs, , , partition] of sent) {
    const read = readByTime.get(dueMs) ?? new Map<number, number>();
    read.set(partition, (read.get(partition) ?? 0) + Number(inTopic.has(number)));
    readByTime.set(dueMs, read);
  }
  return [...readByTime.values()].reduce(
    (sum, read) => sum + Math.max(...read.values()) - Math.min(...read.values()),
    0,
  );
}

function isLost([number, , , isAcknowledged, , committedMs]: Sent, { inTopic, hasGroup }: Trace): boolean {
  return isAcknowledged && (!inTopic.has(number) || (hasGroup && committedMs === 0));
}

function isStoredTwice([number]: Sent, { inTopic }: Trace): boolean {
  return (inTopic.get(number) ?? 0) > 1;
}

function endOf([, , doneMs, , , committedMs]: Sent): number {
  return Math.max(doneMs, committedMs);
}

function waitOf(sent: Sent): number {
  return endOf(sent) - sent[1];
}

function partitionOf([, , , , partition]: Sent): number {
  return partition;
}
