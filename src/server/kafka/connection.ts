/**
 * One connection of Kafka's protocol: frames of four bytes of size and a message. Owns its socket.
 *
 * 1. Requests are served one after the other, and answered in that order.
 * 2. Only one frame is read at a time, and nothing while a request is served or its response waits for a slow client.
 * 3. A frame that cannot be served ends the connection, because what follows it could be misread.
 * 4. A client that does not finish a frame, or does not read its response, is disconnected after a timeout.
 * 5. After its login, a client may continue with gRPC. Then the socket gets another owner, with all unread bytes.
 */

import type { Socket } from 'node:net';
import { type Account, accountOf, CHUNK_OVERHEAD_BYTES } from '../../net/budget/connection-budget.ts';
import { protocolOf } from '../../net/port/detect-protocol.ts';

const SIZE_BYTES = 4;

/**
 * Takes the response to a frame; null ends the connection. `isLast`: the connection ends once the client has the
 * response.
 */
export type SendResponse = (frame: Uint8Array | null, isLast?: boolean) => void;

export interface ConnectionOptions {
  /** Serves a frame; calls back once. */
  readonly serve: (frame: Uint8Array, respond: SendResponse) => void;
  /** Timeout for receiving a whole frame, and for the client to read a response. */
  readonly timeoutMs: number;
  /** How many bytes of a frame of this size are kept and served; the rest is dropped. 0: the connection ends. */
  readonly admit: (bytes: number) => number;
  /** The client has timed out; `what` it has not done. */
  readonly tooSlow: (what: string) => void;
  /** The client uses gRPC from here on; false: that is not possible. Called after `closed`. */
  readonly leave: (socket: Socket) => boolean;
  readonly closed: () => void;
}

export class KafkaConnection {
  readonly account: Account;
  readonly #socket: Socket;
  /** The part of the frame that has arrived. */
  #chunks: Buffer[] = [];
  #receivedBytes = 0;
  #keptBytes = 0;
  /** The memory for the request, which counts against the budget until it is answered. */
  #heldBytes = 0;
  readonly #options: ConnectionOptions;
  /** Size of the frame that is being read; null: it has not arrived yet. */
  #size: number | null = null;
  /** A request is being served, or its response has not been read yet. */
  #busy = false;
  #closed = false;
  /** Runs while a frame or the reading of a response is incomplete. */
  #requestTimer: NodeJS.Timeout | null = null;

  constructor(socket: Socket, options: ConnectionOptions) {
    this.account = accountOf(socket);
    this.#socket = socket;
    this.#options = options;
    socket.setNoDelay(true);
    // Detects clients that are gone, even if they had nothing to send.
    socket.setKeepAlive(true, 10_000);
    socket.on('readable', this.#read);
    socket.on('end', this.#destroy);
    socket.on('close', this.#end);
    // The first bytes arrived before this connection got the socket.
    this.#read();
  }

  close(): void {
    this.#socket.destroy();
  }

  readonly #destroy = (): void => void this.#socket.destroy();

  readonly #end = (): void => {
    this.#closed = true;
    this.#chunks = [];
    this.#stopWaiting();
    this.#options.closed();
  };

  readonly #read = (): void => {
    while (!this.#busy && !this.#closed) {
      const frame = this.#nextFrame();
      if (frame === null) return;
      this.#busy = true;
      this.account.run(() => {
        if (!this.#closed) this.#options.serve(frame, (respond, isLast = false) => this.#respond(respond, isLast));
        return false;
      });
    }
  };

  /** Node's HTTP/2 writes to a TLS socket past its queue, and aborts the process if another write has not ended. */
  #goOnOnceWritten(): void {
    this.#busy = true;
    this.#waitFor('read its response');
    this.#socket.write('', () => {
      this.#stopWaiting();
      this.#goOn();
    });
  }

  /** Passes the socket on. */
  #leave(): void {
    const socket = this.#socket;
    socket.off('readable', this.#read).off('end', this.#destroy).off('close', this.#end);
    this.#end();
    if (!this.#options.leave(socket)) socket.destroy();
  }

  /** Starts the timeout, unless it is running. */
  #waitFor(what: string): void {
    this.#requestTimer ??= setTimeout(() => {
      this.#options.tooSlow(what);
      this.close();
    }, this.#options.timeoutMs);
  }

  #stopWaiting(): void {
    if (this.#requestTimer !== null) clearTimeout(this.#requestTimer);
    this.#requestTimer = null;
  }

  /** null: the frame is incomplete. */
  #nextFrame(): Uint8Array | null {
    if (this.#size === null) {
      const size: Buffer | null = this.#socket.read(SIZE_BYTES);
      if (size === null || size.length < SIZE_BYTES) {
        if (this.#socket.readableLength > 0) this.#waitFor('sent a whole request');
        return null;
      }
      if (protocolOf(size) === 'grpc') {
        this.#socket.unshift(size);
        if (this.#socket.writableLength === 0) this.#leave();
        else this.#goOnOnceWritten();
        return null;
      }
      this.#size = size.readInt32BE();
      this.#keptBytes = this.#options.admit(this.#size);
      if (this.#keptBytes === 0) {
        this.close();
        return null;
      }
    }
    // Reading more than has arrived would enlarge the buffer of the socket for good.
    const chunk: Buffer | null = this.#socket.read(
      Math.min(this.#size - this.#receivedBytes, this.#socket.readableLength),
    );
    const isKept = this.#receivedBytes < this.#keptBytes;
    this.#receivedBytes += chunk?.length ?? 0;
    if (chunk !== null && isKept) {
      this.#chunks.push(chunk);
      this.#heldBytes += chunk.length + CHUNK_OVERHEAD_BYTES;
      this.account.hold(chunk.length + CHUNK_OVERHEAD_BYTES);
    }
    if (chunk === null || this.#receivedBytes < this.#size) {
      this.#waitFor('sent a whole request');
      return null;
    }
    this.#stopWaiting();
    const frame = this.#chunks.length === 1 && isKept ? chunk : Buffer.concat(this.#chunks);
    this.#size = null;
    this.#chunks = [];
    this.#receivedBytes = 0;
    this.account.noteActivity();
    return frame;
  }

  #respond(frame: Uint8Array | null, isLast: boolean): void {
    if (this.#closed) return;
    if (frame === null) {
      this.close();
      return;
    }
    const size = Buffer.allocUnsafe(SIZE_BYTES);
    size.writeInt32BE(frame.length);
    this.#socket.cork();
    this.#socket.write(size);
    const taken = this.#socket.write(frame);
    this.#socket.uncork();
    this.account.hold(-this.#heldBytes);
    this.#heldBytes = 0;
    if (isLast) {
      this.#waitFor('read its response');
      this.#socket.destroySoon();
      return;
    }
    if (taken) {
      this.#goOn();
      return;
    }
    this.#waitFor('read its response');
    this.#socket.once('drain', () => {
      this.#stopWaiting();
      this.#goOn();
    });
  }

  /** Continues in a later turn, so that requests with immediate answers do not fill the stack. */
  #goOn(): void {
    setImmediate(() => {
      this.#busy = false;
      this.account.containment.run(this.#read);
    });
  }
}
