/**
 * One gRPC connection to one controller, with the two command pipelines, the follow stream and single calls. It reports
 * what arrives, and reports a lost connection once. The cores make all decisions.
 */
import {
  type ClientDuplexStream,
  type ClientReadableStream,
  connectivityState,
  type ServiceError,
} from '@grpc/grpc-js';
import { type Failure, failure } from '../base/error.ts';
import type { ChannelTls } from '../net/channel/channel-tls.ts';
import { ClientChannel } from '../net/channel/client-channel.ts';
import { MAX_PEER_MESSAGE_BYTES } from '../net/channel/options.ts';
import { ADMIN_SERVICE, BROKER_SERVICE, type BytesMethod } from '../net/channel/service-definitions.ts';
import { type CallFailure, callFailureOf } from '../net/channel/status.ts';
import type { CommandStreamName } from '../schema/command-frames.ts';
import type { Command } from '../schema/commands/commands.ts';
import { followRequest, type GrpcFollowRequest } from '../schema/follow-messages.ts';
import { DEFAULT_MAX_REQUEST_BYTES } from './core/admin-options.ts';
import { foreignPort, isSilent, silentPort } from './foreign-port.ts';
import { type ConnectionEvents, KEEPALIVE, Pipelines } from './pipeline.ts';

const CHANNEL_OPTIONS = {
  'grpc.max_receive_message_length': MAX_PEER_MESSAGE_BYTES,
  'grpc.keepalive_time_ms': KEEPALIVE.keepaliveIntervalMs,
  'grpc.keepalive_timeout_ms': KEEPALIVE.keepaliveTimeoutMs,
  'grpc.keepalive_permit_without_calls': 1,
};

export class ControllerConnection {
  readonly #address: string;
  readonly #tls: ChannelTls;
  readonly #events: ConnectionEvents;
  readonly #channel: ClientChannel;
  readonly #pipelines: Pipelines;
  readonly #streams = new Map<CommandStreamName, ClientDuplexStream<Buffer, Buffer>>();
  /** The connection was established once, so the other side uses TLS, or plain text, like this client. */
  #wasEstablished = false;
  /** Nothing is sent or received any more. */
  #over = false;
  /** The owner has closed the connection, and gets no more events. */
  #isLeft = false;

  /**
   * `eager`: connects at once, and the stream with this name shows why connecting fails. null: connects with the first
   * call, which gets the failure, and there are no events.
   */
  constructor(
    address: string,
    tls: ChannelTls,
    eager: CommandStreamName | null,
    events: ConnectionEvents,
    maxRequestBytes: number = DEFAULT_MAX_REQUEST_BYTES,
  ) {
    this.#address = address;
    this.#tls = tls;
    this.#events = events;
    this.#channel = new ClientChannel(address, tls, CHANNEL_OPTIONS);
    const own = { onResult: events.onResult, lost: (why: Failure) => this.#lost(why) };
    this.#pipelines = new Pipelines((name, frame) => this.#stream(name).write(frame), own, maxRequestBytes);
    if (eager === null) return;
    this.#stream(eager);
    this.#watch();
  }

  /** Sends a command. `number` must increase with every command. */
  send(number: number, command: Command): void {
    this.#pipelines.send(number, command);
  }

  /** See {@link Pipelines.sendContext}. */
  sendContext(context: Uint8Array): void {
    this.#pipelines.sendContext(context);
  }

  /**
   * A single call with encoded messages. `done` is not called after the connection has ended: its owner is notified
   * instead.
   */
  call(
    method: BytesMethod,
    request: Uint8Array,
    timeoutMs: number,
    done: (result: Uint8Array | CallFailure) => void,
  ): void {
    if (this.#over) return;
    const deadline = Date.now() + timeoutMs;
    this.#channel.unary(method, Buffer.from(request), deadline, (error, response) => {
      if (this.#over) return;
      done(error === null ? (response ?? new Uint8Array(0)) : callFailureOf(error));
    });
  }

  /**
   * Follows the metadata. Read the stream, and cancel it at the end. Pass its errors to {@link callFailureOf}. null:
   * the connection has ended.
   */
  follow(request: GrpcFollowRequest): ClientReadableStream<Buffer> | null {
    if (this.#over) return null;
    return this.#channel.serverStream(BROKER_SERVICE.Follow, Buffer.from(followRequest.encode(request)));
  }

  /** Closes everything; no more events follow. */
  close(): void {
    this.#isLeft = true;
    this.#end();
  }

  #end(): void {
    if (this.#over) return;
    this.#over = true;
    this.#pipelines.close();
    this.#channel.close();
  }

  #stream(name: CommandStreamName): ClientDuplexStream<Buffer, Buffer> {
    const open = this.#streams.get(name);
    if (open !== undefined) return open;
    const stream = this.#channel.duplex(name === 'session' ? BROKER_SERVICE.Session : ADMIN_SERVICE.Commands);
    this.#streams.set(name, stream);
    stream.on('data', (bytes: Buffer) => this.#pipelines.receive(name, bytes));
    stream.on('error', (error: ServiceError) => this.#broke(error));
    stream.on('end', () => this.#lost(failure('UNREACHABLE', 'the controller closed the stream')));
    return stream;
  }

  #watch(): void {
    if (this.#over) return;
    const state = this.#channel.state(true);
    if (state === connectivityState.READY) {
      this.#wasEstablished = true;
      this.#events.open();
    } else {
      this.#channel.onceNot(state, Number.POSITIVE_INFINITY, () => this.#watch());
    }
  }

  #lost(why: Failure, isForeign = false): void {
    if (this.#over) return;
    this.#end();
    this.#events.lost(why, isForeign);
  }

  #broke(error: ServiceError): void {
    if (this.#over) return;
    const { failure: why, fromController } = callFailureOf(error);
    const foreign = fromController ? null : foreignPort(this.#tls.hasTls, error);
    if (foreign !== null) this.#lost(foreign, true);
    else if (!fromController && !this.#wasEstablished && isSilent(error)) void this.#askWhy(why);
    else this.#lost(why);
  }

  /** Only used if no connection was ever established. If a connection broke, its owner must be notified at once. */
  async #askWhy(why: Failure): Promise<void> {
    this.#end();
    const foreign = await silentPort(this.#address, this.#tls.hasTls);
    if (this.#isLeft) return;
    this.#events.lost(foreign === null ? why : failure('UNREACHABLE', foreign), foreign !== null);
  }
}
