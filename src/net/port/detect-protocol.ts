/** Detects the protocol of a client by its first bytes. */
import type { Socket } from 'node:net';
import { PeerTimeout } from '../../base/io/peer-timeout.ts';

/**
 * The first four bytes of a connection with frames instead of HTTP/2: for requests of another controller, or for a
 * client's commands. The server repeats them.
 */
export const GREETINGS = { peer: 'QPR1', client: 'QPC1' } as const;
export type Greeting = (typeof GREETINGS)[keyof typeof GREETINGS];

/**
 * `grpc`: HTTP/2, or one of {@link GREETINGS}; `http`: HTTP/1 of browsers and probes; `tls`: a handshake on a
 * plain-text port.
 */
export type Protocol = 'grpc' | 'kafka' | 'http' | 'tls';

/** Number of bytes that distinguish all protocols. */
const ENOUGH = 4;
const HTTP_METHODS = ['GET ', 'HEAD', 'POST', 'PUT ', 'PATC', 'DELE', 'OPTI', 'CONN', 'TRAC'];
/** The first bytes of a TLS record with a handshake. */
const TLS_HANDSHAKE = 0x16;
const TLS_MAJOR = 0x03;

/**
 * The protocol for the first bytes of a connection. A Kafka frame begins with its length, which is never as large as
 * these texts.
 */
export function protocolOf(first: Uint8Array): Protocol {
  const text = String.fromCharCode(first[0] ?? 0, first[1] ?? 0, first[2] ?? 0, first[3] ?? 0);
  if (text === 'PRI ' || isGreeting(text)) return 'grpc';
  if (HTTP_METHODS.includes(text)) return 'http';
  return first[0] === TLS_HANDSHAKE && first[1] === TLS_MAJOR ? 'tls' : 'kafka';
}

function isGreeting(text: string): text is Greeting {
  return text === GREETINGS.peer || text === GREETINGS.client;
}

/** The greeting at the start of a connection, without reading it; null: there is none. */
export function greetingOf(socket: Socket): Greeting | null {
  const first: Buffer | null = socket.read(ENOUGH);
  if (first !== null) socket.unshift(first);
  const text = first?.toString('latin1') ?? '';
  return isGreeting(text) ? text : null;
}

/** Up to `max` of the bytes that have arrived, without reading them. */
export function firstBytesOf(socket: Socket, max: number): Uint8Array {
  const first: Buffer | null = socket.read(Math.min(max, socket.readableLength));
  if (first !== null) socket.unshift(first);
  return first ?? new Uint8Array();
}

/**
 * Calls back once with the protocol and leaves all bytes in the socket to be read. Destroys the socket if the client
 * does not send enough in time, or disconnects.
 */
export function detectProtocol(socket: Socket, timeoutMs: number, done: (protocol: Protocol) => void): void {
  const timer = new PeerTimeout(timeoutMs, () => socket.destroy());
  const end = (): void => void socket.destroy();
  const look = (): void => {
    // Null until there are enough bytes; shorter only if the client has ended the connection.
    const first: Buffer | null = socket.read(ENOUGH);
    if (first === null || first.length < ENOUGH) return;
    timer.cancel();
    socket.off('readable', look).off('end', end).off('close', stop);
    socket.unshift(first);
    done(protocolOf(first));
  };
  const stop = (): void => timer.cancel();
  socket.on('readable', look).on('end', end).on('close', stop);
}
