/** Converts protobuf fields to plain values: missing fields to defaults, offsets to numbers, failures to errors. */
import Long from 'long';
import { LogError, type LogErrorCode, type LogFailure } from './core/log-error.ts';
import type { WireError } from './service-definition.ts';

/** An offset, epoch or time for the wire. */
export function toLong(value: number): Long {
  return Long.fromNumber(value, true);
}

/** Converts a 64-bit field to a number. Throws INVALID_REQUEST beyond 2^53. */
export function fromLong(value: Long | null | undefined): number {
  const number = value?.toUnsigned().toNumber() ?? 0;
  if (!Number.isSafeInteger(number)) throw new LogError('INVALID_REQUEST', `${value} is beyond 2^53 − 1`);
  return number;
}

export function toWireError({ code, message, maybeAppended }: LogFailure): WireError {
  return { code, message, maybeAppended };
}

/** Throws the error in a response, if it has one. */
export function throwIfFailed(error: WireError | null | undefined): void {
  if (error === null || error === undefined) return;
  throw new LogError(error.code as LogErrorCode, error.message ?? '', error.maybeAppended === true);
}
