/** One end of a connection, which keeps what it receives. The other end may close or reset it at any time. */
import { Duplex } from 'node:stream';
import { NOTHING } from './generate/bytes.ts';

/** How long a step waits that breaks no rule. Only a machine that is far too busy needs that long. */
export const SOUND_WAIT_MS = 10_000;
/** How long a broken step waits for a response that may never come. A refused Fetch is delayed by 500 ms. */
export const BROKEN_WAIT_MS = 650;

export class Wire {
  /** Received, and not taken yet. */
  bytes: Buffer = NOTHING;
  /** Everything that was received. */
  readonly history: Buffer[] = [];
  isClosed = false;
  readonly send: (bytes: Uint8Array) => void;
  readonly #waiting = new Set<() => void>();

  static of(stream: Duplex): Wire {
    const wire = new Wire((bytes) => void (stream.writable && stream.write(bytes)));
    stream.on('data', (bytes: Buffer) => wire.receive(bytes));
    for (const event of ['error', 'end', 'close']) stream.on(event, () => wire.noteClosed());
    return wire;
  }

  constructor(send: (bytes: Uint8Array) => void) {
    this.send = send;
  }

  receive(bytes: Buffer): void {
    this.bytes = Buffer.concat([this.bytes, bytes]);
    this.history.push(bytes);
    for (const check of this.#waiting) check();
  }

  noteClosed(): void {
    this.isClosed = true;
    for (const check of this.#waiting) check();
  }

  /** Waits until the condition holds, the connection ends or the time has passed. Returns whether it holds. */
  until(condition: () => boolean, timeoutMs: number = Number.POSITIVE_INFINITY): Promise<boolean> {
    return new Promise((resolve) => {
      const finish = (): void => {
        clearTimeout(timer);
        this.#waiting.delete(check);
        resolve(condition());
      };
      const check = (): void => void ((this.isClosed || condition()) && finish());
      const timer = Number.isFinite(timeoutMs) ? setTimeout(finish, timeoutMs) : undefined;
      this.#waiting.add(check);
      check();
    });
  }

  take(count: number): Buffer {
    const taken = this.bytes.subarray(0, count);
    this.bytes = this.bytes.subarray(count);
    return taken;
  }

  /**
   * The next message, whole. Its head has `headBytes`, and the length of the rest is in `size` bytes at `at`. null: it
   * has not come.
   */
  async next([headBytes, at, size]: Framing, timeoutMs?: number): Promise<Buffer | null> {
    const length = (): number => headBytes + this.bytes.readUIntBE(at, size);
    const hasCome = await this.until(() => this.bytes.length >= headBytes && this.bytes.length >= length(), timeoutMs);
    return hasCome ? this.take(length()) : null;
  }
}

/**
 * A stream over a socket, for Node's TLS. That would otherwise take the socket's handle, and the case could
 * no longer reset it.
 */
export function detached(socket: Duplex): Duplex {
  const stream = new Duplex({
    read: () => undefined,
    write(bytes: Buffer, _, done): void {
      if (socket.writable) socket.write(bytes);
      done();
    },
  });
  socket.on('data', (bytes: Buffer) => stream.push(bytes)).once('close', () => stream.destroy());
  return stream.once('finish', () => socket.end()).once('close', () => socket.end());
}

type Framing = readonly [headBytes: number, at: number, size: number];

export const FRAMINGS = {
  kafka: [4, 0, 4],
  frames: [5, 0, 4],
  tlsRecord: [5, 3, 2],
  tlsHandshake: [4, 1, 3],
} as const satisfies Record<string, Framing>;
