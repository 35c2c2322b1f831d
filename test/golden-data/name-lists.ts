/** Lists of names by subject, and their text in the golden data: one line `subject: name name …` for each subject. */

/** Names contain no spaces. */
export type NameLists = ReadonlyMap<string, readonly string[]>;

export function formatLists(lists: NameLists): string {
  const lines = [...lists].map(([subject, names]) => [`${subject}:`, ...[...new Set(names)].sort()].join(' '));
  return `${lines.sort().join('\n')}\n`;
}

export function parseLists(text: string): NameLists {
  const lines = [...text.matchAll(/^(.+?):((?: .*)?)$/gm)];
  return new Map(lines.map(([, subject = '', names = '']) => [subject, names.split(' ').slice(1)]));
}

/** The subjects and names of `released` that `present` lacks. */
export function missingNames(
  released: NameLists,
  present: NameLists,
  includes = (names: readonly string[], name: string): boolean => names.includes(name),
): string[] {
  return [...released].flatMap(([subject, wanted]) => {
    const names = present.get(subject);
    if (names === undefined) return subject;
    return wanted.flatMap((name) => (includes(names, name) ? [] : `${subject}: ${name}`));
  });
}
