/** The ways to declare a oneof: a value that is in one of several fields (`message.ts` explains the notation). */
import { pick } from './fields.ts';
import { creatorOf, type FieldCodec, inWords, skip, type ValueCodec, valueCodec } from './message.ts';
import { MESSAGE_ONLY } from './proto-type.ts';
import { refuse } from './refuse.ts';
import { LENGTH_DELIMITED } from './wire-types.ts';

/** The value is in one of two fields: in the second one if `isSecond` returns true. */
export function either<A, B>(
  [firstField, first]: readonly [number, ValueCodec<A>],
  [secondField, second]: readonly [number, ValueCodec<B>],
  isSecond: (value: A | B) => boolean,
): FieldCodec<A | B> {
  const a = first.at(firstField);
  const b = second.at(secondField);
  return {
    fields: [firstField, secondField],
    write: (writer, value, label) =>
      isSecond(value) ? b.write(writer, value as B, label) : a.write(writer, value as A, label),
    read: (reader, tag, found, label) => (tag >>> 3 === firstField ? a : b).read(reader, tag, found, label),
    finish: (found, label) => (found as A | B | undefined) ?? refuse(`${label} is missing, or unknown to this release`),
    sample: (random) => (random.nextInt(2) === 0 ? first : second).sample(random),
  };
}

type Cases<T extends { readonly kind: string }> = {
  readonly [K in T['kind']]: readonly [field: number, type: ValueCodec<Omit<Extract<T, { readonly kind: K }>, 'kind'>>];
};

/** A case of a oneof, after the compiler has checked it against its declared type. */
type AnyCase<T> = readonly [field: number, type: ValueCodec<T>];

/**
 * A oneof for a union whose members differ in `kind`. A kind with the field number 0 is not encoded. `none` is the
 * value if the field is absent, or belongs to a later release.
 */
export function oneofKind<T extends { readonly kind: string }>(
  choices: Cases<T>,
  none: T | null = null,
): FieldCodec<T> {
  const byKind = choices as Readonly<Record<string, AnyCase<object>>>;
  const encoded = Object.entries(byKind).filter(([, [field]]) => field > 0);
  const byField = new Map(encoded.map(([kind, [field, inner]]) => [field, { kind, codec: inner.at(field) }]));
  return {
    fields: [...byField.keys()],
    write: (writer, value, label) => {
      const choice = byKind[value.kind];
      if (choice !== undefined && choice[0] > 0)
        choice[1].writeValue(writer.uint32((choice[0] << 3) | LENGTH_DELIMITED), value, label);
    },
    read: (reader, tag, found, label) => {
      const choice = byField.get(tag >>> 3);
      const value = choice?.codec.read(reader, tag, undefined, label);
      return value === undefined ? found : { kind: choice?.kind, ...(value as object) };
    },
    finish: (found, label) =>
      (found as T | undefined) ?? none ?? refuse(`${label} is missing, or unknown to this release`),
    sample: (random) => {
      const [kind, [, inner]] = pick(encoded, random);
      return { kind, ...inner.sample(random) } as T;
    },
  };
}

type KeyOf<T> = T extends unknown ? keyof T & string : never;
type ValueAt<T, K extends string> = T extends Readonly<Record<K, infer V>> ? V : never;

/**
 * A message with one oneof, for an object that has exactly one of these properties. `problem` is the error for none.
 */
export function oneofProperty<T extends object>(
  choices: { readonly [K in KeyOf<T>]: readonly [field: number, type: ValueCodec<ValueAt<T, K>>] },
  problem: string,
): ValueCodec<T> {
  const entries = Object.entries(choices as Readonly<Record<string, AnyCase<unknown>>>);
  const byTag = new Map(
    entries.map(([name, [field, inner]]) => [
      (field << 3) | inner.wireType,
      { inner, label: inWords(name), create: creatorOf([name]) },
    ]),
  );
  return valueCodec<T>({
    proto: MESSAGE_ONLY,
    wireType: LENGTH_DELIMITED,
    writeValue: (writer, value, label) => {
      const [name, [field, inner]] = entries.find(([each]) => each in value) ?? refuse(problem);
      writer.fork().uint32((field << 3) | inner.wireType);
      inner.writeValue(writer, (value as Readonly<Record<string, unknown>>)[name], label);
      writer.ldelim();
    },
    readValue: (reader) => {
      const size = reader.size();
      const end = reader.pos + size;
      let found: object | null = null;
      while (reader.pos < end) {
        const tag = reader.tag();
        const choice = byTag.get(tag);
        if (choice === undefined) skip(reader, tag, null);
        else found = choice.create([choice.inner.readValue(reader, choice.label)]);
      }
      return (found ?? refuse(problem)) as T;
    },
    sample: (random) => {
      const [name, [, inner]] = pick(entries, random);
      return { [name]: inner.sample(random) } as T;
    },
  });
}
