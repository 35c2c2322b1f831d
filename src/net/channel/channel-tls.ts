/**
 * How outgoing connections are secured: with the present certificates of a {@link TlsSource}, or in plain text. Also
 * logs in, if there is a user.
 */

import { once } from 'node:events';
import { connect as connectPlain, isIP, type LookupFunction, type Socket } from 'node:net';
import {
  connect as connectTls,
  createSecureContext,
  type PeerCertificate,
  type SecureContext,
  type SecureContextOptions,
} from 'node:tls';
import { type Failure, failure, messageOf, QuorateError } from '../../base/error.ts';
import type { ClientLogin } from '../../base/sasl.ts';
import { checkHost } from '../tls/host-check.ts';
import type { TlsSource } from '../tls/tls-source.ts';
import { isLookedUp, type Names, nameLookups } from './name-lookups.ts';

export type Certificates = Pick<TlsSource, 'context' | 'checkHostName'>;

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
  #made: { readonly from: SecureContextOptions; readonly context: SecureContext } | null = null;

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
    if (this.#source === null) return null;
    const options = this.#source.context;
    if (this.#made?.from !== options) this.#made = { from: options, context: createSecureContext(options) };
    return this.#made.context;
  }

  /**
   * Returns an error if the certificate does not name the host, unless that check is off. The authority is always
   * checked.
   */
  checkHost(host: string, certificate: PeerCertificate): Error | undefined {
    return this.#source?.checkHostName === false ? undefined : checkHost(host, certificate);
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
    const secureContext = this.context;
    const socket =
      secureContext === null
        ? connectPlain(to)
        : connectTls({ ...to, secureContext, checkServerIdentity: (_name, shown) => this.checkHost(host, shown) });
    signal.addEventListener('abort', () => socket.destroy());
    await once(socket, secureContext === null ? 'connect' : 'secureConnect');
    return socket;
  }
}

/** The host in `host:port`, without brackets. */
export function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(':')).replace(/^\[|\]$/g, '');
}

/** Prefix of the error details, after those of grpc-js, if the controller refused the login. */
export const LOGIN_REFUSED = 'login refused: ';

/** Why a connection could not be opened: the controller has refused the login, or it is unreachable. */
export function connectFailureOf(thrown: unknown): Failure {
  if (thrown instanceof QuorateError && thrown.code === 'CLUSTER_AUTHORIZATION_FAILED')
    return failure(thrown.code, `${LOGIN_REFUSED}${thrown.message}`);
  return failure('UNREACHABLE', messageOf(thrown));
}
