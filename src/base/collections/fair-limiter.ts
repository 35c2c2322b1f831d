/**
 * A limit on items that many clients share, such as streams. At the limit, the owner that has the most gives way, so
 * that no client can keep the others out.
 *
 * 1. It never has more items than its limit.
 * 2. An item gives way only to an owner that then has no more than the item's owner.
 */
import { type BoundUse, Limiter } from '../limiter.ts';

export class FairLimiter<T> {
  readonly #limiter: Limiter;
  readonly #giveWay: (item: T) => void;
  readonly #owners = new Map<T, string>();
  /** The oldest item is first. */
  readonly #byOwner = new Map<string, Set<T>>();

  /** `giveWay` ends an item that has been removed in favour of another one. */
  constructor(name: string, limit: number, giveWay: (item: T) => void) {
    this.#limiter = new Limiter(name, limit);
    this.#giveWay = giveWay;
  }

  get limit(): number {
    return this.#limiter.limit;
  }

  get size(): number {
    return this.#owners.size;
  }

  /** `owner`: a principal, or the address of a client without one. False: that owner has its share already. */
  tryAdd(owner: string, item: T): boolean {
    if (!this.#limiter.tryAdmit(this.size) && !this.#takeFromLargest(owner)) return false;
    this.#owners.set(item, owner);
    this.#byOwner.set(owner, (this.#byOwner.get(owner) ?? new Set<T>()).add(item));
    return true;
  }

  has(item: T): boolean {
    return this.#owners.has(item);
  }

  /** Does nothing if the item has been removed already. */
  delete(item: T): void {
    const owner = this.#owners.get(item);
    if (owner === undefined) return;
    this.#owners.delete(item);
    const items = this.#byOwner.get(owner);
    items?.delete(item);
    if (items?.size === 0) this.#byOwner.delete(owner);
  }

  clear(): void {
    this.#owners.clear();
    this.#byOwner.clear();
  }

  /** In the order in which they were added. */
  [Symbol.iterator](): IterableIterator<T> {
    return this.#owners.keys();
  }

  use(): BoundUse {
    return this.#limiter.use(this.size);
  }

  #takeFromLargest(owner: string): boolean {
    let largest = new Set<T>();
    for (const items of this.#byOwner.values()) if (items.size > largest.size) largest = items;
    const [oldest] = largest;
    if (oldest === undefined || largest.size < (this.#byOwner.get(owner)?.size ?? 0) + 2) return false;
    this.delete(oldest);
    this.#giveWay(oldest);
    return true;
  }
}
