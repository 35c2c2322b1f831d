/**
 * Passes connections to grpc-js, and knows the connection of each call. grpc-js itself gives only its address.
 *
 * The libraries do a lot of work before a handler can check a permission. So unless a client may change the cluster:
 * 1. They get its bytes in turns with the work of other connections.
 * 2. It has fewer calls at a time, because all of them end at once with the connection.
 * 3. Of the compressed messages of all such clients, one is inflated at a time.
 */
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
import { PacedSocket } from '../../net/budget/paced-socket.ts';
import { readAtOnce } from '../../net/channel/read-at-once.ts';
import type { Caller } from '../access/caller.ts';
import { MessageMeter, meterStream } from './metered-streams.ts';
import type { UnaryConnection } from './unary-connection.ts';

/** What all calls of a connection share. */
export interface GrpcConnection {
  readonly account: Account;
  /** `address:port` */
  readonly peer: string;
  /** null: everybody may do everything. */
  readonly caller: Caller | null;
  readonly service: ServiceForClients;
  readonly unary: UnaryConnection;
}

export interface Http2Options {
  readonly channel: ChannelOptions;
  readonly maxMessageBytes: number;
  readonly maxCalls: number;
  /** Whether the method at a path has many requests. Other methods keep their request until the call ends. */
  readonly isDuplex: (path: string) => boolean;
}

/** Invariant 2. A client's library holds further calls back until one has ended. */
const MAX_PACED_CALLS = 250;

/** grpc-js makes one such object for each call, and passes it on to the handler. */
const BY_METADATA = new WeakMap<Metadata, GrpcConnection>();

export function connectionOf({ metadata }: { readonly metadata: Metadata }): GrpcConnection {
  return must(BY_METADATA.get(metadata), 'each call must belong to a connection');
}

/** The arguments of Node's event for a new stream. */
type StreamEvent = [stream: ServerHttp2Stream, headers: IncomingHttpHeaders, flags: number, rawHeaders: string[]];

export class Http2Connections {
  readonly server: Server;
  readonly #options: Http2Options;
  readonly #injector: ReturnType<Server['createConnectionInjector']>;
  readonly #http2: Http2Server;
  readonly #beginCall: (...event: StreamEvent) => void;
  /** The connection for which grpc-js is creating a call. */
  #calling: { readonly connection: GrpcConnection; readonly isPaced: boolean } | null = null;
  #lastInflation: Promise<unknown> = Promise.resolve();

  constructor(options: Http2Options) {
    this.#options = options;
    this.server = new Server({ ...options.channel, interceptors: [(_method, call) => this.#intercept(call)] });
    // TLS has ended at the port.
    this.#injector = this.server.createConnectionInjector(ServerCredentials.createInsecure());
    // grpc-js has no public way to its HTTP/2 streams.
    const servers: Map<Http2Server, unknown> = Reflect.get(this.server, 'http2Servers');
    this.#http2 = must([...servers.keys()][0], 'grpc-js did not create an HTTP/2 server for the connection injector');
    this.#beginCall = must(this.#http2.listeners('stream')[0], 'grpc-js does not listen for HTTP/2 streams');
    this.#http2.removeAllListeners('stream');
  }

  take(socket: Socket, connection: GrpcConnection): void {
    const isPaced = !mayChangeCluster(connection.caller);
    const { maxCalls } = this.#options;
    this.#http2.updateSettings({ maxConcurrentStreams: isPaced ? Math.min(maxCalls, MAX_PACED_CALLS) : maxCalls });
    const serve = (session: Http2Session): void => {
      connection.account.containment.watch(session);
      session.on('stream', (...event: StreamEvent) => this.#takeStream(event, connection, isPaced));
    };
    this.#http2.once('session', serve);
    try {
      this.#injector.injectConnection(isPaced ? new PacedSocket(socket) : readAtOnce(socket));
    } finally {
      // If no session has begun, the next client must not get this one's identity.
      this.#http2.off('session', serve);
    }
  }

  #takeStream(event: StreamEvent, connection: GrpcConnection, isPaced: boolean): void {
    const [stream, headers] = event;
    connection.account.containment.watch(stream);
    // grpc-js throws if it responds to a call that the client has cancelled already.
    if (stream.closed || stream.destroyed) {
      stream.on('error', () => {}).destroy();
      return;
    }
    this.#calling = { connection, isPaced };
    try {
      this.#beginCall(...event);
    } finally {
      this.#calling = null;
    }
    const { maxMessageBytes, isDuplex } = this.#options;
    meterStream(stream, connection.account, new MessageMeter(maxMessageBytes), isDuplex(headers[':path'] ?? ''));
  }

  #intercept(call: ServerInterceptingCallInterface): ServerInterceptingCall {
    const { connection, isPaced } = must(this.#calling, 'grpc-js must create a call as soon as it gets the stream');
    call.getPeer = () => connection.peer;
    if (isPaced) this.#inflateInTurns(call, connection.account);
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

  /** Invariant 3. A few bytes can become megabytes, on the threads that write the log. grpc-js has no option for it. */
  #inflateInTurns(call: ServerInterceptingCallInterface, account: Account): void {
    const inflate: Inflate = Reflect.get(call, 'decompressMessage').bind(call);
    const inTurn: Inflate = (message, encoding) => {
      if (encoding === 'identity') return inflate(message, encoding);
      const result = this.#lastInflation.then(() => (account.isOpen ? inflate(message, encoding) : Buffer.alloc(0)));
      // grpc-js gets the error.
      this.#lastInflation = Promise.allSettled([result]).then(() => null);
      return result;
    };
    Reflect.set(call, 'decompressMessage', inTurn);
  }
}

type Inflate = (message: Buffer, encoding: string) => Buffer | Promise<Buffer>;

/** A Java authorizer is asked about each call, so its clients are not known in advance. */
function mayChangeCluster(caller: Caller | null): boolean {
  return caller === null || (caller.consult === undefined && caller.allowanceFor('Commands') === null);
}
