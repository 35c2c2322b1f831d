/** The types that follow from declared fields (`message.ts` explains the notation). */
import type { FieldCodec, FieldType } from './message.ts';

/** Carries the type of a property that has no field. */
export interface LocalOnly<T> {
  readonly localOnly: T;
}

/** Any declaration of fields. */
export type AnyFields = Readonly<
  Record<string, readonly [number, { readonly at: unknown }] | { readonly finish: unknown } | LocalOnly<unknown> | null>
>;

/** The value of one declared field; undefined means that the property is omitted. */
type ValueIn<Field> = Field extends readonly [number, FieldType<infer T>] | FieldCodec<infer T>
  ? T
  : Field extends LocalOnly<infer T>
    ? T | undefined
    : never;

/**
 * An object with these fields. The published `.d.ts` files show it as `Shape<{ … }>` around the declaration. Do not expand
 * it earlier than in {@link Plain}: the compiler would drop the doc comments from those files. It also drops those of
 * fields that are spread into a declaration (`...COMMON`).
 */
export type Shape<F> = {
  readonly [K in keyof F as undefined extends ValueIn<F[K]> ? never : K]: ValueIn<F[K]>;
} & {
  readonly [K in keyof F as undefined extends ValueIn<F[K]> ? K : never]?: Exclude<ValueIn<F[K]>, undefined>;
};

/** The same type, which editors and error messages show as plain objects. */
export type Plain<T> = T extends string | number | Uint8Array ? T : { [K in keyof T]: Plain<T[K]> };

/** The type of a declared message. */
export type ValueOf<Declared> = Declared extends FieldType<infer T> ? Plain<T> : never;
