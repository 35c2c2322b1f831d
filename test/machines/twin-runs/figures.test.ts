import { expect, test } from 'vitest';
import { figuresOf, type Sent, type Trace, waitLines } from './figures.ts';

function once(numbers: readonly number[]): Map<number, number> {
  return new Map(numbers.map((number) => [number, 1]));
}

function traceOf(sent: readonly Sent[], more: Partial<Trace> = {}): Trace {
  const inTopic = once(sent.map(([number]) => number));
  return { sent, inTopic, hasGroup: true, isTransactional: false, ...more };
}

test('counts losses, repetitions, failures and waits until the recovery, and the percentile and the rate in a fixed time', () => {
  const sent: readonly Sent[] = [
    // Acknowledged before the failure, and lost by it.
    [0, 0, 990, true, 0, 0],
    [1, 995, 1400, true, 0, 0],
    [2, 1500, 1600, true, 0, 0],
    [3, 2000, 2100, false, 0, 0],
    [4, 2900, 3400, true, 0, 0],
    // These belong to the recovery.
    [5, 4000, 4800, true, 0, 0],
    [6, 5000, 5010, true, 0, 0],
  ];
  const trace = traceOf(sent, { inTopic: once([1, 2, 4]).set(5, 2), hasGroup: false });
  expect(figuresOf(trace, 1000, 3000)).toEqual({
    acknowledged: 5,
    lost: 2,
    lostInFailure: 1,
    lostAtReturn: 1,
    storedTwice: 1,
    failed: 1,
    torn: 0,
    longestMs: 800,
    longestAtMs: 3000,
    stalledPercent: 0,
    outageMs: 500,
    meanMs: (405 + 100 + 100 + 500) / 4,
    p99Ms: 500,
    rate: 1,
  });
});

test('a wait lasts until the group has committed the message', () => {
  const trace = traceOf([
    [0, 900, 910, true, 0, 7900],
    [1, 1100, 1110, true, 1, 1150],
    [2, 1100, 1110, true, 0, 7900],
  ]);
  expect(figuresOf(trace, 1000, 9000)).toMatchObject({ longestMs: 7000, longestAtMs: -100, stalledPercent: 50 });
  expect(waitLines('orders', trace)).toEqual([
    '00:00:00.900 orders partition 0: result after 10 ms, complete after 7000 ms',
  ]);
});

test('a message that the group has passed over is lost', () => {
  expect(figuresOf(traceOf([[0, 1100, 1110, true, 0, 0]]), 1000, 3000).lost).toBe(1);
});

test('a failed transaction counts once', () => {
  const sent = [0, 1, 2].map((at): Sent => [at, 1100, 1200, false, at, 0]);
  expect(figuresOf(traceOf(sent, { isTransactional: true }), 1000, 3000).failed).toBe(1);
});

test.each([
  { read: [], torn: 0 },
  { read: [0, 1, 2], torn: 0 },
  { read: [0, 2], torn: 1 },
])('a transaction without a result has $torn torn ones if the topic has $read', ({ read, torn }) => {
  const sent = [0, 1, 2].map((at): Sent => [at, 1100, 1200, false, at, 0]);
  expect(figuresOf(traceOf(sent, { isTransactional: true, inTopic: once(read) }), 1000, 3000).torn).toBe(torn);
});

test('has no wait for a producer that has sent nothing', () => {
  expect(figuresOf(traceOf([]), 1000, 3000)).toMatchObject({ longestMs: Number.NaN, rate: 0 });
});
