/** Reads the replacement of a mapping rule. */
import type { Pattern } from './parse-pattern.ts';
import { unusable } from './pattern-text.ts';

/** Texts, and the numbers of groups. */
export type Replacement = readonly (string | number)[];

/** Throws INVALID_ARGUMENT if Kafka fails for each subject that the pattern matches. */
export function parseReplacement(written: string, { groupCount, groupNames }: Pattern): Replacement {
  const tokens = escapeMissingGroups(written, groupCount).matchAll(/\\(.)|\$\{(\w+)\}|\$(\d+)|./gs);
  return [...tokens].flatMap(([token, escaped, name, digits]): Replacement => {
    if (digits !== undefined) return groupAndDigits(digits, groupCount);
    if (token === '$' || token === '\\') throw unusable(`Java rejects a lone ${token} in the replacement`);
    if (name === undefined) return [escaped ?? token];
    const group = groupNames.get(name);
    if (group === undefined) throw unusable(`no group has the name ${name}`);
    return [group];
  });
}

/** The number ends before the first digit that would make it too large. */
function groupAndDigits(digits: string, groupCount: number): Replacement {
  let length = 0;
  while (length < digits.length && Number(digits.slice(0, length + 1)) <= groupCount) length++;
  if (length === 0) throw unusable(`the pattern has no group ${digits.charAt(0)}`);
  return [Number(digits.slice(0, length)), digits.slice(length)];
}

/**
 * If the pattern has groups, Kafka puts a backslash before each reference to a group that it lacks. It takes the places
 * from the text as written, so each backslash after the first lands too early. That decides names, and so is kept.
 */
function escapeMissingGroups(written: string, groupCount: number): string {
  if (groupCount === 0) return written;
  let escaped = written;
  for (const { 0: reference, index } of written.matchAll(/\$[1-9]\d*/g)) {
    if (Number(reference.slice(1)) >= 2 ** 31) throw unusable(`the number in ${reference} is too large`);
    if (Number(reference.charAt(1)) > groupCount) escaped = `${escaped.slice(0, index)}\\${escaped.slice(index)}`;
  }
  return escaped;
}
