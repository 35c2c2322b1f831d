/**
 * Writes frames to one gRPC stream and counts the bytes that the other side has not read yet, so that the sender can
 * stop in time. gRPC's own back pressure counts messages, not bytes.
 */
import { concatenated, totalLength } from '../../base/bytes.ts';

/** The writing side of a gRPC stream. */
export interface FrameStream {
  write(chunk: Buffer, callback: (error?: Error | null) => void): boolean;
  /** Writes one frame without joining its pieces, which gRPC cannot do. */
  writePieces?(pieces: readonly Uint8Array[], callback: () => void): void;
}

export class StreamWriter {
  readonly #stream: FrameStream;
  readonly #maxPendingBytes: number;
  readonly #onDrain: () => void;
  #pendingBytes = 0;
  #full = false;
  #closed = false;

  /**
   * `onDrain` is called each time after {@link write} has returned false and most of the waiting bytes have been sent.
   */
  constructor(stream: FrameStream, maxPendingBytes: number, onDrain: () => void) {
    this.#stream = stream;
    this.#maxPendingBytes = maxPendingBytes;
    this.#onDrain = onDrain;
  }

  /** More bytes than the limit are waiting: write nothing more until `onDrain`. */
  get full(): boolean {
    return this.#full;
  }

  /** Bytes that the other side has not read yet. */
  get pendingBytes(): number {
    return this.#pendingBytes;
  }

  /** Writes one frame; false: the limit is reached, wait for `onDrain`. One frame may exceed the limit. */
  write(frame: Uint8Array): boolean {
    return this.writePieces([frame]);
  }

  /** Like {@link write}, for one frame in pieces. */
  writePieces(pieces: readonly Uint8Array[]): boolean {
    if (this.#closed) return false;
    const size = totalLength(pieces);
    this.#pendingBytes += size;
    if (this.#pendingBytes > this.#maxPendingBytes) this.#full = true;
    const written = (): void => this.#written(size);
    if (this.#stream.writePieces === undefined) this.#stream.write(asBuffer(concatenated(pieces)), written);
    else this.#stream.writePieces(pieces, written);
    return !this.#full;
  }

  /** Ignores all further writes, and no longer calls `onDrain`. */
  close(): void {
    this.#closed = true;
  }

  #written(size: number): void {
    this.#pendingBytes -= size;
    if (!this.#full || this.#closed || this.#pendingBytes * 2 > this.#maxPendingBytes) return;
    this.#full = false;
    this.#onDrain();
  }
}

/** The same bytes in the type that grpc-js requires. */
export function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
