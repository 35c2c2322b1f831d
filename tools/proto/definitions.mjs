// Turns declared messages into the definitions of a .proto file: names them, nests them, and finds their comments.
import { declarationOf, propertiesNamed } from './interfaces.mjs';
import { literalOf } from './notation.mjs';

/** @typedef {import('./interfaces.mjs').TypeInFile} TypeInFile */
/** @typedef {import('./notation.mjs').Field} Field */

/**
 * @typedef {object} Member A field, or a value of an enum.
 * @property {string} name
 * @property {number} number
 * @property {string} comment
 * @property {string} [property] Its name in TypeScript.
 * @property {string} [type] The full name.
 * @property {string} [label] `optional` or `repeated`.
 * @property {string} [oneof]
 */

/**
 * The name of a nested one is `Outer.Inner`.
 * @typedef {{ kind: 'message' | 'enum', name: string, comment: string, members: Member[] }} Definition
 */

/**
 * @typedef {object} Names What differs from the names that would be derived.
 * @property {Readonly<Record<string, string>>} types By the derived name.
 * @property {Readonly<Record<string, Readonly<Record<number, Partial<Member>>>>>} members By message or enum, and
 * number.
 * @property {Readonly<Record<string, readonly number[]>>} [reserved] The numbers of removed fields.
 */

export class Definitions {
  /** Each comes after those that it uses. @type {Map<string, Definition>} */
  all = new Map();
  /** The name of the definition for each interface. @type {Map<string, string>} */
  ofInterface = new Map();
  #sources;
  #names;
  #imported;

  /**
   * @param {import('./source-files.mjs').SourceFiles} sources
   * @param {Names} names
   * @param {ReadonlySet<string>} imported What other files define.
   */
  constructor(sources, names, imported) {
    this.#sources = sources;
    this.#names = names;
    this.#imported = imported;
  }

  /**
   * Adds a message or an enum, with all that it uses. `outer` are the types of the property that holds it.
   * @param {string} name @param {import('./notation.mjs').MessageType | import('./notation.mjs').EnumType} type
   * @param {readonly TypeInFile[]} outer
   */
  add(name, type, outer = []) {
    if (this.#imported.has(name)) return;
    const types = [...type.types, ...outer];
    const members =
      type.kind === 'enum' ? this.#valuesOf(name, type) : type.fields.map((field) => this.#member(name, field, types));
    const comment = type.constant?.comment || this.#interfaceOf(type)?.comment || '';
    const interfaceName = this.#interfaceOf(type)?.name;
    if (interfaceName !== undefined) this.ofInterface.set(interfaceName, name);
    const definition = { kind: type.kind, name, comment, members: members.toSorted((a, b) => a.number - b.number) };
    const earlier = this.all.get(name);
    this.all.set(name, earlier === undefined ? definition : merged(earlier, definition));
  }

  /** @param {string} name @param {Member} member */
  addMember(name, member) {
    const definition = this.get(name);
    if (definition.members.some(({ number }) => number === member.number))
      throw new Error(`${name} cannot have the field ${member.number}, which its ${member.name} uses`);
    this.all.set(name, merged(definition, { ...definition, members: [member] }));
  }

  /** @param {string} name */
  reservedIn(name) {
    return this.#names.reserved?.[name] ?? [];
  }

  /** @param {string} name */
  get(name) {
    const definition = this.all.get(name);
    if (definition === undefined) throw new Error(`${name} is not defined`);
    return definition;
  }

  /** @param {string} message @param {Field} field @param {readonly TypeInFile[]} ofMessage @returns {Member} */
  #member(message, field, ofMessage) {
    const { number } = field;
    let comment = '';
    let types = ofMessage;
    for (const name of field.path) {
      const properties = propertiesNamed(this.#sources, [...field.owners, ...types], name);
      comment = properties.find((each) => each.comment !== '')?.comment ?? '';
      types = properties.map(({ type }) => type);
    }
    const value = 'inner' in field.type ? field.type.inner : field.type;
    const isError = value.kind === 'message' && value.constant?.name === 'failed' && field.type.kind !== 'repeated';
    const released = this.#names.members[message]?.[number];
    const name = released?.name ?? (isError ? 'error' : snakeCase(field.name));
    const type = released?.type ?? this.#typeName(message, name, field.type);
    // Some enums were released as plain numbers.
    const isNumber = value.kind === 'enum' && !/^[A-Z]/.test(type);
    if (value.kind !== 'scalar' && !isNumber) this.add(type, value, [...types, ...field.owners]);
    const hint = isNumber ? numbersOf(value) : value.kind === 'scalar' ? value.hint : '';
    const own = withAbsence(field.comment || (field.oneof ? '' : comment), field.type);
    const ofError = isError && field.type.kind === 'optional' ? 'Left out: it has succeeded.' : '';
    // A message can be absent without a label, and an enum is 0 then.
    const hasLabel = field.type.kind === 'repeated' || (field.type.kind === 'optional' && value.kind === 'scalar');
    return {
      name,
      number,
      type,
      label: hasLabel ? field.type.kind : '',
      oneof: snakeCase(field.oneof ?? ''),
      property: field.name,
      comment: [own || ofError, hint].join(' ').trim(),
      ...released,
    };
  }

  /**
   * A message or an enum is named after its interface, or else after its constant. Otherwise it is nested, and named
   * after its field.
   * @param {string} message @param {string} field @param {import('./notation.mjs').FieldType} type
   */
  #typeName(message, field, type) {
    const value = 'inner' in type ? type.inner : type;
    if (value.kind === 'scalar') return value.name;
    const isOfCommand = /(Request|Response)$/.test(value.constant?.name ?? '');
    const own = (isOfCommand ? null : this.#interfaceOf(value)?.name) ?? value.constant?.name;
    if (own !== undefined) return this.#names.types[pascalCase(own)] ?? pascalCase(own);
    const nested = pascalCase(type.kind === 'repeated' ? singular(field) : field);
    return `${message.split('.')[0]}.${nested}`;
  }

  /** @param {import('./notation.mjs').Named} type */
  #interfaceOf({ types: [first] }) {
    return first === undefined ? null : declarationOf(this.#sources, first);
  }

  /** @param {string} name @param {import('./notation.mjs').EnumType} type @returns {Member[]} */
  #valuesOf(name, { values, zero }) {
    const own = [...values].map(([key, { value, comment }]) => ({ key, number: Number(literalOf(value)), comment }));
    if (!own.some(({ number }) => number === 0)) own.push({ key: 'UNSPECIFIED', number: 0, comment: zero });
    const prefix = snakeCase(name.slice(name.lastIndexOf('.') + 1));
    return own.map(({ key, number, comment }) => ({
      name: `${prefix}_${key.replaceAll('-', '_')}`.toUpperCase(),
      number,
      comment,
      ...this.#names.members[name]?.[number],
    }));
  }
}

/**
 * Two declarations may share a name. Each then has some members of the whole.
 * @param {Definition} first
 * @param {Definition} second
 * @returns {Definition}
 */
function merged(first, second) {
  const members = new Map(first.members.map((member) => [member.number, member]));
  for (const member of second.members) {
    const earlier = members.get(member.number) ?? member;
    if (earlier.name !== member.name || earlier.type !== member.type || earlier.label !== member.label)
      throw new Error(`two declarations are called ${first.name}, and differ in number ${member.number}: rename one`);
    members.set(member.number, { ...earlier, comment: earlier.comment || member.comment });
  }
  const inOrder = [...members.values()].sort((a, b) => a.number - b.number);
  return { ...first, comment: first.comment || second.comment, members: inOrder };
}

/** @param {import('./notation.mjs').EnumType} type */
function numbersOf({ values }) {
  return `${[...values].map(([name, { value }]) => `${literalOf(value)}: ${name}`).join('; ')}.`;
}

/**
 * Where a property is −1, its field is left out.
 * @param {string} comment
 * @param {import('./notation.mjs').FieldType} type
 */
function withAbsence(comment, type) {
  return type.kind === 'optional' && type.none === -1 ? comment.replace(/[−-]1\b/g, 'null') : comment;
}

/** @param {string} name */
export function snakeCase(name) {
  return name.replace(/\B[A-Z]/g, '_$&').toLowerCase();
}

/** @param {string} name */
function pascalCase(name) {
  return name.replace(/(?:^|_)(\w)/g, (_, letter) => letter.toUpperCase());
}

/** @param {string} name */
function singular(name) {
  return name.replace(/ies$/, 'y').replace(/s$/, '');
}
