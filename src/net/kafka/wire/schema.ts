/**
 * The notation for Kafka's messages: plain data, from which the compiler derives the exact types and `coder.ts` the
 * functions that read and write it.
 *
 * ```ts
 * export const Example = {
 *   brokerId: 'int32',
 *   rack: 'string?',                       // may be null
 *   brokers: '[]int32 0-2',                // in versions 0 to 2 only
 *   throttleTimeMs: 'int32 1+ = 0',        // from version 1 on; 0 if it is left out
 *   offlineLogDirs: '[]uuid 1+ tag0',      // a tagged field: left out of the bytes when it has its default
 *   topics: [{ name: 'string' }],          // an array of structs
 *   leader: ['12+ tag1', { id: 'int32 = -1' }], // a struct (or array of structs) with versions, tag, '?' for null
 * } as const;
 * ```
 *
 * Every field is present in a decoded message; a field that its version lacks has its default. In a message to encode,
 * fields with a tag or a default may be left out, and fields that its version lacks are not written.
 */
import type { Uuid } from '../../../base/uuid.ts';

export type Schema = { readonly [field: string]: FieldSchema };
export type FieldSchema = string | Nested | readonly [attributes: string, of: Nested];
export type Nested = Schema | readonly [Schema];

interface Scalars {
  readonly bool: boolean;
  readonly int8: number;
  readonly int16: number;
  readonly uint16: number;
  readonly int32: number;
  readonly uint32: number;
  /** Within 2^53, or `MAX_INT64`. */
  readonly int64: number;
  /** An int64 of milliseconds since 1970. A time beyond ±2^53 is read as ±(2^53 − 1). */
  readonly timestamp: number;
  /** An int64 of bytes, read in the same way. Elastic file systems report sizes of nearly 2^63. */
  readonly size: number;
  readonly float64: number;
  readonly string: string;
  /** A string for people. If it is too long for Kafka it is cut, because the message that it explains must arrive. */
  readonly message: string;
  readonly uuid: Uuid;
  /** A view of the received bytes. */
  readonly bytes: Uint8Array;
  /** Record batches. */
  readonly records: Uint8Array;
}
export type ScalarName = keyof Scalars;

type Text<T extends string> = T extends `${infer U} ${string}`
  ? Text<U>
  : T extends `${infer U}?`
    ? Text<U> | null
    : T extends `[]${infer U}`
      ? readonly Text<U>[]
      : T extends ScalarName
        ? Scalars[T]
        : never;
type OrNull<T, A> = A extends `?${string}` ? T | null : T;

/** A decoded message: every field is present. */
export type Decoded<S> = { readonly [K in keyof S]: DecodedField<S[K]> };
type DecodedField<V> = V extends string
  ? Text<V>
  : V extends readonly [infer E]
    ? readonly Decoded<E>[]
    : V extends readonly [infer A, infer N]
      ? OrNull<DecodedField<N>, A>
      : Decoded<V>;

/** A message to encode: fields with a tag or a default may be left out. */
export type Encodable<S> = {
  readonly [K in keyof S as HasDefault<S[K]> extends true ? never : K]: EncodableField<S[K]>;
} & {
  readonly [K in keyof S as HasDefault<S[K]> extends true ? K : never]?: EncodableField<S[K]>;
};
type EncodableField<V> = V extends string
  ? Text<V>
  : V extends readonly [infer E]
    ? readonly Encodable<E>[]
    : V extends readonly [infer A, infer N]
      ? OrNull<EncodableField<N>, A>
      : Encodable<V>;
type HasDefault<V> = V extends string ? Marked<V> : V extends readonly [infer A, unknown] ? Marked<A> : false;
type Marked<T> = T extends `${string}tag${string}` | `${string}= ${string}` ? true : false;

/** The attributes of one field, parsed from its text. */
export interface Attributes {
  readonly type: string;
  readonly array: boolean;
  readonly nullable: boolean;
  readonly from: number;
  readonly to: number;
  readonly tag: number | null;
  /** As JSON. */
  readonly default: string | null;
}

export function attributesOf(text: string): Attributes {
  const [words = '', given = null] = text.split('= ');
  let type = '';
  let versions = '0+';
  let tag: number | null = null;
  for (const word of words.trim().split(' ')) {
    if (/^\d/.test(word)) versions = word;
    else if (/^tag\d/.test(word)) tag = Number(word.slice(3));
    else type = word;
  }
  const [from = '', to = from] = versions.split('-');
  return {
    type: type.replace('[]', '').replace('?', ''),
    array: type.startsWith('[]'),
    nullable: type.endsWith('?'),
    from: Number.parseInt(from, 10),
    to: versions.endsWith('+') ? Number.POSITIVE_INFINITY : Number(to),
    tag,
    default: given,
  };
}

/** Kafka sends enumerations as numbers. Returns the name of one; undefined: the number is unknown. */
export function nameOfNumber<Name extends string>(
  numbers: Readonly<Record<Name, number>>,
  number: number,
): Name | undefined {
  for (const name in numbers) if (numbers[name] === number) return name;
  return undefined;
}
