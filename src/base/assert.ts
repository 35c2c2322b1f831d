/**
 * Assertions: for bugs in this program, never for bad input. A failed assertion stops the node,
 * because going on with broken state could lose committed data. Code that only serves a client changes no such state,
 * so there it ends that client's connection (`net/budget/containment.ts`).
 */

/** A broken invariant of this program. Catch it only to report it and stop that work, never to continue. */
export class InvariantError extends Error {
  override readonly name = 'InvariantError';
}

/**
 * Throws {@link InvariantError} unless `condition` holds. Cite the invariant in `message`, as in "standby invariant 1:
 * …".
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new InvariantError(message);
}

/** A failed assertion. Behind an `if`, it builds its message only when it fails: use it on the path of a commit. */
export function broken(message: string): never {
  throw new InvariantError(message);
}

/**
 * Ends a `switch` over a tagged union: the compiler rejects a missing case, and an unknown value throws at run time.
 */
export function assertNever(value: never): never {
  throw new InvariantError(`unhandled case: ${JSON.stringify(value)}`);
}

/** Returns the value, or throws if it is missing. For lookups whose absence would be a bug. */
export function must<T>(value: T | undefined | null, message: string): T {
  if (value === undefined || value === null) throw new InvariantError(message);
  return value;
}
