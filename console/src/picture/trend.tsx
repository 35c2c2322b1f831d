/** A small chart of the last ten minutes. It prints the newest value, or the value under the pointer. */
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { useWidth } from '../look/width.ts';
import type { Legend } from '../words/legends.ts';
import { minuteTime, preciseTime } from '../words/times.ts';
import { roundUp } from './round-up.ts';

export interface TrendSeries {
  readonly legend: Legend;
  readonly values: readonly (number | null)[];
  /** A colour of the style sheet. */
  readonly color: '--accent' | '--soft';
}

export interface TrendProps {
  readonly title: string;
  readonly wallMs: readonly number[];
  readonly series: readonly TrendSeries[];
  /** For the axis. */
  readonly format: (value: number) => string;
}

const HEIGHT = 92;
const SHOWN_S = 600;
const Y_AXIS_WIDTH = 54;
const HALF_LABEL_WIDTH = 18;

export function Trend({ title, wallMs, series, format }: TrendProps): JSX.Element {
  const [box, width] = useWidth<HTMLDivElement>();
  const [pointed, point] = useState<number | null>(null);
  const chart = useRef<uPlot | null>(null);
  const data = [wallMs.map((ms) => ms / 1000), ...series.map(({ values }) => values)] as uPlot.AlignedData;

  useEffect(() => {
    if (box.current === null || width === 0) return;
    const options = optionsOf(series, width, format, point);
    const made = new uPlot(options, data, box.current);
    chart.current = made;
    const scheme = matchMedia('(prefers-color-scheme: dark)');
    const redraw = (): void => made.redraw();
    scheme.addEventListener('change', redraw);
    return () => {
      scheme.removeEventListener('change', redraw);
      made.destroy();
    };
  }, [width]);
  useEffect(() => chart.current?.setData(data), [wallMs]);

  const index = pointed ?? wallMs.length - 1;
  const at = wallMs[index];
  return (
    <figure class="trend">
      <figcaption>
        <span class="what">{title}</span>
        {series.map(({ legend, values, color }) => (
          <span key={color} class={color === '--accent' ? 'value first' : 'value'}>
            <i aria-hidden="true" />
            <b>{legend(values[index] ?? null)}</b>
          </span>
        ))}
        <span class="when">{pointed === null || at === undefined ? '' : preciseTime(at)}</span>
      </figcaption>
      <div ref={box} class="plot" />
    </figure>
  );
}

function optionsOf(
  series: readonly TrendSeries[],
  width: number,
  format: (value: number) => string,
  point: (index: number | null) => void,
): uPlot.Options {
  const axis = { stroke: () => colorOf('--soft'), font: '11px system-ui, sans-serif', ticks: { show: false } };
  return {
    width,
    height: HEIGHT,
    legend: { show: false },
    padding: [6, 0, 0, 0],
    cursor: { y: false, drag: { x: false, y: false }, points: { size: 5 } },
    hooks: { setCursor: [({ cursor }) => point(cursor.idx ?? null)] },
    scales: {
      x: { range: (_chart, _min, max) => [max - SHOWN_S, max] },
      y: { range: (_chart, _min, max) => [0, roundUp(Math.max(max || 0, 1))] },
    },
    axes: [
      {
        ...axis,
        grid: { show: false },
        size: 20,
        space: 90,
        values: (chart, at) => at.map((s) => (isAtRightEdge(chart, s) ? null : minuteTime(s * 1000))),
      },
      {
        ...axis,
        grid: { stroke: () => colorOf('--line'), width: 1 },
        size: Y_AXIS_WIDTH,
        splits: (_chart, _axis, _min, max) => [0, max],
        values: (_chart, at) => at.map((value) => (value === 0 ? '0' : format(value))),
      },
    ],
    series: [
      {},
      ...series.map(({ color }) => ({
        stroke: () => colorOf(color),
        width: 1.25,
        points: { show: false, size: 3, filter: isolatedPoints },
      })),
    ],
  };
}

/** A label there would be cut off. */
function isAtRightEdge({ scales, width }: uPlot, seconds: number): boolean {
  return (((scales.x?.max ?? seconds) - seconds) / SHOWN_S) * (width - Y_AXIS_WIDTH) < HALF_LABEL_WIDTH;
}

/** Finds values between two missing ones. They have no line, so they are drawn as points. */
function isolatedPoints(chart: uPlot, series: number): number[] {
  const values = chart.data[series] ?? [];
  const isMissing = (index: number): boolean => (values[index] ?? null) === null;
  return [...values.keys()].filter((index) => !isMissing(index) && isMissing(index - 1) && isMissing(index + 1));
}

function colorOf(name: string): string {
  return getComputedStyle(document.documentElement).getPropertyValue(name);
}
