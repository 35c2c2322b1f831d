/** Encodes and decodes messages, and returns what is wrong with them as a failure. */
import { type Failure, failure, messageOf, QuorateError } from '../base/error.ts';
import { failureOf, readBytes, readResponse } from '../schema/refuse.ts';

/**
 * Encodes what a caller has passed. `what` is the name in the failure. JavaScript callers may omit fields that the
 * types require.
 */
export function encodedOrFailure<T>(what: string, encode: () => T): T | Failure {
  try {
    return encode();
  } catch (thrown) {
    if (thrown instanceof QuorateError) return failure(thrown.code, thrown.message);
    return failure('INVALID_REQUEST', `${what} cannot be sent: ${messageOf(thrown)}`);
  }
}

/** Returns what `read` returns, or the failure that it throws. */
export function orFailure<T>(read: () => T): T | Failure {
  try {
    return read();
  } catch (thrown) {
    return failureOf(thrown);
  }
}

/** Reads a response to `what`. */
export function readOrFailure<T>(what: string, read: () => T): T | Failure {
  return orFailure(() => readResponse(`response to ${what}`, () => readBytes(`response to ${what}`, read)));
}
