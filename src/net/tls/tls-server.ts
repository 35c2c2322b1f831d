/** The TLS server of a port, whose certificates can be replaced while it listens. */
import { constants } from 'node:crypto';
import { createServer, type SecureContext, type SecureContextOptions, type Server as TlsServer } from 'node:tls';
import type { TlsContext } from './tls-context.ts';

export interface ServerCertificates {
  readonly context: TlsContext;
  onReload(listener: (context: TlsContext) => void): void;
}

export interface TlsServerOptions {
  /** Clients are asked for a certificate, and pass the handshake with any. `checkPeer` has the verdict. */
  readonly mutual: boolean;
  /** The protocol for clients that choose one by TLS (ALPN): that of gRPC, or of browsers. */
  readonly offered: 'h2' | 'http/1.1';
  readonly handshakeTimeoutMs: number;
}

export function createTlsServer(source: ServerCertificates, options: TlsServerOptions): TlsServer {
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

/** In a second handshake, a client could present another certificate, and Node would still call it verified. */
function contextOptions(context: SecureContextOptions): SecureContextOptions {
  return { ...context, secureOptions: constants.SSL_OP_NO_TICKET | constants.SSL_OP_NO_RENEGOTIATION };
}
