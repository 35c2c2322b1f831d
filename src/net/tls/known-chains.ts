/**
 * Java's verdict on the chain of a certificate, kept from the first connection that has presented it. Node leaks the
 * memory of each chain that it returns, so reading that of every connection would let any client fill the memory.
 *
 * A later connection may present another chain, which only OpenSSL verifies. That gives the peer nothing:
 * 1. Only the holder of a certificate's key can cause an entry for it.
 * 2. An acceptance ends with the first certificate that it may rest on, and with the trust store. Until then, the peer
 *    could present the known chain again.
 * 3. Nobody sees the other chain. A principal builder gets the one that was accepted.
 */
import type { X509Certificate } from 'node:crypto';
import type { TLSSocket } from 'node:tls';
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { endOf } from './chains.ts';
import type { JavaTrust } from './java/java-trust.ts';
import { chainProblem } from './java/restrictions.ts';
import { takePresentedChain } from './peer-certificate.ts';
import { refuseIfThrown } from './verification-text.ts';

/** `untilMs` and `sinceMs` are in milliseconds since 1970. */
export type KnownChain =
  | { readonly kind: 'accepted'; readonly certificates: readonly Buffer[]; readonly untilMs: number }
  | { readonly kind: 'refused'; readonly problem: string; readonly sinceMs: number; readonly untilMs: number };

const MAX_KNOWN_CHAINS = 10_000;
/**
 * A peer that is refused for its chain may correct that, and keep its certificate. The longer it has been refused, the
 * longer it waits for the next look, so that the leak levels off.
 */
const MIN_REFUSAL_MS = 60_000;
const REFUSAL_SHARE = 0.25;

/** By the fingerprint of the peer's certificate. */
const KNOWN_CHAINS = new WeakMap<JavaTrust, BoundedMap<string, KnownChain>>();

/** OpenSSL must have verified the socket's chain. */
export function knownChain(socket: TLSSocket, trust: JavaTrust, fingerprint: string): KnownChain {
  const chains = KNOWN_CHAINS.get(trust) ?? new BoundedMap<string, KnownChain>(MAX_KNOWN_CHAINS);
  KNOWN_CHAINS.set(trust, chains);
  const known = chains.get(fingerprint);
  const nowMs = Date.now();
  if (known !== undefined && nowMs <= known.untilMs) return known;
  const presented = takePresentedChain(socket);
  const problem = refuseIfThrown(() => chainProblem(presented, trust));
  const chain =
    problem === null
      ? acceptance(presented, trust, nowMs)
      : refusal(problem, known?.kind === 'refused' ? known.sinceMs : nowMs, nowMs);
  chains.set(fingerprint, chain);
  return chain;
}

function acceptance(presented: readonly X509Certificate[], trust: JavaTrust, nowMs: number): KnownChain {
  const ends = [...presented, ...trust.entries].map(endOf).filter((endMs) => endMs >= nowMs);
  return { kind: 'accepted', certificates: presented.map(({ raw }) => raw), untilMs: Math.min(...ends) };
}

function refusal(problem: string, sinceMs: number, nowMs: number): KnownChain {
  const waitMs = Math.max(MIN_REFUSAL_MS, (nowMs - sinceMs) * REFUSAL_SHARE);
  return { kind: 'refused', problem, sinceMs, untilMs: nowMs + waitMs };
}
