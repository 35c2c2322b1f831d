/**
 * Lets a large message be read or written in steps, by the same coders as a small one. When a step is complete, an
 * array throws {@link PAUSED} before its next element. Each array and struct on the way out keeps its place here. The
 * next step calls the coder of the message again, and each takes its place back on the way in.
 */
import { PAUSE, type Pausing } from '../../../base/collections/steps.ts';

/** Each takes a microsecond or two. */
const ELEMENTS_PER_STEP = 4_000;

export const PAUSED: Error = new Error('a step is complete');

/** Where an array or a struct was left. */
export interface Place<T> {
  /** The index of its element or field. */
  readonly at: number;
  readonly value: T;
}

export class Pauses {
  /** The number of open parts that cannot be continued, such as tagged fields. */
  unbroken = 0;
  #elementsLeft = ELEMENTS_PER_STEP;
  /** The innermost first. */
  readonly #places: Place<unknown>[] = [];

  /** An element that was begun in the last step is being continued. */
  get isContinuing(): boolean {
    return this.#places.length > 0;
  }

  beforeElement(): void {
    if (--this.#elementsLeft >= 0 || this.unbroken > 0) return;
    this.#elementsLeft = ELEMENTS_PER_STEP;
    throw PAUSED;
  }

  keep<T>(at: number, value: T): void {
    this.#places.push({ at, value });
  }

  /** undefined: the array or struct is new. */
  takePlace<T>(): Place<T> | undefined {
    return this.#places.pop() as Place<T> | undefined;
  }
}

/** Calls `step` until it ends without a pause. */
export function* untilUnpaused<T>(step: () => T): Pausing<T> {
  for (;;) {
    try {
      return step();
    } catch (thrown) {
      if (thrown !== PAUSED) throw thrown;
    }
    yield PAUSE;
  }
}
