/**
 * Certificate policies (RFC 5280, section 6.1), which Java checks, and OpenSSL in Node does not. Kafka asks for no
 * particular policy. So in place of the RFC's tree, which can grow exponentially, the set of its leaves is enough.
 */
import type { X509Certificate } from 'node:crypto';
import { type CertificateFields, EXTENSIONS, fieldsOf } from '../certificate-fields.ts';
import { isSelfIssued } from '../chains.ts';
import { elements, hex, membersOf, numberOf } from '../der.ts';

const ANY_POLICY = '551d2000';
const REQUIRE_POLICY_TAG = 0x80;
const INHIBIT_MAPPING_TAG = 0x81;

/** How many more certificates may follow before each restriction begins. */
interface Countdowns {
  readonly requirePolicy: number;
  readonly inhibitMapping: number;
  readonly inhibitAny: number;
}

/** The end of a sentence that begins with "it", or null. `path` begins with the peer's own certificate. */
export function policyProblem(path: readonly X509Certificate[]): string | null {
  let valid: ReadonlySet<string> = new Set([ANY_POLICY]);
  let left: Countdowns = { requirePolicy: Infinity, inhibitMapping: Infinity, inhibitAny: Infinity };
  for (const certificate of path.toReversed()) {
    const fields = fieldsOf(certificate.raw);
    const isOwn = certificate === path[0];
    if (valid.size > 0 && hasCriticalQualifiers(fields))
      return 'its chain has a critical certificate policy with qualifiers, which Java refuses';
    valid = narrowed(valid, fields, left.inhibitAny > 0 || (!isOwn && isSelfIssued(certificate)));
    if (!isOwn && valid.size > 0) {
      const mappings = mappingsIn(fields);
      if (mappings.flat().includes(ANY_POLICY)) return 'its chain maps anyPolicy, which Java refuses';
      valid = mapped(valid, mappings, left.inhibitMapping > 0);
    }
    left = countedDown(left, fields, isSelfIssued(certificate) ? 0 : 1);
  }
  return left.requirePolicy > 0 || valid.size > 0 ? null : 'its chain lacks a certificate policy that it requires';
}

function hasCriticalQualifiers({ extensions, critical }: CertificateFields): boolean {
  if (!critical.includes(EXTENSIONS.policies)) return false;
  return membersOf(extensions.get(EXTENSIONS.policies)).some(({ content }) => {
    const [id, qualifiers] = elements(content);
    return qualifiers !== undefined && hex(id?.content) !== ANY_POLICY;
  });
}

/** The policies of a certificate that those above it allow. */
function narrowed(
  above: ReadonlySet<string>,
  { extensions }: CertificateFields,
  allowsAny: boolean,
): ReadonlySet<string> {
  const own = membersOf(extensions.get(EXTENSIONS.policies)).map(({ content }) => hex(elements(content)[0]?.content));
  const named = own.filter((id) => id !== ANY_POLICY && (above.has(id) || above.has(ANY_POLICY)));
  return new Set(allowsAny && own.includes(ANY_POLICY) ? [...named, ...above] : named);
}

/** Each is a policy of the issuer, and what it is called below. */
function mappingsIn({ extensions }: CertificateFields): readonly (readonly [string, string])[] {
  return membersOf(extensions.get(EXTENSIONS.policyMappings)).map(({ content }) => {
    const [from, to] = elements(content);
    return [hex(from?.content), hex(to?.content)];
  });
}

function mapped(
  valid: ReadonlySet<string>,
  mappings: readonly (readonly [string, string])[],
  isAllowed: boolean,
): ReadonlySet<string> {
  const result = new Set(valid);
  for (const [from] of mappings) result.delete(from);
  for (const [from, to] of mappings) if (isAllowed && (valid.has(from) || valid.has(ANY_POLICY))) result.add(to);
  return result;
}

function countedDown(left: Countdowns, { extensions }: CertificateFields, step: number): Countdowns {
  const constraints = membersOf(extensions.get(EXTENSIONS.policyConstraints));
  const limitWith = (tag: number): Uint8Array | undefined => constraints.find((one) => one.tag === tag)?.content;
  const next = (count: number, limit: Uint8Array | undefined): number =>
    Math.min(count - step, limit === undefined ? Infinity : numberOf(limit));
  return {
    requirePolicy: next(left.requirePolicy, limitWith(REQUIRE_POLICY_TAG)),
    inhibitMapping: next(left.inhibitMapping, limitWith(INHIBIT_MAPPING_TAG)),
    inhibitAny: next(left.inhibitAny, elements(extensions.get(EXTENSIONS.inhibitAnyPolicy))[0]?.content),
  };
}
