import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { TICK_MS } from '../../../src/base/brokers/watch-times.ts';
import { onTick } from '../../../src/server/runtime/loop/shared-tick.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

test('runs checks that began at different times in the same wake-ups, and ends with the last one', () => {
  const runs: string[] = [];
  const stopFirst = onTick(() => runs.push(`first ${Date.now()}`));
  vi.advanceTimersByTime(70);
  const stopSecond = onTick(() => runs.push(`second ${Date.now()}`), { intervalMs: 400 });
  vi.advanceTimersByTime(330);
  stopFirst();
  vi.advanceTimersByTime(400);
  stopSecond();
  expect(runs).toEqual(['first 200', 'first 400', 'second 400', 'second 800']);
  expect(vi.getTimerCount()).toBe(0);
});

test('does not run a check that another has stopped in the same tick', () => {
  const second = vi.fn();
  const stopFirst = onTick(() => stopSecond());
  const stopSecond = onTick(second);
  vi.advanceTimersByTime(TICK_MS);
  stopFirst();
  expect(second).not.toHaveBeenCalled();
});

test('keeps the process alive only while a check asks for that', () => {
  vi.useRealTimers();
  const started = vi.spyOn(globalThis, 'setInterval');
  const stops = [onTick(() => {}, { keepsAlive: true }), onTick(() => {})];
  const timer: NodeJS.Timeout = started.mock.results[0]?.value;
  started.mockRestore();
  const keptAlive = stops.map((stop) => {
    const hasRef = timer.hasRef();
    stop();
    return hasRef;
  });
  expect(keptAlive).toEqual([true, false]);
});
