/** Keeps the newest log lines of a node in memory, for a bug report. They stay outside of the heap. */

/** For the broker's lines, and again for all others. So a broker that logs much does not push the others out. */
const RING_BYTES = 512 * 1024;
/** A longer line is left out. If it were cut, the rest of a secret in it could not be recognised. */
const MAX_LINE_LENGTH = 16 * 1024;
/** JSON escapes this character. */
const SEPARATOR = '\0';

export class RecentLines {
  readonly #own = new TextRing();
  readonly #broker = new TextRing();
  #count = 0;

  /** `text`: a line in JSON. */
  add(text: string): void {
    if (text.length > MAX_LINE_LENGTH) return;
    const ring = text.includes('"event":"kafka-log"') ? this.#broker : this.#own;
    ring.add(`${this.#count++} ${text}`);
  }

  /** Oldest first. */
  all(): readonly string[] {
    return [...this.#own.all(), ...this.#broker.all()]
      .sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10))
      .map((numbered) => numbered.slice(numbered.indexOf(' ') + 1));
  }
}

/** New texts overwrite the oldest. */
class TextRing {
  readonly #bytes = Buffer.alloc(RING_BYTES);
  #writtenBytes = 0;

  add(text: string): void {
    const bytes = Buffer.from(`${SEPARATOR}${text}`);
    const copied = bytes.copy(this.#bytes, this.#writtenBytes % RING_BYTES);
    bytes.copy(this.#bytes, 0, copied);
    this.#writtenBytes += bytes.length;
  }

  /** Leaves out a text whose beginning is overwritten. */
  all(): readonly string[] {
    const end = this.#writtenBytes % RING_BYTES;
    const inOrder = Buffer.concat([this.#bytes.subarray(end, this.#writtenBytes), this.#bytes.subarray(0, end)]);
    return inOrder.toString().split(SEPARATOR).slice(1);
  }
}
