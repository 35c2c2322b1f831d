/** Builds parts of sentences for people. */

/** For example "1 replica" or "3 replicas". */
export function counted(count: number, what: string): string {
  return `${count} ${what}${count === 1 ? '' : 's'}`;
}

/** Turns a part of a sentence into a complete one. */
export function sentence(text: string): string {
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

/** For example "a, b and 3 more". */
export function firstNames(names: readonly string[], max: number): string {
  return names.slice(0, max).join(', ') + (names.length > max ? ` and ${names.length - max} more` : '');
}

/** One mistake, such as a wrong id, can cause thousands of problems. */
export const MAX_SHOWN_PROBLEMS = 50;

/** Lines for the first problems, and one that counts the others. `count`: of all problems, if not all are given. */
export function firstProblems(lines: readonly string[], count: number = lines.length): readonly string[] {
  if (count <= MAX_SHOWN_PROBLEMS) return lines;
  return [...lines.slice(0, MAX_SHOWN_PROBLEMS), `and ${counted(count - MAX_SHOWN_PROBLEMS, 'more problem')}`];
}
