/**
 * Reads untrusted messages. Decoding a field of two bytes can take hundreds of bytes of memory, so the number of fields
 * is limited too.
 */
import protobuf from 'protobufjs/minimal.js';
import { QuorateError } from '../base/error.ts';

/**
 * Limit for everything that can occur many times in one message: decoding a tiny item takes far more memory than its
 * bytes.
 */
export const MAX_ITEMS = 200_000;

/** Limit for all fields of a message, nested ones included: ten for each item of the longest possible list. */
const MAX_FIELDS = 10 * MAX_ITEMS;

class BoundedReader extends protobuf.BufferReader {
  #fields = 0;

  override tag(): number {
    if (++this.#fields > MAX_FIELDS)
      throw new QuorateError(
        'MESSAGE_TOO_LARGE',
        `a message may have at most ${MAX_FIELDS} fields; ask for less at a time`,
      );
    return super.tag();
  }
}

/** The reader for `decode` of a message. It throws MESSAGE_TOO_LARGE if there are too many fields. */
export function boundedReader(bytes: Uint8Array): protobuf.Reader {
  return new BoundedReader(Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
}
