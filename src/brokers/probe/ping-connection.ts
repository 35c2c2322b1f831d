/**
 * A connection on which a Kafka broker is asked again and again whether it responds, without a login. Requests and
 * responses are as short as possible, so that they do not crowd a slow link.
 *
 * Before the login, a listener with SASL accepts only ApiVersions, but any number with a version that it does not know.
 * Other listeners would count those as errors. They get DescribeProducers for no topic, which needs no permission.
 */
import type { Socket } from 'node:net';
import type { SecureContext } from 'node:tls';
import { systemCodeOf } from '../../base/error.ts';
import type { BrokerListener } from '../../metadata/records.ts';
import { KNOWN_APIS } from '../../net/kafka/wire/apis.ts';
import { WireWriter } from '../../net/kafka/wire/writer.ts';
import { dial } from './dial.ts';
import { hasTls, PROBE_CLIENT_ID, startTls } from './probe-port.ts';

/** The owner gives up sooner. */
const DIAL_TIMEOUT_MS = 60_000;
/** The key of that request. */
export const DESCRIBE_PRODUCERS = 61;
const UNKNOWN_VERSION = 0x7fff;
const CORRELATION_ID = 0x51756f72;
const SIZE_BYTES = 4;
/** The correlation id, an error code and the length of a list. */
const MIN_RESPONSE_BYTES = 10;
/** In a response to DescribeProducers, after the size, the correlation id and the empty tagged fields. */
const THROTTLE_AT = 9;
const MAX_RESPONSE_BYTES = 64 * 1024;
/** Node's codes for an alert of the other side, and for a response in plain text. */
const TLS_REJECTION = /^ERR_SSL_.*(ALERT|WRONG_VERSION)|^EPROTO$/;
const REQUESTS = {
  withSasl: requestOf(KNOWN_APIS.ApiVersions.key, UNKNOWN_VERSION, []),
  // An empty list of topics, and no tagged fields.
  withoutSasl: requestOf(DESCRIBE_PRODUCERS, 0, [1, 0]),
};

/**
 * `unreachable`: no connection was made. `refused`: the same, but the other machine has responded. `closed`: the other
 * side ended it. `rejected`: something runs there, but it speaks another protocol, or its TLS does not accept this
 * client.
 */
export type PingEnding = 'unreachable' | 'refused' | 'closed' | 'rejected';

export interface PingEvents {
  /** The other machine has accepted the connection. Nothing is sent before the first `ping`. */
  accepted(): void;
  /** `throttleMs`: because of a quota, the broker reads no further request for this long. */
  responded(throttleMs: number): void;
  /** Called once, and nothing follows. */
  ended(how: PingEnding): void;
}

export interface PingTarget {
  readonly listener: BrokerListener;
  /** One of the IP addresses of its host. */
  readonly ip: string;
  /** The certificate to show if the listener has TLS; null: none. */
  readonly secureContext: SecureContext | null;
}

export class PingConnection {
  readonly #hasSasl: boolean;
  readonly #closing = new AbortController();
  readonly #events: PingEvents;
  readonly #target: PingTarget;
  #isUsed = false;
  #socket: Socket | null = null;
  #received: Buffer | null = null;

  constructor(target: PingTarget, events: PingEvents) {
    this.#hasSasl = target.listener.securityProtocol.startsWith('SASL');
    this.#events = events;
    this.#target = target;
    void this.#open(target);
  }

  /** Whether the other machine has accepted the connection. It does so for a frozen process too. */
  get isConnected(): boolean {
    return this.#socket !== null;
  }

  /** Whether anything has been sent. */
  get isUsed(): boolean {
    return this.#isUsed;
  }

  /** Call this only when it is connected, and no request waits. The first call begins the TLS handshake. */
  ping(): void {
    const { listener, secureContext } = this.#target;
    if (this.#socket !== null && !this.#isUsed && hasTls(listener))
      this.#adopt(startTls(this.#socket.removeAllListeners('data'), listener.host, secureContext));
    this.#isUsed = true;
    this.#socket?.write(this.#hasSasl ? REQUESTS.withSasl : REQUESTS.withoutSasl);
  }

  /** No event follows. */
  close(): void {
    this.#closing.abort();
    this.#socket?.destroy();
  }

  async #open({ listener, ip }: PingTarget): Promise<void> {
    const dialled = await dial({ host: ip, port: listener.port }, DIAL_TIMEOUT_MS, this.#closing.signal);
    if (dialled.kind !== 'open') return this.#end(dialled.kind);
    if (this.#closing.signal.aborted) return void dialled.socket.destroy();
    this.#adopt(dialled.socket.setNoDelay(true));
    this.#events.accepted();
  }

  #adopt(socket: Socket): void {
    this.#socket = socket;
    socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    socket.on('error', (error) => this.#end(TLS_REJECTION.test(systemCodeOf(error) ?? '') ? 'rejected' : 'closed'));
    socket.on('close', () => {
      // The TLS socket above this one knows the reason.
      if (socket === this.#socket) this.#end('closed');
    });
  }

  #receive(chunk: Buffer): void {
    const bytes = this.#received === null ? chunk : Buffer.concat([this.#received, chunk]);
    this.#received = bytes;
    if (bytes.length < SIZE_BYTES || this.#closing.signal.aborted) return;
    const size = bytes.readInt32BE();
    const missing = SIZE_BYTES + size - bytes.length;
    if (size < MIN_RESPONSE_BYTES || size > MAX_RESPONSE_BYTES || missing < 0) this.#end('rejected');
    else if (missing === 0) this.#settle(bytes);
  }

  #settle(response: Buffer): void {
    this.#received = null;
    if (response.readInt32BE(SIZE_BYTES) !== CORRELATION_ID) this.#end('rejected');
    else this.#events.responded(this.#hasSasl ? 0 : response.readInt32BE(THROTTLE_AT));
  }

  #end(how: PingEnding): void {
    if (this.#closing.signal.aborted) return;
    this.close();
    this.#events.ended(how);
  }
}

/** The request as it is sent, with its size. */
function requestOf(apiKey: number, version: number, body: readonly number[]): Buffer {
  const writer = new WireWriter();
  writer.int16(apiKey);
  writer.int16(version);
  writer.int32(CORRELATION_ID);
  writer.text(PROBE_CLIENT_ID);
  // The header has tagged fields. Kafka reads that of a version which it does not know as that of its newest.
  for (const value of [0, ...body]) writer.uvarint(value);
  const request = writer.finish();
  const size = Buffer.alloc(SIZE_BYTES);
  size.writeInt32BE(request.length);
  return Buffer.concat([size, request]);
}
