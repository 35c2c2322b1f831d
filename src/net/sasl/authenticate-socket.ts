/**
 * Logs a client of ours in before it uses gRPC: on the same connection, with the SASL messages of Kafka's clients. So
 * the server knows the user of each connection, whatever protocol follows.
 */
import type { Socket } from 'node:net';
import { ERROR_NUMBERS, QuorateError } from '../../base/error.ts';
import { type ClientLogin, isJavaLogin } from '../../base/sasl.ts';
import { decodeResponse, encodeRequest } from '../kafka/wire/frames.ts';
import { type Ask, authenticate } from './client-exchange.ts';

const SIZE_BYTES = 4;
/** Responses are far shorter. */
const MAX_RESPONSE_BYTES = 64 * 1024;
const CLIENT_ID = 'quorate';

/**
 * Resolves when the socket is ready for another protocol, with the lifetime of the login in milliseconds; null: it does
 * not end. Rejects with a QuorateError if the server refuses the user or disconnects. `host`: the server's, as it was
 * dialled. Kerberos needs it. `onBegun` is called when the server has accepted the mechanism, and so is alive.
 */
export async function authenticateOn(
  socket: Socket,
  user: ClientLogin,
  host: string = socket.remoteAddress ?? '',
  onBegun: () => void = () => {},
): Promise<number | null> {
  // An error between two messages destroys the socket, which the next message reports.
  socket.on('error', () => {});
  let count = 0;
  let lifetimeMs = 0;
  const handshake = encodeRequest('SaslHandshake', 1, count, CLIENT_ID, { mechanism: user.mechanism });
  const { body } = decodeResponse('SaslHandshake', 1, await send(socket, handshake));
  if (body.errorCode !== 0) {
    const known = body.mechanisms.length === 0 ? 'none' : body.mechanisms.join(', ');
    throw refused(`the controller does not accept the mechanism ${user.mechanism}; it accepts: ${known}`);
  }
  onBegun();
  const ask: Ask = async (message) => {
    const request = encodeRequest('SaslAuthenticate', 1, ++count, CLIENT_ID, { authBytes: message });
    const response = decodeResponse('SaslAuthenticate', 1, await send(socket, request)).body;
    const why = response.errorMessage ?? `error ${response.errorCode}`;
    if (response.errorCode === ERROR_NUMBERS.UNKNOWN_SERVER_ERROR) throw new QuorateError('UNKNOWN_SERVER_ERROR', why);
    if (response.errorCode !== 0) throw refused(why);
    lifetimeMs = response.sessionLifetimeMs;
    return response.authBytes;
  };
  if (isJavaLogin(user)) await (await import('./java-client.ts')).authenticateInJava(user, host, ask);
  else await authenticate(user, ask);
  if (socket.destroyed) throw new QuorateError('UNREACHABLE', 'the connection ended during authentication');
  return lifetimeMs > 0 ? lifetimeMs : null;
}

function refused(why: string): QuorateError {
  return new QuorateError('CLUSTER_AUTHORIZATION_FAILED', why);
}

function send(socket: Socket, request: Uint8Array): Promise<Uint8Array> {
  const size = Buffer.alloc(SIZE_BYTES);
  size.writeInt32BE(request.length);
  socket.write(Buffer.concat([size, request]));
  return new Promise((resolve, reject) => {
    const stop = (): void => {
      socket.off('readable', read).off('close', gone).off('error', gone);
    };
    const fail = (why: string): void => {
      stop();
      reject(new QuorateError('UNREACHABLE', why));
    };
    const gone = (): void => fail('the other side closed the connection: is SASL enabled on its listener?');
    let length: number | null = null;
    const read = (): void => {
      if (length === null) {
        const head: Buffer | null = socket.read(SIZE_BYTES);
        if (head === null) return;
        length = head.length < SIZE_BYTES ? 0 : head.readInt32BE();
        if (length < SIZE_BYTES || length > MAX_RESPONSE_BYTES) {
          fail('the other side does not accept passwords');
          return;
        }
      }
      const frame: Buffer | null = socket.read(length);
      if (frame === null) return;
      if (frame.length < length) {
        gone();
        return;
      }
      stop();
      resolve(frame);
    };
    socket.on('readable', read).on('close', gone).on('error', gone);
    if (socket.destroyed) gone();
    else read();
  });
}
