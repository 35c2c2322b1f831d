/** The table of one case, and the text of a finding. */
import { CONTROLLERS } from '../../../bench/options.ts';
import type { Figures, Outcome } from './figures.ts';
import type { Load } from './loads.ts';
import { type Finding, MEASURES, type Twins, valuesOf } from './verdict.ts';

const TITLES: Readonly<Record<keyof Figures, string>> = {
  acknowledged: 'acknowledged',
  lost: 'lost',
  failed: 'failed',
  longestMs: 'longest wait (ms)',
  p99Ms: 'p99 (ms)',
  rate: 'rate (1/s)',
};
const COLUMNS = ['acknowledged', ...MEASURES] as const;

/** A cell has one figure for each run. */
export function tableLines(loads: readonly Load[], twins: Twins): readonly string[] {
  const sides = CONTROLLERS.toReversed().filter((side) => twins[side].length > 0);
  const rows = loads.flatMap((load) =>
    sides.map((side) => [load.name, side, ...COLUMNS.map((column) => cell(valuesOf(twins[side], load, column)))]),
  );
  const counts = (count: 'moves' | 'fencings'): string =>
    sides.map((side) => `${side} ${cell(twins[side].map((run) => run[count]))}`).join(', ');
  return [
    ...aligned([['producer', 'controllers', ...COLUMNS.map((column) => TITLES[column])], ...rows]),
    `leadership moves: ${counts('moves')}; fencings: ${counts('fencings')}`,
  ];
}

export function findingText({ load, measure, value, limit, isExcused }: Finding): string {
  if (isExcused) return `${load} lost ${value} messages in the forced choice`;
  return `${load}: ${TITLES[measure]} is ${cell([value])}, and the limit is ${cell([limit])}`;
}

export function figuresText(figures: Outcome['figures']): string {
  return Object.entries(figures)
    .map(([name, { lost, longestMs }]) => `${name} ${lost} lost, ${longestMs} ms`)
    .join('; ');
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
