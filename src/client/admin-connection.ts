/**
 * An AdminClient's connection to one controller. Commands travel as frames. Everything else goes by gRPC: single calls,
 * all requests to a controller of a release without frames, and the attempt that finds out why connecting fails. gRPC
 * is loaded when it is first needed, because that takes longer than most commands.
 */
import type { Failure } from '../base/error.ts';
import type { ChannelTls } from '../net/channel/channel-tls.ts';
import { FramedConnection } from '../net/peer/framed-connection.ts';
import { GREETINGS } from '../net/port/detect-protocol.ts';
import type { Command } from '../schema/commands/commands.ts';
import type { ControllerConnection } from './controller-connection.ts';
import { DEFAULT_MAX_REQUEST_BYTES } from './core/admin-options.ts';
import { type ConnectionEvents, KEEPALIVE, Pipelines } from './pipeline.ts';

const TIMES = { ...KEEPALIVE, greetingTimeoutMs: 1_000 };
/** The owner usually gives up sooner. */
const CONNECT_TIMEOUT_MS = 60_000;

export class AdminConnection {
  readonly #address: string;
  readonly #tls: ChannelTls;
  readonly #events: ConnectionEvents;
  readonly #maxRequestBytes: number;
  readonly #frames: FramedConnection;
  /** Sends the commands: as frames, or else by gRPC. */
  #commands: Pick<ControllerConnection, 'send' | 'sendContext' | 'close'>;
  /** null: not needed yet. */
  #grpc: ControllerConnection | null = null;
  #wasEstablished = false;
  #isClosed = false;

  /** Connects at once. Commands larger than `maxRequestBytes` are refused here. */
  constructor(
    address: string,
    tls: ChannelTls,
    events: ConnectionEvents,
    maxRequestBytes: number = DEFAULT_MAX_REQUEST_BYTES,
  ) {
    this.#address = address;
    this.#tls = tls;
    this.#events = events;
    this.#maxRequestBytes = maxRequestBytes;
    const pipelines = new Pipelines(
      (name, frame) => this.#frames.send(name, frame),
      { onResult: events.onResult, lost: (why) => this.#lost(why) },
      maxRequestBytes,
    );
    this.#commands = pipelines;
    this.#frames = new FramedConnection(GREETINGS.client, address, tls, CONNECT_TIMEOUT_MS, TIMES, {
      ready: () => {
        this.#wasEstablished = true;
        events.open();
      },
      frame: (name, bytes) => {
        if (name === 'commands' || name === 'session') pipelines.receive(name, bytes);
      },
      ended: (_wasAccepted, _reason, why) => {
        if (this.#wasEstablished) this.#lost(why);
        else if (why.code === 'CLUSTER_AUTHORIZATION_FAILED') this.#lost(why, true);
        else void this.#sendByGrpc();
      },
      expiring: () => events.expiring?.(),
      unknown: () => void this.#sendByGrpc(),
    });
  }

  /** Sends a command. Call this only after `open`. `number` must increase with every command. */
  send(number: number, command: Command): void {
    this.#commands.send(number, command);
  }

  /** Sends the client's context for the commands that follow. Call this only after `open`. */
  sendContext(context: Uint8Array): void {
    this.#commands.sendContext(context);
  }

  /** See {@link ControllerConnection.call}. */
  async call(...call: Parameters<ControllerConnection['call']>): Promise<void> {
    (await this.#openGrpc(null))?.call(...call);
  }

  /** Closes everything; no more events follow. */
  close(): void {
    this.#isClosed = true;
    this.#commands.close();
    this.#frames.close();
    this.#grpc?.close();
  }

  async #sendByGrpc(): Promise<void> {
    this.#commands = (await this.#openGrpc('commands')) ?? this.#commands;
  }

  /** null: the connection has ended. */
  async #openGrpc(eager: 'commands' | null): Promise<ControllerConnection | null> {
    const { ControllerConnection } = await import('./controller-connection.ts');
    if (this.#isClosed) return null;
    this.#grpc ??= new ControllerConnection(this.#address, this.#tls, eager, this.#events, this.#maxRequestBytes);
    return this.#grpc;
  }

  #lost(why: Failure, isForeign = false): void {
    if (this.#isClosed) return;
    this.close();
    this.#events.lost(why, isForeign);
  }
}
