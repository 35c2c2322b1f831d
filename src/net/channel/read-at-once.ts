import type { Socket } from 'node:net';

/**
 * Prepares a socket that may have unread bytes for Node's HTTP/2 library. That library reads them chunk by chunk, and
 * ends the process if one chunk has ended the session and another follows. So it gets them all as one chunk.
 */
export function readAtOnce(socket: Socket): Socket {
  const read = socket.read.bind(socket);
  socket.read = (size) => read(size ?? socket.readableLength);
  return socket;
}
