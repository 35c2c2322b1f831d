import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { NodeScheduler } from '../../../src/server/runtime/node-scheduler.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

test('wakes only at the last requested time, and never early', () => {
  const scheduler = new NodeScheduler();
  const woken: [string, number][] = [];
  const start = performance.now();
  const wake = (name: string, afterMs: number): void =>
    scheduler.wakeAt(start + afterMs, () => woken.push([name, performance.now() - start]));
  wake('first', 10);
  wake('later', 30.5);
  vi.advanceTimersByTime(30);
  expect(woken).toEqual([]);
  vi.advanceTimersByTime(1);
  expect(woken).toEqual([['later', 31]]);
  wake('long', 500);
  wake('earlier', 40);
  vi.advanceTimersByTime(500);
  expect(woken.slice(1)).toEqual([['earlier', 40]]);
  wake('never', 1000);
  scheduler.wakeAt(Number.POSITIVE_INFINITY, () => {});
  expect(vi.getTimerCount()).toBe(0);
});

test('never wakes the process while the deadline keeps moving later', () => {
  const scheduler = new NodeScheduler();
  for (let turn = 0; turn < 10; turn++) {
    scheduler.wakeAt(performance.now() + 300, () => {});
    // A timer that fires reads the clock.
    const clock = vi.spyOn(performance, 'now');
    vi.advanceTimersByTime(100);
    expect(clock).not.toHaveBeenCalled();
    clock.mockRestore();
  }
});
