/** {@link ChannelTls} for gRPC. */
import { isIP, type Socket } from 'node:net';
import { ChannelCredentials, type ChannelOptions, credentials } from '@grpc/grpc-js';
import type { ClientLogin } from '../../base/sasl.ts';
import { authenticateOn } from '../sasl/authenticate-socket.ts';
import { type ChannelTls, connectFailureOf, hostOf } from './channel-tls.ts';

/** The security of one channel to one address. */
export interface ChannelSecurity {
  readonly credentials: ChannelCredentials;
  readonly options: ChannelOptions;
}

/** For a channel to `address` (`host:port`). */
export function channelSecurity(tls: ChannelTls, address: string): ChannelSecurity {
  const made = withoutLogin(tls, address);
  return tls.user === null
    ? made
    : { ...made, credentials: new SaslCredentials(made.credentials, tls.user, hostOf(address)) };
}

function withoutLogin(tls: ChannelTls, address: string): ChannelSecurity {
  const { context } = tls;
  if (context === null) return { credentials: credentials.createInsecure(), options: {} };
  const host = hostOf(address);
  return {
    credentials: credentials.createFromSecureContext(context, {
      checkServerIdentity: (_name, certificate) => tls.checkHost(host, certificate),
    }),
    // TLS server names cannot be IP addresses (RFC 6066), so another name is sent.
    options: isIP(host) === 0 ? {} : { 'grpc.ssl_target_name_override': 'quorate' },
  };
}

type Connector = ReturnType<ChannelCredentials['_createSecureConnector']>;

/** Logs in on each new connection, before anything else. */
class SaslCredentials extends ChannelCredentials {
  readonly #inner: ChannelCredentials;
  readonly #user: ClientLogin;
  readonly #host: string;

  /** `inner`: opens the connection itself, with or without TLS. */
  constructor(inner: ChannelCredentials, user: ClientLogin, host: string) {
    super();
    this.#inner = inner;
    this.#user = user;
    this.#host = host;
  }

  override _isSecure(): boolean {
    return this.#inner._isSecure();
  }

  override _equals(other: ChannelCredentials): boolean {
    return this === other;
  }

  override _createSecureConnector(
    target: Parameters<ChannelCredentials['_createSecureConnector']>[0],
    options: ChannelOptions,
  ): Connector {
    const inner = this.#inner._createSecureConnector(target, options);
    return {
      connect: async (socket: Socket) => {
        const made = await inner.connect(socket);
        await authenticateOn(made.socket, this.#user, this.#host).catch(throwAsGrpcError);
        return made;
      },
      waitForReady: () => inner.waitForReady(),
      getCallCredentials: () => inner.getCallCredentials(),
      destroy: () => inner.destroy(),
    };
  }
}

/** grpc-js keeps only the text of an error. */
function throwAsGrpcError(thrown: unknown): never {
  throw new Error(connectFailureOf(thrown).message);
}
