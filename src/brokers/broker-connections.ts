/** The connections of one query to Kafka's brokers. Each is opened by its first request, and all end together. */

import { must } from '../base/assert.ts';
import { QuorateError } from '../base/error.ts';
import { PeerTimeout } from '../base/io/peer-timeout.ts';
import { addressText } from '../config/address.ts';
import { ChannelTls } from '../net/channel/channel-tls.ts';
import { nameLookups } from '../net/channel/name-lookups.ts';
import { OutgoingConnection } from '../net/kafka/outgoing-connection.ts';
import type { KnownApiName, RequestFields, ResponseBody } from '../net/kafka/wire/apis.ts';
import { prepareLogin } from '../net/sasl/prepare-login.ts';
import { askAll } from './ask-all.ts';
import { withoutLinkLocal } from './broker-addresses.ts';
import { BrokerRejection, loginRejected, notAvailable } from './broker-errors.ts';
import type { BrokerAddress, BrokerLogin } from './broker-login.ts';

const CLIENT_ID = 'quorate';
/** For opening a connection with its login, and for each request. */
const TIMEOUT_MS = 3_000;

/** The connection to one broker. */
export class BrokerConnection {
  readonly brokerId: number;
  readonly #addresses: readonly string[];
  /** The one that was tried last. */
  #address: string;
  /** One for each user to try. */
  readonly #attempts: readonly ChannelTls[];
  readonly #ended = new AbortController();
  #opened: Promise<OutgoingConnection> | null = null;

  constructor(broker: BrokerAddress, attempts: readonly ChannelTls[]) {
    this.brokerId = broker.id;
    this.#address = addressText(broker);
    this.#addresses = [broker, ...(broker.others ?? [])].map(addressText);
    this.#attempts = attempts;
  }

  /** Rejects with CLUSTER_AUTHORIZATION_FAILED for a wrong login, and otherwise with BROKER_NOT_AVAILABLE. */
  async request<A extends KnownApiName>(api: A, body: RequestFields<A>): Promise<ResponseBody<A>> {
    try {
      this.#opened ??= this.#open();
      const connection = await this.#opened;
      return await this.#withTimeout((onArrival) => connection.request(api, body, onArrival));
    } catch (thrown) {
      throw isLoginFailure(thrown) ? loginRejected() : notAvailable(thrown);
    }
  }

  /** Rejects the requests that wait. */
  close(why = 'the connection was closed'): void {
    this.#ended.abort(new QuorateError('UNREACHABLE', why));
  }

  async #open(): Promise<OutgoingConnection> {
    let rejection: unknown;
    for (const address of this.#addresses) {
      this.#address = address;
      for (const security of this.#attempts) {
        try {
          await prepareLogin(security.user);
          return await this.#withTimeout(() =>
            OutgoingConnection.open(security, address, CLIENT_ID, this.#ended.signal),
          );
        } catch (thrown) {
          // If a further listener cannot be reached, the rejection at the first one says more.
          if (!isLoginFailure(thrown) && address === this.#addresses[0]) throw thrown;
          if (isLoginFailure(thrown)) rejection = thrown;
        }
      }
    }
    throw rejection;
  }

  #withTimeout<T>(work: (onArrival: () => void) => Promise<T>): Promise<T> {
    const late = `${this.#address} did not respond within ${TIMEOUT_MS} ms`;
    const timer = new PeerTimeout(TIMEOUT_MS, () => this.close(late));
    const cancel = (): void => timer.cancel();
    return work(cancel).finally(cancel);
  }
}

export class BrokerConnections {
  readonly #connections: readonly BrokerConnection[];

  constructor({ brokers, tls, users, skipsLinkLocal }: BrokerLogin) {
    const names = skipsLinkLocal ? withoutLinkLocal() : nameLookups;
    const certificates = tls && { context: tls.context, checkHostName: tls.checksHostName };
    const attempts = (users.length === 0 ? [null] : users).map((user) => new ChannelTls(certificates, user, names));
    this.#connections = brokers.map((broker) => new BrokerConnection(broker, attempts));
  }

  /** For queries about one broker. */
  get first(): BrokerConnection {
    return must(this.#connections[0], 'a login names at least one broker');
  }

  /** undefined: the login does not name this broker. */
  byId(brokerId: number): BrokerConnection | undefined {
    return this.#connections.find((connection) => connection.brokerId === brokerId);
  }

  /** The results of the brokers that respond. Throws if none does, or if any rejects the request. */
  async all<T>(ask: (broker: BrokerConnection) => Promise<T>): Promise<readonly T[]> {
    return (await askAll(this.#connections, ask, (thrown) => thrown instanceof BrokerRejection)).responses;
  }

  close(): void {
    for (const connection of this.#connections) connection.close();
  }
}

function isLoginFailure(thrown: unknown): boolean {
  return thrown instanceof QuorateError && thrown.code === 'CLUSTER_AUTHORIZATION_FAILED';
}
