/** Writes YAML with js-yaml, which is three times as fast at that as the library that reads users' files. */
import { DEFAULT_SCALAR_STYLE_RULES, dump, SCALAR_STYLE, type ScalarLayout } from 'js-yaml';
import { visibleText } from '../base/text/visible-text.ts';

/** The library needs about a kilobyte for each value of a document. */
const VALUES_AT_ONCE = 5_000;
const STYLES = [quoteEscapes, ...Object.values(DEFAULT_SCALAR_STYLE_RULES)];

/**
 * Quotes strings that YAML 1.1 would read as another type, such as a topic named `on` (boolean) or `2026-01-01` (date).
 */
export function yamlText(data: unknown): string {
  // Anchors of two pieces would have the same names.
  return visibleText(dump(data, { noRefs: true, quoteStyle: 'double', lineWidth: -1, scalarStyleRules: STYLES }), '\n');
}

/** An escape keeps its value only in double quotes. A block of lines could end the document, and not only its piece. */
function quoteEscapes(layout: ScalarLayout): void {
  if (visibleText(layout.node.value) !== layout.node.value) layout.style = SCALAR_STYLE.DOUBLE_QUOTED;
}

/** A document of any size, a few whole lines at a time. */
export function* yamlPieces(data: unknown): Generator<string, void> {
  if (!isLong(data)) yield yamlText(data);
  else if (Array.isArray(data)) yield* itemPieces(data);
  else
    for (const [key, value] of Object.entries(data)) {
      if (isLong(value)) {
        yield yamlText({ [key]: null }).replace(/ null\n$/, '\n');
        for (const piece of yamlPieces(value)) yield indented(piece);
      } else if (value !== undefined) yield yamlText({ [key]: value });
    }
}

function* itemPieces(items: readonly unknown[]): Generator<string, void> {
  let [short, values]: [unknown[], number] = [[], 0];
  for (const item of items) {
    const count = countValues(item);
    if (values + count > VALUES_AT_ONCE && short.length > 0) {
      yield yamlText(short);
      [short, values] = [[], 0];
    }
    if (count > VALUES_AT_ONCE)
      yield* yamlPieces(item).map((piece, at) => (at === 0 ? `-${indented(piece).slice(1)}` : indented(piece)));
    else {
      short.push(item);
      values += count;
    }
  }
  if (short.length > 0) yield yamlText(short);
}

function indented(lines: string): string {
  return lines.replace(/^(?=.)/gm, '  ');
}

function isLong(data: unknown): data is object {
  return countValues(data) > VALUES_AT_ONCE;
}

/** It stops counting beyond the limit. */
function countValues(data: unknown): number {
  if (typeof data !== 'object' || data === null) return 1;
  let count = 1;
  for (const value of Array.isArray(data) ? data : Object.values(data)) {
    count += countValues(value);
    if (count > VALUES_AT_ONCE) break;
  }
  return count;
}
