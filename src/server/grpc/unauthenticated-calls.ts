/**
 * Responds to the gRPC calls of a client that has no principal, without an HTTP/2 library. Such a client cannot log in
 * by HTTP/2, and faults of that library end the process. So this file only counts frames, and has two responses.
 *
 * 1. A health check gets its status, because load balancers send it without a login.
 * 2. Every other call gets UNAUTHENTICATED, with the reason.
 * 3. The connection ends after a few frames, bytes or seconds.
 */
import type { Socket } from 'node:net';
import { status as Status } from '@grpc/grpc-js';
import type { Failure } from '../../base/error.ts';
import { accountOf } from '../../net/budget/connection-budget.ts';
import { HEALTH_SERVICE } from '../../net/channel/service-definitions.ts';
import { type FailedCall, failedCall } from '../../net/channel/status.ts';

export interface FixedResponses {
  /** Why the client is refused. */
  readonly refusal: () => Failure;
  /** The response to a health check, or the end of that call. */
  readonly checkHealth: (request: Buffer) => Buffer | Pick<FailedCall, 'code' | 'details'>;
}

const PREFACE = Buffer.from('PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n');
const HEAD_BYTES = 9;
/** The types and flags of frames (RFC 9113, section 6). */
const DATA = 0;
const HEADERS = 1;
const SETTINGS = 4;
const PING = 6;
const GOAWAY = 7;
const END_STREAM = 1;
const ACK = 1;
const END_HEADERS = 4;
/** SETTINGS_HEADER_TABLE_SIZE is 0, so that a client spells out the path of each call. */
const NO_HEADER_TABLE = Buffer.of(0, 1, 0, 0, 0, 0);
/** The path of a health check, as text and in the Huffman code of RFC 7541. */
const HEALTH_CHECK_PATHS = [
  Buffer.from(HEALTH_SERVICE.Check.path),
  Buffer.from('626b2b22f394742675fb857c651d099d8bd3949d7f', 'hex'),
];
const MESSAGE_PREFIX_BYTES = 5;

/** A client may send 64 KiB of requests before it reads a response. */
const MAX_BYTES = 96 * 1024;
const MAX_FRAMES = 100;
const LIFETIME_MS = 5_000;
/** How long a client has to read the last responses. */
const LINGER_MS = 1_000;

export class UnauthenticatedCalls {
  readonly #socket: Socket;
  readonly #responses: FixedResponses;
  readonly #timer: NodeJS.Timeout;
  /** What has arrived of the request of each health check, by its stream. */
  readonly #healthChecks = new Map<number, Buffer>();
  #unread: Buffer = Buffer.alloc(0);
  #hasPreface = false;
  #bytes = 0;
  #frames = 0;
  #lastStream = 0;

  /** Owns the socket from now on. Its first bytes are still to be read. */
  constructor(socket: Socket, responses: FixedResponses) {
    this.#socket = socket;
    this.#responses = responses;
    this.#timer = setTimeout(() => this.#end(), LIFETIME_MS).unref();
    socket.once('close', () => clearTimeout(this.#timer));
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => this.#receive(chunk)).resume();
  }

  #receive(chunk: Buffer): void {
    this.#bytes += chunk.length;
    if (this.#bytes > MAX_BYTES) this.#socket.destroy();
    if (!this.#socket.writable) return;
    this.#unread = Buffer.concat([this.#unread, chunk]);
    if (!this.#hasPreface) this.#readPreface();
    accountOf(this.#socket).run(this.#takeNextFrame);
  }

  /** Returns whether there was one. */
  readonly #takeNextFrame = (): boolean => {
    if (!this.#hasPreface || !this.#socket.writable || this.#unread.length < HEAD_BYTES) return false;
    const end = HEAD_BYTES + this.#unread.readUIntBE(0, 3);
    if (this.#unread.length < end) return false;
    this.#take(this.#unread.subarray(0, HEAD_BYTES), this.#unread.subarray(HEAD_BYTES, end));
    this.#unread = this.#unread.subarray(end);
    // A health check that has begun gets a few more frames.
    if (++this.#frames >= (this.#healthChecks.size === 0 ? MAX_FRAMES : 2 * MAX_FRAMES)) this.#end();
    return true;
  };

  #readPreface(): void {
    if (this.#unread.length < PREFACE.length) return;
    this.#hasPreface = PREFACE.equals(this.#unread.subarray(0, PREFACE.length));
    this.#unread = this.#unread.subarray(PREFACE.length);
    if (this.#hasPreface) this.#send(SETTINGS, 0, 0, NO_HEADER_TABLE);
    else this.#socket.destroy();
  }

  #take(head: Buffer, body: Buffer): void {
    const type = head.readUInt8(3);
    const flags = head.readUInt8(4);
    const stream = head.readUInt32BE(5) & 0x7f_ff_ff_ff;
    if (type === SETTINGS && (flags & ACK) === 0) this.#send(SETTINGS, ACK, 0, Buffer.alloc(0));
    else if (type === PING && (flags & ACK) === 0) this.#send(PING, ACK, 0, body.subarray(0, 8));
    else if (type === HEADERS && stream > this.#lastStream) this.#beginCall(stream, body);
    else if (type === DATA) this.#continueHealthCheck(stream, body, (flags & END_STREAM) !== 0);
  }

  #beginCall(stream: number, headers: Buffer): void {
    this.#lastStream = stream;
    if (HEALTH_CHECK_PATHS.some((path) => headers.includes(path))) {
      this.#healthChecks.set(stream, Buffer.alloc(0));
      return;
    }
    const { details, metadata } = failedCall(this.#responses.refusal());
    const trailers = Object.entries(metadata.toHttp2Headers()).map(([name, value]): Field => [name, String(value)]);
    this.#endCall(stream, [...RESPONSE, ...statusFields(Status.UNAUTHENTICATED, details), ...trailers]);
  }

  #continueHealthCheck(stream: number, bytes: Buffer, isLast: boolean): void {
    const before = this.#healthChecks.get(stream);
    if (before === undefined) return;
    const request = Buffer.concat([before, bytes]);
    this.#healthChecks.set(stream, request);
    if (!isLast) return;
    this.#healthChecks.delete(stream);
    const response = this.#responses.checkHealth(request.subarray(MESSAGE_PREFIX_BYTES));
    if ('code' in response) {
      this.#endCall(stream, [...RESPONSE, ...statusFields(response.code, response.details)]);
      return;
    }
    const prefix = Buffer.alloc(MESSAGE_PREFIX_BYTES);
    prefix.writeUInt32BE(response.length, 1);
    this.#send(HEADERS, END_HEADERS, stream, headerBlock(RESPONSE));
    this.#send(DATA, 0, stream, Buffer.concat([prefix, response]));
    this.#endCall(stream, statusFields(Status.OK, 'OK'));
  }

  #endCall(stream: number, fields: readonly Field[]): void {
    this.#send(HEADERS, END_HEADERS | END_STREAM, stream, headerBlock(fields));
  }

  /** After GOAWAY, a client repeats its later calls on a new connection. */
  #end(): void {
    if (!this.#socket.writable) return;
    const lastStreamAndNoError = Buffer.alloc(8);
    lastStreamAndNoError.writeUInt32BE(this.#lastStream);
    this.#send(GOAWAY, 0, 0, lastStreamAndNoError);
    this.#socket.end();
    setTimeout(() => this.#socket.destroy(), LINGER_MS).unref();
  }

  #send(type: number, flags: number, stream: number, body: Buffer): void {
    const head = Buffer.alloc(HEAD_BYTES);
    head.writeUIntBE(body.length, 0, 3);
    head.writeUInt8(type, 3);
    head.writeUInt8(flags, 4);
    head.writeUInt32BE(stream, 5);
    this.#socket.write(Buffer.concat([head, body]));
  }
}

type Field = readonly [name: string, value: string];

const RESPONSE: readonly Field[] = [
  [':status', '200'],
  ['content-type', 'application/grpc'],
];

function statusFields(code: Status, details: string): readonly Field[] {
  return [
    ['grpc-status', String(code)],
    ['grpc-message', encodeURI(details)],
  ];
}

/** Each field is a literal that is not indexed (RFC 7541, section 6.2.2). */
function headerBlock(fields: readonly Field[]): Buffer {
  return Buffer.concat(fields.flatMap(([name, value]) => [Buffer.of(0), literal(name), literal(value)]));
}

/** A text in ASCII behind its length, which takes seven bits of each byte (RFC 7541, section 5.1). */
function literal(text: string): Buffer {
  const length = [Math.min(text.length, 127)];
  for (let rest = text.length - 127; rest >= 0; rest = rest < 128 ? -1 : rest >> 7)
    length.push(rest < 128 ? rest : 128 | (rest & 127));
  return Buffer.concat([Buffer.from(length), Buffer.from(text, 'latin1')]);
}
