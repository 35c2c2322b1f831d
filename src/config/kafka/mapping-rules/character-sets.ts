/** Reads the parts of Java's regular expressions that match one character: literals, classes and properties. */
import { type PatternText, unusable } from './pattern-text.ts';

export type CharacterSet = (code: number) => boolean;

const SHORTHANDS: ReadonlyMap<string, string> = new Map([
  ['d', '0-9'],
  ['w', '\\w'],
  ['s', ' \\t-\\r'],
  ['h', ' \\t\\xa0\\u1680\\u180e\\u2000-\\u200a\\u202f\\u205f\\u3000'],
  ['v', '\\n-\\r\\x85\\u2028\\u2029'],
]);
const POSIX_CLASSES: ReadonlyMap<string, string> = new Map([
  ['Lower', 'a-z'],
  ['Upper', 'A-Z'],
  ['Alpha', 'a-zA-Z'],
  ['Digit', '0-9'],
  ['Alnum', 'a-zA-Z0-9'],
  ['XDigit', '0-9a-fA-F'],
  ['Punct', '!-/:-@\\[-`{-~'],
  ['Graph', '!-~'],
  ['Print', ' -~'],
  ['Blank', ' \\t'],
  ['Space', ' \\t-\\r'],
  ['Cntrl', '\\0-\\x1f\\x7f'],
  ['ASCII', '\\0-\\x7f'],
]);
const CATEGORY = /^(?:Is|gc=|general_category=)?(L[ultmo]?|M[nce]?|N[dlo]?|P[cdseifo]?|S[mcko]?|Z[slp]?|C[cf])$/;

/** Takes a class in brackets, a class such as `\d`, or a single character. */
export function takeSet(text: PatternText, ignoresCase: boolean): CharacterSet {
  const named = takeClass(text, ignoresCase);
  if (named !== null) return named;
  const code = text.takeCharacter();
  return range(code, code, ignoresCase);
}

/** Java's `(?i)` applies only to ASCII letters. Any other character is returned as it is. */
export function otherCase(code: number): number {
  const lower = code | 0x20;
  return lower >= 0x61 && lower <= 0x7a ? code ^ 0x20 : code;
}

function range(first: number, last: number, ignoresCase: boolean): CharacterSet {
  const has: CharacterSet = (code) => code >= first && code <= last;
  return ignoresCase ? (code) => has(code) || has(otherCase(code)) : has;
}

function takeClass(text: PatternText, ignoresCase: boolean): CharacterSet | null {
  if (text.take(/^\[/) !== null) return takeBrackets(text, ignoresCase);
  const [, shorthand, property, long, short] = text.take(/^\\(?:([dwshvDWSHV])|([pP])(?:\{([^}]*)\}|(\w)))/) ?? [];
  const letter = shorthand ?? property;
  if (letter === undefined) return null;
  const members = SHORTHANDS.get(letter.toLowerCase()) ?? propertyMembers(long ?? short ?? '', ignoresCase);
  const pattern = new RegExp(`[${letter === letter.toUpperCase() ? '^' : ''}${members}]`, 'u');
  return (code) => pattern.test(String.fromCodePoint(code));
}

function propertyMembers(name: string, ignoresCase: boolean): string {
  const posix = POSIX_CLASSES.get(ignoresCase && (name === 'Lower' || name === 'Upper') ? 'Alpha' : name);
  if (posix !== undefined) return posix;
  const category = CATEGORY.exec(name)?.[1];
  if (category === undefined) throw unusable(`\\p{${name}} is not supported`);
  return ignoresCase && /^L[ult]$/.test(category) ? '\\p{LC}' : `\\p{${category}}`;
}

/** The opening bracket has been taken. */
function takeBrackets(text: PatternText, ignoresCase: boolean): CharacterSet {
  const isNegated = text.take(/^\^/) !== null;
  const operands = [takeUnion(text, ignoresCase)];
  while (text.take(/^&&/) !== null) {
    if (text.continuesWith(/^[\]&]/)) throw unusable('&& needs a class on both sides');
    operands.push(takeUnion(text, ignoresCase));
  }
  text.take(/^\]/);
  return (code) => operands.every((has) => has(code)) !== isNegated;
}

/** A closing bracket in the first place is an ordinary character. */
function takeUnion(text: PatternText, ignoresCase: boolean): CharacterSet {
  if (text.continuesWith(/^&&/)) throw unusable('&& needs a class on both sides');
  const members: CharacterSet[] = [];
  do {
    const isNested = text.continuesWith(/^\[/);
    members.push(takeMember(text, ignoresCase));
    if (isNested && text.continuesWith(/^&(?!&)/)) throw unusable('a single & after an inner class needs a backslash');
  } while (!text.continuesWith(/^(?:\]|&&)/));
  return (code) => members.some((has) => has(code));
}

function takeMember(text: PatternText, ignoresCase: boolean): CharacterSet {
  if (text.continuesWith(/^\\v-/)) throw unusable('\\v before a hyphen is not supported');
  const named = takeClass(text, ignoresCase);
  if (named !== null) return named;
  const first = text.takeCharacter();
  const last = text.take(/^-(?![[\]])/) === null ? first : text.takeCharacter();
  if (last < first) throw unusable('a range of characters ends before it begins');
  return range(first, last, ignoresCase);
}
