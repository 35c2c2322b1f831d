/**
 * Ends TLS for an accepted socket. Left to itself, Node passes all bytes that arrive straight to OpenSSL, which then
 * works for as long as the client likes. Here they go through the queues of the budget, in pieces.
 *
 * 1. OpenSSL gets no chain with too many certificates (`client-chain.ts`).
 * 2. A connection ends if its bytes bring nothing to read, as with a flood of key updates.
 */
import type { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Server, TLSSocket } from 'node:tls';
import { must } from '../../base/assert.ts';
import { PacedSocket } from '../budget/paced-socket.ts';
import { ClientChain, type HandshakeKeys } from '../tls/client-chain.ts';

/** So many bytes hold 150 key updates, which take a few milliseconds. */
const PIECE_BYTES = 4096;
/** The largest handshake and the largest record fit, even together. */
const MAX_BYTES_WITHOUT_DATA = 64 * 1024;
const SECRET_LABEL = 'CLIENT_HANDSHAKE_TRAFFIC_SECRET ';

export interface HandshakeEvents {
  /** The socket has the addresses of the accepted one. */
  secured(socket: TLSSocket): void;
  /** The handshake has failed. The receiver must close the accepted socket. */
  failed(error: Error): void;
  /** The same for a client beyond a limit. `problem`: the end of a sentence that begins with "it". */
  refused(problem: string): void;
}

export type BeginHandshake = (accepted: Socket, events: HandshakeEvents) => void;

/** `server` only holds the certificates and the options, and never listens. */
export function handshakesOf(server: Server, asksForCertificate: boolean): BeginHandshake {
  const begin: (stream: Duplex) => void = must(
    (server as EventEmitter).listeners('connection')[0],
    'a TLS server must listen for connections',
  );
  // Node reports secrets only to a server that has a listener for them.
  if (asksForCertificate) server.on('keylog', () => {});
  return (accepted, events) => {
    const bytes = new EncryptedBytes(accepted, asksForCertificate, events);
    // The events of a server do not say which stream a TLS socket wraps, so each connection gets its own view of it.
    begin.call(Object.create(server, { emit: { value: bytes.takeEvent } }), bytes);
  };
}

type ServerEvent =
  | [event: 'keylog', line: Buffer, socket: TLSSocket]
  | [event: 'secureConnection', socket: TLSSocket]
  | [event: 'tlsClientError', error: Error];

class EncryptedBytes extends PacedSocket {
  readonly #accepted: Socket;
  readonly #events: HandshakeEvents;
  /** null: the handshake is over, or has no certificates of the client. */
  #chain: ClientChain | null;
  #keys: (() => HandshakeKeys) | null = null;
  /** null: the handshake is not over. */
  #secured: TLSSocket | null = null;
  #bytesWithoutData = 0;
  #decryptedBytes = 0;
  #isRefused = false;
  #isHandshakeEnding = false;

  constructor(accepted: Socket, asksForCertificate: boolean, events: HandshakeEvents) {
    super(accepted, PIECE_BYTES);
    this.#accepted = accepted;
    this.#events = events;
    this.#chain = asksForCertificate ? new ClientChain(() => this.#keys?.() ?? null) : null;
  }

  readonly takeEvent = (...args: ServerEvent): void => {
    if (args[0] === 'secureConnection') this.#finishHandshake(args[1]);
    else if (args[0] === 'keylog') this.#noteSecret(args[1], args[2]);
    else if (args[0] === 'tlsClientError' && !this.#isRefused) this.#events.failed(args[1]);
  };

  /** `line`: a label, the client's random number, and a secret. */
  #noteSecret(line: Buffer, socket: TLSSocket): void {
    if (line.toString('latin1', 0, SECRET_LABEL.length) !== SECRET_LABEL) return;
    this.#keys = () => ({
      suite: socket.getCipher().standardName,
      secret: Buffer.from(line.toString('latin1', line.lastIndexOf(' ') + 1).trimEnd(), 'hex'),
    });
  }

  #finishHandshake(socket: TLSSocket): void {
    const accepted = this.#accepted;
    this.#secured = socket;
    this.#isHandshakeEnding = true;
    this.#chain = null;
    this.#keys = null;
    socket.allowHalfOpen = false;
    socket.setKeepAlive = (...args: unknown[]) => {
      Reflect.apply(accepted.setKeepAlive, accepted, args);
      return socket;
    };
    this.lendAddressesTo(socket);
    this.#events.secured(socket);
  }

  protected override admits(piece: Buffer): boolean {
    const problem = this.#chain?.take(piece) ?? this.#checkForData(piece.length);
    if (problem === null) return true;
    this.#isRefused = true;
    this.#events.refused(problem);
    return false;
  }

  /** Invariant 2. */
  #checkForData(bytes: number): string | null {
    const decryptedBytes = this.#secured?.bytesRead ?? 0;
    if (decryptedBytes > this.#decryptedBytes) [this.#decryptedBytes, this.#bytesWithoutData] = [decryptedBytes, 0];
    this.#bytesWithoutData += bytes;
    if (this.#bytesWithoutData <= MAX_BYTES_WITHOUT_DATA) return null;
    return `it has sent ${MAX_BYTES_WITHOUT_DATA} bytes of TLS without any part of a request`;
  }

  /**
   * What is decrypted already can still be read. Node finishes the last write a turn later, and would create a costly
   * error for it if the socket were closed before.
   */
  protected override takeEnd(): void {
    if (this.#secured === null) super.takeEnd();
    else setImmediate(() => this.push(null));
  }

  /** TLS has one write at a time, and counts what waits itself. So this stream needs no buffer of its own. */
  override write(bytes: Buffer, ...[written]: unknown[]): boolean {
    const accepted = this.#accepted;
    const done = written as (error?: Error | null) => void;
    if (!this.#isHandshakeEnding) return accepted.write(bytes, done);
    // The last bytes of a handshake leave together with the first response, if that is ready in the same turn.
    this.#isHandshakeEnding = false;
    accepted.cork();
    accepted.write(bytes);
    done();
    setImmediate(() => accepted.uncork());
    return true;
  }

  override cork(): void {
    this.#accepted.cork();
  }

  override uncork(): void {
    this.#accepted.uncork();
  }

  override _final(done: () => void): void {
    this.#accepted.end(() => done());
  }
}
