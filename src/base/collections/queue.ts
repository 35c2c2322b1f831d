/** A queue whose first item is removed in constant time. `Array.shift` copies all other items of a long array. */
export class Queue<T> {
  /** Items before `#head` are removed. Their places are cleared at once, and dropped now and then. */
  #items: (T | undefined)[] = [];
  #head = 0;

  get size(): number {
    return this.#items.length - this.#head;
  }

  get first(): T | undefined {
    return this.#items[this.#head];
  }

  get last(): T | undefined {
    return this.#items.at(-1);
  }

  /** The item that has `index` others before it. */
  at(index: number): T | undefined {
    return this.#items[this.#head + index];
  }

  *[Symbol.iterator](): Iterator<T> {
    yield* this.#items.slice(this.#head) as T[];
  }

  push(item: T): void {
    this.#items.push(item);
  }

  /** Removes the first item. */
  shift(): T | undefined {
    if (this.size === 0) return undefined;
    const item = this.#items[this.#head];
    this.#items[this.#head++] = undefined;
    if (this.#head > 1024 && this.#head * 2 > this.#items.length) {
      this.#items = this.#items.slice(this.#head);
      this.#head = 0;
    }
    return item;
  }

  /** Removes the last item. */
  pop(): T | undefined {
    return this.size === 0 ? undefined : this.#items.pop();
  }
}
