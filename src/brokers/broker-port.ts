/** Recognises the port of a Kafka broker. Brokers answer ApiVersions before any login. */
import type { Socket } from 'node:net';

const CORRELATION_ID = 0x5155_4f52;
/** ApiVersions (18), version 0, without a client id. */
const REQUEST = Buffer.from(`0000000a00120000${CORRELATION_ID.toString(16)}ffff`, 'hex');
/** Size, correlation id, error code and number of requests. Each request then has its key and two versions. */
const HEADER_BYTES = 14;
const ENTRY_BYTES = 6;
const MAX_RESPONSE_BYTES = 4096;
/** Controllers answer ApiVersions too, but do not list this request. */
const PRODUCE = 0;

/** Sends the request on a new connection, and destroys it afterwards. */
export function probeBroker(socket: Socket, timeoutMs: number): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => socket.destroy(), timeoutMs);
    let received = Buffer.alloc(0);
    socket.on('data', (bytes: Buffer) => {
      received = Buffer.concat([received, bytes]);
      const size = received.length < 4 ? MAX_RESPONSE_BYTES : 4 + received.readUInt32BE(0);
      if (size > MAX_RESPONSE_BYTES || received.length >= size) socket.destroy();
    });
    // An error closes the socket, which gives the result.
    socket.on('error', () => undefined);
    socket.on('close', () => {
      clearTimeout(timer);
      resolve(listsProduce(received));
    });
    socket.write(REQUEST);
  });
}

function listsProduce(response: Buffer): boolean {
  if (response.length < HEADER_BYTES || response.readInt32BE(4) !== CORRELATION_ID) return false;
  for (let at = HEADER_BYTES; at + ENTRY_BYTES <= response.length; at += ENTRY_BYTES)
    if (response.readInt16BE(at) === PRODUCE) return true;
  return false;
}
