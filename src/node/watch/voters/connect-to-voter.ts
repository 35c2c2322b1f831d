/** Opens a new connection to a voter in the same way as for a report, and closes it without sending a command. */
import type { Failure } from '../../../base/error.ts';
import { KEEPALIVE } from '../../../client/pipeline.ts';
import { type ChannelTls, LOGIN_REFUSED } from '../../../net/channel/channel-tls.ts';
import { FramedConnection, LOGIN_TOO_SLOW, NO_RESPONSE } from '../../../net/peer/framed-connection.ts';
import { GREETINGS } from '../../../net/port/detect-protocol.ts';
import { UNTRUSTED_SERVER } from '../../../net/tls/tls-client.ts';
import type { ConnectFailure, ConnectFailureCause } from '../../../schema/commands/reports/voter-checks.ts';

const TIMEOUT_MS = 10_000;

/** Calls `done` once, with null if the voter has accepted the node. Returns a function that cancels the attempt. */
export function connectToVoter(
  address: string,
  tls: ChannelTls,
  done: (failure: ConnectFailure | null) => void,
  timeoutMs: number = TIMEOUT_MS,
): () => void {
  const connection: FramedConnection = new FramedConnection(GREETINGS.client, address, tls, timeoutMs, KEEPALIVE, {
    ready: () => {
      connection.close();
      done(null);
    },
    frame: () => {},
    ended: (_wasAccepted, _reason, why) => done(describe(why)),
    unknown: () => done({ cause: 'CLOSED', detail: 'no greeting was returned' }),
  });
  return () => connection.close();
}

function describe({ code, message }: Failure): ConnectFailure {
  if (code === 'CLUSTER_AUTHORIZATION_FAILED') return { cause: 'LOGIN', detail: message.replace(LOGIN_REFUSED, '') };
  // Node's error has no text if the host has several addresses.
  return { cause: causeOf(message), detail: message.trim() || 'no address of the host accepts a connection' };
}

/** A connection reports only the text of its error. */
function causeOf(message: string): ConnectFailureCause {
  if (message === NO_RESPONSE || message === LOGIN_TOO_SLOW) return 'TIMEOUT';
  if (message.includes('ECONNREFUSED')) return 'REFUSED';
  if (message.startsWith(UNTRUSTED_SERVER) || /SSL routines|TLS connection|handshake/.test(message)) return 'TLS';
  return /ECONNRESET|closed the connection|connection ended/.test(message) ? 'CLOSED' : 'OTHER';
}
