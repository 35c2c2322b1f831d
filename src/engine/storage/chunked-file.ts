/** A file read from front to back in large chunks, with one chunk in memory at a time. For recovery and tools. */
import type { DiskReader } from './disk.ts';

/** A window that moves over a file. */
export class ChunkedFile {
  readonly path: string;
  readonly size: number;
  readonly #disk: DiskReader;
  readonly #chunkBytes: number;
  #window: Uint8Array = new Uint8Array(0);
  #start = 0;

  constructor(disk: DiskReader, path: string, chunkBytes: number) {
    this.#disk = disk;
    this.#chunkBytes = chunkBytes;
    this.path = path;
    this.size = disk.size(path) ?? 0;
  }

  /**
   * The bytes of [position, position + length), fewer at the end of the file. The result is a view, which is void after
   * the next call.
   */
  at(position: number, length: number): Uint8Array {
    const end = Math.min(position + length, this.size);
    if (position < this.#start || end > this.#start + this.#window.length) {
      this.#window = this.#disk.readSync(this.path, position, Math.max(length, this.#chunkBytes));
      this.#start = position;
    }
    return this.#window.subarray(position - this.#start, Math.max(end, position) - this.#start);
  }

  /** One chunk of the file from `position` on: at least 4096 bytes, unless the file ends before that. */
  chunkAt(position: number): Uint8Array {
    return this.at(position, Math.min(Math.max(this.#chunkBytes, 4096), this.size - position));
  }

  /** The first position from `position` on with a byte that is not zero; null: there are only zeros up to the end. */
  nextNonZero(position: number): number | null {
    for (let at = position; at < this.size;) {
      const bytes = this.chunkAt(at);
      if (bytes.length === 0) return null;
      // Reserved space is megabytes of zeros. A function call for each byte took a tenth of the time of a start.
      for (let index = 0; index < bytes.length; index++) if (bytes[index] !== 0) return at + index;
      at += bytes.length;
    }
    return null;
  }
}
