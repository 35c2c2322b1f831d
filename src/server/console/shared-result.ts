/** Shares one response between the requests of all open pages. */
import type { ConsoleNode } from './console-node.ts';

/**
 * Returns a function that calls `ask` at most once until `freshMs` after its response. If `history` is given, a role
 * change discards the response too, because it may come from the old leader.
 */
export function shared<T>(freshMs: number, ask: () => Promise<T>, history?: ConsoleNode['history']): () => Promise<T> {
  let last: { readonly response: Promise<T>; staleAtMs: number } | null = null;
  history?.watch(() => {
    last = null;
  });
  return () => {
    if (last !== null && performance.now() < last.staleAtMs) return last.response;
    const next = { response: ask(), staleAtMs: Number.POSITIVE_INFINITY };
    const onSettled = (): void => {
      next.staleAtMs = performance.now() + freshMs;
    };
    next.response.then(onSettled, onSettled);
    last = next;
    return next.response;
  };
}
