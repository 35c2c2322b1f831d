/** Makes a real handshake with a running controller, which may be Kafka's or Quorate's. */

import { once } from 'node:events';
import { REJECTED_CLIENT } from '../../base/common-errors.ts';
import { messageOf, systemCodeOf } from '../../base/error.ts';
import { ChannelTls, hostOf } from '../channel/channel-tls.ts';
import { type Certificates, secureAsClient, UntrustedServerError } from '../tls/tls-client.ts';
import { OutgoingConnection } from './outgoing-connection.ts';

/** Files are also checked on machines that cannot reach the voters. */
const CONNECT_TIMEOUT_MS = 2_000;
/** A voter that has accepted the connection runs, but may be busy. */
const RESPONSE_TIMEOUT_MS = 15_000;
/** In DescribeCluster. */
const CONTROLLERS = 2;

export interface VoterTrial {
  readonly address: string;
  readonly certificates: Certificates;
  /** A certificate is all that the listener wants, so that a refusal is about the certificate. */
  readonly isMutual: boolean;
}

/** Why the handshake fails, as a sentence about the address; null: it works, or nothing responds there. */
export async function tryVoter({ address, certificates, isMutual }: VoterTrial): Promise<string | null> {
  const ending = new AbortController();
  const { signal } = ending;
  const endAfter = (ms: number) => setTimeout(() => ending.abort(), ms);
  let timer = endAfter(CONNECT_TIMEOUT_MS);
  try {
    // The signal does not end the lookup of a name.
    const plain = await Promise.race([new ChannelTls(null).connect(address, signal, () => {}), once(signal, 'abort')]);
    if (Array.isArray(plain)) return null;
    clearTimeout(timer);
    timer = endAfter(RESPONSE_TIMEOUT_MS);
    const socket = await secureAsClient(plain, hostOf(address), certificates);
    const connection = OutgoingConnection.withoutLogin(socket, 'quorate');
    // With TLS 1.3, a client learns only from the next response that it is rejected.
    await connection.refreshVersions();
    // Quorate's listeners finish each handshake, so that they can give the reason.
    if (!isMutual || connection.program === 'kafka') return null;
    const { errorMessage } = await connection.request('DescribeCluster', { endpointType: CONTROLLERS });
    const [, reason] = errorMessage?.split(REJECTED_CLIENT) ?? [];
    return reason === undefined ? null : `the controller at ${address} rejects this node: ${reason}`;
  } catch (thrown) {
    if (thrown instanceof UntrustedServerError)
      return `this node does not accept the controller at ${address}: ${thrown.problem}`;
    const code = systemCodeOf(thrown) ?? '';
    if (!/^EPROTO$|^ERR_SSL_/.test(code)) return null;
    const reason = thrown instanceof Error && 'reason' in thrown ? String(thrown.reason) : messageOf(thrown).trim();
    return `the handshake with the controller at ${address} fails (${reason}): its log has the cause`;
  } finally {
    clearTimeout(timer);
    ending.abort();
  }
}
