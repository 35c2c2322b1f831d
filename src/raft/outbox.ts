/**
 * Holds effects in order until they leave. Messages wait here while the quorum state is being written.
 *
 * Invariants:
 * 1. No message leaves before the epoch and vote under which it was written are durable. So the epoch that it carries,
 *    and the vote that it grants, survive a crash of this node. The leader's id is only a hint for the next start:
 *    nothing waits for it.
 * 2. Messages leave in the order in which they were written.
 */
import { sometimes } from '../base/coverage.ts';
import type { CorrelationId, QuorumState, RaftEffect, ReplyTo } from './events.ts';

type Message = Extract<RaftEffect, { readonly kind: 'request' | 'respond' }>;

/** Holds messages back until the state behind them is durable. */
export class Outbox {
  #effects: RaftEffect[] = [];
  #held: { readonly version: number; readonly message: Message }[] = [];
  #writtenVersion = 0;
  /** The version that new messages wait for. */
  #neededVersion = 0;
  #durableVersion = 0;

  /** The version of the newest quorum state. */
  get writtenVersion(): number {
    return this.#writtenVersion;
  }

  /** The number of messages that wait for a write of the quorum state. */
  get held(): number {
    return this.#held.length;
  }

  /** Whether the epoch or the vote is not durable yet, so that no message can leave. */
  get isHolding(): boolean {
    return !this.isDurable(this.#neededVersion);
  }

  isDurable(version: number): boolean {
    return version <= this.#durableVersion;
  }

  /** Adds an effect that is not a message. */
  emit(effect: Exclude<RaftEffect, Message | { readonly kind: 'persistState' }>): void {
    this.#effects.push(effect);
  }

  /** `isPromise`: the state has another epoch or vote than the one before. */
  persist(state: QuorumState, isPromise: boolean): void {
    this.#writtenVersion++;
    if (isPromise) this.#neededVersion = this.#writtenVersion;
    const write: RaftEffect = { kind: 'persistState', version: this.#writtenVersion, state };
    // One event may change the state twice (a new epoch, then a vote in it). One write is enough.
    const earlier = this.#effects.findIndex((effect) => effect.kind === 'persistState');
    if (earlier < 0) this.#effects.push(write);
    else {
      sometimes('raft: two changes of the quorum state in one write');
      this.#effects[earlier] = write;
    }
  }

  /** Notes that `version` is durable, and releases the messages that waited for it. */
  notePersisted(version: number): void {
    if (version <= this.#durableVersion || version > this.#writtenVersion) return;
    this.#durableVersion = version;
    for (let first = this.#held[0]; first !== undefined && this.isDurable(first.version); first = this.#held[0]) {
      this.#effects.push(first.message);
      this.#held.shift();
    }
  }

  post(message: Message): void {
    if (this.isDurable(this.#neededVersion)) this.#effects.push(message);
    else {
      sometimes('raft: message waits for the quorum state');
      this.#held.push({ version: this.#neededVersion, message });
    }
  }

  /** Drops requests that have not left yet and whose responses would be ignored. */
  dropHeldRequests(ids: ReadonlySet<CorrelationId>): void {
    this.#held = this.#held.filter(({ message }) => message.kind === 'respond' || !ids.has(message.correlationId));
  }

  /** Drops a response whose receiver is gone. */
  dropHeldResponse(replyTo: ReplyTo): void {
    this.#held = this.#held.filter(({ message }) => message.kind === 'request' || message.replyTo !== replyTo);
  }

  take(): RaftEffect[] {
    const effects = this.#effects;
    this.#effects = [];
    return effects;
  }
}
