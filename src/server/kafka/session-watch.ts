/**
 * Ends connections whose login is over, whatever protocol they use: its time has passed, or its user was removed or
 * has a new password.
 */

/** A socket. */
interface Connection {
  destroy(): void;
  once(event: 'close', done: () => void): void;
}

const INTERVAL_MS = 500;

export class SessionWatch {
  readonly #open = new Map<Connection, () => boolean>();
  #timer: NodeJS.Timeout | null = null;

  /** Watches a socket until it closes. */
  add(socket: Connection, isCurrent: () => boolean): void {
    this.#open.set(socket, isCurrent);
    socket.once('close', () => {
      this.#open.delete(socket);
      if (this.#open.size === 0) this.#stop();
    });
    this.#timer ??= setInterval(() => this.#look(), INTERVAL_MS).unref();
  }

  #look(): void {
    for (const [socket, isCurrent] of this.#open) if (!isCurrent()) socket.destroy();
  }

  #stop(): void {
    if (this.#timer !== null) clearInterval(this.#timer);
    this.#timer = null;
  }
}
