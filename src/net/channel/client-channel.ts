/**
 * An outgoing gRPC connection and the calls on it. All gRPC clients are created here, so that the workarounds for Node
 * and grpc-js are in one place, for peers, clients and streams.
 *
 * 1. Calls are reset and connections closed in the next turn, not at once. The caller may be reacting to the end of
 *    another call, which Node is still reading. A reset would make Node write at once to a stream that is half closed,
 *    and request its data in an endless loop, which would hang the process.
 * 2. A channel is for one connection. If that is not established when the channel is closed, its socket is destroyed:
 *    sockets to a machine that drops packets would wait for minutes, while new ones are opened all the time.
 */
import {
  type ChannelOptions,
  Client,
  type ClientDuplexStream,
  type ClientReadableStream,
  connectivityState,
  type ServiceError,
} from '@grpc/grpc-js';
import { channelCredentials } from './channel-credentials.ts';
import type { ChannelTls } from './channel-tls.ts';
import { type NameLookups, nameLookups } from './name-lookups.ts';
import { SCHEME, WAY, type Way } from './name-resolver.ts';
import type { BytesMethod } from './service-definitions.ts';

const OPTIONS: ChannelOptions = {
  'grpc.use_local_subchannel_pool': 1,
  'grpc.enable_retries': 0,
  // Controllers and brokers are reached directly. A proxy in the environment is meant for the web.
  'grpc.enable_http_proxy': 0,
  'grpc.service_config_disable_resolution': 1,
};

interface Cancellable {
  cancel(): void;
  once(event: 'status', listener: () => void): unknown;
}

export class ClientChannel {
  readonly #client: Client;
  readonly #connecting = new AbortController();
  readonly #way: Way;
  /** Calls that may not have ended. */
  readonly #streams = new Set<Cancellable>();
  #closed = false;

  /** Connects to `address` (`host:port`) with the first call, or when {@link state} is asked to connect. */
  constructor(address: string, tls: ChannelTls, options: ChannelOptions, names: NameLookups = nameLookups) {
    this.#way = { names, signal: this.#connecting.signal, lastError: null };
    this.#client = new Client(`${SCHEME}:${address}`, channelCredentials(tls, address), {
      ...OPTIONS,
      ...options,
      [WAY]: this.#way,
    });
  }

  /** The state of the connection; `connect`: connects if it is idle. */
  state(connect: boolean): connectivityState {
    return this.#client.getChannel().getConnectivityState(connect);
  }

  /** Why the name of the other side has no address; null: there is no problem, or none is known yet. */
  get lookupError(): string | null {
    return this.#way.lastError;
  }

  /** Calls back once the connection is no longer in this state, or with an error at the deadline. */
  onceNot(state: connectivityState, deadline: Date | number, changed: (error?: Error) => void): void {
    this.#client.getChannel().watchConnectivityState(state, deadline, changed);
  }

  duplex(
    { path, requestSerialize, responseDeserialize }: BytesMethod,
    deadline: Date | number = Number.POSITIVE_INFINITY,
  ): ClientDuplexStream<Buffer, Buffer> {
    return this.#kept(this.#client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, { deadline }));
  }

  serverStream(
    { path, requestSerialize, responseDeserialize }: BytesMethod,
    request: Buffer,
  ): ClientReadableStream<Buffer> {
    return this.#kept(this.#client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, request));
  }

  /** The call continues to its end even if the connection is closed meanwhile. */
  unary(
    { path, requestSerialize, responseDeserialize }: BytesMethod,
    request: Buffer,
    deadline: Date | number,
    done: (error: ServiceError | null, response?: Buffer) => void,
  ): void {
    this.#client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, { deadline }, done);
  }

  /** Resets the streams and closes the connection. The caller must ignore what still arrives. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    for (const stream of this.#streams) stream.cancel();
    setImmediate(() => {
      const isMade = this.state(false) === connectivityState.READY;
      this.#client.close();
      if (!isMade) this.#connecting.abort();
    });
  }

  #kept<Stream extends Cancellable>(stream: Stream): Stream {
    const reset = stream.cancel.bind(stream);
    stream.cancel = () => {
      setImmediate(reset);
    };
    this.#streams.add(stream);
    stream.once('status', () => this.#streams.delete(stream));
    return stream;
  }
}
