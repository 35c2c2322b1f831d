// Checks the words of file names, identifiers, messages, comments, test names and pages.
import { finding, isInside } from './source.mjs';
import { ALLOWED_NAMES, BANNED_EVERYWHERE, BANNED_FOR_OPERATORS, BANNED_IN_NAMES } from './words.mjs';

/** @typedef {import('./source.mjs').Source} Source */
/** @typedef {import('./source.mjs').Span} Span */
/** @typedef {ReturnType<typeof compile>} Matcher */

/** These files list the banned words. */
const EXEMPT = ['tools/tidy/words.mjs', 'test/tools/tidy/wording.test.ts'];
const IN_PROSE = compile(BANNED_EVERYWHERE);
const IN_NAMES = compile([...BANNED_EVERYWHERE, ...BANNED_IN_NAMES]);
const FOR_OPERATORS = compile(BANNED_FOR_OPERATORS);

const PRODUCT = ['src', 'console/src'];
const MANUAL = ['docs', 'README.md'];
/** Code blocks, headings, comments, inline code and the targets of links. Releases link to headings, so those stay. */
const NOT_PROSE = /^ *```[\s\S]*?^ *```|^ {4}.*|^##+ .*|<!--.*?-->|`[^`\n]+`|\]\([^)\n]*\)/gm;
/** A place in the manual, as a message names it. */
const PLACE_IN_MANUAL = /\.md(?:#[\w-]+|, "[^"]+")/g;

/**
 * A string without a space is a key or a path, which may be stored somewhere, so it is not checked. @param {Source}
 * source
 */
export function bannedWords(source) {
  const messages = source.strings.filter(({ text }) => text.includes(' '));
  // One finding for each name is enough.
  const names = new Map(source.identifiers.toReversed().map((span) => [span.text, span]));
  return [
    ...findWords(source, [...names.values()].reverse(), IN_NAMES),
    ...findWords(source, [...messages, ...source.comments], IN_PROSE),
  ];
}

/** @param {string} file */
export function bannedWordsInFileName(file) {
  return findWords({ file, text: '' }, [{ text: file.slice(file.lastIndexOf('/') + 1), start: 0 }], IN_NAMES);
}

/** Code in backticks is not checked. @param {string} file @param {string} text Markdown. */
export function bannedWordsInPage(file, text) {
  const prose = text.replace(/`[^`\n]+`/g, (code) => ' '.repeat(code.length));
  return findWords({ file, text }, [{ text: prose, start: 0 }], IN_PROSE);
}

/** @param {Source} source */
export function houseWordsInMessages(source) {
  if (!isInside(source.file, PRODUCT)) return [];
  const messages = source.strings
    .filter(({ text }) => text.includes(' '))
    .map(({ text, start }) => ({ text: blankOut(text, PLACE_IN_MANUAL), start }));
  return findWords(source, messages, FOR_OPERATORS);
}

/** @param {string} file @param {string} text Markdown. */
export function houseWordsInManual(file, text) {
  if (!isInside(file, MANUAL)) return [];
  return findWords({ file, text }, [{ text: blankOut(text, NOT_PROSE), start: 0 }], FOR_OPERATORS);
}

/** @param {Source} source */
export function decisionNumbers(source) {
  return source.comments.flatMap(({ text, start }) =>
    [...text.matchAll(/(?<![\w+-])D[1-9]\d?\b/g)].map((match) =>
      finding(source, start + match.index, `state the fact instead of citing decision ${match[0]}`),
    ),
  );
}

/** Finds names of the pattern "subject: case: result". @param {Source} source */
export function fragmentedTestNames(source) {
  return source.testNames
    .filter(({ text }) => text.replace(/\$\{.*?\}/g, '').split(': ').length > 2)
    .map(({ text, start }) => finding(source, start, `write the test's name as one sentence: ${text}`));
}

/** Offsets and lines stay where they are. @param {string} text @param {RegExp} pattern */
function blankOut(text, pattern) {
  return text.replace(pattern, (match) => match.replace(/[^\n]/g, ' '));
}

/** @param {Pick<Source, 'file' | 'text'>} source @param {readonly Span[]} spans @param {Matcher} matcher */
function findWords(source, spans, { pattern, suspect, replacements }) {
  if (EXEMPT.includes(source.file)) return [];
  const allowed = ALLOWED_NAMES.filter(({ paths }) => paths === undefined || isInside(source.file, paths));
  return spans.flatMap(({ text, start }) => {
    // Few texts get past this test, which takes a fraction of the time.
    if (!suspect.test(text)) return [];
    const rest = allowed.reduce((rest, { name }) => rest.replaceAll(name, ' '.repeat(name.length)), text);
    // Words of camelCase, snake_case and kebab-case count like words of a sentence. Lines stay where they are.
    const words = rest.replace(/(?<=[a-z\d])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|_/g, ' ');
    return [...words.matchAll(pattern)].map((match) => {
      const replacement = replacements[match.findLastIndex((group) => group !== undefined) - 1];
      const line = words.slice(0, match.index).split('\n').length - 1;
      const offset = text.split('\n', line).reduce((sum, { length }) => sum + length + 1, start);
      const where = /\s/.test(text) ? '' : ` in ${text}`;
      return finding(source, offset, `instead of "${match[0].toLowerCase()}"${where}, write: ${replacement}`);
    });
  });
}

/**
 * `pattern` has a group for each entry. `suspect` matches every text that may contain one, also inside a name.
 * @param {import('./words.mjs').WordList} list
 */
function compile(list) {
  return {
    pattern: new RegExp(`\\b(?:${list.map(([words]) => `(${words})`).join('|')})\\b`, 'gi'),
    suspect: new RegExp(
      list.map(([words]) => words.replace(/\^|\(\?!.*?\)/g, '').replaceAll(' ', '.?')).join('|'),
      'i',
    ),
    replacements: list.map(([, replacement]) => replacement),
  };
}
