/** Logs clients whose TLS handshake fails: each address and reason once, with an explanation. */

import type { Socket } from 'node:net';
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { messageOf, systemCodeOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { LogRate } from '../../base/log-rate.ts';

/** Number of logged failures that are remembered. */
const MAX_LOGGED = 1000;

export class FailedHandshakes {
  readonly #log: Log;
  readonly #logged = new BoundedMap<string, true>(MAX_LOGGED);
  /** A client may have many addresses. */
  readonly #rate = new LogRate(60, 60_000);
  #closed = false;

  constructor(log: Log) {
    this.#log = log;
  }

  /** Logs nothing more: from now on handshakes fail because the port is closed. */
  close(): void {
    this.#closed = true;
  }

  /** Node leaves the socket to us. Without this, a client that sends nothing would stay connected forever. */
  note(error: Error, socket: Socket): void {
    const code = systemCodeOf(error) ?? messageOf(error);
    this.#end(socket, code, advice(code, error));
  }

  noteTlsOnPlainPort(socket: Socket): void {
    this.#end(socket, 'TLS_ON_PLAIN_PORT', 'a client tried TLS, but this listener is plaintext');
  }

  /** `problem`: the end of a sentence that begins with "it". */
  noteUntrusted(socket: Socket, problem: string): void {
    this.#end(socket, 'UNTRUSTED_CERTIFICATE', `a client is rejected: ${problem}`);
  }

  noteBeyondLimit(socket: Socket, problem: string): void {
    this.#end(socket, 'TLS_LIMIT_EXCEEDED', `a client is rejected: ${problem}`);
  }

  #end(socket: Socket, code: string, message: string): void {
    const { remoteAddress = 'unknown' } = socket;
    socket.destroy();
    if (this.#closed) return;
    const key = `${remoteAddress} ${code}`;
    if (this.#logged.has(key) || this.#rate.admit(performance.now()) === null) return;
    this.#logged.set(key, true);
    this.#log('warn', 'tls-handshake-failed', { peer: remoteAddress, code, message });
  }
}

function advice(code: string, error: Error): string {
  switch (code) {
    case 'ERR_SSL_HTTP_REQUEST':
    case 'ERR_SSL_WRONG_VERSION_NUMBER':
    case 'ERR_SSL_PACKET_LENGTH_TOO_LONG':
      return 'a client sent plaintext, but this listener requires TLS';
    case 'ERR_SSL_TLSV1_ALERT_UNKNOWN_CA':
    case 'ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE':
    case 'ERR_SSL_SSLV3_ALERT_CERTIFICATE_EXPIRED':
      return `a client does not trust the certificate of this node (${messageOf(error)})`;
    case 'ECONNRESET':
      return 'the client aborted the handshake: it is a port probe, or does not trust the certificate of this node';
    default:
      return messageOf(error);
  }
}
