/** A mock broker's connection to the active controller. */
import { connectTo } from '../../bench/migration/paper-brokers.ts';
import { must } from '../../src/base/assert.ts';
import { QuorateError, systemCodeOf } from '../../src/base/error.ts';
import type { OutgoingConnection } from '../../src/net/kafka/outgoing-connection.ts';
import { pause } from '../e2e/until.ts';

/** A controller that takes longer may be paused. */
const TIMEOUT_MS = 8_000;
const RETRY_MS = 100;

export class LeaderLink {
  readonly #addresses: readonly string[];
  readonly #ended: AbortSignal;
  #attempt = new AbortController();
  #connection: OutgoingConnection | null = null;
  #failures = 0;

  constructor(addresses: readonly string[], ended: AbortSignal) {
    this.#addresses = addresses;
    this.#ended = ended;
    ended.addEventListener('abort', () => this.#disconnect());
  }

  /** Repeats `exchange` until the broker ends. If that returns false, the next controller is tried. */
  async repeat(exchange: (connection: OutgoingConnection) => Promise<boolean>): Promise<void> {
    while (!this.#ended.aborted) {
      if (await this.#try(exchange)) continue;
      this.#disconnect();
      if (++this.#failures % this.#addresses.length === 0) await pause(RETRY_MS);
    }
  }

  async #try(exchange: (connection: OutgoingConnection) => Promise<boolean>): Promise<boolean> {
    const timer = setTimeout(() => this.#disconnect(), TIMEOUT_MS);
    try {
      const address = must(this.#addresses[this.#failures % this.#addresses.length], 'there are controllers');
      this.#connection ??= await connectTo(address, this.#attempt.signal);
      return await exchange(this.#connection);
    } catch (thrown) {
      if (thrown instanceof QuorateError || systemCodeOf(thrown) !== null) return false;
      throw thrown;
    } finally {
      clearTimeout(timer);
    }
  }

  #disconnect(): void {
    this.#attempt.abort(new QuorateError('UNREACHABLE', 'the broker has given up the connection'));
    this.#attempt = new AbortController();
    this.#connection = null;
  }
}
