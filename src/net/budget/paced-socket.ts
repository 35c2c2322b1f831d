/**
 * A socket for a library that would otherwise read the connection by itself, and work through all that has arrived.
 * This one passes the bytes on in small pieces, in turns with the work of other connections. So does its end.
 *
 * Bytes that have waited go on in a later turn, and never in a tick of this one. A parser of HTTP that takes over a TLS
 * socket gets new bytes at once, but the earlier ones only in the next tick, so they would change places.
 */
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { type Account, accountOf } from './connection-budget.ts';
import { destroySocket } from './destroy-socket.ts';

/** This many bytes of HTTP begin fewer than a hundred requests. */
const PIECE_BYTES = 1024;
const NOTHING: Buffer = Buffer.alloc(0);

const BELOW = Symbol('the socket below a stream');
/** All streams share these getters. With getters of its own, V8 would make each stream a slow object. */
const ADDRESSES: PropertyDescriptorMap = Object.fromEntries(
  (['remoteAddress', 'remotePort', 'localAddress', 'localPort'] as const).map((name) => [
    name,
    {
      get(this: { readonly [BELOW]: Socket }) {
        return this[BELOW][name];
      },
    },
  ]),
);

export class PacedSocket extends Duplex {
  readonly #socket: Socket;
  readonly #account: Account;
  readonly #pieceBytes: number;
  /** The socket is paused while there are any. */
  #unread = NOTHING;
  #heldBytes = 0;
  #isWanted = false;
  /** The client has ended its side, and the reader does not know yet. */
  #isEndDue = false;

  /** Owns the socket from now on. */
  constructor(socket: Socket, pieceBytes: number = PIECE_BYTES) {
    super({ readableHighWaterMark: pieceBytes });
    this.#pieceBytes = pieceBytes;
    this.#socket = socket;
    this.#account = accountOf(socket);
    this.#account.include(this);
    // This side stays open until all of the client's bytes are passed on.
    socket.allowHalfOpen = true;
    socket.setNoDelay(true);
    socket.on('data', this.#receive).on('close', this.#goOn).resume();
    // An error closes the socket, and so ends this stream.
    socket.on('error', () => {}).on('timeout', () => this.emit('timeout'));
    socket.on('end', () => {
      this.#isEndDue = true;
      this.#goOn();
    });
  }

  /** Gives a stream on top of the socket its addresses. */
  lendAddressesTo(stream: Duplex): void {
    Object.defineProperties(Object.assign(stream, { [BELOW]: this.#socket }), ADDRESSES);
  }

  /** Node's HTTP server ends idle connections with this. */
  setTimeout(ms: number): this {
    this.#socket.setTimeout(ms);
    return this;
  }

  /** Called before a piece is passed on. False: the connection ends instead. */
  protected admits(_piece: Buffer): boolean {
    return true;
  }

  /** The client has ended its side, and all its bytes are passed on. */
  protected takeEnd(): void {
    this.#socket.destroy();
  }

  readonly #goOn = (): void => this.#account.run(this.#step);

  readonly #receive = (chunk: Buffer): void => {
    this.#unread = this.#unread.length === 0 ? chunk : Buffer.concat([this.#unread, chunk]);
    // Each commit takes this way, and controllers and brokers are trusted with the time.
    if (this.#account.rank === 'member') this.#passOn(this.#unread.length);
    else this.#goOn();
    if (this.#unread.length === 0) return;
    this.#socket.pause();
    this.#hold(this.#unread.length);
  };

  readonly #step = (): boolean => {
    if (this.#socket.destroyed) this.destroy();
    if (this.destroyed) return false;
    this.#passOn(this.#pieceBytes);
    if (this.#unread.length > 0) return this.#isWanted;
    this.#hold(0);
    if (this.#socket.isPaused()) setImmediate(() => this.#socket.resume());
    if (this.#isEndDue) this.takeEnd();
    this.#isEndDue = false;
    return false;
  };

  #passOn(maxBytes: number): void {
    const unread = this.#unread;
    if (!this.#isWanted || unread.length === 0) return;
    const isAll = unread.length <= maxBytes;
    const piece = isAll ? unread : unread.subarray(0, maxBytes);
    this.#unread = isAll ? NOTHING : unread.subarray(maxBytes);
    if (this.admits(piece)) this.#isWanted = this.push(piece);
    else this.destroy();
  }

  #hold(bytes: number): void {
    const before = this.#heldBytes;
    this.#heldBytes = bytes;
    if (bytes !== before) this.#account.hold(bytes - before);
  }

  override _read(): void {
    if (this.#isWanted) return;
    this.#isWanted = true;
    // Within this call, a piece would only be buffered, and its work would not count as this connection's.
    if (this.#unread.length > 0) this.#account.runLater(this.#step);
  }

  override _writev(chunks: readonly { readonly chunk: Buffer }[], done: () => void): void {
    // A failed write closes the socket, and so ends this stream.
    const written = this.#account.containment.around(() => done());
    this.#socket.cork();
    for (const [index, { chunk }] of chunks.entries())
      this.#socket.write(chunk, index === chunks.length - 1 ? written : undefined);
    this.#socket.uncork();
    this.#account.noteWrite();
  }

  override _final(done: () => void): void {
    this.#socket.destroySoon();
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    destroySocket(this.#socket);
    done(error);
  }
}
