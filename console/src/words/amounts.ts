/** Formats numbers and durations. Pure. */
import { bytesText } from '../../../src/base/text/amount-text.ts';

const WHOLE = new Intl.NumberFormat('en');
const SECOND = 1_000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** `48,213` */
export function count(value: number): string {
  return WHOLE.format(value);
}

/** `1 record`, `2 records` */
export function counted(value: number, one: string, many: string = `${one}s`): string {
  return `${count(value)} ${value === 1 ? one : many}`;
}

/** `583 B`, `1.2 MiB`: as the command line prints it */
export function size(bytes: number): string {
  return bytesText(bytes);
}

/** A short time with its unit: `0.42 ms`, `3.1 ms`, `128 ms`, `2.4 s`. */
export function shortTime(ms: number): string {
  if (ms < 1) return `${ms.toFixed(2)} ms`;
  if (ms < 10) return `${ms.toFixed(1)} ms`;
  if (ms < SECOND) return `${Math.round(ms)} ms`;
  return duration(ms);
}

/** A duration: `0.3 s`, `12 s`, `3 min 20 s`, `2 h 10 min`, `3 d 4 h`. */
export function duration(ms: number): string {
  const given = Math.max(0, ms);
  if (given < 10 * SECOND) return `${(given / SECOND).toFixed(1)} s`;
  if (given < MINUTE) return `${Math.floor(given / SECOND)} s`;
  if (given < HOUR) return two(given, MINUTE, 'min', SECOND, 's');
  if (given < DAY) return two(given, HOUR, 'h', MINUTE, 'min');
  return two(given, DAY, 'd', HOUR, 'h');
}

function two(ms: number, large: number, largeName: string, small: number, smallName: string): string {
  const rest = Math.floor((ms % large) / small);
  return `${Math.floor(ms / large)} ${largeName}${rest === 0 ? '' : ` ${rest} ${smallName}`}`;
}
