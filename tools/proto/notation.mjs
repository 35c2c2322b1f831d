// What the functions of src/schema mean in a .proto file. Those that only call others need no entry.

/** @typedef {import('./interfaces.mjs').TypeInFile} TypeInFile */

/**
 * @typedef {object} Field
 * @property {string} name Of its property.
 * @property {number} number
 * @property {FieldType} type
 * @property {string} comment The one at its declaration.
 * @property {string | null} oneof
 * @property {readonly string[]} path The properties that lead from the message to its value.
 * @property {readonly TypeInFile[]} owners Types that have its property, beside those of the message.
 */

/**
 * `types` are the type arguments, and `constant` names the constant that holds it.
 * @typedef {{ types: readonly TypeInFile[], constant?: { name: string, comment: string } }} Named
 * @typedef {Named & { kind: 'message', fields: readonly Field[] }} MessageType
 * @typedef {Named & { kind: 'enum', values: Entries, zero: string }} EnumType
 * @typedef {{ kind: 'scalar', name: string, hint?: string } | MessageType | EnumType} ValueType
 * @typedef {{ kind: 'optional', inner: ValueType, none: unknown }} OptionalType
 * @typedef {ValueType | OptionalType | { kind: 'repeated', inner: ValueType }} FieldType
 */

/**
 * An expression, as far as it matters here. Parts are evaluated only when they are needed.
 * @typedef {ReadonlyMap<string, { value: () => Value, comment: string }>} Entries
 * @typedef {FieldType
 *   | { kind: 'fields', fields: readonly Field[] }
 *   | { kind: 'literal', value: unknown }
 *   | { kind: 'list', items: readonly (() => Value)[] }
 *   | { kind: 'object', entries: Entries }
 *   | { kind: 'function', call: Call }} Value
 * @typedef {(values: readonly (() => Value)[], types: readonly TypeInFile[]) => Value} Call
 */

/** @type {Readonly<Record<string, Call>>} */
export const NOTATION = {
  message: ([fields], types) => ({ kind: 'message', types, fields: fieldsOf(fields) }),
  joined: ([inner, fields], types) => ({
    kind: 'message',
    types,
    fields: [...declared('result', evaluated(inner), '').map(withoutProperty), ...fieldsOf(fields)],
  }),
  inline: ([fields], owners) => ({ kind: 'fields', fields: fieldsOf(fields).map((field) => ({ ...field, owners })) }),
  inlineOutcome: ([fields, failure]) => ({ kind: 'fields', fields: [...fieldsOf(fields), errorField(failure)] }),
  either: ([first, second]) =>
    oneof(
      [...declared('value', evaluated(first), ''), ...declared('failure', evaluated(second), '')].map(withoutProperty),
    ),
  oneofKind: ([cases], owners) => oneof(fieldsOf(cases).map((field) => ({ ...withoutProperty(field), owners }))),
  oneofProperty: ([cases], types) => ({ kind: 'message', types, fields: oneof(fieldsOf(cases), 'selector').fields }),
  wrapped: ([inner]) => {
    const type = typeOf(evaluated(inner));
    const name = type.kind === 'repeated' ? 'items' : 'value';
    return { kind: 'message', types: [], fields: [withoutProperty(field(name, 1, type, ''))] };
  },
  constant: () => ({ kind: 'fields', fields: [] }),
  repeated: ([inner]) => ({ kind: 'repeated', inner: valueTypeOf(evaluated(inner)) }),
  absentAs: ([none, inner]) => {
    const absent = evaluated(none);
    return { kind: 'optional', inner: valueTypeOf(evaluated(inner)), none: 'value' in absent ? absent.value : absent };
  },
  mapped: ([inner]) => evaluated(inner),
  integer: ([encoding]) => ({ kind: 'scalar', name: String(literalOf(encoding)) }),
  uuidCodec: () => ({ kind: 'scalar', name: 'bytes' }),
  valueCodec: ([codec]) => {
    const proto = evaluated(entriesOf(codec).get('proto')?.value);
    if (proto.kind !== 'object') return proto;
    return { kind: 'scalar', name: String(literalOf(proto.entries.get('kind')?.value)) };
  },
  enumOf: ([numbers, options], types) => {
    const unset = options === undefined ? undefined : entriesOf(options).get('unset');
    const zero = unset === undefined ? '' : `Read as ${String(literalOf(unset.value)).toUpperCase()}.`;
    return { kind: 'enum', types, values: entriesOf(numbers), zero };
  },
  stringEnum: ([names]) => {
    const list = evaluated(names);
    const quoted = list.kind === 'list' ? list.items.map((item) => `"${literalOf(item)}"`) : [];
    return { kind: 'scalar', name: 'string', hint: `One of ${quoted.join(', ')}.` };
  },
  enumOrAny: ([numbers], types) => ({
    kind: 'enum',
    types,
    values: entriesOf(numbers),
    zero: 'In a filter, it matches any value.',
  }),
  query: command,
  change: command,
  ofBroker: command,
};

/** @type {Call} */
function command([kind, body], types) {
  const part = (/** @type {string} */ key, /** @type {string} */ suffix, /** @type {number} */ index) => {
    /** @type {MessageType} */
    const message = {
      kind: 'message',
      types: types.slice(index, index + 1),
      constant: { name: `${literalOf(kind)}${suffix}`, comment: '' },
      fields: fieldsOf(entriesOf(body).get(key)?.value),
    };
    return /** @type {const} */ ([key, { value: () => message, comment: '' }]);
  };
  return { kind: 'object', entries: new Map([part('request', 'Request', 0), part('reply', 'Response', 1)]) };
}

/** @param {(() => Value) | undefined} object @returns {Field[]} */
function fieldsOf(object) {
  return [...entriesOf(object)].flatMap(([name, { value, comment }]) => declared(name, value(), comment));
}

/** The fields of one property. @param {string} name @param {Value} value @param {string} comment @returns {Field[]} */
function declared(name, value, comment) {
  if (value.kind === 'literal') return []; // localOnly
  if (value.kind === 'fields')
    return value.fields.map((each) => ({
      ...each,
      path: [name, ...each.path],
      oneof: each.oneof === '' ? name : each.oneof,
    }));
  if (value.kind !== 'list') throw new Error(`declare ${name} as [number, type]`);
  const number = Number(literalOf(value.items[0]));
  return number === 0 ? [] : [field(name, number, typeOf(evaluated(value.items[1])), comment)];
}

/** @param {string} name @param {number} number @param {FieldType} type @param {string} comment @returns {Field} */
function field(name, number, type, comment) {
  return { name, number, type, comment, oneof: null, path: [name], owners: [] };
}

/** @param {(() => Value) | undefined} number */
function errorField(number) {
  /** @type {FieldType} */
  const error = { kind: 'message', types: [], constant: { name: 'failed', comment: '' }, fields: [] };
  return withoutProperty(field('failure', Number(literalOf(number)), error, 'In place of the result.'));
}

/** For a field whose value is the surrounding object itself. @param {Field} each @returns {Field} */
function withoutProperty(each) {
  return { ...each, path: each.path.slice(1) };
}

/** Without a name, it gets that of its property. @param {readonly Field[]} fields */
function oneof(fields, name = '') {
  return /** @type {const} */ ({ kind: 'fields', fields: fields.map((each) => ({ ...each, oneof: name })) });
}

/** @param {(() => Value) | undefined} value */
function evaluated(value) {
  if (value === undefined) throw new Error('an argument or a property is missing');
  return value();
}

/** @param {(() => Value) | undefined} value */
export function literalOf(value) {
  const found = evaluated(value);
  if (found.kind !== 'literal') throw new Error(`expected a number or a string, but found: ${found.kind}`);
  return found.value;
}

/**
 * A codec that is spread into an object passes on its type.
 * @param {(() => Value) | undefined} value
 * @returns {Entries}
 */
export function entriesOf(value) {
  const found = evaluated(value);
  return found.kind === 'object' ? found.entries : new Map([['proto', { value: () => typeOf(found), comment: '' }]]);
}

/** @param {Value} value @returns {FieldType} */
function typeOf(value) {
  return value.kind === 'repeated' || value.kind === 'optional' ? value : valueTypeOf(value);
}

/** @param {Value} value @returns {ValueType} */
function valueTypeOf(value) {
  if (value.kind === 'scalar' || value.kind === 'message' || value.kind === 'enum') return value;
  throw new Error(`expected the type of a field, but found: ${value.kind}`);
}
