/** The types that follow from declared fields (`message.ts` explains the notation). */
import type { FieldCodec, FieldType } from './message.ts';

/** Any declaration of fields. */
export type AnyFields = Readonly<
  Record<string, readonly [number, { readonly at: unknown }] | { readonly finish: unknown }>
>;

/** The value of one declared field; undefined means that the property is omitted. */
type ValueIn<Field> = Field extends readonly [number, FieldType<infer T>] | FieldCodec<infer T> ? T : never;

/** An object with these fields. Only for internal messages: public types are plain interfaces. */
export type Shape<F> = {
  readonly [K in keyof F as undefined extends ValueIn<F[K]> ? never : K]: ValueIn<F[K]>;
} & {
  readonly [K in keyof F as undefined extends ValueIn<F[K]> ? K : never]?: Exclude<ValueIn<F[K]>, undefined>;
};

/** The same type, which editors and error messages show as plain objects. */
export type Plain<T> = T extends string | number | Uint8Array ? T : { [K in keyof T]: Plain<T[K]> };

/** The type of a declared message. */
export type ValueOf<Declared> = Declared extends FieldType<infer T> ? Plain<T> : never;
