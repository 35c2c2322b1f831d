/** Delta debugging of a list: removes large runs first, then smaller ones, and at last single items. */

/** The position of the search. The next candidate is the list without [at, at + size). */
export interface Removal {
  readonly size: number;
  readonly at: number;
}

/**
 * Yields the list without one run, largest runs first. `resume` is the position for continuing with an accepted list,
 * so that no failed attempt is repeated.
 */
export function* removals<T>(
  items: readonly T[],
  from: Removal | null,
): Generator<{ readonly left: T[]; readonly resume: Removal }> {
  if (items.length === 0) return;
  let size = Math.min(from?.size ?? items.length, items.length);
  let at = from?.at ?? 0;
  for (;;) {
    for (; at < items.length; at += size) {
      yield { left: [...items.slice(0, at), ...items.slice(at + size)], resume: { size, at } };
    }
    if (size === 1) return;
    size = Math.ceil(size / 2);
    at = 0;
  }
}

/** Returns a list that `stillFails`, and from which no single item can be removed. The whole list must fail. */
export function minimize<T>(items: readonly T[], stillFails: (items: readonly T[]) => boolean): readonly T[] {
  let left = items;
  let from: Removal | null = null;
  for (let searching = true; searching;) {
    searching = false;
    for (const smaller of removals(left, from)) {
      if (!stillFails(smaller.left)) continue;
      left = smaller.left;
      from = smaller.resume;
      searching = true;
      break;
    }
  }
  return left;
}
