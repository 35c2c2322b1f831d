/** Keeps the newest log lines of a node in memory, for a bug report. */
import { Queue } from '../../base/queue.ts';

/** For the broker's lines, and again for all others. So a broker that logs much does not push the others out. */
const MAX_CHARACTERS = 512 * 1024;
/** A longer line is left out. If it were cut, the rest of a secret in it could not be recognised. */
const MAX_LINE_LENGTH = 16 * 1024;

interface Kept {
  readonly lines: Queue<{ readonly number: number; readonly text: string }>;
  characters: number;
}

export class RecentLines {
  readonly #own: Kept = { lines: new Queue(), characters: 0 };
  readonly #broker: Kept = { lines: new Queue(), characters: 0 };
  #count = 0;

  /** `text`: a line in JSON. */
  add(text: string): void {
    if (text.length > MAX_LINE_LENGTH) return;
    const kept = text.includes('"event":"kafka-log"') ? this.#broker : this.#own;
    kept.lines.push({ number: this.#count++, text });
    kept.characters += text.length;
    while (kept.characters > MAX_CHARACTERS) kept.characters -= kept.lines.shift()?.text.length ?? 0;
  }

  /** Oldest first. */
  all(): readonly string[] {
    return [...this.#own.lines, ...this.#broker.lines].sort((a, b) => a.number - b.number).map(({ text }) => text);
  }
}
