import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { TICK_MS } from '../../../src/base/brokers/watch-times.ts';
import { DelayMeter } from '../../../src/node/watch/delay-meter.ts';
import { RunningClock } from '../../../src/node/watch/running-clock.ts';
import type { Delay } from '../../../src/schema/commands/node-reports.ts';

const SLOW_MS = 250;
const fast = fc.double({ min: 0, max: SLOW_MS - 1, noNaN: true });
const slow = fc.double({ min: SLOW_MS + 1, max: 60_000, noNaN: true });

/** Runs probes of these lengths. Returns the delay just before and just after the end of each. */
function run(lengthsMs: readonly number[]): readonly { readonly during: Delay; readonly after: Delay }[] {
  const meter = new DelayMeter(SLOW_MS);
  let nowMs = 0;
  return lengthsMs.map((lengthMs) => {
    meter.noteStart(nowMs);
    nowMs += lengthMs;
    const during = meter.delay(nowMs);
    meter.noteSuccess(nowMs);
    const after = meter.delay(nowMs);
    nowMs += TICK_MS;
    return { during, after };
  });
}

test('counts the wait in whole milliseconds, and adds half of the pause before a slow probe', async () => {
  await fc.assert(
    fc.property(fc.array(fc.oneof(fast, slow)), (lengthsMs) => {
      run(lengthsMs).forEach(({ during, after }, index) => {
        const lengthMs = lengthsMs[index] ?? 0;
        const addedMs = index > 0 && lengthMs > SLOW_MS ? TICK_MS / 2 : 0;
        expect(Math.abs(during.waitingMs - lengthMs - addedMs)).toBeLessThan(0.51);
        expect([during.waitingMs, during.slowForMs, after.slowForMs].every(Number.isSafeInteger)).toBe(true);
        expect(after.waitingMs).toBe(0);
      });
    }),
  );
});

/** The wait that is reported at the end of a stall, which begins `afterMs` after a probe has succeeded. */
function reportedMs(pauseMs: number, afterMs: number, stallMs: number): number {
  const meter = new DelayMeter(SLOW_MS);
  meter.noteStart(0);
  meter.noteSuccess(0);
  meter.noteStart(pauseMs);
  return meter.delay(afterMs + stallMs).waitingMs;
}

test('measures a stall to within a tick, wherever it begins between two probes', () => {
  for (let afterMs = 0; afterMs <= 2 * TICK_MS; afterMs += 10)
    expect(Math.abs(reportedMs(2 * TICK_MS, afterMs, 2_500) - 2_500)).toBeLessThanOrEqual(TICK_MS);
});

test('adds only a tick after a long pause between two probes', () => {
  expect(reportedMs(5_000, 5_000, 2_500)).toBe(2_500 + TICK_MS);
});

test('a further attempt does not restart the wait, and a reset ends it', () => {
  const meter = new DelayMeter(SLOW_MS);
  meter.noteStart(100);
  meter.noteStart(900);
  expect(meter.delay(1_000)).toEqual({ waitingMs: 900, slowForMs: 0 });
  meter.reset();
  expect(meter.delay(2_000)).toEqual({ waitingMs: 0, slowForMs: 0 });
});

test('stalls of any length are no slowness if two fast probes lie between them', async () => {
  const stall = fc.tuple(slow, fc.array(fast, { minLength: 2 })).map(([first, rest]) => [first, ...rest]);
  await fc.assert(
    fc.property(fc.array(stall), (stalls) => {
      for (const { during, after } of run(stalls.flat())) expect([during.slowForMs, after.slowForMs]).toEqual([0, 0]);
    }),
  );
});

test('slowness grows as long as single fast probes lie between slow ones', async () => {
  const round = fc.tuple(fc.array(fast, { maxLength: 1 }), slow).map(([before, last]) => [...before, last]);
  await fc.assert(
    fc.property(slow, slow, fc.array(round), (first, second, rounds) => {
      const slowFor = run([first, second, ...rounds.flat()]).map(({ after }) => after.slowForMs);
      expect(slowFor[1]).toBeGreaterThan(SLOW_MS);
      expect(slowFor).toEqual(slowFor.toSorted((a, b) => a - b));
      expect(new Set(slowFor).size).toBe(2 + rounds.length);
    }),
  );
});

test('fast probes never make slowness grow, and four of them end it', async () => {
  const four = fc.array(fast, { minLength: 4, maxLength: 4 });
  await fc.assert(
    fc.property(fc.array(fc.oneof(fast, slow), { minLength: 1 }), four, (before, after) => {
      const last = run([...before, ...after]).slice(-5);
      const slowFor = last.map((probe) => probe.after.slowForMs);
      expect(slowFor).toEqual(slowFor.toSorted((a, b) => b - a));
      expect(slowFor.at(-1)).toBe(0);
    }),
  );
});

test('a pause of the process, however long, makes no probe slow', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: TICK_MS, max: 3_600_000 }), (pauseMs) => {
      let realMs = 5;
      const clock = new RunningClock(() => realMs);
      realMs += pauseMs;
      const beforeTick = clock.nowMs();
      expect(clock.tick()).toBe(pauseMs - TICK_MS);
      expect(clock.nowMs()).toBe(beforeTick);
      expect(beforeTick).toBeGreaterThanOrEqual(TICK_MS);
      expect(beforeTick).toBeLessThan(SLOW_MS);
    }),
  );
});
