import { expect, test } from 'vitest';
import { FlushWatch } from '../../../src/engine/driver/disk-health.ts';

test('has no deadline while no flush is pending', () => {
  const watch = new FlushWatch(300);
  watch.asked(10, true);
  expect(watch.deadlineMs).toBe(Number.POSITIVE_INFINITY);
});

test('measures a stalled flush from its start, even if more flushes are requested', () => {
  const watch = new FlushWatch(300);
  watch.asked(10, false);
  watch.asked(200, false);
  expect(watch.deadlineMs).toBe(310);
});

test('restarts the deadline on progress, and clears it when nothing is pending', () => {
  const watch = new FlushWatch(300);
  watch.asked(10, false);
  watch.progressed(100, false);
  expect(watch.deadlineMs).toBe(400);
  watch.progressed(120, true);
  expect(watch.deadlineMs).toBe(Number.POSITIVE_INFINITY);
});
