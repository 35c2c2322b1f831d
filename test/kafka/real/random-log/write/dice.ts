/** Seeded choices, with a liking for odd values. */
import { assert } from '../../../../../src/base/assert.ts';
import { SeededRandom } from '../../../../../src/base/random.ts';
import { randomUuid, type Uuid } from '../../../../../src/base/uuid.ts';

const ODD_TEXTS = [
  ...['', ' ', ' padded ', '*', 'a,b', 'a=b', 'a:b', 'a/b', '../a', 'a%20b', '"quoted"', 'back\\slash', 'two\nlines'],
  ...['null', '<default>', '__proto__', 'constructor', '0', 'nul\u0000byte', '\ufeffmarked', '\ufffd'],
  ...['größe', 'gro\u0308ße', '日本語', '🦆', 'x'.repeat(300)],
];
/** Kafka's limit for a string in a record. */
const MAX_TEXT_BYTES = 32_767;

export class Dice extends SeededRandom {
  /** Both ends are included. */
  between(min: number, max: number): number {
    return min + this.nextInt(max - min + 1);
  }

  chance(percent: number): boolean {
    return this.nextInt(100) < percent;
  }

  pick<T>(items: readonly T[]): T {
    assert(items.length > 0, 'there is something to pick');
    return items[this.nextInt(items.length)] as T;
  }

  /** undefined: there are no items. */
  pickIfAny<T>(items: readonly T[]): T | undefined {
    return items[this.nextInt(Math.max(1, items.length))];
  }

  /** At most `count` different items, in random order. */
  some<T>(items: readonly T[], count: number): T[] {
    const left = [...items];
    return Array.from({ length: Math.min(count, left.length) }, () => left.splice(this.nextInt(left.length), 1)).flat();
  }

  /** Mostly one item, and sometimes up to `max`. */
  few<T>(max: number, make: () => T): T[] {
    return Array.from({ length: this.chance(70) ? 1 : this.between(1, max) }, make);
  }

  uuid(): Uuid {
    return randomUuid(this);
  }

  /** Mostly one of the usual texts, and sometimes an odd one. */
  text(usual: readonly string[]): string {
    return this.pick(this.chance(80) ? usual : ODD_TEXTS);
  }

  /** As long as Kafka allows. It must be accepted: Kafka sends no response if an error message is too long. */
  longText(): string {
    return this.pick(['y'.repeat(MAX_TEXT_BYTES), 'é'.repeat((MAX_TEXT_BYTES - 1) / 2)]);
  }
}
