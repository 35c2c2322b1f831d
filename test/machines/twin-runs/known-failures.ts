/**
 * The cases in which applications are known to wait longer than their goal or the verdict allows. Such a wait is
 * printed as a known failure, and fails the run only if it is longer than recorded here. A lost or repeated message, a
 * failed send or a low rate is never excused. Lower a figure when Quorate gets faster, and remove a case that passes.
 */
import { quantile } from '../../../bench/table.ts';
import type { Layout } from '../node-properties.ts';
import type { Outcome } from './figures.ts';
import type { Result } from './report.ts';
import { mayActEarly } from './verdict.ts';

interface KnownFailure {
  readonly name: string;
  readonly layout: Layout;
  /** It is known only where Quorate may act before a session ends. */
  readonly isEarly?: true;
  /** The wait of the slowest application, in the slowest of Quorate's recorded runs. */
  readonly quorateMs: number;
  /** The same on Kafka, as the median of its recorded runs. */
  readonly kafkaMs: number;
}

/** test/README.md has their goals and causes. */
export const KNOWN_FAILURES: readonly KnownFailure[] = [
  { name: 'slow-link', layout: 'combined', quorateMs: 15_600, kafkaMs: 13_300 },
  { name: 'cut-link', layout: 'combined', isEarly: true, quorateMs: 14_600, kafkaMs: 13_900 },
  { name: 'zone-link', layout: 'six-brokers', isEarly: true, quorateMs: 30_700, kafkaMs: 29_000 },
  { name: 'pair-10', layout: 'four-brokers', isEarly: true, quorateMs: 15_300, kafkaMs: 3_300 },
  { name: 'pair-20', layout: 'four-brokers', isEarly: true, quorateMs: 31_900, kafkaMs: 13_000 },
  { name: 'pair-21', layout: 'six-brokers', isEarly: true, quorateMs: 21_000, kafkaMs: 13_200 },
  { name: 'pair-27', layout: 'six-brokers', isEarly: true, quorateMs: 9_600, kafkaMs: 4_400 },
];

/** What a case has against Quorate. */
export interface Complaints {
  /** Those about how long applications have waited. */
  readonly waits: readonly string[];
  readonly others: readonly string[];
}

export interface CaseVerdict {
  /** They fail the run. */
  readonly problems: readonly string[];
  readonly knownFailures: readonly string[];
}

/** Hosts differ in speed, so the limit is the recorded ratio to Kafka, applied to Kafka's slowest run on this host. */
export function applyKnownLimit(
  { name, loads, twins }: Result,
  layout: Layout,
  { waits, others }: Complaints,
): CaseVerdict {
  const known = KNOWN_FAILURES.find(
    (one) => one.name === name && one.layout === layout && (!one.isEarly || mayActEarly(loads, twins)),
  );
  if (known === undefined || waits.length === 0) return { problems: [...waits, ...others], knownFailures: [] };
  const waitsMs = twins.quorate.map(longestWaitMs);
  const waitMs = waitsMs.some(Number.isNaN) ? Number.NaN : quantile(waitsMs, 0.5);
  const limitMs = Math.round((Math.max(...twins.kafka.map(longestWaitMs)) * known.quorateMs) / known.kafkaMs);
  const comparison = `the slowest application waited ${waitMs} ms, and the limit of this known failure is ${limitMs} ms`;
  return waitMs <= limitMs
    ? { problems: others, knownFailures: [...waits, comparison] }
    : { problems: [...waits, comparison, ...others], knownFailures: [] };
}

function longestWaitMs({ figures }: Outcome): number {
  return Math.max(...Object.values(figures).map(({ longestMs }) => longestMs));
}
