/** "Did you mean": the known name that a mistyped one most resembles. */

/** More edits are no typing mistake, however long the name is. */
const MAX_EDITS = 16;

/** The closest of `names`, or null when none is within `max` edits. */
export function closestName(
  typed: string,
  names: Iterable<string>,
  max: number = Math.min(MAX_EDITS, Math.max(1, Math.floor(typed.length / 3))),
): string | null {
  const wanted = typed.toLowerCase();
  let best: string | null = null;
  let bestDistance = max + 1;
  for (const name of names) {
    const distance = editDistance(wanted, name.toLowerCase(), bestDistance);
    if (distance < bestDistance) {
      best = name;
      bestDistance = distance;
    }
  }
  return best;
}

/** ` (did you mean x?)`, or nothing. */
export function didYouMean(typed: string, names: Iterable<string>): string {
  const name = closestName(typed, names);
  return name === null ? '' : ` (did you mean ${name}?)`;
}

/**
 * The number of insertions, deletions, substitutions and swaps of neighbours between two texts, at most `limit`.
 *
 * This is Ukkonen's method, whose work grows with the edits and not with the product of the lengths. After each round,
 * `reached[limit + shift]` is the longest start of `a` that so many edits turn into the start of `b` that is longer by
 * `shift`.
 */
function editDistance(a: string, b: string, limit: number): number {
  const goal = b.length - a.length;
  if (Math.abs(goal) >= limit) return limit;
  const reached = new Array<number>(2 * limit + 1).fill(-1);
  for (let edits = 0; edits < limit; edits++) {
    // A shift that is further from the goal cannot get there within the limit.
    const spare = limit - 1 - edits;
    const [first, last] = [Math.max(-edits, -a.length, goal - spare), Math.min(edits, b.length, goal + spare)];
    let inserted = reached[limit + first - 1] ?? -1;
    for (let shift = first; shift <= last; shift++) {
      const from = reached[limit + shift] ?? -1;
      const isSwap = from >= 0 && a[from] === b[from + shift + 1] && a[from + 1] === b[from + shift];
      const end = Math.min(a.length, b.length - shift);
      const deleted = (reached[limit + shift + 1] ?? -1) + 1;
      let at = Math.min(end, Math.max(from + (isSwap ? 2 : 1), inserted, deleted));
      while (at < end && a.charCodeAt(at) === b.charCodeAt(at + shift)) at++;
      inserted = from;
      reached[limit + shift] = at;
    }
    if (reached[limit + goal] === a.length) return edits;
  }
  return limit;
}
