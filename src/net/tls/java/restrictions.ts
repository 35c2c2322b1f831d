/**
 * What Java refuses in a chain that OpenSSL has verified. These rules only ever keep a peer out. Each function returns
 * the end of a sentence that begins with "it", or null if Java accepts the peer too.
 */
import type { X509Certificate } from 'node:crypto';
import { allowsUsage, EXTENSIONS, fieldsOf, type KeyUsage } from '../certificate-fields.ts';
import { endOf, shownName } from '../chains.ts';
import { elements, hex, membersOf } from '../der.ts';
import { commonNamesIn } from '../subject.ts';
import { keyProblem, signatureProblem } from './algorithms.ts';
import { DNS_NAME_TAG, dnsNamesIn, isHostName } from './host-names.ts';
import { isSameName, type JavaTrust } from './java-trust.ts';

const PERMITTED_NAMES_TAG = 0xa0;

/** OpenSSL is content with any usage that some key exchange could need. */
export function usageProblem(certificate: Uint8Array, needed: KeyUsage, name: () => string): string | null {
  return allowsUsage(fieldsOf(certificate), needed)
    ? null
    : `its certificate (${name()}) lacks the key usage ${needed}`;
}

/** For a certificate that is itself in the trust store. */
export function entryProblem(entry: X509Certificate): string | null {
  const problem = keyProblem(entry);
  return problem && `its certificate (${shownName(entry.subject)}) ${problem}`;
}

/** `presented`: the peer's own certificate, and the others in the order in which it has sent them. */
export function chainProblem(presented: readonly X509Certificate[], trust: JavaTrust): string | null {
  const ordered = orderedPath(presented, trust);
  const path = ordered ?? possiblePath(presented, trust);
  if (path === null)
    return 'its chain is out of order, which Java allows only below a current and unrestricted authority';
  for (const [index, certificate] of path.entries()) {
    const issuer = ordered?.[index + 1];
    const problem =
      keyProblem(certificate) ??
      signatureProblem(certificate) ??
      commonNameProblem(path[0], certificate) ??
      (issuer === undefined || certificate.verify(issuer.publicKey)
        ? null
        : "is followed by a certificate that has its issuer's name, but has not signed it");
    if (problem !== null)
      return `its ${index === 0 ? 'certificate' : 'authority'} (${shownName(certificate.subject)}) ${problem}`;
  }
  return null;
}

/** Java takes a chain as it is if each certificate has the name of the issuer before it. null: it looks for a path. */
function orderedPath(presented: readonly X509Certificate[], trust: JavaTrust): readonly X509Certificate[] | null {
  for (const [index, certificate] of presented.entries()) {
    const before = presented[index - 1];
    if (before === undefined) continue;
    if (!isSameName(certificate.subject, before.issuer)) return null;
    if (trust.endsChain(certificate)) return presented.slice(0, index);
  }
  return trust.authoritiesNamed(presented.at(-1)?.issuer).length > 0 ? presented : null;
}

/** All certificates that OpenSSL may have used, because Node does not tell which. null: Java finds no path in them. */
function possiblePath(presented: readonly X509Certificate[], trust: JavaTrust): readonly X509Certificate[] | null {
  const depths = new Map(presented.slice(0, 1).map((own) => [own, 0]));
  let isComplete = false;
  for (const [certificate, depth] of depths) {
    const signers = trust.authoritiesNamed(certificate.issuer).filter((one) => certificate.verify(one.publicKey));
    if (signers.some((signer) => endsSearch(signer, depth))) isComplete = true;
    else
      for (const other of presented)
        if (!depths.has(other) && certificate.checkIssued(other)) depths.set(other, depth + 1);
  }
  return isComplete ? [...depths.keys()] : null;
}

/** Only in its search for a path does Java look at a trusted authority. `depth`: the number of authorities below it. */
function endsSearch(authority: X509Certificate, depth: number): boolean {
  const [isMarked, limit] = membersOf(fieldsOf(authority.raw).extensions.get(EXTENSIONS.basicConstraints));
  const isCurrent = Date.parse(authority.validFrom) <= Date.now() && Date.now() <= endOf(authority);
  const maxDepth = limit === undefined ? depth : Number.parseInt(hex(limit.content), 16);
  return isMarked !== undefined && depth <= maxDepth && (depth === 0 || isCurrent);
}

/** Both take a common name for a DNS name if there is no other. OpenSSL does that only if it has a dot. */
function commonNameProblem(own: X509Certificate | undefined, authority: X509Certificate): string | null {
  if (own === undefined || own === authority || dnsNamesIn(own.raw).length > 0) return null;
  const name = commonNamesIn(own.raw).at(-1)?.toLowerCase() ?? '';
  if (name.includes('.') || !isHostName(name)) return null;
  const constraints = membersOf(fieldsOf(authority.raw).extensions.get(EXTENSIONS.nameConstraints));
  const permitted = elements(constraints.find(({ tag }) => tag === PERMITTED_NAMES_TAG)?.content)
    .flatMap(({ content }) => elements(content).slice(0, 1))
    .filter(({ tag }) => tag === DNS_NAME_TAG)
    .map(({ content }) => Buffer.from(content).toString('latin1').toLowerCase());
  return permitted.length === 0 || permitted.includes(name) ? null : `may not issue a certificate for ${name}`;
}
