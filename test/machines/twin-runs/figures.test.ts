import { expect, test } from 'vitest';
import { figuresOf, type Sent } from './figures.ts';

test('counts losses, failures and waits until the recovery, and the percentile and the rate in a fixed time', () => {
  const sent: readonly Sent[] = [
    // Acknowledged before the failure, and lost by it.
    [0, 0, 990, true],
    [1, 995, 1400, true],
    [2, 1500, 1600, true],
    [3, 2000, 2100, false],
    [4, 2900, 3400, true],
    // These belong to the recovery.
    [5, 4000, 4800, true],
    [6, 5000, 5010, true],
  ];
  expect(figuresOf(sent, new Set([1, 2, 4, 5]), 1000, 3000)).toEqual({
    acknowledged: 5,
    lost: 2,
    failed: 1,
    longestMs: 800,
    p99Ms: 500,
    rate: 1,
  });
});

test('has no wait for a producer that has sent nothing', () => {
  expect(figuresOf([], new Set(), 1000, 3000)).toMatchObject({ longestMs: Number.NaN, rate: 0 });
});
