/**
 * Decides whether Quorate was worse than Kafka. Its figure may be worse than Kafka's worst by as much as Kafka's runs
 * differ, and by a margin, because two runs can agree by chance.
 */
import { quantile } from '../../../bench/table.ts';
import type { Layout } from '../node-properties.ts';
import type { Case } from './cases.ts';
import type { Figures, Outcome } from './figures.ts';
import { acksOf, isIdempotent, LOSSLESS, type Load } from './loads.ts';

/** After any change of leaders, a follower or a client may back off for a second. */
const WAIT_MARGIN_MS = 1000;
/** The margin of the rate, and of long waits, as a share of Kafka's figure. */
const MARGIN_SHARE = 0.25;
/** A change of leaders costs or repeats the messages that are on their way. Chance decides how many, on Kafka too. */
const MOVE_MARGIN_MS = 100;
/** A sick broker takes messages that no follower gets, until its clients are locked out. */
const LAST_MESSAGES_MS = 4000;

export const MEASURES = [
  'lostInFailure',
  'lostAtReturn',
  'storedTwice',
  'failed',
  'longestMs',
  'p99Ms',
  'rate',
] as const;
export type Measure = (typeof MEASURES)[number];

export interface Twins {
  readonly kafka: readonly Outcome[];
  readonly quorate: readonly Outcome[];
  /** In Quorate's runs, `quorate.early.failover.topics` is `*`. */
  readonly namesAllTopics?: boolean;
}

export interface Finding {
  readonly load: string;
  readonly measure: Measure;
  /** Quorate's figure. NaN: a run has none. */
  readonly value: number;
  readonly limit: number;
}

type Rules = Pick<Case, 'unmatchedWaitMs'>;

/** The figures that count harmed messages. */
export type Harm = 'lost' | 'lostInFailure' | 'lostAtReturn' | 'storedTwice';

/** Whether Quorate may act against a sick broker before its session ends. */
export function mayActEarly(loads: readonly Load[], twins: Twins): boolean {
  return loads.every((load) => isIdempotent(load) || isNamed(load, twins));
}

/** The figures that are beyond their limits. */
export function findingsOf(rules: Rules, layout: Layout, loads: readonly Load[], twins: Twins): readonly Finding[] {
  if (twins.kafka.length < 2 || twins.quorate.length < 1)
    throw new RangeError('a verdict needs two runs on Kafka, and one on Quorate');
  const unmatchedWaitMs = layout === 'combined' ? (rules.unmatchedWaitMs ?? 0) : 0;
  return loads.flatMap((load) =>
    MEASURES.flatMap((measure) => {
      const kafka = valuesOf(twins.kafka, load, measure);
      const value = summaryOf(measure, valuesOf(twins.quorate, load, measure));
      const limit = isHarm(measure) ? harmLimit(measure, load, twins) : limitOf(measure, kafka, unmatchedWaitMs);
      const isWithin = measure === 'rate' ? value >= limit : value <= limit;
      return isWithin ? [] : [{ load: load.name, measure, value, limit }];
    }),
  );
}

/** How many of the load's messages a run on Quorate may lose, or store twice. */
export function harmLimit(harm: Harm, load: Load, twins: Twins): number {
  // Kafka's own harm is no excuse where the promise is that there is none.
  if (harm === 'storedTwice' ? isIdempotent(load) : acksOf(load) === 'all') return 0;
  const marginMs = harmMarginMs(load, twins);
  const margin = Math.ceil((Math.max(...valuesOf(twins.kafka, load, 'rate')) * marginMs) / 1000);
  return countLimitOf(valuesOf(twins.kafka, load, harm)) + margin;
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
    ...(isIdempotent(load) && has(load, 'storedTwice')
      ? [`${load.name} is idempotent, but stored messages twice`]
      : []),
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
  if (isHarm(measure) || measure === 'failed') return Math.max(...values);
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
  if (measure === 'failed') return countLimitOf(kafka);
  if (measure === 'rate') return min - noise - MARGIN_SHARE * min;
  return Math.max(unmatchedWaitMs, max + noise + Math.max(WAIT_MARGIN_MS, MARGIN_SHARE * max));
}

function countLimitOf(kafka: readonly number[]): number {
  const [min, max] = [Math.min(...kafka), Math.max(...kafka)];
  return max + (max - min);
}

/** The messages of this time may come to harm, beyond Kafka's figure. */
function harmMarginMs(load: Load, twins: Twins): number {
  if (isNamed(load, twins)) return LAST_MESSAGES_MS;
  return twins.kafka.some(({ moves }) => moves > 0) ? MOVE_MARGIN_MS : 0;
}

/** The config has no effect on a lossless topic. */
function isNamed({ name }: Load, { namesAllTopics = false }: Twins): boolean {
  return namesAllTopics && name !== LOSSLESS.name;
}

function isHarm(measure: Measure): measure is Measure & Harm {
  return measure === 'lostInFailure' || measure === 'lostAtReturn' || measure === 'storedTwice';
}
