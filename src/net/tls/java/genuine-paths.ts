/**
 * Finds the paths from a peer's certificate to a trusted authority. Node does not say which one OpenSSL has verified.
 * The search goes down from the trust store, so it uses only keys that an authority has signed, and never one that the
 * peer has made up to be slow or unreadable.
 */
import type { X509Certificate } from 'node:crypto';
import { fieldsOf, isMarkedAsAuthority } from '../certificate-fields.ts';
import { isCurrent } from '../chains.ts';
import { type JavaTrust, namesAsIssuer } from './java-trust.ts';

/** Authorities that sign each other give a number of paths that grows with the factorial of their number. */
const MAX_STEPS = 32;

export interface Path {
  /** The peer's own certificate is first. Each is signed by the next, and the last by the `signers`. */
  readonly certificates: readonly X509Certificate[];
  /** Entries of the trust store. */
  readonly signers: readonly X509Certificate[];
}

/** `others`: what the peer has presented after its own certificate. null: there are too many paths to try. */
export function genuinePaths(
  own: X509Certificate,
  others: readonly X509Certificate[],
  trust: JavaTrust,
): readonly Path[] | null {
  const usable = others.filter(
    (one, index) =>
      others.findIndex(({ raw }) => raw.equals(one.raw)) === index &&
      isCurrent(one) &&
      isMarkedAsAuthority(fieldsOf(one.raw)) &&
      !trust.endsChain(one),
  );
  const candidates = [own, ...usable];
  const paths: Path[] = candidates
    .map((one) => ({ certificates: [one], signers: trust.signersOf(one) }))
    .filter(({ signers }) => signers.length > 0);
  let steps = 0;
  // The loop also reaches the paths that it adds.
  for (const { certificates, signers } of paths) {
    const [lowest = own] = certificates;
    if (lowest === own) continue;
    for (const next of candidates) {
      if (certificates.includes(next) || !namesAsIssuer(next, lowest)) continue;
      if (++steps > MAX_STEPS) return null;
      if (next.verify(lowest.publicKey)) paths.push({ certificates: [next, ...certificates], signers });
    }
  }
  return paths.filter(({ certificates }) => certificates[0] === own);
}
