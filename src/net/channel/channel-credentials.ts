/** {@link ChannelTls} for gRPC. */
import type { Socket } from 'node:net';
import { CallCredentials, ChannelCredentials, credentials } from '@grpc/grpc-js';
import { authenticateOn } from '../sasl/authenticate-socket.ts';
import { type ChannelTls, connectFailureOf, hostOf } from './channel-tls.ts';
import { readAtOnce } from './read-at-once.ts';

/** For a channel to `address` (`host:port`). */
export function channelCredentials(tls: ChannelTls, address: string): ChannelCredentials {
  return tls.isOn ? new OwnCredentials(tls, hostOf(address)) : credentials.createInsecure();
}

/** Secures each new connection and logs in, before anything else. */
class OwnCredentials extends ChannelCredentials {
  readonly #tls: ChannelTls;
  readonly #host: string;

  constructor(tls: ChannelTls, host: string) {
    super();
    this.#tls = tls;
    this.#host = host;
  }

  override _isSecure(): boolean {
    return this.#tls.hasTls;
  }

  override _equals(other: ChannelCredentials): boolean {
    return this === other;
  }

  override _createSecureConnector(): ReturnType<ChannelCredentials['_createSecureConnector']> {
    return {
      connect: async (plain: Socket) => {
        const { hasTls, user } = this.#tls;
        const socket = await this.#tls.secure(plain, this.#host, 'h2');
        if (user !== null) await authenticateOn(socket, user, this.#host).catch(throwAsGrpcError);
        return { socket: readAtOnce(socket), secure: hasTls };
      },
      waitForReady: () => Promise.resolve(),
      getCallCredentials: () => CallCredentials.createEmpty(),
      destroy: () => {},
    };
  }
}

/** grpc-js keeps only the text of an error. */
function throwAsGrpcError(thrown: unknown): never {
  throw new Error(connectFailureOf(thrown).message);
}
