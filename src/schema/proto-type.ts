/**
 * A declared type as plain data. The codec of log records (`bytes/compile-record.ts`) is built from it, and tests use
 * it to generate records and to compare them with `records.proto`.
 */
import { assert } from '../base/assert.ts';

export type ProtoType =
  | { readonly kind: 'string' | 'bool' | 'double' | 'bytes' | 'uuid' }
  | IntegerType
  | EnumType
  | { readonly kind: 'message'; readonly declarations: object }
  | { readonly kind: 'repeated'; readonly inner: ProtoType }
  | { readonly kind: 'absentAs'; readonly inner: ProtoType; readonly none: unknown }
  | MappedType
  | { readonly kind: 'messageOnly' };

/** Stands for any type that a message can have and a record cannot, such as a oneof. */
export const MESSAGE_ONLY: ProtoType = { kind: 'messageOnly' };

export interface IntegerType {
  readonly kind: 'integer';
  readonly encoding: 'int32' | 'uint32' | 'sint32' | 'uint64';
  readonly min: number;
  readonly max: number;
}

export interface EnumType {
  readonly kind: 'enum';
  readonly numbers: Readonly<Record<string, number>>;
  /** What the enum is called in the error for an unknown number in a record. */
  readonly noun: string;
}

export interface MappedType {
  readonly kind: 'mapped';
  readonly inner: ProtoType;
  read(value: unknown, label: string): unknown;
  write(value: unknown, label: string): unknown;
}

export interface ProtoField {
  /** The name of the property. */
  readonly name: string;
  readonly number: number;
  readonly type: ProtoType;
}

/** The fields of a message whose properties are all declared as `[number, type]`, in the order of the declaration. */
export function protoFields(message: ProtoType): ProtoField[] {
  assert(message.kind === 'message', 'a record is declared with message()');
  return Object.entries(message.declarations).map(([name, declaration]: [string, unknown]) => {
    assert(Array.isArray(declaration), 'each property of a record is declared as [number, type]');
    const [number, { proto }] = declaration as [number, { readonly proto: ProtoType }];
    return { name, number, type: proto };
  });
}
