/** Sends events to all open pages of the console: every second, and at once when leader, epoch or role change. */
import type { SendEvent } from '../http/http-route.ts';
import type { Tick } from './api.ts';
import { asOf, type ConsoleNode } from './console-node.ts';

const INTERVAL_MS = 1_000;

export class Ticks {
  readonly #node: ConsoleNode;
  readonly #listeners = new Set<SendEvent>();
  /** Stops the timer and the watch; null: no listeners. */
  #stop: (() => void) | null = null;
  #isDue = false;

  constructor(node: ConsoleNode) {
    this.#node = node;
  }

  /** Sends the first event at once. Returns a function that ends the subscription. */
  listen(send: SendEvent): () => void {
    this.#listeners.add(send);
    this.#stop ??= this.#start();
    send('tick', this.#tick());
    return () => {
      this.#listeners.delete(send);
      if (this.#listeners.size > 0) return;
      this.#stop?.();
      this.#stop = null;
    };
  }

  /**
   * Sends an event soon. Role changes happen in the middle of a turn, sometimes several at once, so the event is sent
   * after the turn.
   */
  notifySoon(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    setImmediate(() => {
      this.#isDue = false;
      this.#notifyAll();
    });
  }

  #start(): () => void {
    const timer = setInterval(() => this.#notifyAll(), INTERVAL_MS);
    const unwatch = this.#node.history.watch(() => this.notifySoon());
    return () => {
      clearInterval(timer);
      unwatch();
    };
  }

  #notifyAll(): void {
    const tick = this.#tick();
    for (const send of this.#listeners) send('tick', tick);
  }

  #tick(): Tick {
    const { raft, state, stableOffset } = this.#node.driver.inspect();
    const changes = { changes: this.#node.history.count, metadataChanges: state.changes };
    return { ...asOf(this.#node), role: raft.role, stableOffset, ...changes };
  }
}
