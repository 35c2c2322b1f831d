/**
 * Parses Java's .properties syntax: comments with # or !, `key=value`, `key:value`, `key value`, continued lines,
 * escapes.
 */
import type { Place } from '../config-problem.ts';

export interface Property {
  readonly key: string;
  readonly value: string;
  readonly keyPlace: Place;
  readonly valuePlace: Place;
  /** It has `\u` without four hexadecimal digits, for which Java rejects the whole file. */
  readonly hasBadEscape?: boolean;
  /** Its last line, if that ends in a backslash and blanks. Such a line looks continued, but is not. */
  readonly cutOffLine?: number;
}

/** Blanks, a key up to the first blank or separator that is not escaped, and the separator. */
const KEY = /^[ \t\f]*((?:\\.?|[^ \t\f=:\\])*)[ \t\f]*[=:]?[ \t\f]*/s;

/** All properties in the order of the text, including duplicates. */
export function readProperties(text: string): readonly Property[] {
  const lines = text.split(/\r\n|\r|\n/);
  const properties: Property[] = [];
  for (let index = 0; index < lines.length; index++) {
    const first = lines[index] ?? '';
    const indent = leadingBlanks(first);
    if (/^([#!]|\\?$)/.test(first.slice(indent))) continue;
    const line = index + 1;
    let [logical, last] = ['', first];
    while (endsWithOpenBackslash(last)) {
      logical += last.slice(0, -1);
      index++;
      const next = lines[index] ?? '';
      last = next.slice(leadingBlanks(next));
    }
    logical += last;
    const [beforeValue = '', key = ''] = KEY.exec(logical) ?? [];
    properties.push({
      key: unescaped(key),
      value: unescaped(logical.slice(beforeValue.length)),
      keyPlace: { line, column: indent + 1 },
      valuePlace: { line, column: beforeValue.length + 1 },
      hasBadEscape: /\\u(?![0-9A-Fa-f]{4})/.test(logical.replaceAll('\\\\', '')),
      ...(looksContinued(logical) && { cutOffLine: index + 1 }),
    });
  }
  return properties;
}

/** A line that Java reads back as this key and value. */
export function propertyLine(key: string, value: string): string {
  const escaped = (text: string): string =>
    text
      .replace(/\\/g, '\\\\')
      .replace(/^ |[^ -~]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return `${escaped(key).replace(/[ =:#!]/g, '\\$&')}=${escaped(value)}\n`;
}

/** Trims like Java, which keeps no-break spaces. In Latin-1, one of them is the second half of UTF-8's `à`. */
export function trimLikeJava(text: string): string {
  return text.replace(/^[^!-\uffff]+|(?<=[!-\uffff])[^!-\uffff]+$/g, '');
}

function leadingBlanks(line: string): number {
  return /^[ \t\f]*/.exec(line)?.[0].length ?? 0;
}

function endsWithOpenBackslash(line: string): boolean {
  let start = line.length;
  while (line[start - 1] === '\\') start--;
  return (line.length - start) % 2 === 1;
}

function looksContinued(line: string): boolean {
  return endsWithOpenBackslash(line.trimEnd());
}

function unescaped(text: string): string {
  return text.replace(/\\(u[0-9A-Fa-f]{4}|.)/gs, (_whole, escaped: string) => {
    if (escaped.length === 5) return String.fromCharCode(Number.parseInt(escaped.slice(1), 16));
    return { n: '\n', r: '\r', t: '\t', f: '\f' }[escaped] ?? escaped;
  });
}
