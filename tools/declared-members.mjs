// Reads the members of a class, an interface or an object of constants, with the comment above each.
import { readFileSync } from 'node:fs';

/**
 * @typedef {object} Member
 * @property {string} name
 * @property {readonly string[] | null} parameters null: not a method.
 * @property {string} comment On one line; '': there is no comment.
 */

/**
 * @param {string} file A declaration file, or a source whose members are on lines of their own.
 * @param {string} type
 * @returns {Member[]}
 */
export function membersOf(file, type) {
  const text = readFileSync(file, 'utf8');
  const begin = new RegExp(`^export (?:declare )?(?:class|interface|const) ${type}\\b.*\\{$`, 'm').exec(text);
  if (begin === null) throw new Error(`${file} has no ${type}`);
  const body = text.slice(begin.index + begin[0].length + 1, text.indexOf('\n}', begin.index));
  const indent = /^ */.exec(body)?.[0] ?? '';
  const member = new RegExp(
    `^${indent}(?:/\\*\\*([\\s\\S]*?)\\*/\\s*)?((?:(?:readonly|static|get|private) )*)(\\w+)(?:<.*?>(?=\\())?(\\(?)`,
    'gm',
  );
  return [...body.matchAll(member)].flatMap((match) => {
    const [whole, comment = '', words = '', name = '', opening] = match;
    if (name === 'constructor' || words.includes('private')) return [];
    const isMethod = opening === '(' && !words.includes('get');
    const parameters = isMethod ? parameterNames(body.slice(match.index + whole.length)) : null;
    return [{ name, parameters, comment: onOneLine(comment) }];
  });
}

/** The names of parameters, without types. @param {string} list The text after the opening parenthesis. */
function parameterNames(list) {
  let depth = 0;
  let flat = '';
  for (const character of list) {
    if (')]}>'.includes(character) && --depth < 0) break;
    if (depth === 0) flat += character;
    if ('([{<'.includes(character)) depth++;
  }
  return [...flat.matchAll(/(?:^|,\s*)(\{\}|\w+\??):/g)].map(([, name = '']) => (name === '{}' ? 'options' : name));
}

/** @param {string} comment */
function onOneLine(comment) {
  return comment
    .replace(/^\s*\* ?/gm, '')
    .replace(/\{@link (?:\w+\.)?(\w+)\}/g, '`$1`')
    .replace(/\s+/g, ' ')
    .trim();
}
