/** The old and the new values that a dry run shows. */
import { HIDDEN } from '../base/secret-configs.ts';
import { visibleText } from '../base/text/visible-text.ts';

export interface ValueChange {
  readonly name: string;
  /** null: it is not set. A secret is {@link HIDDEN}. */
  readonly before: string | number | null;
  readonly after: string | number | null;
}

/** Leaves out what stays the same. Secrets cannot be compared, so they count as changed. */
export function realChanges(changes: readonly ValueChange[]): readonly ValueChange[] {
  return changes.filter(({ before, after }) => before !== after || after === HIDDEN);
}

export function changeLines(changes: readonly ValueChange[]): readonly string[] {
  if (changes.length === 0) return ['Nothing would change.'];
  const textOf = (value: ValueChange['before']): string => (value === null ? '(not set)' : visibleText(`${value}`));
  return changes.map(({ name, before, after }) => `${name}: ${textOf(before)} -> ${textOf(after)}`);
}
