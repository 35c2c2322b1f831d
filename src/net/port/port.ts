/**
 * A port that several protocols share. It binds every address of its host, ends TLS, and chooses the handler of each
 * connection by its first bytes. It owns the sockets until a handler takes them.
 *
 * 1. A client that sends nothing, or does not finish the TLS handshake, is disconnected after a timeout.
 * 2. A client without a valid certificate passes the handshake; the handler then refuses it with an error message.
 * 3. TLS sessions are neither resumed nor renegotiated: each connection's certificate is checked once, against the
 *    authorities that are trusted at that time.
 * 4. The connection of a refused client ends after a timeout. A Kafka broker would otherwise repeat its requests on it
 *    for ever, and never present a certificate that it has loaded since.
 * 5. An exception while a connection is served ends only that connection (`containment.ts`).
 */

import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import { createServer as createPlainServer, isIP, type Server, type Socket } from 'node:net';
import type { TLSSocket } from 'node:tls';
import { messageOf, QuorateError, systemCodeOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { accountOf, ConnectionBudget, UNLIMITED } from '../budget/connection-budget.ts';
import { NO_CERTIFICATE } from '../tls/peer-verdict.ts';
import { subjectOf } from '../tls/subject.ts';
import { createTlsServer } from '../tls/tls-server.ts';
import type { TlsSource } from '../tls/tls-source.ts';
import { type ClientIdentity, clientOf, verifyCertificate, withoutCertificate } from './client-identity.ts';
import { detectProtocol, type Protocol } from './detect-protocol.ts';
import { FailedConnections } from './failed-connections.ts';
import { FailedHandshakes } from './failed-handshakes.ts';
import { type HandshakeEvents, handshakesOf } from './paced-tls.ts';

/** A new connection. All bytes that the client has sent are still to be read. */
export interface Arrival {
  readonly socket: Socket;
  readonly identity: ClientIdentity;
}

/** Serves a connection, and owns its socket from then on. */
export type ConnectionHandler = (arrival: Arrival) => void;

/**
 * The handlers for the connections of each protocol. Without one, the connection ends; an HTTP client gets an
 * explanation.
 */
export type ConnectionHandlers = Partial<Record<'grpc' | 'kafka' | 'http', ConnectionHandler>>;

/** Decides about one connection. Each check calls `proceed` now or later, or closes the connection. */
export interface ConnectionChecks {
  beforeHandshake(proceed: () => void): void;
  /** `socket` has the first bytes of the client, after any TLS. */
  beforeServing(socket: Socket, proceed: () => void): void;
}

const NO_CHECKS: ConnectionChecks = {
  beforeHandshake: (proceed) => proceed(),
  beforeServing: (_socket, proceed) => proceed(),
};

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
  /** Gets each accepted socket. If left out, every connection is served. */
  readonly checksFor?: ((accepted: Socket) => ConnectionChecks) | undefined;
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
  readonly #exceptions: FailedConnections;
  readonly #budget: ConnectionBudget;
  readonly #servers: Server[] = [];
  /** Accepted connections without a handler yet. */
  readonly #waiting = new Map<Socket, ConnectionChecks>();
  #number = 0;

  private constructor(options: PortOptions) {
    this.#options = options;
    this.#timeoutMs = options.timeoutMs ?? TIMEOUT_MS;
    this.#failures = new FailedHandshakes(options.log);
    this.#exceptions = new FailedConnections(options.log);
    this.#budget = options.budget ?? new ConnectionBudget(UNLIMITED);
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
    for (const socket of this.#waiting.keys()) socket.destroy();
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
    if (tls === null)
      return createPlainServer((socket) =>
        this.#accept(socket, () => this.#begin(socket, { socket, identity: withoutCertificate(socket) })),
      );
    // Browsers use the first of their protocols that the port offers. Kafka's clients do not choose one by TLS.
    const offered = this.#options.handlers.http === undefined ? 'h2' : 'http/1.1';
    const asksForCertificate = mutual || tls.requestsCertificate;
    const server = createTlsServer(tls, {
      mutual: asksForCertificate,
      offered,
      handshakeTimeoutMs: this.#timeoutMs,
    });
    const beginHandshake = handshakesOf(server, asksForCertificate);
    return createPlainServer((accepted) =>
      this.#accept(accepted, () => beginHandshake(accepted, this.#handshakeEvents(accepted, tls))),
    );
  }

  #handshakeEvents(accepted: Socket, tls: TlsSource): HandshakeEvents {
    const account = accountOf(accepted);
    return {
      failed: (error) => this.#failures.note(error, accepted),
      refused: (problem) => this.#failures.noteBeyondLimit(accepted, problem),
      secured: (socket) => {
        account.attach(socket);
        account.containment.run(() => {
          const identity = this.#identify(socket, tls);
          if (identity !== null) this.#begin(accepted, { socket, identity });
        });
      },
    };
  }

  /** null: the connection has been ended. */
  #identify(socket: TLSSocket, { context, requestsCertificate }: TlsSource): ClientIdentity | null {
    if (this.#options.mutual) return verifyCertificate(socket, context);
    // An optional certificate gives no rights. Kafka still ends the connection if it does not accept it.
    const problem = requestsCertificate ? verifyCertificate(socket, context).certificateProblem : null;
    if (problem === null || problem === NO_CERTIFICATE) return withoutCertificate(socket);
    this.#failures.noteUntrusted(socket, problem);
    return null;
  }

  #accept(accepted: Socket, proceed: () => void): void {
    const peer = clientOf(accepted);
    const { containment } = this.#budget.open(accepted, (thrown) => this.#exceptions.note(peer, thrown));
    // An error closes the socket, also while it waits.
    accepted.on('error', () => {}).once('close', () => this.#waiting.delete(accepted));
    containment.run(() => {
      const checks = this.#options.checksFor?.(accepted) ?? NO_CHECKS;
      this.#waiting.set(accepted, checks);
      checks.beforeHandshake(proceed);
    });
  }

  /** Detects the protocol of a client, and passes the connection to the handler. */
  #begin(accepted: Socket, arrival: Arrival): void {
    const { socket, identity } = arrival;
    if (identity.certificate !== null)
      accountOf(socket).notePrincipal(`subject ${subjectOf(identity.certificate.raw)}`);
    // The handler notices the end of the connection itself.
    socket.on('error', () => {});
    detectProtocol(socket, this.#timeoutMs, (protocol) =>
      this.#waiting.get(accepted)?.beforeServing(socket, () => {
        this.#waiting.delete(accepted);
        this.#serve(arrival, protocol);
      }),
    );
  }

  #serve(arrival: Arrival, protocol: Protocol): void {
    const { socket, identity } = arrival;
    // Probes need no certificate, and HTTP ends idle connections by itself.
    if (identity.certificateProblem !== null && protocol !== 'http') this.#endAfterTimeout(socket);
    const take = protocol === 'tls' ? undefined : this.#options.handlers[protocol];
    if (take !== undefined) take(arrival);
    else if (protocol === 'tls') this.#failures.noteTlsOnPlainPort(socket);
    else if (protocol === 'http') socket.end(NO_HTTP);
    else socket.destroy();
  }

  /** Invariant 4. Some listeners take a password in place of a certificate. */
  #endAfterTimeout(socket: Socket): void {
    const timer = setTimeout(() => accountOf(socket).hasPrincipal || socket.destroy(), this.#timeoutMs).unref();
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
