/**
 * The client library's connections to Kafka's brokers, for one query. Requests are sent to the brokers directly: the
 * library's own search for leaders fails if any partition is offline.
 */

import { type API, type ConnectionPool, ResponseError, type SASLOptions } from '@platformatic/kafka';
import type { Certificates } from '../../net/tls/tls-client.ts';
import { askAll } from '../ask-all.ts';
import type { BrokerAddress } from '../broker-login.ts';
import { checkedPool } from './checked-pool.ts';

const CLIENT_ID = 'quorate';
const TIMEOUTS = { connectTimeout: 1_500, requestTimeout: 3_000 };
/** Errors of single topics or partitions, such as a missing leader. The rest of the response is still valid. */
const PARTIAL: ReadonlySet<number> = new Set([3, 5, 6, 9, 72]);

export interface LibrarySecurity {
  readonly tls?: Certificates;
  readonly sasl?: SASLOptions;
}

export class LibraryConnections {
  readonly #pool: ConnectionPool;
  readonly #brokers: readonly BrokerAddress[];

  constructor(brokers: readonly BrokerAddress[], { tls, sasl }: LibrarySecurity) {
    this.#brokers = brokers;
    this.#pool = checkedPool(CLIENT_ID, { ...TIMEOUTS, ...(sasl && { sasl }) }, tls ?? null);
  }

  close(): Promise<void> {
    return this.#pool.close();
  }

  async ask<A extends unknown[], R>(
    broker: BrokerAddress,
    { api }: { readonly api: API<A, R> },
    ...args: A
  ): Promise<R> {
    const connection = await this.#pool.get(broker);
    try {
      return await api.async(connection, ...args);
    } catch (thrown) {
      if (!(thrown instanceof ResponseError) || !thrown.errors.every(isPartial)) throw thrown;
      return thrown.response as R;
    }
  }

  /** Returns the response whatever error codes it contains. */
  async askWithErrors<A extends unknown[], R>(
    broker: BrokerAddress,
    request: { readonly api: API<A, R> },
    ...args: A
  ): Promise<R> {
    try {
      return await this.ask(broker, request, ...args);
    } catch (thrown) {
      if (!(thrown instanceof ResponseError)) throw thrown;
      return thrown.response as R;
    }
  }

  /** The broker that has this id; undefined: it is not active. */
  broker(id: number): BrokerAddress | undefined {
    return this.#brokers.find((broker) => broker.id === id);
  }

  /** The first broker that answers. */
  async any<T>(ask: (broker: BrokerAddress) => Promise<T>): Promise<T> {
    let failure: unknown;
    for (const broker of this.#brokers) {
      try {
        return await ask(broker);
      } catch (thrown) {
        if (thrown instanceof ResponseError) throw thrown;
        failure = thrown;
      }
    }
    throw failure;
  }

  /**
   * The responses of all brokers, and the ids of brokers without one. Throws if none answers, or if any rejects the
   * request.
   */
  async all<T>(
    ask: (broker: BrokerAddress) => Promise<T>,
  ): Promise<{ readonly responses: readonly T[]; readonly silent: readonly number[] }> {
    const { responses, silent } = await askAll(this.#brokers, ask, (thrown) => thrown instanceof ResponseError);
    return { responses, silent: silent.map(({ id }) => id) };
  }
}

function isPartial(error: Error): boolean {
  return 'apiCode' in error && PARTIAL.has(Number(error.apiCode));
}
