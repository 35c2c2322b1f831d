/**
 * Computes positions along the line of the log. The end of the leader's log is at the right, and each step to the left
 * is ten times as far behind. So a lag of one record is as visible as one of a million. Pure.
 */

/** Minimum length of the line. Otherwise a lag of one record would look serious. */
const MIN_SPAN = 1_000;

/** How many records the line shows: a power of ten that no lag exceeds. */
export function spanOf(lags: readonly number[]): number {
  const max = Math.max(MIN_SPAN, ...lags);
  return 10 ** Math.ceil(Math.log10(max));
}

/** From 0 (left end) to 1 (not behind). */
export function placeOf(lag: number, span: number): number {
  return 1 - Math.log1p(Math.min(Math.max(0, lag), span)) / Math.log1p(span);
}

/** The lags printed below the line, largest first. */
export function stepsOf(span: number): readonly number[] {
  const steps: number[] = [];
  for (let lag = span; lag >= 1; lag /= 10) steps.push(lag);
  return steps;
}

/**
 * Assigns labels to rows so that none covers another. `width` is the width of a label, on the scale of `places`. The
 * first row is the lowest.
 */
export function rowsOf(places: readonly number[], width: number): readonly number[] {
  const rows: number[][] = [];
  return places.map((place) => {
    const isFree = (taken: readonly number[]): boolean => taken.every((other) => Math.abs(other - place) >= width);
    const found = rows.findIndex(isFree);
    const row = found < 0 ? rows.length : found;
    rows[row] = [...(rows[row] ?? []), place];
    return row;
  });
}
