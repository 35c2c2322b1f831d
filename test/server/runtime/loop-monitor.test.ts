import { expect, onTestFinished, test, vi } from 'vitest';
import { Histogram } from '../../../src/server/metrics/histogram.ts';
import { LoopMonitor } from '../../../src/server/runtime/loop/loop-monitor.ts';

test('samples rarely when idle and often after a stall, and reports the stall once to each reader', () => {
  let stalledMs = 0;
  vi.useFakeTimers({ now: 0, toFake: ['Date', 'setInterval', 'clearInterval'] });
  vi.stubGlobal('performance', {
    now: () => Date.now() + stalledMs,
    eventLoopUtilization: () => ({ active: stalledMs }),
  });
  onTestFinished(() => void vi.unstubAllGlobals().useRealTimers());
  const metric = new Histogram();
  const monitor = new LoopMonitor(metric);
  const task = vi.fn();
  monitor.start();
  monitor.every(200, task);
  const samplesWithin = (ms: number): number => {
    const before = metric.count;
    vi.advanceTimersByTime(ms);
    return metric.count - before;
  };
  expect(samplesWithin(1_000)).toBe(5);
  expect(task).toHaveBeenCalledTimes(5);
  stalledMs = 700;
  expect(samplesWithin(250)).toBe(6);
  expect(task).toHaveBeenCalledTimes(6);
  expect([monitor.takeLongestMs(), monitor.takeLongestMs()]).toEqual([700, 0]);
  expect([monitor.take().maxStallMs, monitor.take().maxStallMs]).toEqual([expect.closeTo(700, -1), 0]);
  samplesWithin(1_000);
  expect(samplesWithin(1_000)).toBe(5);
  stalledMs += 40;
  expect(samplesWithin(1_000), 'after a short wait for a processor').toBe(5);
  monitor.stop();
  monitor.take();
  expect(samplesWithin(1_000)).toBe(0);
});
