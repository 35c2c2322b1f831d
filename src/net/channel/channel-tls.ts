/**
 * How outgoing connections are secured: with the present certificates of a `TlsSource`, or in plain text. Also
 * logs in, if there is a user.
 */

import { once } from 'node:events';
import { connect as connectPlain, isIP, type LookupFunction, type Socket } from 'node:net';
import type { SecureContext } from 'node:tls';
import { type Failure, failure, messageOf, QuorateError } from '../../base/error.ts';
import type { ClientLogin } from '../../base/sasl.ts';
import { type Certificates, secureAsClient } from '../tls/tls-client.ts';
import { secureContextOf } from '../tls/tls-context.ts';
import { isLookedUp, type Names, nameLookups } from './name-lookups.ts';

export interface OpenedSocket {
  readonly socket: Socket;
  /** After this time the login ends, and the other side closes the connection; null: never. */
  readonly lifetimeMs: number | null;
}

/**
 * Secures each new connection. If `source` is null, connections are in plain text. `channel-credentials.ts` does it for
 * gRPC.
 */
export class ChannelTls {
  readonly #source: Certificates | null;
  readonly #names: Names;
  /** The user of the login on each connection; null: there is no login. */
  readonly user: ClientLogin | null;

  /** `names`: gives the addresses of a host, at least one. */
  constructor(source: Certificates | null, user: ClientLogin | null = null, names: Names = nameLookups) {
    this.#names = names;
    this.#source = source;
    this.user = user;
  }

  /** Whether connections use TLS or a login, so that they can fail for other reasons than the network. */
  get isOn(): boolean {
    return this.#source !== null || this.user !== null;
  }

  get hasTls(): boolean {
    return this.#source !== null;
  }

  /** The present certificates as plain data, for another process; null: plain text. */
  get certificates(): Certificates | null {
    return this.#source && { context: this.#source.context, checkHostName: this.#source.checkHostName };
  }

  /** The present certificates; null: plain text. */
  get context(): SecureContext | null {
    return this.#source && secureContextOf(this.#source.context);
  }

  /**
   * Opens a connection to `address` without gRPC: with TLS, and logged in. Rejects with the problem if name,
   * certificate or login fail. `signal` aborts it. `waits` gets what it is waiting for; null: the other side.
   * `onLogin` is called when the other side has responded, and only the login is left.
   */
  async open(
    address: string,
    signal: AbortSignal,
    waits: (why: string | null) => void,
    onLogin?: () => void,
  ): Promise<OpenedSocket> {
    // Loaded before the connection is opened, because nothing else listens to its events.
    const login = this.user === null ? null : await import('../sasl/authenticate-socket.ts');
    const socket = await this.connect(address, signal, waits);
    const lifetimeMs = this.user && (await login?.authenticateOn(socket, this.user, hostOf(address), onLogin));
    return { socket, lifetimeMs: lifetimeMs ?? null };
  }

  /** Like {@link open}, but without the login. */
  async connect(address: string, signal: AbortSignal, waits: (why: string | null) => void): Promise<Socket> {
    const host = hostOf(address);
    waits(isLookedUp(host));
    const addresses = await this.#names.addressesOf(host);
    waits(null);
    signal.throwIfAborted();
    const lookup: LookupFunction = (_name, _options, done) =>
      done(
        null,
        addresses.map((one) => ({ address: one, family: isIP(one) })),
      );
    const to = { host, port: Number(address.slice(address.lastIndexOf(':') + 1)), lookup };
    const socket = connectPlain(to);
    signal.addEventListener('abort', () => socket.destroy());
    await once(socket, 'connect');
    return this.secure(socket, host);
  }

  /** Makes the handshake on an open connection to `host`, if there is TLS. `protocol`: the one to ask for (ALPN). */
  async secure(socket: Socket, host: string, protocol?: 'h2'): Promise<Socket> {
    if (this.#source === null) return socket;
    return secureAsClient(socket, host, this.#source, protocol && { ALPNProtocols: [protocol] });
  }
}

/** The host in `host:port`, without brackets. */
export function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(':')).replace(/^\[|\]$/g, '');
}

/** Prefix of the error details, after those of grpc-js, if the controller refused the login. */
export const LOGIN_REFUSED = 'authentication refused: ';

/** Why a connection could not be opened: the controller has refused the login, or it is unreachable. */
export function connectFailureOf(thrown: unknown): Failure {
  if (thrown instanceof QuorateError && thrown.code === 'CLUSTER_AUTHORIZATION_FAILED')
    return failure(thrown.code, `${LOGIN_REFUSED}${thrown.message}`);
  return failure('UNREACHABLE', messageOf(thrown));
}
