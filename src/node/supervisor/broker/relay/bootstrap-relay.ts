/**
 * Connects a broker to the controller of its own node, or to other voters while that is silent.
 *
 * Invariants:
 * 1. The broker reaches other voters only while heartbeats are missing, and only those of the last heartbeat.
 * 2. It serves only its own machine, and gives nobody more rights. Logins pass through. It shows the node's certificate
 *    to a voter only for a client that has shown the same.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { pipeline } from 'node:stream/promises';
import { createSecureContext, TLSSocket } from 'node:tls';
import { messageOf } from '../../../../base/error.ts';
import { ChannelTls } from '../../../../net/channel/channel-tls.ts';
import { peerCertificateOf } from '../../../../net/tls/peer-certificate.ts';
import { certificatesOf } from '../../../../net/tls/read-certificates.ts';
import type { Certificates } from '../../../../net/tls/tls-client.ts';
import { ONE_HANDSHAKE } from '../../../../net/tls/tls-context.ts';

export interface Heartbeat {
  /** host:port of the other voters; empty: the broker must not reach any. */
  readonly voters: readonly string[];
  /** null: plain text. */
  readonly certificates: Certificates | null;
  /** If the node dies, the relay stays until this process has ended. */
  readonly brokerPid?: number | null;
}

/** More than two heartbeats. A broker needs at least 500 ms to give up its leader. */
export const SILENT_AFTER_MS = 450;
const MAX_CONNECTIONS_PER_PORT = 8;

export class BootstrapRelay {
  readonly #ownAddress: string;
  readonly #onProblem: (problem: string) => void;
  readonly #servers: Server[] = [];
  readonly #clients = new Set<Socket>();
  #heartbeat: Heartbeat = { voters: [], certificates: null };
  #isBypassing = false;
  #turn = 0;

  /** `ownAddress`: host:port of the node's controller. */
  constructor(ownAddress: string, onProblem: (problem: string) => void) {
    this.#ownAddress = ownAddress;
    this.#onProblem = onProblem;
  }

  /** Adds a port, and returns it. 0: the system chooses. */
  async listen(host: string, port: number): Promise<number> {
    const server = createServer({ noDelay: true }, (client) => this.#accept(client));
    server.maxConnections = MAX_CONNECTIONS_PER_PORT;
    await once(server.listen(port, host), 'listening');
    this.#servers.push(server);
    return (server.address() as AddressInfo).port;
  }

  /** Without an argument, nothing has changed. */
  noteHeartbeat(heartbeat: Heartbeat = this.#heartbeat): void {
    this.#heartbeat = heartbeat;
    this.#setBypassing(false);
  }

  /** No heartbeat has come for `SILENT_AFTER_MS`. */
  noteSilence(): void {
    this.#setBypassing(this.#heartbeat.voters.length > 0);
  }

  #setBypassing(isBypassing: boolean): void {
    if (isBypassing === this.#isBypassing) return;
    this.#isBypassing = isBypassing;
    for (const client of this.#clients) client.destroy();
  }

  close(): void {
    for (const server of this.#servers) server.close();
    for (const client of this.#clients) client.destroy();
  }

  #accept(client: Socket): void {
    const { voters, certificates } = this.#heartbeat;
    const other = this.#isBypassing ? voters[this.#turn++ % voters.length] : undefined;
    const isLocal = client.remoteAddress === client.localAddress || client.remoteAddress === '127.0.0.1';
    if (!isLocal) {
      client.destroy();
      return;
    }
    const closed = new AbortController();
    this.#clients.add(client);
    client.on('error', () => closed.abort());
    client.once('close', () => {
      this.#clients.delete(client);
      closed.abort();
    });
    forward(client, other ?? this.#ownAddress, other === undefined ? null : certificates, closed.signal)
      .catch((thrown: unknown) => {
        // The own controller reports its problems itself.
        if (other !== undefined && !client.destroyed)
          this.#onProblem(`cannot connect the broker to ${other}: ${messageOf(thrown)}`);
      })
      .finally(() => client.destroy());
  }
}

/** `own`: null passes the bytes on as they are. */
async function forward(client: Socket, voter: string, own: Certificates | null, signal: AbortSignal): Promise<void> {
  const [near, shown] = own === null ? [client, null] : await acceptTls(client, own, signal);
  const far = await new ChannelTls(shown).connect(voter, signal, () => {});
  await Promise.all([pipeline(near, far.setNoDelay()), pipeline(far, near)]);
}

/**
 * TLS cannot pass through to another node, because the broker checks the host that it has dialled. Returns the
 * decrypted connection, and the certificates for the connection to the voter (invariant 2).
 */
async function acceptTls(client: Socket, own: Certificates, signal: AbortSignal): Promise<[Socket, Certificates]> {
  const secureContext = createSecureContext({ ...own.context, ...ONE_HANDSHAKE });
  const socket = new TLSSocket(client, { isServer: true, secureContext, requestCert: true, rejectUnauthorized: false });
  socket.on('error', () => client.destroy());
  await once(socket, 'secure', { signal });
  const [certificate] = certificatesOf(own.context.cert ?? '');
  const isOwn = certificate !== undefined && peerCertificateOf(socket)?.equals(certificate.raw) === true;
  return [socket, isOwn ? own : { ...own, context: { ...own.context, cert: undefined, key: undefined } }];
}
