/** Makes a real handshake with a running controller, which may be Kafka's or Quorate's. */

import { once } from 'node:events';
import type { Socket } from 'node:net';
import { NEEDS_CERTIFICATE_TOO, REJECTED_CLIENT } from '../../base/common-errors.ts';
import { messageOf, QuorateError, systemCodeOf } from '../../base/error.ts';
import { PeerTimeout } from '../../base/io/peer-timeout.ts';
import type { SaslUser } from '../../base/sasl.ts';
import { ChannelTls, hostOf } from '../channel/channel-tls.ts';
import { authenticateOn } from '../sasl/authenticate-socket.ts';
import { type Certificates, secureAsClient, UntrustedServerError } from '../tls/tls-client.ts';
import { opensslReason } from '../tls/verification-text.ts';
import { OutgoingConnection } from './outgoing-connection.ts';

/** Files are also checked on machines that cannot reach the voters. */
const CONNECT_TIMEOUT_MS = 2_000;
/** A voter that has accepted the connection runs, but may be busy. */
const RESPONSE_TIMEOUT_MS = 15_000;
/** In DescribeCluster. A query for the controllers needs Alter, so a broker's would be logged as denied. */
const BROKERS = 1;

export interface VoterTrial {
  readonly address: string;
  readonly certificates: Certificates;
  /** A certificate is all that the listener wants, so that a refusal is about the certificate. */
  readonly isMutual: boolean;
  /** For a listener that may want a certificate and a login. It rejects the certificate only during the login. */
  readonly user?: SaslUser | null;
  /** A voter that accepts no connection gets a finding too. */
  readonly mustRun?: boolean;
}

export interface VoterFinding {
  /** false: the voter has stopped responding, which says nothing about the certificates. */
  readonly hasFailed: boolean;
  /** A sentence about the address. */
  readonly message: string;
}

/** null: the handshake works, or nothing accepts a connection there. */
export async function tryVoter(trial: VoterTrial): Promise<VoterFinding | null> {
  const { address, isMutual, user = null } = trial;
  const failed = (message: string): VoterFinding => ({ hasFailed: true, message });
  try {
    const first = await onConnection(trial, (socket) => askWithoutLogin(socket, isMutual));
    if (first === null && trial.mustRun) return { hasFailed: false, message: `nothing listens at ${address}` };
    const needsLogin = first?.isQuorate === true && user !== null;
    const reason = needsLogin ? await onConnection(trial, (socket) => reasonAtLogin(socket, user)) : first?.reason;
    return typeof reason === 'string' ? failed(`the controller at ${address} rejects this node: ${reason}`) : null;
  } catch (thrown) {
    if (thrown instanceof UntrustedServerError)
      return failed(`this node does not accept the controller at ${address}: ${thrown.problem}`);
    const why = opensslReason(thrown);
    if (/^EPROTO$|^ERR_SSL_/.test(systemCodeOf(thrown) ?? ''))
      return failed(`the handshake with the controller at ${address} fails (${why}): its log has the cause`);
    const what = `the certificates are not tried with the controller at ${address}, which did not finish the handshake`;
    return { hasFailed: false, message: `${what} (${why}): check that it uses TLS, and try again when it responds` };
  }
}

/** null: nothing accepts the connection. */
async function onConnection<T>(trial: VoterTrial, use: (socket: Socket) => Promise<T>): Promise<T | null> {
  const { address, certificates } = trial;
  const ending = new AbortController();
  const { signal } = ending;
  const endAfter = (ms: number) => new PeerTimeout(ms, () => ending.abort());
  let timer = endAfter(CONNECT_TIMEOUT_MS);
  let isConnected = false;
  try {
    // The signal does not end the lookup of a name.
    const plain = await Promise.race([new ChannelTls(null).connect(address, signal, () => {}), once(signal, 'abort')]);
    if (Array.isArray(plain)) return null;
    isConnected = true;
    timer.cancel();
    timer = endAfter(RESPONSE_TIMEOUT_MS);
    return await use(await secureAsClient(plain, hostOf(address), certificates));
  } catch (thrown) {
    if (!isConnected) return null;
    throw signal.aborted ? new QuorateError('UNREACHABLE', `no response in ${RESPONSE_TIMEOUT_MS / 1000} s`) : thrown;
  } finally {
    timer.cancel();
    ending.abort();
  }
}

interface FirstResponse {
  readonly isQuorate: boolean;
  /** Why the voter rejects the certificate. */
  readonly reason: string | undefined;
}

async function askWithoutLogin(socket: Socket, isMutual: boolean): Promise<FirstResponse> {
  const connection = OutgoingConnection.withoutLogin(socket, 'quorate');
  // With TLS 1.3, a client learns only from the next response that it is rejected.
  await connection.refreshVersions();
  const isQuorate = connection.program !== 'kafka';
  if (!isQuorate || !isMutual) return { isQuorate, reason: undefined };
  // Quorate's listeners finish each handshake, so that they can give the reason.
  const { errorMessage } = await connection.request('DescribeCluster', { endpointType: BROKERS });
  return { isQuorate, reason: errorMessage?.split(REJECTED_CLIENT)[1] };
}

/** A login that is refused for another reason has passed the check of the certificate. */
async function reasonAtLogin(socket: Socket, user: SaslUser): Promise<string | undefined> {
  try {
    await authenticateOn(socket, user);
    return undefined;
  } catch (thrown) {
    if (!(thrown instanceof QuorateError) || thrown.code !== 'CLUSTER_AUTHORIZATION_FAILED') throw thrown;
    return messageOf(thrown).split(NEEDS_CERTIFICATE_TOO)[1];
  }
}
