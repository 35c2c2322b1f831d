/** The TLS server of a port, whose certificates can be replaced while it listens. */
import { constants } from 'node:crypto';
import {
  createServer,
  type SecureContext,
  type SecureContextOptions,
  type TLSSocket,
  type Server as TlsServer,
} from 'node:tls';
import type { TlsSource } from '../tls/tls-source.ts';

export interface TlsServerOptions {
  /** Clients are asked for a certificate, and accepted whether or not they have a valid one. */
  readonly mutual: boolean;
  /** The protocol for clients that choose one by TLS (ALPN): that of gRPC, or of browsers. */
  readonly offered: 'h2' | 'http/1.1';
  readonly handshakeTimeoutMs: number;
}

export function createTlsServer(source: TlsSource, options: TlsServerOptions): TlsServer {
  const server = createServer({
    ...contextOptions(source.context),
    ALPNProtocols: [options.offered],
    handshakeTimeout: options.handshakeTimeoutMs,
    requestCert: options.mutual,
    rejectUnauthorized: false,
  });
  allowPartialTrustChain(server);
  source.onReload((context) => {
    server.setSecureContext(contextOptions(context));
    allowPartialTrustChain(server);
  });
  return server;
}

/**
 * Makes a server use `allowPartialTrustChain`. Node supports the option for contexts, but a server creates its own
 * context from a list of options (`setSecureContext` in lib/_tls_wrap.js), which lacks this one.
 */
function allowPartialTrustChain(server: TlsServer): void {
  const { _sharedCreds: made } = server as { readonly _sharedCreds?: SecureContext };
  made?.context.setAllowPartialTrustChain?.();
}

const CERTIFICATE_PROBLEMS: Readonly<Record<string, string>> = {
  CERT_HAS_EXPIRED: 'its certificate has expired',
  CERT_NOT_YET_VALID: 'its certificate is not valid yet (are the clocks right?)',
  INVALID_PURPOSE: 'its certificate is for servers only, but a client certificate is needed (extended key usage)',
};

/** Why a client's certificate is not accepted, as the end of a sentence that begins with "it"; null: it is accepted. */
export function certificateProblemOf(socket: TLSSocket): string | null {
  if (socket.authorized) return null;
  if (Object.keys(socket.getPeerCertificate()).length === 0) return 'it presented no certificate';
  const code = String(socket.authorizationError);
  return CERTIFICATE_PROBLEMS[code] ?? `its certificate is not from a trusted authority (${code})`;
}

function contextOptions(context: SecureContextOptions): SecureContextOptions {
  return { ...context, secureOptions: constants.SSL_OP_NO_TICKET };
}
