import { expect, test } from 'vitest';
import { pause, until } from '../e2e/until.ts';
import { clearOwnTimers } from './own-timers.ts';

test('stops an interval, and a timer that starts itself again', async () => {
  let calls = 0;
  const poll = (): void => {
    calls++;
    setTimeout(poll, 1).unref();
  };
  poll();
  setInterval(() => calls++, 1).unref();
  await until(() => calls > 3, 'the timers to fire');
  clearOwnTimers();
  const before = calls;
  // Timers fire in the order of their deadlines.
  await pause(5);
  expect(calls).toBe(before);
});
