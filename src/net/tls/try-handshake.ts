/** Makes a real handshake in memory, with the code that serves and opens connections. */
import { Duplex } from 'node:stream';
import type { TLSSocket } from 'node:tls';
import { clientChainProblem } from './chain-size.ts';
import { checkPeer } from './peer-verdict.ts';
import { certificatesOf } from './read-certificates.ts';
import { secureAsClient, UntrustedServerError } from './tls-client.ts';
import type { TlsContext } from './tls-context.ts';
import { createTlsServer } from './tls-server.ts';
import { opensslReason } from './verification-text.ts';

export interface Trial {
  readonly client: TlsContext;
  readonly server: TlsContext;
  /** The host that the server's certificate must name; null: any. */
  readonly host: string | null;
  /** The server demands a certificate. */
  readonly mutual: boolean;
}

export interface FailedTrial {
  /** Whose certificate the other end has refused; null: they have failed before that. */
  readonly atFault: 'client' | 'server' | null;
  /** The end of a sentence that begins with "it". */
  readonly problem: string;
}

const TIMEOUT_MS = 30_000;

/** null: both ends accept each other. */
export async function tryHandshake({ client, server, host, mutual }: Trial): Promise<FailedTrial | null> {
  const tooLong = mutual ? clientChainProblem(certificatesOf(client.cert ?? '').map(({ raw }) => raw)) : null;
  if (tooLong !== null) return { atFault: 'client', problem: tooLong };
  const [near, far] = connectedPair();
  const options = { mutual, offered: 'h2', handshakeTimeoutMs: TIMEOUT_MS } as const;
  const listener = createTlsServer({ context: server, onReload: () => {} }, options);
  const served = new Promise<TLSSocket | Error>((resolve) => {
    listener.once('secureConnection', resolve).once('tlsClientError', resolve);
  });
  listener.emit('connection', far);
  try {
    const socket = await secureAsClient(near, host ?? 'quorate', { context: client, checkHostName: host !== null });
    // The server's error has the cause.
    socket.on('error', () => {});
    const accepted = await served;
    if (accepted instanceof Error) return failed(accepted);
    const problem = mutual ? checkPeer(accepted, server, 'client') : null;
    return problem === null ? null : { atFault: 'client', problem };
  } catch (thrown) {
    return thrown instanceof UntrustedServerError ? { atFault: 'server', problem: thrown.problem } : failed(thrown);
  } finally {
    near.destroy();
    far.destroy();
  }
}

function failed(thrown: unknown): FailedTrial {
  const reason = opensslReason(thrown);
  return { atFault: null, problem: `its key, protocols and cipher suites allow no connection (${reason})` };
}

function connectedPair(): readonly [Duplex, Duplex] {
  const end = (other: () => Duplex): Duplex =>
    new Duplex({
      read: () => {},
      write: (chunk, _encoding, done) => {
        // As on a network, TLS must not get the response while it still writes.
        setImmediate(() => other().push(chunk));
        done();
      },
      destroy: (error, done) => {
        setImmediate(() => other().push(null));
        done(error);
      },
    });
  const pair: readonly [Duplex, Duplex] = [end(() => pair[1]), end(() => pair[0])];
  return pair;
}
