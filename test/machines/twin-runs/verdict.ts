/**
 * Decides whether Quorate was worse than Kafka. Its figure may be worse than Kafka's worst by as much as Kafka's runs
 * differ, and by a margin, because two runs can agree by chance.
 */
import { quantile } from '../../../bench/table.ts';
import type { Layout } from '../node-properties.ts';
import type { Case } from './cases.ts';
import type { Figures, Outcome } from './figures.ts';
import { acksOf, LOSSLESS, type Load } from './loads.ts';

/** After any change of leaders, a follower or a client may back off for a second. */
const WAIT_MARGIN_MS = 1000;
/** The margin of the rate, and of long waits, as a share of Kafka's figure. */
const MARGIN_SHARE = 0.25;
/** Each change of leaders can cost the messages with acks=1 that are on their way, on Kafka too. */
const MOVE_MARGIN_MS = 100;
/** A broker at a hung device can take messages that no follower gets, until its clients are locked out. */
const UNREADABLE_TAIL_MS = 4000;

export const MEASURES = ['lostInFailure', 'lostAtReturn', 'failed', 'longestMs', 'p99Ms', 'rate'] as const;
export type Measure = (typeof MEASURES)[number];

export interface Twins {
  readonly kafka: readonly Outcome[];
  readonly quorate: readonly Outcome[];
}

export interface Finding {
  readonly load: string;
  readonly measure: Measure;
  /** Quorate's figure. NaN: a run has none. */
  readonly value: number;
  readonly limit: number;
  /** A loss with acks=0, or in a saved tail. It is only reported. */
  readonly isExcused: boolean;
}

type Rules = Pick<Case, 'tails' | 'unmatchedWaitMs'>;

/** The figures that are beyond their limits. */
export function findingsOf(rules: Rules, layout: Layout, loads: readonly Load[], twins: Twins): readonly Finding[] {
  if (twins.kafka.length < 2 || twins.quorate.length < 1)
    throw new RangeError('a verdict needs two runs on Kafka, and one on Quorate');
  const unmatchedWaitMs = layout === 'combined' ? (rules.unmatchedWaitMs ?? 0) : 0;
  return loads.flatMap((load) =>
    MEASURES.flatMap((measure) => {
      const kafka = valuesOf(twins.kafka, load, measure);
      const value = summaryOf(measure, valuesOf(twins.quorate, load, measure));
      const lossOfAcks = isLoss(measure) ? acksOf(load) : null;
      const marginMs = lossOfAcks === '1' ? lossMarginMs(rules, load, measure, twins) : 0;
      const margin = marginMs > 0 ? Math.ceil((Math.max(...valuesOf(twins.kafka, load, 'rate')) * marginMs) / 1000) : 0;
      // Kafka's own loss is no excuse where the promise is that nothing is lost.
      const limit = lossOfAcks === 'all' ? 0 : limitOf(measure, kafka, unmatchedWaitMs) + margin;
      const isWithin = measure === 'rate' ? value >= limit : value <= limit;
      const mayBeSaved = measure === 'lostInFailure' && rules.tails !== undefined && load.name !== LOSSLESS.name;
      const isSaved =
        lossOfAcks === '1' && mayBeSaved && Math.max(...valuesOf(twins.quorate, load, 'unsaved')) <= limit;
      const isExcused = (isSaved || lossOfAcks === '0') && !Number.isNaN(value);
      return isWithin ? [] : [{ load: load.name, measure, value, limit, isExcused }];
    }),
  );
}

/** Says so if a mere load has moved more leaderships on Quorate than in any run on Kafka. */
export function needlessMoves({ isOnlyLoad = false }: Pick<Case, 'isOnlyLoad'>, twins: Twins): readonly string[] {
  const maxOf = (runs: readonly Outcome[]): number => Math.max(...runs.map(({ moves }) => moves));
  const [value, limit] = [maxOf(twins.quorate), maxOf(twins.kafka)];
  return isOnlyLoad && value > limit ? [`${value} leaderships moved, and the limit is ${limit}`] : [];
}

/** Says so if Quorate has made coordinators load more often than Kafka. */
export function needlessLoads(twins: Twins): readonly string[] {
  const maxOf = (runs: readonly Outcome[]): number => Math.max(0, ...runs.map((run) => run.needlessLoads ?? 0));
  const [value, limit] = [maxOf(twins.quorate), maxOf(twins.kafka)];
  return value > limit ? [`${value} transaction logs were loaded without a move, and the limit is ${limit}`] : [];
}

/** What is wrong even without a comparison. */
export function brokenPromises(loads: readonly Load[], { quorate }: Twins): readonly string[] {
  const has = (load: Load, measure: keyof Figures): boolean =>
    valuesOf(quorate, load, measure).some((count) => count > 0);
  return loads.flatMap((load) => [
    ...(acksOf(load) === 'all' && has(load, 'lost') ? [`${load.name} lost messages with acks=all`] : []),
    ...(acksOf(load) !== '0' && has(load, 'failed') ? [`${load.name} has failed sends`] : []),
  ]);
}

export function blamedBrokers({ quorate }: Twins): readonly string[] {
  return [...new Set(quorate.flatMap(({ blamed = [] }) => blamed))].map(
    (id) => `the healthy broker ${id} was sidelined`,
  );
}

export function valuesOf(runs: readonly Outcome[], { name }: Load, measure: keyof Figures): readonly number[] {
  return runs.map(({ figures }) => figures[name]?.[measure] ?? Number.NaN);
}

/** One run with a loss or a failed send counts. One slow run does not, if most runs are faster. */
function summaryOf(measure: Measure, values: readonly number[]): number {
  if (values.some(Number.isNaN)) return Number.NaN;
  if (isLoss(measure) || measure === 'failed') return Math.max(...values);
  return measure === 'rate'
    ? -quantile(
        values.map((value) => -value),
        0.5,
      )
    : quantile(values, 0.5);
}

function limitOf(measure: Measure, kafka: readonly number[], unmatchedWaitMs: number): number {
  const [min, max] = [Math.min(...kafka), Math.max(...kafka)];
  const noise = max - min;
  if (isLoss(measure) || measure === 'failed') return max + noise;
  if (measure === 'rate') return min - noise - MARGIN_SHARE * min;
  return Math.max(unmatchedWaitMs, max + noise + Math.max(WAIT_MARGIN_MS, MARGIN_SHARE * max));
}

/** For how long the failure or the return may lose messages with acks=1, beyond Kafka's figure. */
function lossMarginMs({ tails }: Rules, load: Load, measure: Measure, { kafka, quorate }: Twins): number {
  const hasMoved = (runs: readonly Outcome[]): boolean => runs.some(({ moves }) => moves > 0);
  if (measure === 'lostAtReturn') return hasMoved(quorate) ? MOVE_MARGIN_MS : 0;
  if (tails === 'unreadable' && load.name !== LOSSLESS.name) return UNREADABLE_TAIL_MS;
  return hasMoved(kafka) ? MOVE_MARGIN_MS : 0;
}

function isLoss(measure: Measure): boolean {
  return measure === 'lostInFailure' || measure === 'lostAtReturn';
}
