/** Notes what the cluster has promised about one topic, and compares that with what the topic has at the end. */

export interface Message {
  /** The same in every run of a history, and unique in its topic. */
  readonly id: string;
  readonly key: string;
  readonly isTombstone: boolean;
  /** The value is the id, with dots up to this length. */
  readonly bytes?: number;
}

/** What has become of a topic. The lists have ids of messages. */
export interface TopicOutcome {
  readonly acknowledged: readonly string[];
  /** Acknowledged with acks=all, never deleted, and not there. */
  readonly missing: readonly string[];
  /** Seen to be deleted, and there again. */
  readonly back: readonly string[];
  readonly takesWrites: boolean;
}

export class Ledger {
  readonly #isCompacted: boolean;
  readonly #sent: Message[] = [];
  readonly #acknowledged = new Set<string>();
  readonly #givenUp = new Set<string>();
  readonly #deleted = new Set<string>();

  constructor(isCompacted: boolean) {
    this.#isCompacted = isCompacted;
  }

  noteSent(messages: readonly Message[], isAcknowledged: boolean): void {
    this.#sent.push(...messages.filter(({ id }) => !this.#sent.some((earlier) => earlier.id === id)));
    if (isAcknowledged) for (const { id } of messages) this.#acknowledged.add(id);
  }

  /** A request has allowed the cluster to delete these messages, by default all so far. It may have failed. */
  allowDeletion(ids: readonly string[] = this.#sent.map(({ id }) => id)): void {
    for (const id of ids) this.#givenUp.add(id);
  }

  /** A reader has seen that these messages are gone. */
  noteDeleted(ids: readonly string[]): void {
    this.allowDeletion(ids);
    for (const id of ids) this.#deleted.add(id);
  }

  /** `present`: what a reader gets at the end. */
  outcome(present: readonly string[], takesWrites: boolean): TopicOutcome {
    const isPresent = ({ id }: Message): boolean => present.includes(id);
    const isReplaced = ({ key }: Message, index: number): boolean =>
      this.#isCompacted && this.#sent.slice(index + 1).some((later) => later.key === key && isPresent(later));
    const lost = this.#sent.filter((message, index) => !isPresent(message) && !isReplaced(message, index));
    // A value that compaction has removed is back only if no later message hides it.
    const visible = this.#sent.filter((message, index) => isPresent(message) && !isReplaced(message, index));
    return {
      acknowledged: [...this.#acknowledged],
      missing: lost.map(({ id }) => id).filter((id) => this.#acknowledged.has(id) && !this.#givenUp.has(id)),
      back: visible.map(({ id }) => id).filter((id) => this.#deleted.has(id)),
      takesWrites,
    };
  }
}
