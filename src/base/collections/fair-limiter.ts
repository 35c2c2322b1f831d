/**
 * A limit on items that many clients share, such as streams. At the limit, the owner that has the most gives way, so
 * that no client can keep the others out.
 *
 * 1. It never has more items than its limit. A large item may count as several.
 * 2. An item gives way only to an owner that then has less than the item's owner had.
 */
import { type BoundUse, Limiter } from '../limiter.ts';

interface Share<T> {
  readonly owner: string;
  /** What each item counts as. The oldest item is first. */
  readonly items: Map<T, number>;
  size: number;
}

export class FairLimiter<T> {
  readonly #limiter: Limiter;
  readonly #giveWay: (item: T) => void;
  readonly #byItem = new Map<T, Share<T>>();
  readonly #byOwner = new Map<string, Share<T>>();
  #size = 0;

  /** `giveWay` ends an item that has been removed in favour of another one. */
  constructor(name: string, limit: number, giveWay: (item: T) => void) {
    this.#limiter = new Limiter(name, limit);
    this.#giveWay = giveWay;
  }

  get limit(): number {
    return this.#limiter.limit;
  }

  get size(): number {
    return this.#size;
  }

  /**
   * `owner`: a principal, or the address of a client without one. The item counts as `size` items. False: that owner
   * has its share already.
   */
  tryAdd(owner: string, item: T, size = 1): boolean {
    this.delete(item);
    while (!this.#limiter.tryAdmit(this.#size + size - 1)) if (!this.#takeFromLargest(owner, size)) return false;
    const share = this.#byOwner.get(owner) ?? { owner, items: new Map<T, number>(), size: 0 };
    share.items.set(item, size);
    share.size += size;
    this.#size += size;
    this.#byOwner.set(owner, share);
    this.#byItem.set(item, share);
    return true;
  }

  has(item: T): boolean {
    return this.#byItem.has(item);
  }

  /** Does nothing if the item has been removed already. */
  delete(item: T): void {
    const share = this.#byItem.get(item);
    if (share === undefined) return;
    const size = share.items.get(item) ?? 0;
    this.#byItem.delete(item);
    share.items.delete(item);
    share.size -= size;
    this.#size -= size;
    if (share.items.size === 0) this.#byOwner.delete(share.owner);
  }

  clear(): void {
    this.#byItem.clear();
    this.#byOwner.clear();
    this.#size = 0;
  }

  /** In the order in which they were added. */
  [Symbol.iterator](): IterableIterator<T> {
    return this.#byItem.keys();
  }

  use(): BoundUse {
    return this.#limiter.use(this.size);
  }

  #takeFromLargest(owner: string, size: number): boolean {
    let largest: Share<T> | null = null;
    for (const share of this.#byOwner.values()) if (share.size > (largest?.size ?? 0)) largest = share;
    if (largest === null || largest.size <= (this.#byOwner.get(owner)?.size ?? 0) + size) return false;
    const [oldest] = largest.items.keys();
    if (oldest === undefined) return false;
    this.delete(oldest);
    this.#giveWay(oldest);
    return true;
  }
}
