/** The line of a run, the table of a case, and the summary of all cases. */
import { CONTROLLERS } from '../../../bench/options.ts';
import { quantile } from '../../../bench/table.ts';
import { type Figures, type Outcome, STALL_MS } from './figures.ts';
import { acksOf, type Load } from './loads.ts';
import { summarizeSteps } from './steps.ts';
import { type Finding, MEASURES, type Twins, valuesOf } from './verdict.ts';

const TITLES: Readonly<Record<(typeof COLUMNS)[number], string>> = {
  acknowledged: 'acknowledged',
  lostInFailure: 'lost',
  lostAtReturn: 'lost at the return',
  storedTwice: 'stored twice',
  failed: 'failed',
  longestMs: 'longest wait (ms)',
  meanMs: 'mean (ms)',
  p99Ms: 'p99 (ms)',
  rate: 'rate (1/s)',
};
const COLUMNS = ['acknowledged', ...MEASURES, 'meanMs'] as const;

/** The runs of one case. */
export interface Result {
  readonly name: string;
  readonly loads: readonly Load[];
  readonly twins: Twins;
}

type Count = (loads: readonly Load[], run: Outcome) => number;

function sumOf(figure: keyof Figures, counts: (load: Load) => boolean): Count {
  return (loads, run) =>
    loads
      .filter(counts)
      .flatMap((load) => valuesOf([run], load, figure))
      .reduce((sum, one) => sum + one, 0);
}

const COUNTS: Readonly<Record<string, Count>> = {
  'lost acks=all': sumOf('lost', (load) => acksOf(load) === 'all'),
  'lost acks=1': sumOf('lost', (load) => acksOf(load) === '1'),
  'lost acks=0': sumOf('lost', (load) => acksOf(load) === '0'),
  'of all these at the return': sumOf('lostAtReturn', () => true),
  'stored twice': sumOf('storedTwice', () => true),
  'failed sends': sumOf('failed', ({ mode }) => mode !== 'transactions'),
  'failed transactions': sumOf('failed', ({ mode }) => mode === 'transactions'),
  'needless loads': (_, { needlessLoads = 0 }) => needlessLoads,
  moves: (_, { moves }) => moves,
  fencings: (_, { fencings }) => fencings,
};

export function resultName({ name, twins }: Result): string {
  return twins.namesAllTopics ? `${name}, all topics named` : name;
}

/** A cell has one figure for each run. */
export function tableLines(loads: readonly Load[], twins: Twins): readonly string[] {
  const sides = CONTROLLERS.toReversed().filter((side) => twins[side].length > 0);
  const rows = loads.flatMap((load) =>
    sides.map((side) => [load.name, side, ...COLUMNS.map((column) => cell(valuesOf(twins[side], load, column)))]),
  );
  const counts = (count: 'moves' | 'fencings'): string =>
    sides.map((side) => `${side} ${cell(twins[side].map((run) => run[count]))}`).join(', ');
  return [
    ...aligned([['application', 'controllers', ...COLUMNS.map((column) => TITLES[column])], ...rows]),
    `leadership moves: ${counts('moves')}; fencings: ${counts('fencings')}`,
    `Quorate's steps: ${summarizeSteps(twins.quorate.map(({ steps = {} }) => steps)) || 'none'}`,
  ];
}

export function findingText({ load, measure, value, limit }: Finding): string {
  return `${load}: ${TITLES[measure]} is ${cell([value])}, and the limit is ${cell([limit])}`;
}

export function runText(loads: readonly Load[], run: Outcome): string {
  const slowest = slowestFirst(run)
    .slice(0, 3)
    .map(([name, { longestMs, longestAtMs }]) => `${name} ${seconds(longestMs)} s (from ${seconds(longestAtMs)})`);
  const counts = Object.entries(COUNTS).map(([title, count]) => `${title} ${count(loads, run)}`);
  const steps = Object.entries(run.steps ?? {}).map(([event, atMs]) => `${event} at ${seconds(atMs)}`);
  const changes = [...steps, ...stalls(loads, [run])];
  return [slowest, [`${seconds(outageOf(run))} s without the return`], counts, changes]
    .filter((parts) => parts.length > 0)
    .map((parts) => parts.join(', '))
    .join('; ');
}

/** A row for each case and kind of controllers. A count has one figure for each run. */
export function summaryLines(results: readonly Result[]): readonly string[] {
  const rows = results.flatMap((result, at) => {
    const { name, loads, twins } = result;
    // The two results of one case share their runs on Kafka.
    const sides = CONTROLLERS.toReversed().filter((side) => side === 'quorate' || results[at - 1]?.name !== name);
    return sides
      .filter((side) => twins[side].length > 0)
      .map((side) => {
        const runs = twins[side];
        const waits = runs.map((run) => slowestFirst(run)[0]?.[1].longestMs ?? Number.NaN);
        return [
          side === 'quorate' ? resultName(result) : name,
          side,
          seconds(quantile(waits, 0.5)),
          waits.map(seconds).join(' '),
          seconds(quantile(runs.map(outageOf), 0.5)),
          ...Object.values(COUNTS).map((count) => cell(runs.map((run) => count(loads, run)))),
          ...stalls(loads, runs),
        ];
      });
  });
  return aligned([
    ['case', 'controllers', 'median (s)', 'slowest application (s)', 'without the return (s)', ...Object.keys(COUNTS)],
    ...rows,
  ]);
}

function slowestFirst({ figures }: Outcome): readonly (readonly [name: string, figures: Figures])[] {
  return Object.entries(figures).sort(([, a], [, b]) => b.longestMs - a.longestMs);
}

function outageOf({ figures }: Outcome): number {
  return Math.max(...Object.values(figures).map(({ outageMs }) => outageMs));
}

function stalls(loads: readonly Load[], runs: readonly Outcome[]): readonly string[] {
  return loads
    .filter(({ partitionsPerLeader = 1 }) => partitionsPerLeader > 1)
    .map(
      (load) => `${cell(valuesOf(runs, load, 'stalledPercent'))} % of all partitions waited over ${STALL_MS / 1000} s`,
    );
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(1);
}

function cell(values: readonly number[]): string {
  return values.map((value) => (Number.isNaN(value) ? 'unknown' : Math.round(value))).join(' ');
}

function aligned(rows: readonly (readonly string[])[]): readonly string[] {
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  return rows.map((row) =>
    row
      .map((text, column) => text.padEnd(widthOf(column)))
      .join(' | ')
      .trimEnd(),
  );
}
