/** Runs each case at two sizes, prints its figures, and marks those that miss a goal. */
import { join } from 'node:path';
import { QUORATE_MAX_RECORDS } from './batches.ts';
import { type Case, labelOf } from './case.ts';
import { type Figures, type Measurement, measure } from './measure.ts';
import { casesFor, type SizeOptions } from './options.ts';
import { Session } from './session.ts';
import type { Shape } from './shapes.ts';

const MIB = 1024 * 1024;
const GOALS = { growth: 13, commandMib: 500, delayMs: 100 };
/** Below this processor time at the larger size, one garbage collection would decide the factor. */
const MIN_MS_FOR_GROWTH = 50;
const COLUMNS = ['ctrl ms', 'growth', 'client ms', 'growth', 'ctrl MiB', 'cmd MiB', 'stall ms', 'beat ms', 'wall ms'];
const WIDTH = 10;

export interface Row {
  readonly text: string;
  readonly missesGoal: boolean;
}

/** Returns the number of rows that have a failure or miss a goal. */
export async function measureGrowth(options: SizeOptions): Promise<number> {
  const missed: string[] = [];
  for (const shape of options.shapes) {
    const smaller = new Map<Case, Figures | null>();
    for (const size of [Math.ceil(shape.size / 10), shape.size]) {
      const isLarger = size === shape.size;
      const title = `${shape.name}, ${size.toLocaleString('en')} ${shape.unit}`;
      console.log(`\n${title}\n${cellsText(COLUMNS.map((name) => `${name} `))}`);
      for await (const [one, measurement] of measurements(shape, size, options, isLarger)) {
        const { text, missesGoal } = rowOf(one, measurement, smaller.get(one) ?? null);
        console.log(text);
        if (missesGoal) missed.push(`${text} [${title}]`);
        smaller.set(one, measurement.failure === null ? measurement.figures : null);
      }
    }
  }
  console.log(`\n${missed.length} rows have a failure, or a figure that misses its goal (!)`);
  if (missed.length > 0) console.log([cellsText(COLUMNS.map((name) => `${name} `)), ...missed].join('\n'));
  return missed.length;
}

async function* measurements(
  shape: Shape,
  size: number,
  options: SizeOptions,
  isLarger: boolean,
): AsyncGenerator<readonly [Case, Measurement]> {
  const { controllers: count, profiles } = options;
  const cases = casesFor(shape, options);
  const session = new Session({ kind: 'quorate', count, maxRecords: QUORATE_MAX_RECORDS }, shape.content(size));
  try {
    for (const one of cases) {
      const name = `${shape.name} ${labelOf(one)}`.replaceAll(/\W+/g, '-');
      yield [one, await measure(session, one, profiles !== null && isLarger ? join(profiles, name) : null)];
    }
  } finally {
    await session.end();
  }
}

/** `smaller`: the figures at a tenth of the size. */
export function rowOf(one: Case, { figures, failure }: Measurement, smaller: Figures | null): Row {
  const cell = (value: number | null, goal = Number.POSITIVE_INFINITY, digits = 0): string =>
    value === null ? '- ' : `${value.toFixed(digits)}${value > goal ? '!' : ' '}`;
  const cellsOf = (own: Figures): readonly string[] => {
    const growth = (figure: 'controllerMs' | 'clientMs'): string => {
      const isOfProduct = figure === 'controllerMs' || one.via === 'command' || one.via === 'library';
      const isKnown = isOfProduct && smaller !== null && failure === null && own[figure] >= MIN_MS_FOR_GROWTH;
      return cell(isKnown ? own[figure] / smaller[figure] : null, GOALS.growth, 1);
    };
    return [
      ...[cell(own.controllerMs), growth('controllerMs'), cell(own.clientMs), growth('clientMs')],
      cell(own.controllerBytes / MIB),
      cell(own.commandBytes === null ? null : own.commandBytes / MIB, GOALS.commandMib),
      cell(own.stallMs, one.startsController ? undefined : GOALS.delayMs),
      cell(own.heartbeatMs, one.endsLeadership ? undefined : GOALS.delayMs),
      cell(own.wallMs),
    ];
  };
  const cells = figures === null ? COLUMNS.map(() => cell(null)) : cellsOf(figures);
  return {
    text: `${cellsText(cells)} ${labelOf(one)}${failure === null ? '' : `  FAILS: ${failure}`}`,
    missesGoal: failure !== null || cells.some((text) => text.endsWith('!')),
  };
}

function cellsText(cells: readonly string[]): string {
  return cells.map((cell) => cell.padStart(WIDTH)).join('');
}
