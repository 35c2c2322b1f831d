/** Closes a connection whose client may have left many responses unread. */
import type { Socket } from 'node:net';

/** Without a given error, Node creates one with a stack for each buffered write, which blocks the event loop. */
export function destroySocket(socket: Socket): void {
  if (socket.writableLength === 0) socket.destroy();
  else socket.once('error', () => {}).destroy(new Error('the peer is not reading its responses'));
}
