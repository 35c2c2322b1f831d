/** Runs before each quick test file, in a process that has run others. */
import { afterAll, expect, vi } from 'vitest';
import { reuseKeys } from '../net/tls/test-keys.ts';
import { clearOwnTimers, hasTimerOf } from './own-timers.ts';

// A timer of an earlier file would fire during this one. It may then start itself again on a fake clock, without end.
clearOwnTimers();
reuseKeys();

const timerFunctions = (): readonly unknown[] => [setTimeout, setInterval, setImmediate];
const before = timerFunctions();

afterAll(() => {
  // vitest does this after each file. A spy on a fake timer function then puts the fake back.
  vi.restoreAllMocks();
  expect(timerFunctions(), 'this file leaves fake timers behind').toEqual(before);
  // Once it is cleared, it would never run the checks of later files.
  expect(hasTimerOf('src/server/runtime/loop/shared-tick.ts'), 'this file leaves the shared tick running').toBe(false);
});
