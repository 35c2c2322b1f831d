/** Callbacks that wait for a change. Each is called once, and must register again for the next change. */
export class Watchers {
  readonly #waiting = new Set<() => void>();

  add(watcher: () => void): void {
    this.#waiting.add(watcher);
  }

  remove(watcher: () => void): void {
    this.#waiting.delete(watcher);
  }

  notify(): void {
    const waiting = [...this.#waiting];
    this.#waiting.clear();
    for (const watcher of waiting) watcher();
  }
}
