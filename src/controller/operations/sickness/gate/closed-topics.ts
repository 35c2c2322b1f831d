/** Collects the topics that close the gate of one broker. */
import type { Closer, ClosingTopics } from '../../../../base/brokers/early-gate.ts';

const MAX_NAMES = 10;

export class ClosedTopics {
  readonly #topics = new Map<Closer, Set<string>>();

  get isEmpty(): boolean {
    return this.#topics.size === 0;
  }

  /** Whether the gate stays closed whatever further readings show. */
  get isFinal(): boolean {
    return this.#topics.keys().some((closer) => closer !== 'UNREAD');
  }

  get list(): readonly ClosingTopics[] {
    return Array.from(this.#topics, ([closer, topics]) => ({
      closer,
      topicCount: topics.size,
      topics: topics.values().take(MAX_NAMES).toArray(),
    }));
  }

  has(closer: Closer): boolean {
    return this.#topics.has(closer);
  }

  add(closer: Closer, topic: string): void {
    this.#topics.getOrInsertComputed(closer, () => new Set()).add(topic);
  }
}
