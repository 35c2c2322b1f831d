/** Shrinks a failing history by removing steps. Each attempt takes a whole run, so the caller sees every success. */
import { type Removal, removals } from '../../sim/shrink/list-removal.ts';

/** Yields ever shorter histories that still fail. */
export async function* shrink<History extends { readonly steps: readonly unknown[] }>(
  history: History,
  stillFails: (candidate: History) => Promise<boolean>,
): AsyncGenerator<History> {
  let steps: readonly unknown[] = history.steps;
  let from: Removal | null = null;
  for (let isSearching = true; isSearching;) {
    isSearching = false;
    for (const { left, resume } of removals(steps, from)) {
      if (left.length === 0 || !(await stillFails({ ...history, steps: left }))) continue;
      steps = left;
      from = resume;
      isSearching = true;
      yield { ...history, steps };
      break;
    }
  }
}
