import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Histogram } from '../../../src/server/metrics/histogram.ts';
import { RecentSamples } from '../../../src/server/metrics/recent-samples.ts';

/** Milliseconds, in whole microseconds. */
const time = fc.integer({ min: 0, max: 20_000_000 }).map((microseconds) => microseconds / 1000);
const times = fc.array(time, { minLength: 1, maxLength: 200 });

test('each bucket counts the samples up to its upper bound', async () => {
  await fc.assert(
    fc.property(times, (all) => {
      const histogram = new Histogram();
      for (const ms of all) histogram.observe(ms);
      expect(histogram.count).toBe(all.length);
      for (const { seconds, count } of histogram.buckets())
        expect(count).toBe(all.filter((ms) => ms <= seconds * 1000).length);
    }),
  );
});

test('bucket bounds double from a quarter of a millisecond to eight seconds', () => {
  const bounds = new Histogram().buckets().map(({ seconds }) => seconds);
  expect(bounds).toEqual(Array.from({ length: 16 }, (_, i) => 0.00025 * 2 ** i));
});

test('quantiles since a mark are accurate to 10% and ignore earlier samples', async () => {
  await fc.assert(
    fc.property(times, times, (before, after) => {
      const histogram = new Histogram();
      for (const ms of before) histogram.observe(ms);
      const mark = histogram.mark();
      expect(histogram.quantileSince(mark, 0.99)).toBeNull();
      for (const ms of after) histogram.observe(ms);
      const sorted = after.toSorted((a, b) => a - b);
      const exact = sorted[Math.ceil(0.99 * sorted.length) - 1] ?? Number.NaN;
      const reported = histogram.quantileSince(mark, 0.99) ?? Number.NaN;
      // A value outside all buckets is reported as the nearest bound.
      const within = Math.min(8192, Math.max(1 / 32, exact));
      expect(reported).toBeGreaterThanOrEqual(within * 0.999);
      expect(reported).toBeLessThan(within * 1.1);
    }),
  );
});

test('keeps the rates and quantiles of each interval for at most ten minutes', () => {
  const [commit, flush] = [new Histogram(), new Histogram()];
  const recent = new RecentSamples(commit, flush);
  recent.take({ monotonicMs: 0, wallMs: 5 }, null);
  recent.take({ monotonicMs: 2000, wallMs: 2005.5 }, 1_000_000);
  commit.observe(4);
  recent.take({ monotonicMs: 4000, wallMs: 4005 }, 1_000_500);
  expect(recent.samples()).toEqual({
    wallMs: [2005, 4005],
    commitsPerSecond: [0, 250],
    commitP99Ms: [null, 4],
    flushP99Ms: [null, null],
  });
  for (let i = 3; i < 400; i++) recent.take({ monotonicMs: 2000 * i, wallMs: 2000 * i }, 1_000_500);
  expect(recent.samples().wallMs).toHaveLength(300);
  expect(recent.samples().wallMs.at(-1)).toBe(798_000);
});
