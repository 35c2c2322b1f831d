/**
 * Reads untrusted messages. Decoding a field of two bytes can take hundreds of bytes of memory, so the number of fields
 * is limited too.
 */
import protobuf from 'protobufjs/minimal.js';
import { QuorateError } from '../base/error.ts';
import type { RequestSize } from '../base/request-size.ts';

/**
 * Limit for everything that can occur many times in one message: decoding a tiny item takes far more memory than its
 * bytes.
 */
export const MAX_ITEMS = 200_000;

/** Limit for all fields of a message, nested ones included: ten for each item of the longest possible list. */
const MAX_FIELDS = 10 * MAX_ITEMS;

/** A list entry in Kafka's protocol has several fields, but here each one counts. */
const FIELDS_PER_ELEMENT = 2;
/** The fields of a command beside the entries of its list. */
const OTHER_FIELDS = 16;

/** Thrown at a limit that was set for a part of the bytes. One object serves, because it is no more than a signal. */
export const OVER_LIMIT: QuorateError = new QuorateError(
  'MESSAGE_TOO_LARGE',
  'a part of a message has too many fields',
);

/** Thrown when a step is complete. Each large message on the way out keeps its place in {@link Steps}. */
export const PAUSED: Error = new Error('a step is complete');

/** The state of a message that is read in steps. */
export interface Steps {
  /** The position at which this step ends. */
  pauseAt: number;
  /** By the position of each unfinished message: where its next or unfinished field begins, and what it has so far. */
  readonly places: Map<number, { readonly pos: number; readonly found: unknown[] }>;
}

/** It throws MESSAGE_TOO_LARGE if there are too many fields. */
export class BoundedReader extends protobuf.BufferReader {
  /** null: everything is read at once. */
  steps: Steps | null = null;
  #fields = 0;
  #maxFields = MAX_FIELDS;

  constructor(bytes: Uint8Array) {
    super(Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
  }

  override tag(): number {
    if (++this.#fields > this.#maxFields) this.#refuse();
    return super.tag();
  }

  /** The last tag of a message will be read again, and must not count twice. */
  forgetTag(): void {
    this.#fields--;
  }

  /** Allows only `count` further fields; null: as many as are left for the whole message. */
  limitFields(count: number | null): void {
    this.#maxFields = count === null ? MAX_FIELDS : Math.min(MAX_FIELDS, this.#fields + count);
  }

  /** Limits the message from `start` to `end`, which is read next. Throws OVER_LIMIT now, or when it is read. */
  limitMessage(start: number, end: number, { items, elements, textBytes }: RequestSize): void {
    // A field takes at least two bytes.
    if (end - start <= 2 * Math.min(items, elements)) return;
    if (end - start > textBytes) throw OVER_LIMIT;
    const rewind = this.mark();
    this.limitFields(items + OTHER_FIELDS);
    for (this.pos = start; this.pos < end;) {
      const tag = this.tag();
      this.skipType(tag & 7, 0, tag >>> 3);
    }
    rewind();
    this.limitFields(FIELDS_PER_ELEMENT * elements);
  }

  /** Returns the function that comes back to this position, as if nothing had been read since. */
  mark(): () => void {
    const { pos } = this;
    const fields = this.#fields;
    return () => {
      this.pos = pos;
      this.#fields = fields;
    };
  }

  #refuse(): never {
    if (this.#fields <= MAX_FIELDS) throw OVER_LIMIT;
    throw new QuorateError(
      'MESSAGE_TOO_LARGE',
      `a message may have at most ${MAX_FIELDS} fields; ask for less at a time`,
    );
  }
}
