/**
 * The client with which this controller asks others. It uses the controller's own certificate. Its connections are
 * closed some time after the last request.
 */

import { AdminCalls } from '../../client/admin-calls.ts';
import { AdminClient, type AdminClientOptions } from '../../client/admin-client.ts';
import type { ClientTls } from '../../client/client-tls.ts';
import { addressText } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { quorateAddresses } from '../../config/listeners.ts';
import { ownLogin } from '../../config/node-config.ts';
import type { ConsoleUser } from '../../schema/request-context.ts';
import type { ControllerNode } from './console-node.ts';

const IDLE_MS = 60_000;
/** Short, so that users soon see that the other controllers do not respond. */
const TIMEOUT_MS = 5_000;
const UNREACHABLE_AFTER_MS = 1_000;
/** An open page repeats its requests more often than this. */
const USER_IDLE_MS = 10_000;
const MAX_IDLE_USERS = 32;

export class OwnClient {
  readonly #node: Pick<ControllerNode, 'config' | 'driver'>;
  #client: AdminClient | null = null;
  #idle: NodeJS.Timeout | undefined;
  readonly #ofUsers = new Map<string, { readonly calls: AdminCalls; requests: number; idle?: NodeJS.Timeout }>();
  #isClosed = false;
  #observers: readonly string[] = [];

  constructor(node: Pick<ControllerNode, 'config' | 'driver' | 'stopped'>) {
    this.#node = node;
    void node.stopped.finally(() => {
      this.#isClosed = true;
      this.#close();
      for (const { calls } of this.#ofUsers.values()) calls.close();
    });
  }

  /** Throws QuorateError if the certificates cannot be used. */
  get(): AdminClient {
    this.#client ??= AdminClient.connect(this.#options());
    clearTimeout(this.#idle);
    this.#idle = setTimeout(() => this.#close(), IDLE_MS).unref();
    const client = this.#client;
    if (this.#isClosed) this.#close();
    return client;
  }

  /**
   * Sends requests that the leader decides with the rights of a user. A stream of commands has one such user, so each
   * connection to the console gets a client of its own.
   */
  async onBehalfOf<T>(user: ConsoleUser, send: (calls: AdminCalls) => Promise<T>): Promise<T> {
    const key = JSON.stringify(user);
    const entry = this.#ofUsers.get(key) ?? { calls: new AdminCalls(this.#options(), () => {}, user), requests: 0 };
    this.#ofUsers.set(key, entry);
    clearTimeout(entry.idle);
    entry.requests++;
    try {
      return await send(entry.calls);
    } finally {
      const close = (): void => {
        this.#ofUsers.delete(key);
        entry.calls.close();
      };
      if (--entry.requests === 0) {
        if (this.#isClosed || this.#ofUsers.size > MAX_IDLE_USERS) close();
        else entry.idle = setTimeout(close, USER_IDLE_MS).unref();
      }
    }
  }

  #options(): AdminClientOptions {
    const { config } = this.#node;
    const tls = tlsOf(config);
    const sasl = ownLogin(config);
    return {
      bootstrap: this.addresses(),
      timeoutMs: TIMEOUT_MS,
      unreachableAfterMs: UNREACHABLE_AFTER_MS,
      ...(tls === null ? {} : { tls }),
      ...(sasl === null ? {} : { sasl }),
    };
  }

  /** Stores the addresses of observers, which only the leader knows. */
  learn(observers: readonly string[]): void {
    this.#observers = observers;
  }

  /** The known addresses of controllers, from the log, the configuration and the leader. */
  addresses(): readonly string[] {
    const { config, driver } = this.#node;
    const known = [...driver.inspect().raft.voters, ...config.controllers].flatMap(({ endpoints }) =>
      quorateAddresses(endpoints),
    );
    return [...new Set([...known, ...config.bootstrapServers.map(addressText), ...this.#observers])];
  }

  #close(): void {
    clearTimeout(this.#idle);
    void this.#client?.close();
    this.#client = null;
  }
}

function tlsOf({ security }: NodeConfig): ClientTls | null {
  const { protocol, sasl: _, ...files } = security.listeners.QUORATE;
  return protocol === 'plaintext' ? null : files;
}
