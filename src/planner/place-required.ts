/** Makes the required moves of all partitions within the space of the brokers, and finds out what is missing. */
import type { Shortage } from './broker-space.ts';
import { type Draft, eachPartition, PARTITIONS_PER_STEP, type Steps } from './draft.ts';
import { makeRequiredMoves, undoMoves } from './required-moves.ts';

/** The lists contain indexes of the layout, in ascending order. These partitions do not change. */
export interface LeftOut {
  /** Partitions that need more brokers than there are. */
  readonly unplaced: readonly number[];
  /** Partitions for which there are enough brokers, but not enough space. */
  readonly unfit: readonly number[];
  /** The space that would make these fit. */
  readonly shortages: readonly Shortage[];
}

/** Fixes the partitions that it leaves out. */
export function* placeRequired(draft: Draft): Steps<LeftOut> {
  const { layout } = draft;
  const [changing, failed] = [[] as number[], [] as number[]];
  yield* eachPartition(layout, (index) => {
    if (draft.isFixed(index)) return;
    if (!makeRequiredMoves(draft, index, true)) failed.push(index);
    if (draft.isTouched(index)) changing.push(index);
  });
  const first = yield* leftOutOf(draft, failed);
  const leftOut = first.unfit.length === 0 ? first : yield* packAgain(draft, changing, first.unplaced);
  for (const index of [...leftOut.unplaced, ...leftOut.unfit]) draft.fix(index);
  return leftOut;
}

/**
 * Small replicas may have taken the only place for a large one, so this places the largest first. If not all fit that
 * way either, it places the smallest first, which leaves out few.
 */
function* packAgain(draft: Draft, changing: readonly number[], unplaced: readonly number[]): Steps<LeftOut> {
  const { layout } = draft;
  const smallestFirst = changing.toSorted((a, b) => layout.bytesOf(a) - layout.bytesOf(b));
  let failed: number[] = [];
  for (const order of [smallestFirst.toReversed(), smallestFirst]) {
    failed = [];
    yield* each(order, (index) => undoMoves(draft, index));
    yield* each(order, (index) => {
      if (!makeRequiredMoves(draft, index, true)) failed.push(index);
    });
    if (failed.length === unplaced.length) break;
  }
  return yield* leftOutOf(
    draft,
    failed.sort((a, b) => a - b),
  );
}

/** To learn what is missing, this places the partitions for a moment without regard to space. */
function* leftOutOf(draft: Draft, failed: readonly number[]): Steps<LeftOut> {
  const [unplaced, unfit] = [[] as number[], [] as number[]];
  yield* each(failed, (index) => void (makeRequiredMoves(draft, index, false) ? unfit : unplaced).push(index));
  const shortages = unfit.length === 0 ? [] : draft.shortages();
  yield* each(unfit, (index) => undoMoves(draft, index));
  return { unplaced, unfit, shortages };
}

function* each(indexes: readonly number[], visit: (index: number) => void): Steps {
  for (const [at, index] of indexes.entries()) {
    visit(index);
    if ((at + 1) % PARTITIONS_PER_STEP === 0) yield null;
  }
}
