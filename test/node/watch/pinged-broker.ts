/** A server that responds to probes as Kafka does, and that a test can silence. */
import type { Socket } from 'node:net';
import { onTestFinished } from 'vitest';

const UNSUPPORTED_VERSION = 35;
const NEWEST_VERSION = 4;

export class PingedBroker {
  readonly sockets: Socket[] = [];
  /** The version of each request. */
  readonly versions: number[] = [];
  /** Requests get no response, but are kept for `respondLate`. */
  isSilent = false;
  throttleMs = 0;
  readonly #waiting: (() => void)[] = [];

  constructor() {
    onTestFinished(() => this.closeConnections());
  }

  get openConnections(): number {
    return this.sockets.filter(({ destroyed }) => !destroyed).length;
  }

  readonly accept = (socket: Socket): void => {
    this.sockets.push(socket);
    socket.on('error', () => socket.destroy());
    socket.on('data', (request: Buffer) => {
      this.versions.push(request.readInt16BE(6));
      const respond = (): void => void socket.write(this.#responseTo(request));
      if (this.isSilent) this.#waiting.push(respond);
      else respond();
    });
  };

  /** Responds to the oldest request that waits. */
  respondLate(): void {
    this.#waiting.shift()?.();
  }

  closeConnections(): void {
    for (const socket of this.sockets) socket.destroy();
  }

  /** A version that Kafka does not know gets a response of version 0, which has no throttle time. */
  #responseTo(request: Buffer): Buffer {
    const isKnown = request.readInt16BE(6) <= NEWEST_VERSION;
    const response = Buffer.alloc(isKnown ? 18 : 14);
    response.writeInt32BE(response.length - 4);
    request.copy(response, 4, 8, 12);
    if (isKnown) response.writeInt32BE(this.throttleMs, 14);
    else response.writeInt16BE(UNSUPPORTED_VERSION, 8);
    return response;
  }
}
