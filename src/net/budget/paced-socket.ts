/**
 * A socket for a library that would otherwise read the connection by itself, and work through all that has arrived.
 * This one passes the bytes on in small pieces, in turns with the work of other connections. So does its end.
 */
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { type Account, accountOf } from './connection-budget.ts';
import { destroySocket } from './destroy-socket.ts';

/** This many bytes of HTTP begin fewer than a hundred requests. */
const PIECE_BYTES = 1024;
const ADDRESSES = ['remoteAddress', 'remotePort', 'localAddress', 'localPort'] as const;

export class PacedSocket extends Duplex {
  readonly #socket: Socket;
  readonly #account: Account;
  readonly #pieceBytes: number;
  #isWanted = false;

  /** Owns the socket from now on. */
  constructor(socket: Socket, pieceBytes: number = PIECE_BYTES) {
    super({ readableHighWaterMark: pieceBytes });
    this.#pieceBytes = pieceBytes;
    this.#socket = socket;
    this.#account = accountOf(socket);
    this.#account.include(this);
    socket.setNoDelay(true);
    socket.on('readable', this.#goOn).on('end', () => this.takeEnd());
    socket.on('timeout', () => this.emit('timeout')).once('close', this.#goOn);
  }

  /** Gives a stream on top of the socket its addresses. */
  lendAddressesTo(stream: Duplex): void {
    for (const name of ADDRESSES) Object.defineProperty(stream, name, { get: () => this.#socket[name] });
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

  readonly #step = (): boolean => {
    const socket = this.#socket;
    if (socket.destroyed) this.destroy();
    if (this.destroyed || !this.#isWanted) return false;
    const piece: Buffer | null = socket.read(Math.min(this.#pieceBytes, socket.readableLength));
    if (piece === null) return false;
    if (this.admits(piece)) this.#isWanted = this.push(piece);
    else this.destroy();
    return true;
  };

  override _read(): void {
    if (this.#isWanted) return;
    this.#isWanted = true;
    // Within this call, a piece would only be buffered, and its work would not count as this connection's.
    process.nextTick(this.#goOn);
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
