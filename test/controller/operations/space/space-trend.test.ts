import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SpaceTrend } from '../../../../src/controller/operations/space/space-trend.ts';
import { GIB } from '../../../fixtures/disks.ts';

const MINUTES_PER_HOUR = 60;

/** The estimate in hours after each minute. `freeGib` and `hasMoved` get the minute. */
function estimates(
  minutes: number,
  freeGib: (minute: number) => number,
  hasMoved: (minute: number) => boolean = () => false,
): (number | null)[] {
  const trend = new SpaceTrend();
  return Array.from({ length: minutes }, (_, minute) => {
    trend.add(freeGib(minute) * GIB, minute * 60_000, hasMoved(minute));
    const ms = trend.msUntilFull();
    return ms === null ? null : ms / 3_600_000;
  });
}

const given = (all: readonly (number | null)[]): number[] => all.filter((hours) => hours !== null);

test('estimates a steady fall after half an hour, and not from a few samples', () => {
  const hours = estimates(61, (minute) => 100 - minute / 3);
  expect(given(hours.slice(0, 30))).toEqual([]);
  expect(hours[60]).toBeCloseTo(4);
});

test('looks far ahead only after it has watched for long', () => {
  const hours = estimates(24 * MINUTES_PER_HOUR + 1, (minute) => 240 - minute / MINUTES_PER_HOUR);
  expect(given(hours.slice(0, 12 * MINUTES_PER_HOUR))).toEqual([]);
  expect(hours.at(-1)).toBeCloseTo(216);
});

test('gives no estimate for a saw-tooth once it has seen a tooth', async () => {
  await fc.assert(
    fc.property(fc.double({ min: 1.5, max: 600, noNaN: true }), fc.nat(600), (period, phase) => {
      const hours = estimates(1500, (minute) => 30 - (20 * ((minute + phase) % period)) / period);
      expect(given(hours.slice(Math.ceil(period) + 1))).toEqual([]);
    }),
    { numRuns: 10, examples: [[90, 0]] },
  );
});

test('sees growth beneath a saw-tooth', () => {
  const hours = estimates(241, (minute) => 100 - 2 * (minute % 5) - minute / 6);
  expect(hours.at(-1)).toBeCloseTo(6, 0);
});

test('sees a sudden fall after a quiet day', () => {
  const hours = estimates(1500, (minute) => 200 - (minute % 5) / 10 - Math.max(0, minute - 1440));
  expect(hours.at(-1)).toBeCloseTo(140 / MINUTES_PER_HOUR, 0);
});

test('gives no estimate for a copy that ends, even if nobody has announced it', () => {
  for (let start = 40; start < 50; start++)
    expect(given(estimates(400, (minute) => 100 - 8 * Math.min(10, Math.max(0, minute - start))))).toEqual([]);
});

test('leaves a long copy out of the trend', () => {
  const freeGib = (minute: number): number => 100 - Math.min(minute, 160) / 2;
  expect(given(estimates(300, freeGib))).not.toEqual([]);
  expect(given(estimates(300, freeGib, (minute) => minute <= 160))).toEqual([]);
});

test('withdraws an estimate when the fall ends', () => {
  const hours = estimates(80, (minute) => 100 - Math.min(minute, 60));
  expect([hours[60], hours[79]]).toEqual([expect.any(Number), null]);
});
