/**
 * Keeps noise from moving anything. Write rates differ in every measurement, and so do the moves that they allow. So in
 * a busy cluster, a plan that has no other reason to change anything must gain clearly.
 */
import type { Draft, Steps } from './draft.ts';
import type { Gauge } from './gauge.ts';

/** The brokers must have differed by more than this part of their share in some load, … */
const MIN_SPREAD = 0.15;
/** … and that difference must fall by this part of their share. */
const MIN_GAIN = 0.1;
/** An error of this part in the weight of a partition must not be the reason for its move. */
const NOISE_MARGIN = 0.1;

/**
 * If it has to gain, the work first runs on trial, with a margin against noise, and is undone unless one of the gauges
 * shows the gain. It then runs without a margin, so that the next trial finds nothing.
 */
export function* runIfWorthwhile(draft: Draft, gauges: readonly Gauge[], work: (margin: number) => Steps): Steps {
  if (draft.isBusy && draft.edits === 0) {
    const before = gauges.map(({ spread }) => spread);
    if (before.every((was) => was <= MIN_SPREAD)) return;
    yield* work(NOISE_MARGIN);
    const hasGained = before.some((was, at) => was > MIN_SPREAD && was - (gauges[at] as Gauge).spread >= MIN_GAIN);
    if (!hasGained) return yield* draft.reset();
  }
  yield* work(0);
}
