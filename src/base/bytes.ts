/** Joins and allocates bytes. */

export function totalLength(pieces: readonly Uint8Array[]): number {
  return pieces.reduce((length, piece) => length + piece.length, 0);
}

/** Joins the pieces. A single piece is returned as it is. */
export function concatenated(pieces: readonly Uint8Array[]): Uint8Array {
  const [only] = pieces;
  if (only !== undefined && pieces.length === 1) return only;
  const whole = new Uint8Array(totalLength(pieces));
  let at = 0;
  for (const piece of pieces) {
    whole.set(piece, at);
    at += piece.length;
  }
  return whole;
}

const SLAB_BYTES = 32 * 1024;
const MAX_SHARED_BYTES = 2 * 1024;

/**
 * Cuts small, zeroed arrays from larger buffers. An array with its own buffer costs a call of malloc, and later work
 * for the garbage collector. A buffer lives as long as any of its arrays, so all arrays of one pool should live about
 * equally long.
 */
export class ArrayPool {
  #slab = new ArrayBuffer(0);
  #used = SLAB_BYTES;

  bytes(length: number): Uint8Array {
    if (length > MAX_SHARED_BYTES) return new Uint8Array(length);
    const at = this.#take(length);
    return new Uint8Array(this.#slab, at, length);
  }

  copy(bytes: Uint8Array): Uint8Array {
    const copy = this.bytes(bytes.length);
    copy.set(bytes);
    return copy;
  }

  int32(length: number): Int32Array {
    if (4 * length > MAX_SHARED_BYTES) return new Int32Array(length);
    const at = this.#take(4 * length);
    return new Int32Array(this.#slab, at, length);
  }

  #take(bytes: number): number {
    if (this.#used + bytes >= SLAB_BYTES) {
      this.#slab = new ArrayBuffer(SLAB_BYTES);
      this.#used = 0;
    }
    const at = this.#used;
    this.#used += (bytes + 3) & ~3;
    return at;
  }
}

/** For arrays that are dropped once their records are applied and in the log. */
export const SHORT_LIVED: ArrayPool = new ArrayPool();
