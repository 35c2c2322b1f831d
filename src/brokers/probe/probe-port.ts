/**
 * Finds out whether a Kafka broker is at a port, and what is there otherwise. It needs no login and no certificate,
 * because brokers respond to ApiVersions before any login.
 */

import { once } from 'node:events';
import type { Socket } from 'node:net';
import type { SecureContext, TLSSocket } from 'node:tls';
import { messageOf, QuorateError, systemCodeOf } from '../../base/error.ts';
import { PeerTimeout } from '../../base/io/peer-timeout.ts';
import type { Address } from '../../config/address.ts';
import type { BrokerListener } from '../../metadata/records.ts';
import { OutgoingConnection, type PeerVersions, TlsExpectedError } from '../../net/kafka/outgoing-connection.ts';
import { connectForCheck } from '../../net/tls/tls-client.ts';
import { forProbes } from '../../net/tls/tls-context.ts';
import { type DialFailure, dial } from './dial.ts';

export const PROBE_CLIENT_ID = 'quorate-probe';
/** Controllers respond to ApiVersions too, but do not list this request. */
const PRODUCE = 0;

export interface ProbeOptions {
  readonly hasTls: boolean;
  /** For the whole probe. */
  readonly timeoutMs: number;
}

export type PortFinding =
  | DialFailure
  | { readonly kind: 'broker' }
  /** It speaks Kafka's protocol, but takes no messages. */
  | { readonly kind: 'controller' }
  /** It speaks TLS, and ends the connection. So does a broker that demands a certificate from its clients. */
  | { readonly kind: 'tls-rejected' }
  /** The probe had no TLS, and got a TLS alert. */
  | { readonly kind: 'tls-expected' }
  /** It responds in another protocol, or in plain text to a probe with TLS. */
  | { readonly kind: 'other-program' }
  /** It accepts the connection, and closes it without a response. So does a proxy whose broker is gone. */
  | { readonly kind: 'closed' }
  /** It accepts the connection, and does not respond in time. So does the system for a process that is frozen. */
  | { readonly kind: 'silent' };

/** Never rejects, and leaves no connection open. */
export async function probePort(address: Address, { hasTls, timeoutMs }: ProbeOptions): Promise<PortFinding> {
  const deadlineMs = performance.now() + timeoutMs;
  const dialled = await dial(address, timeoutMs);
  if (dialled.kind !== 'open') return dialled;
  const socket = hasTls ? startTls(dialled.socket, address.host) : dialled.socket;
  let timer: PeerTimeout | undefined;
  const silence = new Promise<PortFinding>((resolve) => {
    timer = new PeerTimeout(Math.max(0, deadlineMs - performance.now()), () => resolve({ kind: 'silent' }));
  });
  const finding = await Promise.race([hasTls ? identifyWithTls(socket) : identify(socket), silence]);
  timer?.cancel();
  socket.destroy();
  return finding;
}

export function hasTls({ securityProtocol }: Pick<BrokerListener, 'securityProtocol'>): boolean {
  return securityProtocol.endsWith('SSL');
}

/** A probe has no secret, so the other side need not be trusted. `secureContext`: the own certificate; null: none. */
export function startTls(socket: Socket, host: string, secureContext: SecureContext | null = null): TLSSocket {
  return connectForCheck(socket, host, secureContext && forProbes(secureContext));
}

async function identifyWithTls(socket: Socket): Promise<PortFinding> {
  try {
    await once(socket, 'secureConnect');
  } catch (thrown) {
    return { kind: handshakeFailureOf(thrown) };
  }
  const finding = await identify(socket);
  // With TLS 1.3, a client learns only after its handshake that it is rejected, and a reset may replace the alert.
  return finding.kind === 'closed' ? { kind: 'tls-rejected' } : finding;
}

async function identify(socket: Socket): Promise<PortFinding> {
  try {
    const versions = await OutgoingConnection.versionsAt(socket, PROBE_CLIENT_ID);
    return { kind: isBroker(versions) ? 'broker' : 'controller' };
  } catch (thrown) {
    return { kind: requestFailureOf(thrown) };
  }
}

export function isBroker({ apiKeys }: PeerVersions): boolean {
  return apiKeys.some(({ apiKey }) => apiKey === PRODUCE);
}

export function handshakeFailureOf(thrown: unknown): 'tls-rejected' | 'other-program' | 'closed' {
  if (/alert/i.test(messageOf(thrown))) return 'tls-rejected';
  return systemCodeOf(thrown)?.startsWith('ERR_SSL') ? 'other-program' : 'closed';
}

export function requestFailureOf(thrown: unknown): 'tls-expected' | 'other-program' | 'closed' {
  if (thrown instanceof TlsExpectedError) return 'tls-expected';
  return thrown instanceof QuorateError && thrown.code !== 'UNREACHABLE' ? 'other-program' : 'closed';
}
