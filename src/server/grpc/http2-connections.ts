/** Passes connections to grpc-js, and knows the connection of each call. grpc-js itself gives only its address. */
import type { Http2Server, Http2Session, IncomingHttpHeaders, ServerHttp2Stream } from 'node:http2';
import type { Socket } from 'node:net';
import {
  type ChannelOptions,
  type Metadata,
  Server,
  ServerCredentials,
  type ServerInterceptingCall,
  type ServerInterceptingCallInterface,
} from '@grpc/grpc-js';
import { must } from '../../base/assert.ts';
import type { ServiceForClients } from '../../engine/driver/ports.ts';
import type { Account } from '../../net/budget/connection-budget.ts';
import type { Caller } from '../access/caller.ts';
import { MessageMeter, meterStream } from './metered-streams.ts';
import type { UnaryConnection } from './unary-connection.ts';

/** What all calls of a connection share. */
export interface GrpcConnection {
  readonly account: Account;
  /** null: everybody may do everything. */
  readonly caller: Caller | null;
  readonly service: ServiceForClients;
  readonly unary: UnaryConnection;
}

export interface Http2Options {
  readonly channel: ChannelOptions;
  readonly maxMessageBytes: number;
  /** Whether the method at a path has many requests. Other methods keep their request until the call ends. */
  readonly isDuplex: (path: string) => boolean;
}

/** grpc-js makes one such object for each call, and passes it on to the handler. */
const BY_METADATA = new WeakMap<Metadata, GrpcConnection>();

export function connectionOf({ metadata }: { readonly metadata: Metadata }): GrpcConnection {
  return must(BY_METADATA.get(metadata), 'each call must belong to a connection');
}

export class Http2Connections {
  readonly server: Server;
  readonly #options: Http2Options;
  readonly #injector: ReturnType<Server['createConnectionInjector']>;
  readonly #http2: Http2Server;
  readonly #beginCall: (stream: ServerHttp2Stream, headers: IncomingHttpHeaders) => void;
  /** The connection for which grpc-js is creating a call. */
  #calling: GrpcConnection | null = null;

  constructor(options: Http2Options) {
    this.#options = options;
    this.server = new Server({ ...options.channel, interceptors: [(_method, call) => this.#intercept(call)] });
    // TLS has ended at the port.
    this.#injector = this.server.createConnectionInjector(ServerCredentials.createInsecure());
    // grpc-js has no public way to its HTTP/2 streams.
    const servers: Map<Http2Server, unknown> = Reflect.get(this.server, 'http2Servers');
    this.#http2 = must([...servers.keys()][0], 'grpc-js did not create an HTTP/2 server for the connection injector');
    const listener = must(this.#http2.listeners('stream')[0], 'grpc-js does not listen for HTTP/2 streams');
    this.#beginCall = (stream, headers) => listener(stream, headers);
    this.#http2.removeAllListeners('stream');
  }

  take(socket: Socket, connection: GrpcConnection): void {
    const serve = (session: Http2Session): void => {
      connection.account.containment.watch(session);
      session.on('stream', (stream: ServerHttp2Stream, headers) => this.#takeStream(stream, headers, connection));
    };
    this.#http2.once('session', serve);
    try {
      this.#injector.injectConnection(socket);
    } finally {
      // If no session has begun, the next client must not get this one's identity.
      this.#http2.off('session', serve);
    }
  }

  #takeStream(stream: ServerHttp2Stream, headers: IncomingHttpHeaders, connection: GrpcConnection): void {
    connection.account.containment.watch(stream);
    // grpc-js throws if it responds to a call that the client has cancelled already.
    if (stream.closed || stream.destroyed) {
      stream.on('error', () => {}).destroy();
      return;
    }
    this.#calling = connection;
    try {
      this.#beginCall(stream, headers);
    } finally {
      this.#calling = null;
    }
    const { maxMessageBytes, isDuplex } = this.#options;
    meterStream(stream, connection.account, new MessageMeter(maxMessageBytes), isDuplex(headers[':path'] ?? ''));
  }

  #intercept(call: ServerInterceptingCallInterface): ServerInterceptingCall {
    const connection = must(this.#calling, 'grpc-js must create a call as soon as it gets the stream');
    // grpc-js calls these from its own timers and promises.
    const { containment } = connection.account;
    const start = call.start.bind(call);
    call.sendStatus = containment.around(call.sendStatus.bind(call));
    call.start = (listener) =>
      start({
        onReceiveMetadata: (metadata) => {
          BY_METADATA.set(metadata, connection);
          listener.onReceiveMetadata(metadata);
        },
        onReceiveMessage: (message) => containment.run(() => listener.onReceiveMessage(message)),
        onReceiveHalfClose: () => containment.run(() => listener.onReceiveHalfClose()),
        onCancel: () => containment.run(() => listener.onCancel()),
      });
    // A wrapper would add a layer to each message.
    return call as ServerInterceptingCall;
  }
}
