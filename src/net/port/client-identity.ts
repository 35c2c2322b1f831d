/**
 * Who a client is. Only the steps that verify a certificate, a password or a token make this record.
 *
 * 1. It never changes. A login makes a new one.
 * 2. It travels with its connection, or with its request in HTTP. Nothing asks the socket for the certificate again, or
 *    looks a client up by its address, which two connections can share.
 */
import type { Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import type { SaslLogin } from '../../base/sasl-login.ts';
import { acceptedChain, checkPeer } from '../tls/peer-verdict.ts';
import type { TlsContext } from '../tls/tls-context.ts';
import type { TlsSession } from '../tls/tls-session.ts';

/** What the check of a password or a token has found. */
export interface VerifiedLogin {
  /** Without `User:`. */
  readonly user: string;
  readonly login: SaslLogin;
  /** Whether the version of the secret that the client has proved is still valid. */
  readonly isCurrent: () => boolean;
}

/** The fields of a login take precedence over the certificate. They are left out if there was none. */
export interface ClientIdentity extends Partial<VerifiedLogin> {
  /** `address:port` */
  readonly peer: string;
  /** The verified certificate in DER; null: there is none. */
  readonly certificate: { readonly raw: Buffer } | null;
  /** Why a required certificate is not accepted, as the end of a sentence that begins with "it"; null: it is. */
  readonly certificateProblem: string | null;
  /** Left out: the connection has no TLS. */
  readonly tls?: TlsSession;
}

/** A client whose certificate, if it has one, gives it no name. */
export function withoutCertificate(socket: Socket, certificateProblem: string | null = null): ClientIdentity {
  const tls = socket instanceof TLSSocket && { tls: sessionOf(socket, []) };
  return Object.freeze({ peer: clientOf(socket), certificate: null, certificateProblem, ...tls });
}

/** Call this once, right after the handshake. */
export function verifyCertificate(socket: TLSSocket, context: TlsContext): ClientIdentity {
  const problem = checkPeer(socket, context, 'client');
  const chain = acceptedChain(socket);
  const [raw] = chain;
  if (raw === undefined) return withoutCertificate(socket, problem);
  return Object.freeze({
    peer: clientOf(socket),
    certificate: Object.freeze({ raw }),
    certificateProblem: null,
    tls: sessionOf(socket, chain),
  });
}

export function withLogin(before: ClientIdentity, { user, login, isCurrent }: VerifiedLogin): ClientIdentity {
  return Object.freeze({ ...before, user, login: Object.freeze(login), isCurrent });
}

/** `address:port`, as grpc-js writes it. It is for messages, and identifies no connection (invariant 2). */
export function clientOf(socket: Socket): string {
  return `${socket.remoteAddress}:${socket.remotePort}`;
}

function sessionOf(socket: TLSSocket, chain: readonly Buffer[]): TlsSession {
  return Object.freeze({
    protocol: socket.getProtocol(),
    cipherSuite: socket.getCipher()?.standardName,
    certificates: Object.freeze(chain.map((der) => der.toString('base64'))),
  });
}
