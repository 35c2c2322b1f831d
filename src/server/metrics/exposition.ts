/** Writes metrics as text for Prometheus (format 0.0.4). */
import { Histogram } from './histogram.ts';

/** A metric whose value is read from a `Source`. */
export interface Metric<Source> {
  readonly type: 'gauge' | 'counter' | 'histogram' | 'untyped';
  /** One sentence, which also appears in docs/metrics.md. */
  readonly help: string;
  /** null: there is no value at present. */
  readonly read: (source: Source) => number | Series | Histogram | null;
}

/** Metrics by name. */
export type MetricTable<Source = never> = Readonly<Record<string, Metric<Source>>>;

/** One value for each set of labels. Labels may contain text from users. */
export type Series = readonly (readonly [labels: Readonly<Record<string, string>>, value: number])[];

export const EXPOSITION_TYPE = 'text/plain; version=0.0.4; charset=utf-8';

export function expose<Source>(table: MetricTable<Source>, source: Source): string {
  const lines: string[] = [];
  for (const [name, { type, help, read }] of Object.entries(table)) {
    lines.push(`# HELP ${name} ${escaped(help)}`, `# TYPE ${name} ${type}`);
    const reading = read(source);
    if (reading instanceof Histogram) writeHistogram(lines, name, reading);
    else if (typeof reading === 'number') lines.push(`${name} ${numberText(reading)}`);
    else for (const [labels, value] of reading ?? []) lines.push(`${name}${labelsText(labels)} ${numberText(value)}`);
  }
  return `${lines.join('\n')}\n`;
}

function writeHistogram(lines: string[], name: string, histogram: Histogram): void {
  for (const { seconds, count } of histogram.buckets()) lines.push(`${name}_bucket{le="${seconds}"} ${count}`);
  const { count, sumSeconds } = histogram;
  lines.push(`${name}_bucket{le="+Inf"} ${count}`, `${name}_sum ${sumSeconds}`, `${name}_count ${count}`);
}

function labelsText(labels: Readonly<Record<string, string>>): string {
  const pairs = Object.entries(labels).map(([label, text]) => `${label}="${escaped(text).replaceAll('"', '\\"')}"`);
  return pairs.length === 0 ? '' : `{${pairs.join(',')}}`;
}

function escaped(text: string): string {
  return text.replaceAll('\\', '\\\\').replaceAll('\n', '\\n');
}

function numberText(value: number): string {
  if (Number.isFinite(value)) return String(value);
  return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '-Inf';
}
