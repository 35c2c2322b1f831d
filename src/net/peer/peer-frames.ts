/**
 * Frames on a connection between two controllers, or from a client to a controller: four bytes of length, one byte for
 * the kind, then the message. They cost less than messages on a gRPC stream. This class owns its socket.
 */

import type { Socket } from 'node:net';
import { totalLength } from '../../base/bytes.ts';
import { type Account, CHUNK_OVERHEAD_BYTES } from '../budget/connection-budget.ts';
import { MAX_PEER_MESSAGE_BYTES } from '../channel/options.ts';
import { clientOf } from '../port/client-identity.ts';

/**
 * `refused` says why the connection ends. All others except `ping` and `pong` have the same content as the gRPC streams
 * of that name.
 */
const KINDS = ['fetch', 'epoch', 'ping', 'pong', 'refused', 'commands', 'session'] as const;
export type FrameKind = (typeof KINDS)[number];
export type FramedStreamName = Exclude<FrameKind, 'ping' | 'pong' | 'refused'>;

/** The content of a ping by which a follower reports that a response is still arriving. Other pings are empty. */
export const STILL_RECEIVING: Uint8Array = Uint8Array.of(1);

const HEADER_BYTES = 5;
/** Smaller messages are copied behind their header, which costs less than a second buffer in the system call. */
const COPIED_BYTES = 16 * 1024;

export interface FrameEvents {
  frame(kind: FrameKind, bytes: Buffer): void;
  /** Bytes have arrived, and the last frame is still incomplete. */
  incomplete?(): void;
  /** Called once, also after {@link PeerFrames.close}. */
  closed(reason: string): void;
}

export class PeerFrames {
  readonly peer: string;
  readonly #socket: Socket;
  readonly #events: FrameEvents;
  readonly #maxBytes: number;
  readonly #account: Account | null;
  /** Received bytes that are not parsed yet. The first chunk is parsed up to `#at`. */
  #chunks: Buffer[] = [];
  #at = 0;
  #received = 0;
  /** Number of received bytes at which there is something to parse. */
  #needed = HEADER_BYTES;
  #heldBytes = 0;
  #isPaused = false;
  #reason = 'the other side ended the connection';
  /** Frames of a refused peer are ignored, although the connection stays open until the reason has been sent. */
  #isOver = false;

  /** `maxBytes`: the largest message that the other side may send. With `account`, frames count against the budget. */
  constructor(
    socket: Socket,
    events: FrameEvents,
    maxBytes: number = MAX_PEER_MESSAGE_BYTES,
    account: Account | null = null,
  ) {
    this.#account = account;
    this.#socket = socket;
    this.#events = events;
    this.#maxBytes = maxBytes;
    this.peer = clientOf(socket);
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => {
      this.#take(chunk);
      if (this.#received > 0 && !this.#isOver) events.incomplete?.();
    });
    socket.on('error', (error) => {
      this.#reason = error.message;
    });
    socket.once('close', () => {
      this.#chunks = [];
      this.#received = 0;
      events.closed(this.#reason);
    });
  }

  /** Whether the other side reads more slowly than this side writes. */
  get isBehind(): boolean {
    return this.#socket.writableNeedDrain;
  }

  /** Stops reading, or continues. */
  pause(isPaused: boolean): void {
    this.#isPaused = isPaused;
    if (isPaused) this.#socket.pause();
    else if (this.#received < this.#needed) this.#socket.resume();
  }

  /** `written` is called once the system has accepted the message. */
  send(kind: FrameKind, message: Uint8Array, written?: () => void): void {
    this.sendPieces(kind, [message], written);
  }

  /** Like {@link send}, for one message in pieces. */
  sendPieces(kind: FrameKind, pieces: readonly Uint8Array[], onWritten?: () => void): void {
    // Each write would create an error, until the owner learns of the end in a later turn.
    if (this.#socket.destroyed) return;
    const written = onWritten && (this.#account?.containment.around(onWritten) ?? onWritten);
    const size = totalLength(pieces);
    const isCopied = size <= COPIED_BYTES;
    const bytes = Buffer.allocUnsafe(HEADER_BYTES + (isCopied ? size : 0));
    bytes.writeUInt32BE(size);
    bytes[HEADER_BYTES - 1] = KINDS.indexOf(kind);
    if (isCopied) {
      let at = HEADER_BYTES;
      for (const piece of pieces) {
        bytes.set(piece, at);
        at += piece.length;
      }
      this.#socket.write(bytes, written);
      this.#account?.noteWrite();
      return;
    }
    this.#socket.cork();
    this.#socket.write(bytes);
    for (const [n, piece] of pieces.entries()) this.#socket.write(piece, n === pieces.length - 1 ? written : undefined);
    this.#socket.uncork();
    this.#account?.noteWrite();
  }

  /** Sends the reason to the other side, and ends the connection. */
  refuse(reason: string): void {
    this.#reason = reason;
    this.send('refused', Buffer.from(reason));
    this.end();
  }

  /** Ends the connection once everything has been sent. */
  end(): void {
    this.#isOver = true;
    this.#socket.destroySoon();
  }

  close(reason: string = this.#reason): void {
    this.#isOver = true;
    this.#reason = reason;
    this.#socket.destroy();
  }

  #take(chunk: Buffer): void {
    if (this.#isOver) return;
    this.#chunks.push(chunk);
    this.#received += chunk.length;
    if (this.#account === null) {
      while (this.#parseNext());
      return;
    }
    if (this.#received >= this.#needed) this.#account.run(this.#step);
    // Nothing more is read while complete frames wait for their turn.
    if (this.#received >= this.#needed) this.#socket.pause();
    this.#updateAccount();
  }

  readonly #step = (): boolean => {
    if (this.#parseNext()) return true;
    this.#updateAccount();
    if (!this.#isPaused && this.#socket.isPaused()) this.#socket.resume();
    return false;
  };

  #updateAccount(): void {
    const before = this.#heldBytes;
    this.#heldBytes = this.#at + this.#received + this.#chunks.length * CHUNK_OVERHEAD_BYTES;
    if (this.#heldBytes !== before) this.#account?.hold(this.#heldBytes - before);
  }

  /** Passes on the next frame if it is complete. Returns whether there is more to parse. */
  #parseNext(): boolean {
    let [bytes] = this.#chunks;
    if (bytes === undefined || this.#received < this.#needed || this.#isOver || this.#socket.destroyed) return false;
    if (this.#chunks.length > 1) {
      this.#chunks[0] = bytes.subarray(this.#at);
      bytes = Buffer.concat(this.#chunks);
      this.#chunks = [bytes];
      this.#at = 0;
    }
    const size = bytes.readUInt32BE(this.#at);
    const start = this.#at + HEADER_BYTES;
    const kind = KINDS[bytes[start - 1] ?? KINDS.length];
    if (kind === undefined) {
      this.close('the other side sent bytes that are not a frame');
      return false;
    }
    if (size > this.#maxBytes) {
      this.refuse(`MESSAGE_TOO_LARGE: a message has ${size} bytes, the limit is ${this.#maxBytes}`);
      return false;
    }
    this.#needed = HEADER_BYTES + size;
    if (this.#received < this.#needed) return false;
    this.#received -= this.#needed;
    this.#needed = HEADER_BYTES;
    this.#at = this.#received === 0 ? 0 : start + size;
    if (this.#received === 0) this.#chunks = [];
    const message = bytes.subarray(start, start + size);
    // One of many messages is copied, so that it does not keep the others in memory.
    this.#events.frame(kind, 2 * size < bytes.length ? Buffer.from(message) : message);
    return this.#received >= HEADER_BYTES;
  }
}
