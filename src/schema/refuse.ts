/** Errors for messages with invalid content, and for bytes that are not a message. */
import { type Failure, failure, messageOf, QuorateError } from '../base/error.ts';

/** Rejects a message because of its content. */
export function refuse(problem: string): never {
  throw new QuorateError('INVALID_REQUEST', problem);
}

/** Decodes a message. Invalid bytes cause a QuorateError with the code MALFORMED_MESSAGE. */
export function readBytes<T>(what: string, decode: () => T): T {
  try {
    return decode();
  } catch (error) {
    if (error instanceof QuorateError) throw error;
    throw new QuorateError('MALFORMED_MESSAGE', `these bytes are not a valid ${what}: ${messageOf(error)}`, {
      cause: error,
    });
  }
}

/** Reads a response. Invalid content is the sender's mistake, so INVALID_REQUEST becomes MALFORMED_MESSAGE. */
export function readResponse<T>(what: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof QuorateError) || error.code !== 'INVALID_REQUEST') throw error;
    throw new QuorateError('MALFORMED_MESSAGE', `${what} cannot be read: ${error.message}`, { cause: error });
  }
}

/** The failure for an error that a decoder has thrown. Other errors are bugs, and are thrown again. */
export function failureOf(thrown: unknown): Failure {
  if (thrown instanceof QuorateError) return failure(thrown.code, thrown.message);
  throw thrown;
}
