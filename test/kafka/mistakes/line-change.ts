import { type FileName, fileText } from '../real/production/manual-files.ts';

/** A change of one line in a file of the manual. The lines still have their placeholders. */
export interface LineChange {
  readonly file: FileName;
  /** null: the line is new. */
  readonly before: string | null;
  /** null: the line is dropped. */
  readonly after: string | null;
}

/** The text of a file of the manual after these changes. */
export function changedText(name: FileName, changes: readonly LineChange[]): string {
  let lines = fileText(name).trimEnd().split('\n');
  for (const { before, after } of changes.filter(({ file }) => file === name)) {
    if (before !== null && !lines.includes(before)) throw new Error(`${name} has no line ${before}`);
    const added = after === null ? [] : [after];
    lines = before === null ? [...lines, ...added] : lines.flatMap((line) => (line === before ? added : line));
  }
  return `${lines.join('\n')}\n`;
}

export function changeText({ before, after }: LineChange): string {
  return after ?? `without ${before}`;
}
