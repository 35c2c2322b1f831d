/** Finds the connections on which no byte has moved for some time (`connections.max.idle.ms`). */
import type { Socket } from 'node:net';

type Traffic = Pick<Socket, 'bytesRead' | 'bytesWritten'>;

/** A connection is found at most two such parts of the time late. */
const CHECKS_PER_TIMEOUT = 10;

export class IdleWatch {
  readonly #maxIdleMs: number;
  readonly #lastSeen = new WeakMap<Traffic, { readonly bytes: number; readonly sinceMs: number }>();
  #nextCheckMs = 0;

  constructor(maxIdleMs: number) {
    this.#maxIdleMs = maxIdleMs;
  }

  /** Call this regularly. It looks at the connections only now and then. */
  findIdle<T extends { readonly socket: Traffic }>(connections: Iterable<T>, nowMs: number): readonly T[] {
    if (nowMs < this.#nextCheckMs) return [];
    this.#nextCheckMs = nowMs + this.#maxIdleMs / CHECKS_PER_TIMEOUT;
    const idle: T[] = [];
    for (const connection of connections) {
      const { socket } = connection;
      const [bytes, seen] = [socket.bytesRead + socket.bytesWritten, this.#lastSeen.get(socket)];
      if (seen?.bytes !== bytes) this.#lastSeen.set(socket, { bytes, sinceMs: nowMs });
      else if (nowMs - seen.sinceMs >= this.#maxIdleMs) idle.push(connection);
    }
    return idle;
  }
}
