/**
 * Runs long work in steps, so that the other work of the process, which may be a controller, runs in between.
 *
 * Invariants:
 * 1. All such work together gets `TURN_MS` and one further step in each turn of the event loop, however much waits.
 * 2. Pieces of work take turns, so none waits for the end of another.
 * 3. While nothing else waits and the turn has time left, work begins at once.
 */
import { setImmediate } from 'node:timers';

const TURN_MS = 2;

/** Takes one step. Returns true when the work has ended. */
type Step = () => boolean;

const waiting: Step[] = [];
/** When the time of this turn ends. It is null until work has run in it. */
let endMs: number | null = null;

export function inTurns<Result>(steps: Generator<unknown, Result, void>): Promise<Result> {
  const { promise, resolve, reject } = Promise.withResolvers<Result>();
  const step: Step = () => {
    try {
      const next = steps.next();
      if (next.done === true) resolve(next.value);
      return next.done === true;
    } catch (thrown) {
      reject(thrown);
      return true;
    }
  };
  if (waiting.push(step) === 1 && (endMs === null || performance.now() < endMs)) workOn(step);
  return promise;
}

/** `step` is the first that waits. Only one piece of work ends in a turn, because its caller then goes on. */
function workOn(step: Step): void {
  if (endMs === null) {
    endMs = performance.now() + TURN_MS;
    setImmediate(beginTurn);
  }
  let hasEnded = step();
  while (!hasEnded && performance.now() < endMs) hasEnded = step();
  waiting.shift();
  if (!hasEnded) waiting.push(step);
}

function beginTurn(): void {
  endMs = null;
  if (waiting[0] !== undefined) workOn(waiting[0]);
}
