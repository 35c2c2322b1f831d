// Writes definitions as the text of a .proto file, and puts their comments into its terms.
import { snakeCase } from './definitions.mjs';

/** @typedef {import('./definitions.mjs').Definition} Definition */
/** @typedef {import('./definitions.mjs').Member} Member */

const WIDTH = 120;

export class Printer {
  #definitions;

  /** @param {import('./definitions.mjs').Definitions} definitions */
  constructor(definitions) {
    this.#definitions = definitions;
  }

  /** With those that are nested in it. @param {Definition} definition @param {string} indent @returns {string} */
  definition(definition, indent = '') {
    const { kind, name, members } = definition;
    const inner = `${indent}  `;
    const blocks = [this.#members(definition, inner)];
    for (const nested of this.#nestedIn(name)) blocks.push(this.definition(nested, inner));
    const body = members.length === 0 ? '' : `\n${blocks.join('\n')}${indent}`;
    const comment = this.comment(definition.comment, definition, indent);
    return `${comment}${indent}${kind} ${name.slice(name.indexOf('.') + 1)} {${body}}\n`;
  }

  /** @param {string} text @param {Definition} about @param {string} indent */
  comment(text, { members }, indent) {
    const fieldOf = (/** @type {string} */ property) =>
      members.find((each) => each.property === property)?.name ??
      (property === 'failure' ? 'error' : snakeCase(property));
    const inTerms = text
      .replace(/^The reply to \{@link \w+\}\. ?/, '')
      .replace(/\{@link (\w+)(\.\w+)?\}/g, (_, type, property = '') => {
        return `${this.#definitions.ofInterface.get(type) ?? type}${snakeCase(property)}`;
      })
      .replace(/`([a-z][a-zA-Z]*)`/g, (_, property) => `\`${fieldOf(property)}\``)
      .replace(/\b(Default )?null\b/g, 'left out')
      .replace(/(^|\. )left out/g, '$1Left out')
      .replaceAll('−', '-');
    const lines = inTerms.match(new RegExp(`\\S.{0,${WIDTH - indent.length - 4}}(?=\\s|$)`, 'g')) ?? [];
    return lines.map((line) => `${indent}// ${line}\n`).join('');
  }

  /** Outer ones first. @param {string} name */
  #nestedIn(name) {
    const { all } = this.#definitions;
    /** @type {Set<Definition>} */
    const found = new Set(all.has(name) ? [/** @type {Definition} */ (all.get(name))] : []);
    for (const { members } of found)
      for (const used of members.map(({ type = '' }) => all.get(type)))
        if (used?.name.startsWith(`${name}.`)) found.add(used);
    for (const each of all.values()) if (each.name.startsWith(`${name}.`)) found.add(each);
    return [...found].slice(1);
  }

  /** @param {Definition} definition @param {string} indent */
  #members(definition, indent) {
    const { members } = definition;
    const lines = members.map((member) => {
      if (!member.oneof) return this.#member(member, definition, indent);
      const cases = members.filter(({ oneof }) => oneof === member.oneof);
      const inner = cases.map((each) => this.#member(each, definition, `${indent}  `));
      return cases[0] === member ? `${indent}oneof ${member.oneof} {\n${inner.join('')}${indent}}\n` : '';
    });
    const reserved = this.#definitions.reservedIn(definition.name);
    if (reserved.length > 0) lines.push(`${indent}reserved ${reserved.join(', ')};\n`);
    return lines.join('');
  }

  /** @param {Member} member @param {Definition} owner @param {string} indent */
  #member({ name, number, comment, type = '', label = '' }, owner, indent) {
    const outer = `${owner.name.split('.')[0]}.`;
    const words = [label, type.startsWith(outer) ? type.slice(outer.length) : type, name].filter(Boolean);
    return `${this.comment(comment, owner, indent)}${indent}${words.join(' ')} = ${number};\n`;
  }
}
