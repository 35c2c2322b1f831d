/** The server side of connections with frames: each stream of frames is served like the gRPC stream of that name. */

import { EventEmitter } from 'node:events';
import type { Socket } from 'node:net';
import type { Failure } from '../../base/error.ts';
import { type Account, accountOf } from '../budget/connection-budget.ts';
import { destroySocket } from '../budget/destroy-socket.ts';
import type { FailedCall } from '../channel/status.ts';
import type { Greeting } from '../port/detect-protocol.ts';
import { type FramedStreamName, PeerFrames, STILL_RECEIVING } from './peer-frames.ts';

const NOTHING = new Uint8Array(0);
/** The other side sends something about every second. After so long without any bytes, the connection is closed. */
const SILENCE_MS = 30_000;

/** Serves the streams of one connection. `false`: clients with this greeting have no such stream. */
export type ServeStream = (name: FramedStreamName, call: FramedCall, account: Account) => boolean;

export interface Served {
  readonly greeting: Greeting;
  /** Why the other side is refused; null: it is accepted. */
  readonly refusal: Failure | null;
  readonly serve: ServeStream;
  /** The largest message that the other side may send. Default: the largest batch. */
  readonly maxBytes?: number;
}

export class FramedStreams {
  readonly #open = new Map<PeerFrames, ReadonlyMap<FramedStreamName, FramedCall>>();
  #emptied: (() => void) | null = null;

  /** Serves a connection whose greeting has not been read yet. */
  take(socket: Socket, { greeting, refusal, serve, maxBytes }: Served): void {
    socket.read(greeting.length);
    socket.write(greeting);
    socket.setTimeout(SILENCE_MS, () => destroySocket(socket));
    const account = accountOf(socket);
    const calls = new Map<FramedStreamName, FramedCall>();
    const frames: PeerFrames = new PeerFrames(
      socket,
      {
        frame: (kind, bytes) => {
          // Pings are not answered while the other side does not read, so that answers do not pile up.
          if (kind === 'ping' && !frames.isBehind) frames.send('pong', NOTHING);
          if (kind === 'ping' && bytes[0] === STILL_RECEIVING[0]) calls.get('fetch')?.emit('receiving');
          if (kind === 'ping' || kind === 'pong' || kind === 'refused') return;
          let call = calls.get(kind);
          if (call === undefined) {
            call = new FramedCall(kind, frames, () => {
              if ([...calls.values()].every(({ hasEnded }) => hasEnded)) frames.end();
            });
            if (!serve(kind, call, account)) {
              frames.refuse(`MALFORMED_MESSAGE: a connection that begins with ${greeting} has no stream ${kind}`);
              return;
            }
            calls.set(kind, call);
          }
          account.noteActivity();
          account.notePermitted('client');
          call.emit('data', bytes);
        },
        closed: () => {
          this.#open.delete(frames);
          if (this.#open.size === 0) this.#emptied?.();
          for (const call of calls.values()) call.emit('close');
        },
      },
      maxBytes,
      account,
    );
    this.#open.set(frames, calls);
    if (refusal !== null) frames.refuse(refusal.message);
  }

  /** Closes each connection when its commands are answered, after `graceMs` at the latest. */
  async close(graceMs: number): Promise<void> {
    for (const [frames, calls] of this.#open) {
      if (calls.size === 0) frames.end();
      for (const call of calls.values()) call.emit('end');
    }
    if (this.#open.size === 0) return;
    const cut = setTimeout(() => {
      for (const frames of this.#open.keys()) frames.close();
    }, graceMs);
    await new Promise<void>((resolve) => {
      this.#emptied = resolve;
    });
    clearTimeout(cut);
  }
}

/** A stream of frames with those functions of a gRPC stream that its server needs. */
export class FramedCall extends EventEmitter {
  readonly #name: FramedStreamName;
  readonly #frames: PeerFrames;
  readonly #ended: () => void;
  #isPaused = false;
  #hasEnded = false;

  constructor(name: FramedStreamName, frames: PeerFrames, ended: () => void) {
    super();
    this.#name = name;
    this.#frames = frames;
    this.#ended = ended;
    this.on('error', ({ details }: FailedCall) => frames.refuse(details));
  }

  /** Does nothing: the greeting has already said that the connection is accepted. */
  sendMetadata(): void {}

  write(bytes: Buffer, written: () => void): boolean {
    this.#frames.send(this.#name, bytes, written);
    return !this.#frames.isBehind;
  }

  writePieces(pieces: readonly Uint8Array[], written: () => void): void {
    this.#frames.sendPieces(this.#name, pieces, written);
  }

  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Ends this stream. The connection ends with its last stream. */
  end(): void {
    this.#hasEnded = true;
    this.#ended();
  }

  isPaused(): boolean {
    return this.#isPaused;
  }

  /** Pauses the whole connection, with its other streams. */
  pause(): void {
    this.#isPaused = true;
    this.#frames.pause(true);
  }

  resume(): void {
    this.#isPaused = false;
    this.#frames.pause(false);
  }

  getPeer(): string {
    return this.#frames.peer;
  }
}
