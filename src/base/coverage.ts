/**
 * Marks in rare branches show that these were reached. Tests of whole systems count them, because a branch that no test
 * reaches is dead code or a gap in the tests. In production nobody listens and a mark costs one comparison. So use
 * marks only in rare branches, never on a hot path.
 */
type Listener = (mark: string) => void;

let listener: Listener | null = null;

/** Marks the place. The name is unique and says what happened. */
export function sometimes(mark: string): void {
  if (listener !== null) listener(mark);
}

/** Sends all further marks to `next` instead of the previous listener. null removes the listener. */
export function listenToMarks(next: Listener | null): void {
  listener = next;
}
