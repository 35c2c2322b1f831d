// Parses a source file into the parts that the rules look at.
import { dirname, join } from 'node:path';
import { parseSync, Visitor } from 'vite';

/** @typedef {import('vite').ESTree.Node} Node */
/** @typedef {{ readonly text: string, readonly start: number }} Span A piece of a file, and its offset in the file. */
/** @typedef {Span & { readonly values: readonly string[] }} Import `values`: what it loads, without types; `*`: all. */
/**
 * @typedef {object} Source
 * @property {string} file The path from the root of the repository.
 * @property {string} text
 * @property {string} code The text with spaces in place of comments and of the content of strings. Offsets stay.
 * @property {readonly Span[]} identifiers
 * @property {readonly Span[]} strings String literals, the fixed parts of templates, and JSX text.
 * @property {readonly Span[]} comments
 * @property {readonly Span[]} testNames The first argument of `test`, `it` and `describe`.
 * @property {readonly Import[]} imports Imports and re-exports. Their text is the specifier.
 */

const TEST_FUNCTIONS = new Set(['test', 'it', 'describe']);

/** @param {string} file @param {string} text @returns {Source} */
export function parseSource(file, text) {
  const parsed = parseSync(file, text);
  if (parsed.errors.length > 0) throw new Error(`cannot parse ${file}: ${parsed.errors[0]?.message}`);
  /** @type {Record<'identifiers' | 'strings' | 'testNames', Span[]>} */
  const { identifiers, strings, testNames } = { identifiers: [], strings: [], testNames: [] };
  /** @type {Import[]} */
  const imports = [];
  /** @param {number} start @param {number} end @returns {Span} */
  const span = (start, end) => ({ text: text.slice(start, end), start });
  /** @param {{ name: string, start: number }} node */
  const addIdentifier = ({ name, start }) => void identifiers.push({ text: name, start });
  /** @param {Node & { source: Node | null }} node */
  const addImport = (node) => {
    const { source } = node;
    if (source?.type === 'Literal') imports.push({ ...span(source.start + 1, source.end - 1), values: valuesOf(node) });
  };
  new Visitor({
    Identifier: addIdentifier,
    PrivateIdentifier: addIdentifier,
    JSXIdentifier: addIdentifier,
    Literal: (node) => {
      if (typeof node.value === 'string') strings.push(span(node.start + 1, node.end - 1));
    },
    TemplateElement: (node) => {
      const start = text.indexOf(node.value.raw, node.start);
      strings.push(span(start, start + node.value.raw.length));
    },
    JSXText: (node) => void strings.push(span(node.start, node.end)),
    CallExpression: ({ callee, arguments: [name] }) => {
      const isText = name?.type === 'TemplateLiteral' || (name?.type === 'Literal' && typeof name.value === 'string');
      if (isText && TEST_FUNCTIONS.has(rootName(callee))) testNames.push(span(name.start + 1, name.end - 1));
    },
    ImportDeclaration: addImport,
    ExportNamedDeclaration: addImport,
    ExportAllDeclaration: addImport,
    ImportExpression: addImport,
    TSImportType: addImport,
  }).visit(parsed.program);
  const comments = parsed.comments.map(({ start, end }) => span(start, end));
  const code = blankOut(text, [...comments, ...strings]);
  return { file, text, code, identifiers, strings, comments, testNames, imports };
}

/**
 * One line of tidy's output.
 *
 * @param {Pick<Source, 'file' | 'text'>} source
 * @param {number} offset
 * @param {string} message
 */
export function finding({ file, text }, offset, message) {
  return `${file}:${text.slice(0, offset).split('\n').length}: ${message}`;
}

/**
 * A finding for each match of `pattern` in the code, outside of comments and strings.
 *
 * @param {Source} source
 * @param {RegExp} pattern Must have the flag `g`.
 * @param {(match: string) => string} message
 */
export function findInCode(source, pattern, message) {
  return [...source.code.matchAll(pattern)].map((match) => finding(source, match.index, message(match[0])));
}

/**
 * The file that an import names, from the root of the repository, or else the name of the module.
 *
 * @param {Pick<Source, 'file'>} source
 * @param {string} specifier
 */
export function importedPath({ file }, specifier) {
  return specifier.startsWith('.') ? join(dirname(file), specifier) : specifier;
}

/** @param {string} file @param {readonly string[]} paths Folders or files. */
export function isInside(file, paths) {
  return paths.some((path) => file === path || file.startsWith(`${path}/`));
}

/** `test` for `test.each(cases)`. @param {Node} node @returns {string} */
function rootName(node) {
  if (node.type === 'MemberExpression') return rootName(node.object);
  if (node.type === 'CallExpression') return rootName(node.callee);
  return node.type === 'Identifier' ? node.name : '';
}

/** @param {string} text @param {readonly Span[]} spans They must not overlap. */
function blankOut(text, spans) {
  let result = '';
  for (const span of [...spans].sort((a, b) => a.start - b.start))
    result += text.slice(result.length, span.start) + span.text.replace(/[^\n]+/g, (line) => ' '.repeat(line.length));
  return result + text.slice(result.length);
}

/** @param {Node} node An import or a re-export. @returns {string[]} */
function valuesOf(node) {
  if (node.type === 'TSImportType') return [];
  if (node.type !== 'ImportDeclaration') return ['*'];
  if (node.importKind === 'type') return [];
  return node.specifiers.flatMap((each) => {
    if (each.type !== 'ImportSpecifier') return ['*'];
    if (each.importKind === 'type') return [];
    return [each.imported.type === 'Identifier' ? each.imported.name : each.imported.value];
  });
}
