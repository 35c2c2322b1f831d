/** Clients that come from an address of their choice. They are closed when the test ends. */
import { connect, type Socket } from 'node:net';
import { onTestFinished } from 'vitest';
import { encodeRequest } from '../../../src/net/kafka/wire/frames.ts';

/** Only Linux has further loopback addresses by default. */
export const HAS_ADDRESSES: boolean = process.platform === 'linux';
export const OWN = '127.0.0.1';
export const OTHER = '127.0.0.2';
export const THIRD = '127.0.0.3';

export function sized(request: Uint8Array): Buffer {
  const size = Buffer.alloc(4);
  size.writeInt32BE(request.length);
  return Buffer.concat([size, request]);
}

export function versionsRequest(clientId: string | null): Buffer {
  return sized(encodeRequest('ApiVersions', 0, 1, clientId, { clientSoftwareName: '', clientSoftwareVersion: '' }));
}

export const OF_TOOL: Buffer = versionsRequest('adminclient-1');

export function socketFrom(localAddress: string, port: number): Socket {
  const socket = connect({ host: OWN, port, localAddress });
  onTestFinished(() => void socket.destroy());
  return socket;
}

/** Sends the bytes, and resolves with the first thing that happens then. */
export function send(socket: Socket, bytes: Uint8Array | string = OF_TOOL): Promise<'served' | 'closed'> {
  // A connection that is closed with unread bytes is reset.
  socket.on('error', () => socket.destroy()).write(bytes);
  return new Promise((resolve) => socket.once('data', () => resolve('served')).once('close', () => resolve('closed')));
}
