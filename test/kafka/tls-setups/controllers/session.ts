/** One connection of a client to a controller, in Kafka's protocol. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { connect as connectTls, createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import { REJECTED_CLIENT } from '../../../../src/base/common-errors.ts';
import { ERROR_NUMBERS, QuorateError } from '../../../../src/base/error.ts';
import type { SaslUser } from '../../../../src/base/sasl.ts';
import { OutgoingConnection } from '../../../../src/net/kafka/outgoing-connection.ts';
import { authenticate } from '../../../../src/net/sasl/client-exchange.ts';
import { TIMEOUT_MS } from '../../../e2e/until.ts';
import { fieldsIn } from '../../../ports/generate/trees.ts';
import type { KafkaRequest } from '../../real/authorization/requests.ts';
import { type Client, describeClient, OFFERS } from './draw-clients.ts';
import type { Stores } from './stores.ts';

export const HOST = '127.0.0.1';
export const LOGIN_REFUSED = 'the login is refused';
/** That of a tool. Quorate exempts the programs of a node from limits, and knows them by their client id. */
const CLIENT_ID = 'adminclient-1';
const DENIALS: readonly unknown[] = [
  ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED,
  ERROR_NUMBERS.TOPIC_AUTHORIZATION_FAILED,
];
/** Kafka's ILLEGAL_SASL_STATE, for a request without a login. */
const NO_LOGIN = 34;

export interface Reply {
  /** `failed`: it has passed the authorizer, and has another error. */
  readonly kind: 'done' | 'failed' | 'denied' | 'kept out';
  readonly message: string;
}

const contexts = new Map<string, SecureContext>();

export class Session {
  /** The serial number of the server's certificate; null: there was no handshake. */
  presented: string | null = null;
  readonly #client: Client;
  readonly #socket: Socket;
  readonly #closed: Promise<void>;
  /** A text says why the client has not got that far. */
  #connection: OutgoingConnection | string = 'not connected';
  #hasTimedOut = false;

  static async open(client: Client, port: number, stores: Stores): Promise<Session> {
    const plain = connect({ host: HOST, port, localAddress: client.address, noDelay: true });
    // A port that is not open is no verdict. A reset is one, and can come before the event `connect`.
    const problem = await once(plain, 'connect').then(
      () => null,
      (thrown: NodeJS.ErrnoException) => thrown,
    );
    if (problem !== null && problem.code !== 'ECONNRESET') throw problem;
    const socket = client.offer === null || problem !== null ? plain : secured(plain, client, client.offer, stores);
    const session = new Session(client, socket);
    if (problem === null) session.#connection = await session.#begin().catch((thrown: unknown) => reasonIn(thrown));
    return session;
  }

  private constructor(client: Client, socket: Socket) {
    this.#client = client;
    this.#socket = socket;
    this.#closed = socket.destroyed ? Promise.resolve() : new Promise((resolve) => socket.once('close', resolve));
    // The step that waits reports the error.
    socket.on('error', () => {});
    socket.setTimeout(TIMEOUT_MS, () => {
      this.#hasTimedOut = true;
      socket.destroy();
    });
  }

  async send({ api, body }: KafkaRequest): Promise<Reply> {
    if (typeof this.#connection === 'string') return { kind: 'kept out', message: this.#connection };
    const response = await this.#connection.request(api, body).catch((thrown: unknown) => reasonIn(thrown));
    if (typeof response === 'string') return { kind: 'kept out', message: response };
    const fields = fieldsIn(response);
    const code = fields.find(([name, value]) => name === 'errorCode' && value !== 0)?.[1];
    const message = String(fields.find(([name, value]) => name === 'errorMessage' && value)?.[1] ?? `error ${code}`);
    if (code === undefined) return { kind: 'done', message: '' };
    if (code === NO_LOGIN || message.includes(REJECTED_CLIENT)) return { kind: 'kept out', message };
    return { kind: DENIALS.includes(code) ? 'denied' : 'failed', message };
  }

  /** Waits until the controller has closed its end too, so that the connection counts against no limit. */
  async close(): Promise<void> {
    this.#socket.resume().end();
    await this.#closed;
    if (this.#hasTimedOut) throw new Error(`no response for the client ${describeClient(this.#client)}`);
  }

  async #begin(): Promise<OutgoingConnection> {
    const socket = this.#socket;
    if (socket instanceof TLSSocket) {
      await Promise.race([once(socket, 'secureConnect'), this.#closed]);
      if (socket.destroyed) throw new QuorateError('UNREACHABLE', 'the connection ended during the handshake');
      this.presented = socket.getPeerX509Certificate()?.serialNumber ?? null;
    }
    const connection = OutgoingConnection.withoutLogin(socket, CLIENT_ID);
    await connection.refreshVersions();
    if (this.#client.login !== null) await logIn(connection, this.#client.login);
    return connection;
  }
}

async function logIn(connection: OutgoingConnection, user: SaslUser): Promise<void> {
  const refusal = (why: string): QuorateError => new QuorateError('CLUSTER_AUTHORIZATION_FAILED', why);
  const { errorCode } = await connection.request('SaslHandshake', { mechanism: user.mechanism });
  if (errorCode !== 0) throw refusal(`${user.mechanism} is not accepted`);
  await authenticate(user, async (authBytes) => {
    const response = await connection.request('SaslAuthenticate', { authBytes });
    if (response.errorCode !== 0) throw refusal(LOGIN_REFUSED);
    return response.authBytes;
  });
}

function secured(socket: Socket, { certificate }: Client, offer: keyof typeof OFFERS, stores: Stores): TLSSocket {
  const key = `${offer} ${certificate}`;
  const text = certificate === null ? undefined : stores.textOf(certificate);
  const secureContext = contexts.get(key) ?? createSecureContext({ ...OFFERS[offer], key: text, cert: text });
  contexts.set(key, secureContext);
  // The subject is whom the controller lets in, so the client takes any certificate.
  return connectTls({ socket, secureContext, rejectUnauthorized: false });
}

/** Why the controller has ended a connection or a login. Throws anything else, which would be a fault of this suite. */
function reasonIn(thrown: unknown): string {
  const isOfPeer =
    thrown instanceof QuorateError
      ? ['UNREACHABLE', 'CLUSTER_AUTHORIZATION_FAILED', 'MALFORMED_MESSAGE'].includes(thrown.code)
      : /^(ECONNRESET|EPIPE|ERR_SSL_)/.test((thrown as NodeJS.ErrnoException).code ?? '');
  if (!isOfPeer) throw thrown;
  return thrown instanceof QuorateError ? thrown.message : ((thrown as NodeJS.ErrnoException).code ?? '');
}
