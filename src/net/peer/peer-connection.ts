/**
 * One attempt to connect to another controller by gRPC, and the resulting connection. Each attempt has its own channel,
 * so that names are resolved again and no back-off of an earlier failure applies. Calls `ready` at most once, and
 * `ended` exactly once unless its owner closes it.
 */
import { type ChannelOptions, type ClientDuplexStream, connectivityState, type ServiceError } from '@grpc/grpc-js';
import { messageOf } from '../../base/error.ts';
import type { ChannelTls } from '../channel/channel-tls.ts';
import { ClientChannel } from '../channel/client-channel.ts';
import { MAX_PEER_MESSAGE_BYTES, type PeerOptions } from '../channel/options.ts';
import { type BytesMethod, RAFT_SERVICE } from '../channel/service-definitions.ts';
import { wordsOf } from '../channel/status.ts';
import { asBuffer } from '../channel/stream-writer.ts';
import type { PeerConnectionEvents } from './framed-connection.ts';
import type { RaftStreamName } from './raft-messages.ts';

const METHODS: Readonly<Record<RaftStreamName, BytesMethod>> = { fetch: RAFT_SERVICE.Fetch, epoch: RAFT_SERVICE.Epoch };

type RaftCall = ClientDuplexStream<Buffer, Buffer>;

export class PeerConnection {
  readonly #channel: ClientChannel;
  readonly #events: PeerConnectionEvents;
  readonly #calls: Record<RaftStreamName, RaftCall | null> = { fetch: null, epoch: null };
  readonly #hasTls: boolean;
  #accepted = false;
  #closed = false;

  constructor(address: string, tls: ChannelTls, timeoutMs: number, options: PeerOptions, events: PeerConnectionEvents) {
    this.#events = events;
    this.#hasTls = tls.isOn;
    this.#channel = new ClientChannel(address, tls, channelOptions(timeoutMs, options));
    this.#awaitReady(new Date(Date.now() + timeoutMs));
  }

  /** Sends a frame on its stream, which the first frame opens. Call this only after `ready`. */
  send(stream: RaftStreamName, frame: Uint8Array): void {
    if (this.#closed) return;
    const call = this.#calls[stream] ?? this.#open(stream);
    call.write(asBuffer(frame));
  }

  /** Closes the connection; no event follows. */
  close(): void {
    if (this.#closed) return;
    this.#closed = true;
    this.#channel.close();
  }

  #awaitReady(deadline: Date): void {
    if (this.#closed) return;
    const state = this.#channel.state(true);
    if (state === connectivityState.READY) {
      // Notices a broken connection even while no stream is open.
      this.#channel.onceNot(state, Number.POSITIVE_INFINITY, () => this.#end('connection lost'));
      this.#events.ready();
    } else if (state === connectivityState.TRANSIENT_FAILURE || state === connectivityState.SHUTDOWN) {
      // Only a call gets the error of a failed TLS handshake. It fails at once.
      if (this.#hasTls) this.#open('epoch', deadline);
      else this.#end(this.#channel.lookupError ?? 'the peer does not respond');
    } else {
      this.#channel.onceNot(state, deadline, (error) => {
        if (error) this.#end(this.#channel.lookupError ?? 'no response in time');
        else this.#awaitReady(deadline);
      });
    }
  }

  #open(stream: RaftStreamName, deadline?: Date): RaftCall {
    const call = this.#channel.duplex(METHODS[stream], deadline);
    this.#calls[stream] = call;
    call.on('metadata', () => {
      this.#accepted = true;
    });
    call.on('data', (bytes: Buffer) => this.#receive(stream, bytes));
    call.on('error', (error: ServiceError) => this.#end(wordsOf(error)));
    call.on('end', () => this.#end('the other side has closed the stream'));
    return call;
  }

  #receive(stream: RaftStreamName, bytes: Buffer): void {
    if (this.#closed) return;
    try {
      this.#events.frame(stream, bytes);
    } catch (error) {
      // After an invalid frame there is a pause, as if the other side could not be reached.
      this.#accepted = false;
      this.#end(messageOf(error));
    }
  }

  #end(reason: string): void {
    if (this.#closed) return;
    this.close();
    this.#events.ended(this.#accepted, reason);
  }
}

function channelOptions(timeoutMs: number, options: PeerOptions): ChannelOptions {
  return {
    'grpc.max_receive_message_length': MAX_PEER_MESSAGE_BYTES,
    'grpc.max_send_message_length': MAX_PEER_MESSAGE_BYTES,
    'grpc.keepalive_time_ms': options.keepaliveIntervalMs,
    'grpc.keepalive_timeout_ms': options.keepaliveTimeoutMs,
    'grpc.keepalive_permit_without_calls': 1,
    'grpc.initial_reconnect_backoff_ms': Math.max(100, timeoutMs),
    'grpc-node.flow_control_window': 4 * 1024 * 1024,
  };
}
