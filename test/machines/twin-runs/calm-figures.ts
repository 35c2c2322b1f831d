/** The figures of an application that nothing has disturbed, for tests of the verdict and of the goals. */
import type { Figures } from './figures.ts';

export const CALM: Figures = {
  acknowledged: 900,
  lost: 0,
  lostInFailure: 0,
  lostAtReturn: 0,
  storedTwice: 0,
  longestAtMs: 0,
  stalledPercent: 0,
  failed: 0,
  torn: 0,
  longestMs: 100,
  outageMs: 100,
  meanMs: 10,
  p99Ms: 50,
  rate: 60,
};
