// Parses files of TypeScript, and finds the declaration that a name refers to, also through imports.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { parse } from '@babel/parser';

/** @typedef {import('@babel/types').Node} Node */

/**
 * @typedef {object} Declaration A constant, function, interface or type at the top of a file.
 * @property {string} file
 * @property {string} name
 * @property {Node} node
 * @property {string} comment
 */

export class SourceFiles {
  /** @type {Map<string, readonly import('@babel/types').Statement[]>} */
  #statements = new Map();
  #read;

  /** @param {(file: string) => string} read */
  constructor(read = (file) => readFileSync(file, 'utf8')) {
    this.#read = read;
  }

  /** @param {string} file @param {string} name @returns {Declaration | null} */
  find(file, name) {
    for (const statement of this.#statementsOf(file)) {
      const own = statement.type === 'ExportNamedDeclaration' ? statement.declaration : statement;
      const node = declaredIn(own).find((each) => 'id' in each && nameOf(each.id) === name);
      if (node !== undefined) return { file, name, node, comment: commentOf(statement) };
      const imported = this.#importedBy(statement, file, name);
      if (imported !== null) return imported;
    }
    return null;
  }

  /** @param {Node} statement @param {string} file @param {string} name @returns {Declaration | null} */
  #importedBy(statement, file, name) {
    if (!('source' in statement) || statement.source?.type !== 'StringLiteral') return null;
    if (!statement.source.value.startsWith('.')) return null;
    const source = join(dirname(file), statement.source.value);
    if (statement.type === 'ExportAllDeclaration') return this.find(source, name);
    for (const each of ('specifiers' in statement && statement.specifiers) || []) {
      if (each.type === 'ImportSpecifier' && each.local.name === name) return this.find(source, nameOf(each.imported));
      if (each.type === 'ExportSpecifier' && nameOf(each.exported) === name)
        return this.find(source, nameOf(each.local));
    }
    return null;
  }

  /** @param {string} file */
  #statementsOf(file) {
    const known = this.#statements.get(file);
    if (known !== undefined) return known;
    const { body } = parse(this.#read(file), { sourceType: 'module', plugins: ['typescript'] }).program;
    this.#statements.set(file, body);
    return body;
  }
}

/** An overloaded function counts by its implementation. @param {Node | null | undefined} node @returns {Node[]} */
function declaredIn(node) {
  if (node === null || node === undefined || node.type === 'TSDeclareFunction') return [];
  return node.type === 'VariableDeclaration' ? node.declarations : [node];
}

/** The text of an identifier or of a key; '': it is something else. @param {Node | null | undefined} node */
export function nameOf(node) {
  if (node?.type === 'Identifier') return node.name;
  return node?.type === 'StringLiteral' ? node.value : '';
}

/** The doc comment just above a node, with a line for each item of a list; '': none. @param {Node} node */
export function commentOf(node) {
  const last = node.leadingComments?.at(-1);
  if (last?.type !== 'CommentBlock' || (last.loc?.end.line ?? 0) + 1 < (node.loc?.start.line ?? 0)) return '';
  return last.value
    .replace(/^\s*\* ?/gm, '')
    .replace(/\s+(?!- )/g, ' ')
    .trim();
}
