/** Orders texts by their code units, which gives the same order everywhere. Locales do not. */

export function compareText(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** The entries in ascending order of key. */
export function sortedByKey<Entry extends readonly [string, unknown]>(entries: Iterable<Entry>): Entry[] {
  return [...entries].sort(([a], [b]) => compareText(a, b));
}
