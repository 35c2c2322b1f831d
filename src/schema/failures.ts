/** Failures in messages, and results that are either a value or a failure (`message.ts` explains the notation). */
import { ERROR_NUMBERS, type ErrorCode, errorCodeOf, type Failure, failure, isFailure } from '../base/error.ts';
import { inline, int32, mapped, pick, string } from './fields.ts';
import { type FieldCodec, joined, message, type ValueCodec } from './message.ts';
import { either } from './oneof.ts';
import type { AnyFields, Shape } from './shape.ts';

/** A failure as encoded in messages. */
export const WIRE_ERROR = { code: [1, int32], name: [2, string], message: [3, string] } as const;
type WireError = Shape<typeof WIRE_ERROR>;

export function toFailure({ code: number, name, message: text }: WireError): Failure {
  const code = errorCodeOf(number);
  // The name of an unknown code from a later release is kept in the text.
  const isUnknown = code === 'UNKNOWN_SERVER_ERROR' && name !== 'UNKNOWN_SERVER_ERROR';
  return failure(code, isUnknown ? `${name} (${number}): ${text}` : text);
}

export function toWireError({ code, message: text }: Failure): WireError {
  return { code: ERROR_NUMBERS[code], name: code, message: text };
}

const CODES = Object.keys(ERROR_NUMBERS) as ErrorCode[];

export const failed: ValueCodec<Failure> = mapped<WireError, Failure>(
  message(WIRE_ERROR),
  toFailure,
  toWireError,
  (random) => failure(pick(CODES, random), string.sample(random)),
);

/** The result in one field, or the failure in another. */
export function outcome<T extends object>(
  done: readonly [number, ValueCodec<T>],
  failureField: number,
): FieldCodec<T | Failure> {
  return either<T, Failure>(done, [failureField, failed], isFailure);
}

/** A message with a description in field 1, or else in field 2 a failure and the `subject` that it concerns. */
export function describedOrFailed<T extends object, F extends AnyFields>(
  description: ValueCodec<T>,
  subject: F,
): ValueCodec<T | (Failure & Shape<F>)> {
  return joined<T | (Failure & Shape<F>), object>(
    either([1, description], [2, joined([2, failed], subject)], isFailure),
    {},
  );
}

/** A result whose properties are fields of the message itself, or the failure in a field of its own. */
export function inlineOutcome<F extends AnyFields>(fields: F, failureField: number): FieldCodec<Shape<F> | Failure> {
  const done = inline(fields);
  const errorField = failed.at(failureField);
  return {
    fields: [...done.fields, failureField],
    write: (writer, value, label) =>
      isFailure(value) ? errorField.write(writer, value, label) : done.write(writer, value, label),
    read: (reader, tag, before, label) => {
      const [result, error] = (before as [unknown, unknown] | undefined) ?? [undefined, undefined];
      return tag >>> 3 === failureField
        ? [result, errorField.read(reader, tag, error, label)]
        : [done.read(reader, tag, result, label), error];
    },
    finish: (before, label) => {
      const [result, error] = (before as [unknown, Failure | undefined] | undefined) ?? [undefined, undefined];
      return error ?? done.finish(result, label);
    },
    sample: (random) => (random.nextInt(2) === 0 ? done : failed).sample(random),
  };
}
