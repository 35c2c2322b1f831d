/**
 * One outgoing connection in Kafka's protocol: secured, logged in, and with the versions of the other side.
 *
 * 1. Every exchange settles: with its response, or when the connection ends.
 * 2. Responses come in the order of the requests. Anything else, or one above the size limit, ends the connection.
 */

import type { Socket } from 'node:net';
import { QuorateError } from '../../base/error.ts';
import { inTurns } from '../../base/io/in-turns.ts';
import { type ChannelTls, hostOf } from '../channel/channel-tls.ts';
import { authenticateOn } from '../sasl/authenticate-socket.ts';
import { type PeerProgram, programOf } from './peer-program.ts';
import { KNOWN_APIS, type KnownApiName, type RequestFields, type ResponseBody } from './wire/apis.ts';
import { decodeResponse, decodeResponseInSteps, encodeRequest } from './wire/frames.ts';

const SIZE_BYTES = 4;
/** Kafka's own limit for a request. Its controllers send at most 8 MiB of records at a time. */
const MAX_RESPONSE_BYTES = 100 * 1024 * 1024;
/** Such a response, like that to a probe, is decoded at once. */
const SHORT_RESPONSE_BYTES = 2_048;
/** The part of a login's lifetime in which requests are sent. Kafka closes a connection that is used after its end. */
const USED_LIFETIME = 0.8;
/** The first two bytes of a TLS alert. */
const TLS_ALERT = 0x1503;
const UNSUPPORTED_VERSION = 35;
export const SOFTWARE = { clientSoftwareName: 'quorate', clientSoftwareVersion: 'unknown' } as const;

export type PeerVersions = ResponseBody<'ApiVersions'>;

/** The other side has responded to plain text with a TLS alert. */
export class TlsExpectedError extends QuorateError {
  constructor() {
    super('MALFORMED_MESSAGE', 'the other side expects TLS');
  }
}

interface Exchange {
  readonly correlationId: number;
  resolve(frame: Uint8Array): void;
  reject(error: Error): void;
}

export class OutgoingConnection {
  readonly #socket: Socket;
  readonly #clientId: string;
  /** In the time of `performance.now()`. */
  readonly #usableUntil: number;
  readonly #waiting: Exchange[] = [];
  #chunks: Buffer[] = [];
  #received = 0;
  #count = 0;
  #versions: PeerVersions | null = null;
  #ended: Error | null = null;

  private constructor(socket: Socket, clientId: string, usableUntil: number) {
    this.#socket = socket;
    this.#clientId = clientId;
    this.#usableUntil = usableUntil;
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    socket.on('error', (error) => this.close(error));
    socket.on('close', () => this.close(new QuorateError('UNREACHABLE', 'the other side closed the connection')));
    socket.resume();
  }

  /**
   * Connects to `host:port`, logs in and asks for the versions. `signal` ends the connection, also later, and rejects
   * what waits with its reason.
   */
  static open(tls: ChannelTls, address: string, clientId: string, signal: AbortSignal): Promise<OutgoingConnection> {
    const opening = async (): Promise<OutgoingConnection> => {
      const socket = await tls.connect(address, signal, () => {});
      try {
        const start = performance.now();
        const lifetimeMs = tls.user === null ? null : await authenticateOn(socket, tls.user, hostOf(address));
        const usableUntil = start + (lifetimeMs ?? Number.POSITIVE_INFINITY) * USED_LIFETIME;
        const connection = new OutgoingConnection(socket, clientId, usableUntil);
        signal.addEventListener('abort', () => connection.close(signal.reason));
        await connection.refreshVersions();
        return connection;
      } catch (thrown) {
        socket.destroy();
        throw thrown;
      }
    };
    return new Promise((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason));
      opening().then(resolve, reject);
    });
  }

  /** Uses a connected socket as it is. The versions are known only after `refreshVersions`. */
  static withoutLogin(socket: Socket, clientId: string): OutgoingConnection {
    return new OutgoingConnection(socket, clientId, Number.POSITIVE_INFINITY);
  }

  /** Asks for the versions on a connected socket, without a login. Leaves the socket to the caller. */
  static async versionsAt(socket: Socket, clientId: string): Promise<PeerVersions> {
    const connection = OutgoingConnection.withoutLogin(socket, clientId);
    await connection.refreshVersions();
    return connection.versions;
  }

  /** The last response to ApiVersions. */
  get versions(): PeerVersions {
    if (this.#versions === null) throw new QuorateError('UNREACHABLE', 'the connection is not open yet');
    return this.#versions;
  }

  get program(): PeerProgram {
    return programOf(this.versions);
  }

  /** False once it has ended or its login is about to end. Further requests need a new connection then. */
  get isUsable(): boolean {
    return this.#ended === null && performance.now() < this.#usableUntil;
  }

  /** Asks for the versions again. */
  async refreshVersions(): Promise<void> {
    // Version 3 leaves out the features that begin at level 0, but Kafka before 3.9 has no newer one.
    for (const version of [4, 3]) {
      const frame = await this.exchange(encodeRequest('ApiVersions', version, ++this.#count, this.#clientId, SOFTWARE));
      if (frame.length >= 6 && viewOf(frame).getInt16(4) === UNSUPPORTED_VERSION) continue;
      const { body } = decodeResponse('ApiVersions', version, frame);
      if (body.errorCode !== 0) throw new QuorateError('UNREACHABLE', `ApiVersions got the error ${body.errorCode}`);
      this.#versions = body;
      return;
    }
    throw new QuorateError('UNSUPPORTED_VERSION', 'the other side is too old: it does not list its features');
  }

  /**
   * Sends the newest version that both sides have. Rejects with UNSUPPORTED_VERSION if there is none. `onArrival` is
   * called before the response is decoded, which may have to wait for other work.
   */
  async request<A extends KnownApiName>(
    api: A,
    body: RequestFields<A>,
    onArrival: () => void = () => {},
  ): Promise<ResponseBody<A>> {
    const { key, versions } = KNOWN_APIS[api];
    const theirs = this.versions.apiKeys.find(({ apiKey }) => apiKey === key);
    const version = Math.min(versions[1], theirs?.maxVersion ?? -1);
    if (theirs === undefined || version < Math.max(versions[0], theirs.minVersion))
      throw new QuorateError('UNSUPPORTED_VERSION', `the other side serves no version of ${api} that Quorate knows`);
    const frame = await this.exchange(encodeRequest(api, version, ++this.#count, this.#clientId, body));
    onArrival();
    if (frame.length <= SHORT_RESPONSE_BYTES) return decodeResponse(api, version, frame).body;
    return (await inTurns(decodeResponseInSteps(api, version, frame))).body;
  }

  /** Sends a request as it is, and returns the response. Both have their header, but not the four bytes of size. */
  exchange(request: Uint8Array): Promise<Uint8Array> {
    return new Promise((resolve, reject) => {
      if (this.#ended !== null) throw this.#ended;
      this.#waiting.push({ correlationId: viewOf(request).getInt32(4), resolve, reject });
      const size = Buffer.alloc(SIZE_BYTES);
      size.writeInt32BE(request.length);
      this.#socket.write(Buffer.concat([size, request]));
    });
  }

  /** Rejects the exchanges that wait. */
  close(why: Error = new QuorateError('UNREACHABLE', 'the connection was closed')): void {
    if (this.#ended !== null) return;
    this.#ended = why;
    this.#socket.destroy();
    for (const { reject } of this.#waiting.splice(0)) reject(why);
  }

  #receive(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#received += chunk.length;
    while (this.#ended === null && this.#received >= SIZE_BYTES) {
      const head = Buffer.concat(this.#chunks.slice(0, SIZE_BYTES), SIZE_BYTES);
      const length = head.readInt32BE();
      if (length < SIZE_BYTES || length > MAX_RESPONSE_BYTES) {
        if (head.readUInt16BE() === TLS_ALERT) this.close(new TlsExpectedError());
        else this.close(new QuorateError('MALFORMED_MESSAGE', "the other side does not respond in Kafka's protocol"));
      } else if (this.#received < SIZE_BYTES + length) return;
      else this.#settle(this.#take(SIZE_BYTES + length).subarray(SIZE_BYTES));
    }
  }

  #take(length: number): Buffer {
    const bytes = Buffer.concat(this.#chunks);
    this.#chunks = bytes.length > length ? [bytes.subarray(length)] : [];
    this.#received -= length;
    return bytes.subarray(0, length);
  }

  #settle(frame: Buffer): void {
    if (this.#waiting[0]?.correlationId === frame.readInt32BE()) this.#waiting.shift()?.resolve(frame);
    else this.close(new QuorateError('MALFORMED_MESSAGE', 'the other side sent a response to no request'));
  }
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}
