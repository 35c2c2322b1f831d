import { expect, test } from 'vitest';
import { Timeouts } from '../../src/raft/timeouts.ts';

/** Each delay is the time when something was due, and the time when it happened. */
function after(...delays: readonly (readonly [number, number])[]): Timeouts {
  const timeouts = new Timeouts({ fetchTimeoutMs: 400, requestTimeoutMs: 300, checkQuorumTimeoutMs: 600 }, () => {});
  for (const [dueMs, nowMs] of delays) timeouts.noteDelay(dueMs, nowMs);
  return timeouts;
}

test('one pause changes nothing, however many responses it delays', () => {
  expect(after([0, 60_000], [300, 60_001], [59_000, 60_002]).factor).toBe(1);
});

test('delays that are short or far apart change nothing', () => {
  expect(after([0, 150], [200, 350], [400, 550]).factor).toBe(1);
  expect(after([0, 500], [11_000, 11_500], [22_000, 22_500]).factor).toBe(1);
});

test('repeated delays double the timeouts until they are long enough', () => {
  const { fetchMs, requestMs, checkQuorumMs } = after([0, 500], [500, 1000], [1000, 1500], [1500, 2000]);
  expect([fetchMs, requestMs, checkQuorumMs]).toEqual([1600, 1200, 2400]);
});

test('the timeouts halve after each 30 s without a delay that needs them', () => {
  const timeouts = after([0, 500], [500, 1000], [1000, 1500], [4500, 5000], [9000, 9200]);
  const factors = [34_999, 35_000, 64_999, 65_000, 99_000].map((nowMs) => {
    timeouts.shrinkIfCalm(nowMs);
    return timeouts.factor;
  });
  expect(factors).toEqual([4, 2, 2, 1, 1]);
});

test('a second delay counts within 10 s, and a later one counts while the timeouts are longer', () => {
  expect([10_499, 10_500].map((dueMs) => after([0, 500], [dueMs, 11_000]).factor)).toEqual([2, 1]);
  expect(after([0, 500], [500, 1000], [20_000, 20_500]).factor).toBe(4);
});

test.each([
  [150, 1],
  [151, 2],
])('a delay of %i ms in a calm period leaves the factor %i', (delayMs, factor) => {
  const timeouts = after([0, 500], [500, 1000], [9000, 9000 + delayMs]);
  timeouts.shrinkIfCalm(31_000);
  expect(timeouts.factor).toBe(factor);
});

test('reports each change, stops growing at 128, and then needs two fetch timeouts of calm', () => {
  const factors: number[] = [];
  const usual = { fetchTimeoutMs: 400, requestTimeoutMs: 300, checkQuorumTimeoutMs: 600 };
  const timeouts: Timeouts = new Timeouts(usual, () => factors.push(timeouts.factor));
  for (let dueMs = 0; dueMs < 600_000; dueMs += 60_000) timeouts.noteDelay(dueMs, dueMs + 60_000);
  timeouts.shrinkIfCalm(702_399);
  expect(factors).toEqual([2, 4, 8, 16, 32, 64, 128]);
  timeouts.shrinkIfCalm(702_400);
  expect(factors.at(-1)).toBe(64);
});

test('large metadata keeps the timeouts doubled through calm periods, and one pause adds nothing to that', () => {
  const timeouts = after();
  const factorAt = (nowMs: number, partitions: number): number => {
    timeouts.noteSize(partitions);
    timeouts.shrinkIfCalm(nowMs);
    return timeouts.factor;
  };
  expect([factorAt(0, 99_999), factorAt(1, 100_000)]).toEqual([1, 2]);
  timeouts.noteDelay(1000, 2000);
  expect([factorAt(2000, 100_000), factorAt(100_000, 100_000), factorAt(100_001, 10)]).toEqual([2, 2, 1]);
});

test('large metadata leaves timeouts alone that the operator has made long enough', () => {
  const timeouts = new Timeouts({ fetchTimeoutMs: 800, requestTimeoutMs: 600, checkQuorumTimeoutMs: 1200 }, () => {});
  timeouts.noteSize(1_000_000);
  expect(timeouts.factor).toBe(1);
});
