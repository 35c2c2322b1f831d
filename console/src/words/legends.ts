/** What the legend of a chart says about one sample. Pure. */
import { count, shortTime } from './amounts.ts';

/** null: there is no sample, or nothing has happened during it. */
export type Legend = (value: number | null) => string;

/** `140 per second`, `0.5 per second` */
export function rateLegend(perSecond: number | null): string {
  if (perSecond === null) return 'not measured yet';
  return `${count(perSecond < 10 ? Math.round(perSecond * 10) / 10 : Math.round(perSecond))} per second`;
}

/** `commit: 2.4 ms`, `commit: idle` */
export function timeLegend(action: string): Legend {
  return (ms) => `${action}: ${ms === null ? 'idle' : shortTime(ms)}`;
}
