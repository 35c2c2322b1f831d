/**
 * Work on the items of a large request, in steps. The work is a generator that yields after each step. Its caller
 * decides what happens in between, so pure code can use this too.
 */

/** A step without a result. For the controller, that is an empty batch. */
export const PAUSE: readonly never[] = [];

/** Work that pauses now and then, and has a result in the end. */
export type Pausing<T> = Generator<typeof PAUSE, T, void>;

/** For items that take a few microseconds each, such as a lookup or a copy. */
export const LIGHT_ITEMS_PER_STEP = 2_000;
/** For items that are checked or decided, which takes ten times as long. */
export const HEAVY_ITEMS_PER_STEP = 500;

export function* eachInSteps<T>(
  items: Iterable<T>,
  visit: (item: T, at: number) => void,
  perStep: number = LIGHT_ITEMS_PER_STEP,
): Pausing<void> {
  let at = 0;
  for (const item of items) {
    if (at > 0 && at % perStep === 0) yield PAUSE;
    visit(item, at++);
  }
}

export function* mapInSteps<T, U>(
  items: Iterable<T>,
  convert: (item: T, at: number) => U,
  perStep: number = LIGHT_ITEMS_PER_STEP,
): Pausing<U[]> {
  const converted: U[] = [];
  yield* eachInSteps(items, (item, at) => converted.push(convert(item, at)), perStep);
  return converted;
}

/** Takes all steps at once. */
export function withoutPauses<T>(work: Pausing<T>): T {
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
  }
}

/** Takes the first step at once, and each further one when `defer` calls back. */
export function runInSteps<T>(work: Pausing<T>, defer: (step: () => void) => void, done: (result: T) => void): void {
  const step = work.next();
  if (step.done === true) done(step.value);
  else defer(() => runInSteps(work, defer, done));
}
