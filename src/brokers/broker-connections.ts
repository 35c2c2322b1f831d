/**
 * Connections to Kafka's brokers, for one request. Requests are sent to the brokers directly: the client library's own
 * search for leaders fails if any partition is offline.
 */

import { type API, type ConnectionOptions, ConnectionPool, ResponseError } from '@platformatic/kafka';
import type { Address } from '../config/address.ts';

export interface BrokerAddress extends Address {
  readonly id: number;
}

const CLIENT_ID = 'quorate';
const TIMEOUTS = { connectTimeout: 1_500, requestTimeout: 3_000 };
/** Errors of single topics or partitions, such as a missing leader. The rest of the response is still valid. */
const PARTIAL: ReadonlySet<number> = new Set([3, 5, 6, 9, 72]);

export class BrokerConnections {
  readonly #pool: ConnectionPool;
  readonly #brokers: readonly BrokerAddress[];

  constructor(brokers: readonly BrokerAddress[], security: ConnectionOptions) {
    this.#brokers = brokers;
    this.#pool = new ConnectionPool(CLIENT_ID, { ...TIMEOUTS, ...security });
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
    const settled = await Promise.allSettled(this.#brokers.map(ask));
    const responses = settled.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []));
    const failures = settled.flatMap((one) => (one.status === 'rejected' ? [one.reason as unknown] : []));
    const rejection = failures.find((failure) => failure instanceof ResponseError);
    if (rejection !== undefined || responses.length === 0) throw rejection ?? failures[0];
    return {
      responses,
      silent: this.#brokers.filter((_, index) => settled[index]?.status === 'rejected').map(({ id }) => id),
    };
  }
}

function isPartial(error: Error): boolean {
  return 'apiCode' in error && PARTIAL.has(Number(error.apiCode));
}
