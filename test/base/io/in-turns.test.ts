import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { inTurns } from '../../../src/base/io/in-turns.ts';

/** Each step takes at least a millisecond. */
function* busy(steps: number, onStep: () => void): Generator<void, void> {
  for (let step = 0; step < steps; step++) {
    if (step > 0) yield;
    for (const endMs = performance.now() + 1; performance.now() < endMs;);
    onStep();
  }
}

/** The largest number of steps that ran between two turns of other work. */
async function maxStepsInTurn(run: (onStep: () => void) => Promise<unknown>): Promise<number> {
  let [steps, max, hasEnded] = [0, 0, false];
  const running = run(() => {
    max = Math.max(max, ++steps);
  }).finally(() => {
    hasEnded = true;
  });
  for (; !hasEnded; steps = 0) await nextTurn();
  await running;
  return max;
}

test('many pieces of work at once share the time of a turn', async () => {
  const max = await maxStepsInTurn((onStep) =>
    Promise.all(Array.from({ length: 50 }, (_, n) => inTurns(busy(1 + (n % 5), onStep)))),
  );
  expect(max).toBeLessThanOrEqual(4);
});

test('short pieces of work one after the other share the time of a turn', async () => {
  const max = await maxStepsInTurn(async (onStep) => {
    for (let n = 0; n < 50; n++) await inTurns(busy(1, onStep));
  });
  expect(max).toBeLessThanOrEqual(4);
});

test('no work waits for the end of other work', async () => {
  let isOver = false;
  const endless = inTurns(
    (function* (): Generator<void, string> {
      while (!isOver) yield;
      return 'first';
    })(),
  );
  await inTurns(
    busy(5, () => {
      isOver = true;
    }),
  );
  expect(await endless).toBe('first');
});

test('work that fails rejects its caller and does not block the next', async () => {
  const failing = inTurns(
    busy(1, () => {
      throw new Error('broken');
    }),
  );
  let steps = 0;
  const next = inTurns(busy(7, () => steps++));
  await expect(failing).rejects.toThrow('broken');
  await next;
  expect(steps).toBe(7);
});
