/**
 * Builds the functions that read and write a struct in one version from its description (`schema.ts`). They are built
 * once, so no description is needed when a message is read or written.
 */
import { broken } from '../../../base/assert.ts';
import { arrayCoder, type Coder, nullableCoder, scalarCoder } from './coder.ts';
import { PAUSED } from './pauses.ts';
import { attributesOf, type FieldSchema, type Nested, type ScalarName, type Schema } from './schema.ts';
import { FieldError, LimitReached } from './wire-error.ts';

interface Field {
  readonly name: string;
  readonly coder: Coder;
  /** Whether the field exists in this version. */
  readonly present: boolean;
  readonly tag: number | null;
  readonly default: unknown;
  isDefault(value: unknown): boolean;
}
type Values = Record<string, unknown>;

const MADE = new WeakMap<Schema, Map<number, Coder>>();

/**
 * The coder of `schema` in `version`. From version `flexibleFrom` on, lengths are compact and there are tagged fields.
 */
export function coderOf(schema: Schema, version: number, flexibleFrom: number): Coder {
  const made = MADE.get(schema) ?? new Map<number, Coder>();
  MADE.set(schema, made);
  const coder = made.get(version) ?? structCoder(schema, version, version >= flexibleFrom);
  made.set(version, coder);
  return coder;
}

/** The coder for the elements of an array of structs. `path` names the arrays from the outside in. */
export function elementCoder(schema: Schema, path: readonly string[], version: number, flexibleFrom: number): Coder {
  const element = path.reduce((outer, name) => {
    const { nested } = partsOf(outer[name] ?? '');
    return nested !== null && isArray(nested) ? nested[0] : broken(`${name} is not an array of structs`);
  }, schema);
  return coderOf(element, version, flexibleFrom);
}

function structCoder(schema: Schema, version: number, flexible: boolean): Coder {
  const fields = Object.entries(schema).map(([name, field]) => fieldOf(name, field, version, flexible));
  const present = fields.filter((field) => field.present);
  const plain = present.filter(({ tag }) => tag === null);
  const tagged = present.filter(({ tag }) => tag !== null);
  const defaults: Values = Object.fromEntries(fields.map((field) => [field.name, field.default]));
  return {
    read: structReader(defaults, plain, flexible ? tagged : null),
    write: structWriter(plain, flexible ? tagged : null),
    minBytes: plain.reduce((sum, { coder }) => sum + coder.minBytes, flexible ? 1 : 0),
    zero: defaults,
    isZero: (value) => present.every((field) => field.isDefault((value as Values)[field.name])),
  };
}

function structReader(defaults: Values, plain: readonly Field[], tagged: readonly Field[] | null): Coder['read'] {
  const byTag = new Map(tagged?.map((field) => [field.tag, field]));
  return (reader) => {
    const { pauses } = reader;
    const place = pauses?.takePlace<Values>();
    const values: Values = place?.value ?? { ...defaults };
    let name = '';
    let at = place?.at ?? 0;
    try {
      for (; at < plain.length; at++) {
        const field = plain[at] as Field;
        name = field.name;
        values[name] = field.coder.read(reader);
      }
      if (tagged === null) return values;
      name = 'tagged fields';
      for (let left = reader.uvarint(); left > 0; left--) {
        reader.countElement(true);
        const field = byTag.get(reader.uvarint());
        const size = reader.uvarint();
        const end = reader.position + size;
        if (field === undefined || size > reader.left) {
          reader.skip(size);
          continue;
        }
        name = field.name;
        if (pauses !== null) pauses.unbroken++;
        values[name] = field.coder.read(reader);
        if (pauses !== null) pauses.unbroken--;
        if (reader.position !== end) reader.fail(`a tagged field does not match its declared size of ${size} bytes`);
        name = 'tagged fields';
      }
      return values;
    } catch (thrown) {
      if (thrown === PAUSED) pauses?.keep(at, values);
      if (thrown instanceof LimitReached) {
        if (thrown.beginning !== undefined) values[name] = thrown.beginning;
        thrown.beginning = values;
      }
      throw thrown instanceof FieldError ? thrown.within(name) : thrown;
    }
  };
}

/** A value that is bytes has been encoded already. */
function structWriter(plain: readonly Field[], tagged: readonly Field[] | null): Coder['write'] {
  const inOrder = tagged?.toSorted((a, b) => (a.tag ?? 0) - (b.tag ?? 0));
  return (writer, value) => {
    if (value instanceof Uint8Array) {
      writer.data(value);
      return;
    }
    const { pauses } = writer;
    const values = value as Values;
    let name = '';
    let at = pauses?.takePlace()?.at ?? 0;
    try {
      for (; at < plain.length; at++) {
        const field = plain[at] as Field;
        name = field.name;
        const given = values[name];
        field.coder.write(writer, given === undefined ? field.default : given);
      }
      if (inOrder === undefined) return;
      const given = inOrder.length === 0 ? inOrder : inOrder.filter((field) => !field.isDefault(values[field.name]));
      writer.uvarint(given.length);
      for (const field of given) {
        name = field.name;
        writer.uvarint(field.tag ?? 0);
        const start = writer.begin();
        if (pauses !== null) pauses.unbroken++;
        field.coder.write(writer, values[name]);
        if (pauses !== null) pauses.unbroken--;
        writer.end(start);
      }
    } catch (thrown) {
      if (thrown === PAUSED) pauses?.keep(at, null);
      throw thrown instanceof FieldError ? thrown.within(name) : thrown;
    }
  };
}

function fieldOf(name: string, field: FieldSchema, version: number, flexible: boolean): Field {
  const { text, nested } = partsOf(field);
  const attributes = attributesOf(text);
  const { nullable } = attributes;
  let coder: Coder;
  if (nested === null) {
    coder = attributes.array
      ? arrayCoder(scalarCoder(attributes.type as ScalarName, flexible, false), flexible, nullable)
      : scalarCoder(attributes.type as ScalarName, flexible, nullable);
  } else if (isArray(nested)) {
    coder = arrayCoder(structCoder(nested[0], version, flexible), flexible, nullable);
  } else {
    const struct = structCoder(nested, version, flexible);
    coder = nullable ? nullableCoder(struct) : struct;
  }
  const own = attributes.default !== null && attributes.default !== '[]';
  const given: unknown = own ? JSON.parse(attributes.default) : coder.zero;
  return {
    name,
    coder,
    present: version >= attributes.from && version <= attributes.to,
    tag: attributes.tag,
    default: given,
    isDefault: (value) => value === undefined || value === given || (!own && value !== null && coder.isZero(value)),
  };
}

function partsOf(field: FieldSchema): { readonly text: string; readonly nested: Nested | null } {
  if (typeof field === 'string') return { text: field, nested: null };
  return hasAttributes(field) ? { text: field[0], nested: field[1] } : { text: '', nested: field };
}

function hasAttributes(field: Exclude<FieldSchema, string>): field is readonly [string, Nested] {
  return Array.isArray(field) && field.length === 2;
}

function isArray(nested: Nested): nested is readonly [Schema] {
  return Array.isArray(nested);
}
