/** Sorts and lists values of the state in steps. */

import { LIGHT_ITEMS_PER_STEP, PAUSE, type Pausing } from '../base/collections/steps.ts';
import { type Failure, isFailure, succeeded } from '../base/error.ts';
import { RunMerge } from '../metadata/run-merge.ts';
import { type Items, type ReadContext, StepWork } from './query-steps.ts';
import { ResponseSizeBudget } from './response-size-budget.ts';

/** The number of values that are sorted at once. */
const RUN = 512;
/** The work to check a value, and to sort one. */
const MAX_SCANNED = 300;
const PLACE = 1_000;

/**
 * The values that `tryAdmit` accepts, sorted by key in code units. If `tryAdmit` returns a failure (there are too
 * many), this returns it.
 */
export function* valuesInOrder<V>(
  values: Iterable<V>,
  keyOf: (value: V) => string,
  tryAdmit: (value: V) => boolean | Failure,
  work: StepWork,
): Generator<null, readonly V[] | Failure, void> {
  const order = new RunMerge(keyOf);
  let run: V[] = [];
  for (const value of values) {
    if (work.spend(MAX_SCANNED)) yield null;
    const verdict = tryAdmit(value);
    if (typeof verdict === 'object') return verdict;
    if (verdict) run.push(value);
    if (run.length < RUN) continue;
    order.add(run);
    run = [];
  }
  order.add(run);
  const inOrder: V[] = [];
  for (let next = order.take(); next !== undefined; next = order.take()) {
    inOrder.push(next);
    if (work.spend(PLACE)) yield null;
  }
  return inOrder;
}

/** The same for a command that writes. No two values may have the same key. */
export function* sortedInSteps<V>(values: Iterable<V>, keyOf: (value: V) => string): Pausing<readonly V[]> {
  const work = new StepWork({ maxScanRowsPerStep: LIGHT_ITEMS_PER_STEP * PLACE });
  const sorting = valuesInOrder(values, keyOf, () => true, work);
  for (let step = sorting.next(); ; step = sorting.next()) {
    if (step.done === true) return succeeded(step.value);
    yield PAUSE;
  }
}

/** A response that consists of the wanted values of a table. */
export interface Listing<V, Item> {
  readonly values: Iterable<V>;
  readonly isWanted: (value: V) => boolean;
  /** The sort key. */
  readonly keyOf: (value: V) => string;
  /** The texts of a value that count towards the size of the response. */
  readonly textsOf: (value: V) => readonly string[];
  readonly itemOf: (value: V) => Item;
  /** The work to describe and send an item. */
  readonly cost: number;
}

export function* listed<V, Item>({ options }: ReadContext, listing: Listing<V, Item>): Items<Item> {
  const { values, isWanted, keyOf, textsOf, itemOf, cost } = listing;
  const budget = new ResponseSizeBudget(options.maxResponseBytes);
  const work = new StepWork(options);
  const tryAdmit = (value: V): boolean | Failure => isWanted(value) && (budget.reserveTexts(textsOf(value)) ?? true);
  const wanted = yield* valuesInOrder(values, keyOf, tryAdmit, work);
  if (isFailure(wanted)) return wanted;
  for (const value of wanted) {
    yield itemOf(value);
    if (work.spend(cost)) yield null;
  }
  return null;
}
