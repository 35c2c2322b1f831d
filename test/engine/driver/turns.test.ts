import { expect, test } from 'vitest';
import { Turns } from '../../../src/engine/driver/turns.ts';

/** Turns on a scheduler that the test runs by hand. Each turn runs the waiting callbacks. */
class Harness {
  readonly events: string[] = [];
  readonly #deferred: (() => void)[] = [];
  wakeAtMs: number | null = null;
  readonly turns: Turns = new Turns(
    {
      defer: (callback) => this.#deferred.push(callback),
      wakeAt: (atMs) => {
        this.wakeAtMs = atMs;
      },
    },
    () => {
      this.events.push('turn');
      this.turns.runCallbacks();
    },
    (error) => this.events.push(`error: ${error.message}`),
  );

  runDeferred(): void {
    while (this.#deferred.length > 0) this.#deferred.shift()?.();
  }
}

test('several requests share one turn', () => {
  const harness = new Harness();
  harness.turns.request();
  harness.turns.request();
  harness.runDeferred();
  expect(harness.events).toEqual(['turn']);
});

test('a callback that another callback adds waits for the next turn', () => {
  const harness = new Harness();
  const { turns, events } = harness;
  turns.addCallback(() => turns.addCallback(() => events.push('inner')));
  expect(events).toEqual([]);
  harness.runDeferred();
  expect(events).toEqual(['turn', 'turn', 'inner']);
});

test('an error in a turn goes to the error handler', () => {
  const harness = new Harness();
  harness.turns.addCallback(() => {
    throw new Error('bug');
  });
  harness.runDeferred();
  expect(harness.events).toEqual(['turn', 'error: bug']);
});

test('stopping cancels the timer and the scheduled turn, and later callbacks get their replacement', () => {
  const harness = new Harness();
  const { turns, events } = harness;
  turns.requestAt(10);
  turns.request();
  turns.stop();
  turns.guard(() => events.push('guarded'));
  turns.addCallback(
    () => events.push('callback'),
    () => events.push('replacement'),
  );
  expect(events).toEqual([]);
  harness.runDeferred();
  expect(events).toEqual(['replacement']);
  expect(harness.wakeAtMs).toBe(Number.POSITIVE_INFINITY);
});
