import type { Pausing } from '../../../base/collections/steps.ts';
import { QuorateError } from '../../../base/error.ts';
import type { RequestHeader } from './request-header.ts';

/**
 * Bytes that are not a valid message, or a message that cannot be encoded. The text names message, field and position.
 * The code is MALFORMED_MESSAGE, or UNSUPPORTED_VERSION for an API or a version that is not supported.
 */
export class WireError extends QuorateError {
  /** The header of the unreadable request, if that could be read: it is needed for the response. */
  readonly header: RequestHeader | null;

  constructor(code: 'MALFORMED_MESSAGE' | 'UNSUPPORTED_VERSION', message: string, header: RequestHeader | null = null) {
    super(code, message);
    this.header = header;
  }
}

/**
 * Thrown by readers and writers inside this folder. Each level on the way out adds its field to the front of the path.
 */
export class FieldError extends Error {
  override readonly name: string = 'FieldError';
  #path = '';

  /** Adds `step`, a field's name or `[index]`, to the front of the path. */
  within(step: string): this {
    this.#path = this.#path === '' || this.#path.startsWith('[') ? step + this.#path : `${step}.${this.#path}`;
    return this;
  }

  /** The typed error for `message`, such as "Fetch request, version 17". */
  in(message: string, header: RequestHeader | null = null): WireError {
    const field = this.#path === '' ? '' : `, field ${this.#path}`;
    return new WireError('MALFORMED_MESSAGE', `${message}${field}: ${this.message}`, header);
  }
}

/** Thrown by a reader at its limit. Each level on the way out adds what it has read. */
export class LimitReached extends FieldError {
  override readonly name = 'LimitReached';
  /** The struct or array that was being read, as far as it was; undefined: it was a single value. */
  beginning: unknown;
}

/** Runs `work` on `message`; turns a failure in one of its fields into a {@link WireError}. */
export function naming<T>(message: string, header: RequestHeader | null, work: () => T): T {
  try {
    return work();
  } catch (thrown) {
    throw thrown instanceof FieldError ? thrown.in(message, header) : thrown;
  }
}

/** Returns the error of work in steps instead of throwing it, because no caller is left in a later step. */
export function* orWireError<T>(work: Pausing<T>): Pausing<T | WireError> {
  try {
    return yield* work;
  } catch (thrown) {
    if (thrown instanceof WireError) return thrown;
    throw thrown;
  }
}
