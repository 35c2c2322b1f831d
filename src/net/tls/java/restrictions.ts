/**
 * What Java refuses in a chain that OpenSSL has verified. These rules only ever keep a peer out. Each function returns
 * the end of a sentence that begins with "it", or null if Java accepts the peer too.
 */

import type { X509Certificate } from 'node:crypto';
import { allowsUsage, EXTENSIONS, fieldsOf, type KeyUsage } from '../certificate-fields.ts';
import { formProblem } from '../certificate-form.ts';
import { sizeProblem } from '../chain-size.ts';
import { isCurrent, isSelfIssued, shownName } from '../chains.ts';
import { membersOf, numberOf } from '../der.ts';
import { certificateFromDer } from '../read-certificates.ts';
import { keyProblem, signatureProblem } from './algorithms.ts';
import { genuinePaths, type Path } from './genuine-paths.ts';
import { isSameName, type JavaTrust } from './java-trust.ts';
import { forbiddenCommonName } from './name-constraints.ts';
import { policyProblem } from './policies.ts';

/** The extensions that may be critical. OpenSSL allows a few more, such as the places of revocation lists. */
const SUPPORTED: ReadonlySet<string> = new Set([
  EXTENSIONS.keyUsage,
  EXTENSIONS.extendedKeyUsage,
  EXTENSIONS.altNames,
  EXTENSIONS.basicConstraints,
  EXTENSIONS.nameConstraints,
  EXTENSIONS.policies,
  EXTENSIONS.policyMappings,
  EXTENSIONS.policyConstraints,
  EXTENSIONS.inhibitAnyPolicy,
]);

/** OpenSSL is content with any usage that some key exchange could need. */
export function usageProblem(certificate: Uint8Array, needed: KeyUsage): string | null {
  return allowsUsage(fieldsOf(certificate), needed)
    ? null
    : `its certificate (${shownName(certificateFromDer(certificate).subject)}) lacks the key usage ${needed}`;
}

/** For a certificate that is itself in the trust store. */
export function entryProblem(entry: X509Certificate): string | null {
  const problem = keyProblem(entry);
  return problem && `its certificate (${shownName(entry.subject)}) ${problem}`;
}

/**
 * `presented`: the peer's own certificate, and the others in the order in which it has sent them. Java must find a path
 * in them. And since OpenSSL may have verified any path, all must keep Java's rules.
 */
export function chainProblem(presented: readonly X509Certificate[], trust: JavaTrust): string | null {
  const [own, ...others] = presented;
  if (own === undefined) return 'its chain cannot be read';
  const tooLarge = sizeProblem(presented.map(({ raw }) => raw));
  if (tooLarge !== null) return tooLarge;
  const paths = genuinePaths(own, others, trust);
  if (paths === null) return 'its chain has too many CAs with the same name';
  let problem = orderProblem(orderedPath(presented, trust), paths);
  for (const { certificates } of paths) problem ??= pathProblem(certificates);
  return problem;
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

function orderProblem(ordered: readonly X509Certificate[] | null, paths: readonly Path[]): string | null {
  if (ordered === null)
    return paths.some(({ certificates, signers }) => signers.some((one) => endsSearch(one, certificates.length - 1)))
      ? null
      : 'its chain is out of order, which Java allows only below a current and unrestricted CA';
  const isOrdered = ({ certificates }: Path): boolean =>
    certificates.length === ordered.length && ordered.every(({ raw }, index) => certificates[index]?.raw.equals(raw));
  return paths.some(isOrdered)
    ? null
    : "its chain has a certificate that is not a valid CA, or that has its issuer's name, but has not signed it";
}

/** Only in its search for a path does Java look at a trusted authority. `depth`: the number of authorities below it. */
function endsSearch(authority: X509Certificate, depth: number): boolean {
  const [isMarked, limit] = membersOf(fieldsOf(authority.raw).extensions.get(EXTENSIONS.basicConstraints));
  const maxDepth = limit === undefined ? depth : numberOf(limit.content);
  return isMarked !== undefined && depth <= maxDepth && (depth === 0 || isCurrent(authority));
}

function pathProblem(path: readonly X509Certificate[]): string | null {
  for (const [index, certificate] of path.entries()) {
    const problem =
      formProblem(certificate.raw) ??
      keyProblem(certificate) ??
      signatureProblem(certificate) ??
      extensionProblem(certificate) ??
      constraintProblem(certificate, path.slice(0, index));
    if (problem !== null)
      return `its ${index === 0 ? 'certificate' : 'CA'} (${shownName(certificate.subject)}) ${problem}`;
  }
  return policyProblem(path);
}

function extensionProblem({ raw }: X509Certificate): string | null {
  const isSupported = fieldsOf(raw).critical.every((id) => SUPPORTED.has(id));
  return isSupported ? null : 'has a critical extension that Java does not support';
}

/** `below`: the peer's own certificate first. An authority's certificate for its own name is exempt. */
function constraintProblem(authority: X509Certificate, below: readonly X509Certificate[]): string | null {
  const [name] = below
    .filter((one, index) => index === 0 || !isSelfIssued(one))
    .flatMap(({ raw }) => forbiddenCommonName(raw, authority.raw) ?? []);
  return name === undefined ? null : `may not issue a certificate for ${name}`;
}
