/**
 * A port that several protocols share. It binds every address of its host, ends TLS, and chooses the handler of each
 * connection by its first bytes. It owns the sockets until a handler takes them.
 *
 * 1. A client that sends nothing, or does not finish the TLS handshake, is disconnected after a timeout.
 * 2. A client without a valid certificate passes the handshake; the handler then refuses it with an error message.
 * 3. TLS sessions are not resumed: each connection's certificate is checked against the authorities that are trusted at
 *    that time.
 * 4. The connection of a refused client ends after a timeout. A Kafka broker would otherwise repeat its requests on it
 *    for ever, and never present a certificate that it has loaded since.
 */

import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { createServer as createPlainServer, isIP, type Server, type Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { messageOf, QuorateError, systemCodeOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { SaslLogin } from '../../base/sasl-login.ts';
import { accountOf, type ConnectionBudget } from '../budget/connection-budget.ts';
import { checkPeer, NO_CERTIFICATE } from '../tls/peer-verdict.ts';
import { createTlsServer } from '../tls/tls-server.ts';
import type { TlsSource } from '../tls/tls-source.ts';
import { detectProtocol } from './detect-protocol.ts';
import { FailedHandshakes } from './failed-handshakes.ts';

/** A new connection. All bytes that the client has sent are still to be read. */
export interface Arrival {
  readonly socket: Socket;
  /**
   * With mtls, why the client's certificate is not accepted, as the end of a sentence that begins with "it"; null: it
   * is accepted.
   */
  readonly certificateProblem: string | null;
  /** The user that logged in with a password, without `User:`; null: none. */
  readonly user: string | null;
  /** How that user has logged in. */
  readonly login?: SaslLogin | undefined;
  /** Whether that password is still valid. If left out, it is. */
  readonly isCurrent?: () => boolean;
}

/** Serves a connection, and owns its socket from then on. */
export type ConnectionHandler = (arrival: Arrival) => void;

/**
 * The handlers for the connections of each protocol. Without one, the connection ends; an HTTP client gets an
 * explanation.
 */
export type ConnectionHandlers = Partial<Record<'grpc' | 'kafka' | 'http', ConnectionHandler>>;

export interface PortOptions {
  /** A name or an address of this machine; '' for every interface. */
  readonly host: string;
  /** 0: any free one. */
  readonly port: number;
  /** A server that has bound this address already. The port takes its socket over, and closes it in the end. */
  readonly bound?: Server | null;
  /** null: plain text. */
  readonly tls: TlsSource | null;
  /** Asks clients for a certificate. */
  readonly mutual: boolean;
  readonly handlers: ConnectionHandlers;
  /** Limits the connections of all ports together. If left out, there is no limit. */
  readonly budget?: ConnectionBudget;
  readonly log: Log;
  /** Timeout for the handshake, then for the first bytes, and then for a refused client (default 10,000). */
  readonly timeoutMs?: number;
}

const TIMEOUT_MS = 10_000;
/**
 * Connections that wait to be accepted. The system ignores further ones, and their clients retry only after seconds.
 */
const BACKLOG = 4096;

export class Port {
  readonly #options: PortOptions;
  readonly #timeoutMs: number;
  readonly #failures: FailedHandshakes;
  readonly #servers: Server[] = [];
  /** Connections without a handler yet, by the address and port of the client. */
  readonly #waiting = new Map<string, Socket>();
  #number = 0;

  private constructor(options: PortOptions) {
    this.#options = options;
    this.#timeoutMs = options.timeoutMs ?? TIMEOUT_MS;
    this.#failures = new FailedHandshakes(options.log);
  }

  /** Binds the port. If that fails, rejects with a QuorateError (INVALID_ARGUMENT) that names the address. */
  static async open(options: PortOptions): Promise<Port> {
    const port = new Port(options);
    try {
      await port.#bind();
      return port;
    } catch (thrown) {
      port.close();
      throw bindError(options.host, options.port, messageOf(thrown));
    }
  }

  /** The port number that is bound. */
  get number(): number {
    return this.#number;
  }

  /** Accepts no new connections, and closes those without a handler. The handlers must end the others. */
  close(): void {
    this.#failures.close();
    for (const server of this.#servers) server.close();
    for (const socket of this.#waiting.values()) socket.destroy();
  }

  async #bind(): Promise<void> {
    const { host, port, bound } = this.#options;
    if (bound) {
      const server = this.#createServer();
      this.#servers.push(server);
      await once(server.listen(bound, BACKLOG), 'listening');
      this.#number = port;
      return;
    }
    const refusals: unknown[] = [];
    for (const address of await addressesToBind(host)) {
      const server = this.#createServer();
      try {
        // All addresses of a name get the same port, even if the system chose it for the first one.
        this.#number = await listen(server, address, this.#number === 0 ? port : this.#number);
        this.#servers.push(server);
      } catch (thrown) {
        // Some addresses of a name may not be on this machine: with IPv6 switched off, or behind a NAT.
        if (!isNotHere(thrown)) throw thrown;
        refusals.push(thrown);
      }
    }
    if (this.#servers.length === 0) throw refusals[0];
  }

  #createServer(): Server {
    const { tls, mutual } = this.#options;
    if (tls === null) return createPlainServer((socket) => this.#begin(socket, null));
    // Browsers use the first of their protocols that the port offers. Kafka's clients do not choose one by TLS.
    const offered = this.#options.handlers.http === undefined ? 'h2' : 'http/1.1';
    const server = createTlsServer(tls, {
      mutual: mutual || tls.requestsCertificate,
      offered,
      handshakeTimeoutMs: this.#timeoutMs,
    });
    server.on('connection', (socket) => this.#wait(socket));
    server.on('tlsClientError', (error, socket) => this.#failures.note(error, socket));
    server.on('secureConnection', (socket) => {
      if (mutual) this.#begin(socket, checkPeer(socket, tls.context, 'client'));
      else if (tls.requestsCertificate) this.#beginUnlessUntrusted(socket, tls);
      else this.#begin(socket, null);
    });
    return server;
  }

  /** An optional certificate gives no rights. Kafka still ends the connection if it does not accept it. */
  #beginUnlessUntrusted(socket: TLSSocket, { context }: TlsSource): void {
    const problem = checkPeer(socket, context, 'client');
    socket.authorized = false;
    if (problem === null || problem === NO_CERTIFICATE) this.#begin(socket, null);
    else this.#failures.noteUntrusted(socket, problem);
  }

  #wait(socket: Socket): void {
    const client = clientOf(socket);
    this.#options.budget?.open(socket);
    this.#waiting.set(client, socket);
    socket.once('close', () => this.#waiting.delete(client));
  }

  /** Detects the protocol of a client, and passes the connection to the handler. */
  #begin(socket: Socket, certificateProblem: string | null): void {
    const client = clientOf(socket);
    const accepted = this.#waiting.get(client);
    if (accepted === undefined) this.#wait(socket);
    else accountOf(accepted).attach(socket);
    // The handler notices the end of the connection itself.
    socket.on('error', () => {});
    detectProtocol(socket, this.#timeoutMs, (protocol) => {
      this.#waiting.delete(client);
      // Probes need no certificate, and HTTP ends idle connections by itself.
      if (certificateProblem !== null && protocol !== 'http') this.#endAfterTimeout(socket);
      const take = protocol === 'tls' ? undefined : this.#options.handlers[protocol];
      if (take !== undefined) take({ socket, certificateProblem, user: null });
      else if (protocol === 'tls') this.#failures.noteTlsOnPlainPort(socket);
      else if (protocol === 'http') socket.end(NO_HTTP);
      else socket.destroy();
    });
  }

  /** Invariant 4. */
  #endAfterTimeout(socket: Socket): void {
    const timer = setTimeout(() => socket.destroy(), this.#timeoutMs).unref();
    socket.once('close', () => clearTimeout(timer));
  }
}

/** The response to browsers and probes, which show or log it. */
const NO_HTTP = [
  'HTTP/1.1 400 Bad Request',
  'Content-Type: text/plain; charset=utf-8',
  'Connection: close',
  '',
  "This port of a Quorate controller speaks gRPC and Kafka's protocol, not HTTP/1.\n",
].join('\r\n');

/** The same format as in grpc-js. */
export function clientOf(socket: Socket): string {
  return `${socket.remoteAddress}:${socket.remotePort}`;
}

export function isNotHere(thrown: unknown): boolean {
  return ['EADDRNOTAVAIL', 'EAFNOSUPPORT'].includes(systemCodeOf(thrown) ?? '');
}

function listen(server: Server, host: string | null, port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen({ ...(host === null ? {} : { host }), port, backlog: BACKLOG }, () => {
      server.off('error', reject);
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : port);
    });
  });
}

function bindError(host: string, port: number, reason: string): QuorateError {
  const address = host.includes(':') ? `[${host}]:${port}` : `${host}:${port}`;
  const inUse = reason.includes('EADDRINUSE');
  const advice = inUse
    ? `the address is in use: stop the other process (is this node running already?) or give this listener another port`
    : `is this an address of this machine, and may this user bind it? (${reason})`;
  return new QuorateError('INVALID_ARGUMENT', `cannot listen on ${address}: ${advice}`);
}

/** All addresses of a name, so that the port can be reached at each of them; null: every interface. */
export async function addressesToBind(host: string): Promise<readonly (string | null)[]> {
  if (host === '') return [null];
  const isLiteral = isIP(host) !== 0 || host.includes('%');
  const found = isLiteral ? [host] : (await lookup(host, { all: true })).map(({ address }) => address);
  // Java binds 0.0.0.0 for IPv6 too, and Kafka's files rely on that.
  return found.includes('0.0.0.0') ? [null] : [...new Set(found)];
}
