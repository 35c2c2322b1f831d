import { afterEach, expect, test, vi } from 'vitest';
import { CoreLoop } from '../../src/client/core-loop.ts';

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** The times that a core with a deadline of 2 s sees, if the process pauses for a minute before each tick. */
function timesOfSteps(time: 'real' | 'without pauses'): readonly number[] {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  let clockMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => clockMs);
  const times: number[] = [];
  const core = {
    nextDeadlineMs: 2_000,
    step(_event: unknown, nowMs: number) {
      times.push(nowMs);
      if (nowMs >= this.nextDeadlineMs) this.nextDeadlineMs = Number.POSITIVE_INFINITY;
      return [];
    },
  };
  new CoreLoop<'begin', never>(
    () => core,
    () => {},
    time,
  ).post('begin');
  while (vi.getTimerCount() > 0) {
    clockMs += 60_000;
    vi.advanceTimersToNextTimer();
  }
  return times;
}

test('gives a core the real time, which its lease needs', () => {
  expect(timesOfSteps('real')).toEqual([0, 60_000]);
});

test('lets no pause use up a timeout, and still reaches it in a process that is always late', () => {
  expect(timesOfSteps('without pauses')).toEqual([0, 1_000, 1_500, 1_750, 1_875, 1_975, 2_075]);
});
