import type { Socket } from 'node:net';

/**
 * Makes `read()` return all unread bytes in one chunk. Node's HTTP/2 library reads a new socket chunk by chunk. If one
 * chunk is invalid and another follows, it throws an exception that no handler can catch, and the process ends.
 */
export function readAtOnce(socket: Socket): Socket {
  const read = socket.read.bind(socket);
  socket.read = (size) => read(size ?? socket.readableLength);
  return socket;
}
