/** A server that responds to probes as Kafka does, and that a test can silence. */
import type { Socket } from 'node:net';
import { onTestFinished } from 'vitest';

const UNSUPPORTED_VERSION = 35;
const API_VERSIONS = 18;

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
      const respond = (): void => void socket.write(probeResponse(request, this.throttleMs));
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
}

/** ApiVersions with a version that Kafka does not know gets a response of version 0, which has no throttle time. */
export function probeResponse(request: Buffer, throttleMs = 0): Buffer {
  const isKnown = request.readInt16BE(4) !== API_VERSIONS;
  const response = Buffer.alloc(isKnown ? 15 : 14);
  response.writeInt32BE(response.length - 4);
  request.copy(response, 4, 8, 12);
  if (isKnown) response.writeUInt8(1, response.writeInt32BE(throttleMs, 9));
  else response.writeInt16BE(UNSUPPORTED_VERSION, 8);
  return response;
}
