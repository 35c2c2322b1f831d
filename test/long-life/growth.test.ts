import { expect, test } from 'vitest';
import { growthOf } from './growth.ts';

type Curve = (at: number) => number;

const isLeak = (curve: Curve): boolean => growthOf(Array.from({ length: 100 }, (_, at) => curve(at))).isLeak;

test.each<[string, Curve]>([
  ['a resource that is never used', () => 0],
  ['a cache that fills in the first half', (at) => Math.min(at, 45)],
  ['growth of 4 % in the second half', (at) => 1_000 + 0.82 * at],
  ['a few late spikes', (at) => (at > 95 ? 9 : 5)],
])('accepts %s', (_, curve) => expect(isLeak(curve)).toBe(false));

test.each<[string, Curve]>([
  ['growth of 6 % in the second half', (at) => 1_000 + 1.3 * at],
  ['a step up from nothing', (at) => Number(at > 70)],
  ['a leak after an early spike', (at) => (at === 40 ? 900 : 100 + at)],
  ['a leak under a saw-tooth', (at) => 100 + 10 * (at % 11) + at / 2],
  ['a saw-tooth whose teeth grow', (at) => 100 + (at % 7) * at],
])('rejects %s', (_, curve) => expect(isLeak(curve)).toBe(true));

test('accepts a saw-tooth in every phase, if a tooth fits a quarter', () => {
  for (let period = 2; period <= 25; period++)
    for (let phase = 0; phase < period; phase++)
      expect(
        isLeak((at) => 2 + ((at + phase) % period) / period),
        `${phase} of ${period}`,
      ).toBe(false);
});

test('gives no verdict on too few samples, or on one that is missing', () => {
  expect(() => growthOf([1, 2, 3])).toThrow('at least 20');
  expect(() => isLeak((at) => (at === 80 ? Number.NaN : 1))).toThrow('NaN');
});
