/** Reads a request up to a limit. Fields of bytes do not count, because they are only views of the frame. */
import type { RequestSize } from '../../../base/request-size.ts';
import { WireReader } from './reader.ts';
import { LimitReached } from './wire-error.ts';

export class LimitedReader extends WireReader {
  #itemsLeft: number;
  #elementsLeft: number;
  #textBytesLeft: number;
  #openArrays = 0;

  /** `maxElements` holds even if `limit` allows more. */
  constructor(bytes: Uint8Array, limit: RequestSize, maxElements: number) {
    super(bytes);
    this.#itemsLeft = limit.items;
    this.#elementsLeft = Math.min(limit.elements, maxElements);
    this.#textBytesLeft = limit.textBytes;
  }

  override beginArray(count: number, minBytes: number): void {
    super.beginArray(count, minBytes);
    this.#openArrays++;
  }

  override endArray(): void {
    this.#openArrays--;
  }

  override countElement(isTag: boolean): void {
    if (this.#openArrays === 1 && !isTag) this.#itemsLeft--;
    if (--this.#elementsLeft < 0 || this.#itemsLeft < 0) throw new LimitReached('the message has too many elements');
  }

  override text(length: number): string {
    // A length beyond the frame is malformed, and not too large.
    if (length <= this.left) this.#textBytesLeft -= length;
    if (this.#textBytesLeft < 0) throw new LimitReached('the message has too much text');
    return super.text(length);
  }
}
