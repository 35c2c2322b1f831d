/**
 * The items that occur more than once, in the order of their second occurrence. A request must not name an item twice.
 */
export function repeatedIn<T>(items: Iterable<T>): ReadonlySet<T> {
  const seen = new Set<T>();
  const repeated = new Set<T>();
  for (const item of items) (seen.has(item) ? repeated : seen).add(item);
  return repeated;
}
