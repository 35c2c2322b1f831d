/** Prints the figures of a benchmark run, and a description of the machine. */
import { cpus, totalmem } from 'node:os';

export interface Figure {
  readonly what: string;
  readonly value: string;
  /** The first goal for this figure; empty: there is none. */
  readonly goal: string;
}

export function printTable(figures: readonly Figure[]): void {
  const cpu = cpus();
  console.log(
    `\nNode ${process.version}, ${cpu.length} × ${cpu[0]?.model ?? 'unknown'}, ${Math.round(totalmem() / 2 ** 30)} GiB; all processes and the load share them`,
  );
  const widths = [Math.max(...figures.map((f) => f.what.length)), Math.max(...figures.map((f) => f.value.length))];
  for (const { what, value, goal } of figures) {
    console.log(`${what.padEnd(widths[0] ?? 0)}  ${value.padEnd(widths[1] ?? 0)}  ${goal}`);
  }
}

/** The q-th quantile of the values, 0 ≤ q ≤ 1. */
export function quantile(values: readonly number[], q: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor(q * sorted.length))] ?? Number.NaN;
}

export function ms(value: number): string {
  return `${value < 10 ? value.toFixed(2) : value.toFixed(0)} ms`;
}

export function mib(bytes: number): string {
  const value = bytes / 1024 ** 2;
  return `${value.toFixed(value < 10 ? 1 : 0)} MiB`;
}

/** The median and the range of these milliseconds. */
export function spread(values: readonly number[]): string {
  return `${ms(quantile(values, 0.5))} (${Math.round(Math.min(...values))} to ${Math.round(Math.max(...values))})`;
}

export function perSecond(count: number, elapsedMs: number): string {
  return `${Math.round((count * 1000) / elapsedMs).toLocaleString('en')}/s`;
}
