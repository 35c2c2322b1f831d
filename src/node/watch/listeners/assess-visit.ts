/**
 * Decides what a visit says about a listener. Pure.
 *
 * A node is not a client: a firewall may keep it out, and clients may have other authorities, or ignore host names. So
 * a flaw counts only in an aspect that has been right before, or if no client could live with it.
 */
import { timeText } from '../../../base/text/time-text.ts';
import { addressText, isLoopbackHost, parseAddress } from '../../../config/address.ts';
import type { ListenerResult, ListenerTarget } from '../../../schema/commands/listener-checks.ts';
import type { Aspect, Remembered } from './listener-memory.ts';
import type { Handshake, Peer, Visit } from './visit-listener.ts';

const CORRECT_ADDRESS = 'check listeners and advertised.listeners';
const PEER_FLAWS: Readonly<Partial<Record<Peer, string>>> = {
  'other-broker': `another broker responds there; ${CORRECT_ADDRESS}`,
  'other-role': `a server with another role responds there; ${CORRECT_ADDRESS}`,
  'other-program': `the response is in another protocol; ${CORRECT_ADDRESS}`,
  'tls-expected': `the port expects TLS; ${CORRECT_ADDRESS}`,
  closed: 'the connection is closed without a response; check proxies and the limits of connections',
};

export interface Assessment extends Omit<ListenerResult, 'incarnation' | 'failingForMs'> {
  /** What to remember. */
  readonly passed: readonly Aspect[];
}

export interface Viewpoint {
  /** The node that checks. */
  readonly nodeId: number;
  readonly target: ListenerTarget;
  readonly before: Remembered | null;
}

/** What the address alone shows; null: it takes a visit. `hasRemoteHosts`: the cluster may span several machines. */
export function assessAddress(view: Viewpoint, hasRemoteHosts: boolean): Assessment | null {
  const { nodeId, target, before } = view;
  const isLoopback = isLoopbackHost(target.host);
  // Of two listeners at one address, the one that has worked there is right.
  if (target.sharedWith !== null && before?.address !== addressText(target))
    return unusable(view, `${target.sharedWith} has the same address; ${CORRECT_ADDRESS}`, !isLoopback);
  const isRemote = before === null ? hasRemoteHosts : !isLoopbackHost(parseAddress(before.address)?.host ?? '');
  if (!isLoopback || !isRemote || nodeId === target.nodeId) return null;
  return unusable(view, `other machines cannot reach a loopback address; ${CORRECT_ADDRESS}`, false);
}

export function assessVisit(view: Viewpoint, visit: Visit, wallMs: number): Assessment {
  const { nodeId, target, before } = view;
  if (visit.kind === 'unreachable')
    return unusable(view, `node ${nodeId} cannot connect (${visit.reason}); ${CORRECT_ADDRESS}`, false);
  const { peer, handshake } = visit;
  const wrongPeer = PEER_FLAWS[peer];
  // A container may advertise a port of its host that its own controller also uses.
  const isMisdirected = peer === 'other-broker' || (peer === 'other-role' && !isLoopbackHost(target.host));
  if (wrongPeer !== undefined) return unusable(view, wrongPeer, isMisdirected);
  const certificate = handshake?.certificate ?? null;
  const seen = { certificate, isIdentified: peer === 'identified' };
  if (certificate !== null && certificate.expiryTimestampMs < wallMs && !handshake?.isTrustedItself) {
    const detail = `its certificate expired at ${timeText(certificate.expiryTimestampMs)}; run quorate certs renew`;
    return { outcome: 'FAILS', detail, passed: [], ...seen };
  }
  const flaws = flawsOf(view, peer, handshake);
  const lost = flaws.find(([aspect, flaw]) => flaw !== null && before?.aspects.includes(aspect));
  if (lost !== undefined) return { outcome: 'FAILS', detail: lost[1], passed: [], ...seen };
  // It is usual that clients have another authority than the nodes.
  const detail = flaws.find(([aspect, flaw]) => flaw !== null && aspect !== 'trust')?.[1] ?? null;
  const passed = flaws.flatMap(([aspect, flaw]) => (flaw === null ? [aspect] : []));
  return { outcome: peer === 'tls-rejected' ? 'UNVERIFIED' : 'WORKS', detail, passed, ...seen };
}

export function assessSilence(view: Viewpoint): Assessment {
  const silent = unusable(
    view,
    `node ${view.nodeId} gets no response; check the load, max.connections, proxies and DNS`,
    false,
  );
  return silent.outcome === 'FAILS' ? { ...silent, outcome: 'SLOW' } : silent;
}

/** null: the aspect is right. */
function flawsOf(
  { nodeId, target }: Viewpoint,
  peer: Peer,
  handshake: Handshake | null,
): (readonly [Aspect, string | null])[] {
  const rejection = `it rejects the TLS of node ${nodeId}; check its trust store and ssl.client.auth`;
  const basic = [
    ['connection', null],
    ['response', peer === 'tls-rejected' ? rejection : null],
  ] as const;
  if (handshake === null) return [...basic];
  const { certificate, namesHost, distrust } = handshake;
  const its = `its certificate (${certificate.subject})`;
  return [
    ...basic,
    ['host', namesHost ? null : `${its} does not name ${target.host}; add that name, or advertise another`],
    [
      'trust',
      distrust && `node ${nodeId} does not trust it, because ${distrust}; check the key store and the trust store`,
    ],
  ];
}

function unusable({ before }: Viewpoint, detail: string, isCertain: boolean): Assessment {
  const outcome = isCertain || before !== null ? 'FAILS' : 'UNVERIFIED';
  return { outcome, detail, passed: [], certificate: null, isIdentified: false };
}
