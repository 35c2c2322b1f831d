/** Connects to a listener as a new client does, up to the login. */
import { once } from 'node:events';
import type { Socket } from 'node:net';
import type { SecureContext, TLSSocket } from 'node:tls';
import { messageOf } from '../../../base/error.ts';
import { withoutLinkLocal } from '../../../brokers/broker-addresses.ts';
import { type DialResult, dial } from '../../../brokers/probe/dial.ts';
import {
  handshakeFailureOf,
  hasTls,
  isBroker,
  PROBE_CLIENT_ID,
  requestFailureOf,
  startTls,
} from '../../../brokers/probe/probe-port.ts';
import { OutgoingConnection, SOFTWARE } from '../../../net/kafka/outgoing-connection.ts';
import { KNOWN_APIS } from '../../../net/kafka/wire/apis.ts';
import { earlierAuthority, endOf } from '../../../net/tls/chains.ts';
import { hostProblem } from '../../../net/tls/host-check.ts';
import { peerCertificateOf } from '../../../net/tls/peer-certificate.ts';
import { checkPeer, genuineChain } from '../../../net/tls/peer-verdict.ts';
import { certificateFromDer } from '../../../net/tls/read-certificates.ts';
import { nameLine } from '../../../net/tls/subject.ts';
import { authoritiesIn, contextBehind, isTrustedItself, type TlsContext } from '../../../net/tls/tls-context.ts';
import type { ListenerTarget, ServedCertificate } from '../../../schema/commands/listener-checks.ts';

const DIAL_TIMEOUT_MS = 3_000;
/** From this version of ApiVersions on, a broker compares the ids in the request with its own (KIP-1242). */
const VERSION_WITH_IDS = 5;
const REBOOTSTRAP_REQUIRED = 129;
/** Any server chooses the fields of its certificate, and they go into the node's report. */
const MAX_FIELD_LENGTH = 1_000;

export interface Handshake {
  readonly certificate: ServedCertificate;
  readonly namesHost: boolean;
  /** The certificate itself is in the trust store of a Kafka file. Java then accepts it after its last day too. */
  readonly isTrustedItself: boolean;
  /** Why this node does not trust the certificate, as the end of a sentence that begins with "it"; null: it does. */
  readonly distrust: string | null;
}

/** `identified`: the right broker. `unidentified`: a server of the right role. For the rest, see `PortFinding`. */
export type Peer =
  | 'identified'
  | 'unidentified'
  | 'other-broker'
  | 'other-role'
  | 'other-program'
  | 'tls-expected'
  | 'tls-rejected'
  | 'closed';

export type Visit =
  | { readonly kind: 'unreachable'; readonly reason: string }
  | { readonly kind: 'reached'; readonly peer: Peer; readonly handshake: Handshake | null };

export interface VisitOptions {
  readonly clusterId: string;
  /** The node's certificate and authorities; null: it has none. */
  readonly secureContext: SecureContext | null;
  /** If given, nothing is sent, and this is the result if the port accepts the connection. */
  readonly assumed: Visit | null;
  /** Ends the visit. Only the connection itself has a timeout. */
  readonly signal: AbortSignal;
}

/** Leaves no connection open. */
export async function visitListener(target: ListenerTarget, options: VisitOptions): Promise<Visit> {
  const dialled = await connect(target, options.signal);
  if (dialled.kind !== 'open') return { kind: 'unreachable', reason: dialled.reason };
  if (options.assumed !== null) {
    dialled.socket.destroy();
    return options.assumed;
  }
  const secure = hasTls(target) ? startTls(dialled.socket, target.host, options.secureContext) : null;
  const socket = secure ?? dialled.socket;
  options.signal.addEventListener('abort', () => socket.destroy());
  try {
    if (secure !== null) return await visitWithTls(secure, target, options);
    return { kind: 'reached', peer: await identify(socket, target, options.clusterId), handshake: null };
  } finally {
    socket.destroy();
  }
}

/** Like a client, it tries each address of the name. */
async function connect({ host, port }: ListenerTarget, signal: AbortSignal): Promise<DialResult> {
  let last: DialResult = { kind: 'unreachable', reason: 'the attempt was cancelled' };
  try {
    for (const ip of await withoutLinkLocal().addressesOf(host))
      if (last.kind !== 'open' && !signal.aborted) last = await dial({ host: ip, port }, DIAL_TIMEOUT_MS, signal);
    return last;
  } catch (thrown) {
    return { kind: 'unreachable', reason: messageOf(thrown) };
  }
}

async function visitWithTls(socket: TLSSocket, target: ListenerTarget, options: VisitOptions): Promise<Visit> {
  let handshake: Handshake;
  try {
    await once(socket, 'secureConnect', { signal: options.signal });
    handshake = handshakeOf(socket, target.host, contextBehind(options.secureContext));
  } catch (thrown) {
    return { kind: 'reached', peer: handshakeFailureOf(thrown), handshake: null };
  }
  const peer = await identify(socket, target, options.clusterId);
  // With TLS 1.3, a client learns only after its handshake that it is rejected.
  return { kind: 'reached', peer: peer === 'closed' ? 'tls-rejected' : peer, handshake };
}

/** Throws if the server's certificate cannot be read. */
function handshakeOf(socket: TLSSocket, host: string, context: TlsContext): Handshake {
  const shown = peerCertificateOf(socket);
  if (shown === null) throw new Error('the server has shown no certificate');
  const own = certificateFromDer(shown);
  const distrust = checkPeer(socket, context, 'server');
  const first = earlierAuthority(own, authoritiesIn(context, genuineChain(socket, context)));
  const authority = first && { subject: first.subject, expiryTimestampMs: Math.max(0, Date.parse(first.validTo)) };
  const subject = nameLine(own.subject).slice(0, MAX_FIELD_LENGTH);
  const serialNumber = own.serialNumber.slice(0, MAX_FIELD_LENGTH);
  return {
    certificate: { subject, serialNumber, expiryTimestampMs: Math.max(0, endOf(own)), authority },
    namesHost: hostProblem(host, shown, context) === null,
    isTrustedItself: isTrustedItself(context, shown),
    distrust,
  };
}

async function identify(socket: Socket, target: ListenerTarget, clusterId: string): Promise<Peer> {
  const connection = OutgoingConnection.withoutLogin(socket, PROBE_CLIENT_ID);
  try {
    await connection.refreshVersions();
    if (isBroker(connection.versions) !== (target.role === 'BROKER')) return 'other-role';
    const served = connection.versions.apiKeys.find(({ apiKey }) => apiKey === KNOWN_APIS.ApiVersions.key);
    // Before a login, Kafka ignores the ids, and logs a second request as a failed authentication.
    const comparesIds = target.role === 'BROKER' && !target.securityProtocol.startsWith('SASL');
    if (!comparesIds || (served?.maxVersion ?? 0) < VERSION_WITH_IDS) return 'unidentified';
    const { errorCode } = await connection.request('ApiVersions', { ...SOFTWARE, clusterId, nodeId: target.nodeId });
    if (errorCode === REBOOTSTRAP_REQUIRED) return 'other-broker';
    return errorCode === 0 ? 'identified' : 'unidentified';
  } catch (thrown) {
    return requestFailureOf(thrown);
  }
}
