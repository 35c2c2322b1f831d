/** Changes of a node's files. The controller and the broker's plug-in must decide alike. */
import type { Authority, CertificateRequest } from '../../../src/net/tls/authority.ts';
import { issuingAuthority, newAuthority } from './test-certificates.ts';

const HOUR_MS = 3_600_000;

/** The key with its certificates, and the trusted authorities. */
export type NodeFiles = readonly [nodePem: string, caCrt: string];
/** `refusal` null: the new files must be used. */
export type RenewalCase = readonly [name: string, before: NodeFiles, after: NodeFiles, refusal: RegExp | null];

export function hoursFromNow(hours: number): Date {
  return new Date(Date.now() + hours * HOUR_MS);
}

export async function nodePem(authority: Authority, differences: Partial<CertificateRequest> = {}): Promise<string> {
  const usual = {
    commonName: 'node',
    hosts: ['kafka-1', '::1'],
    validFrom: hoursFromNow(-9),
    validTo: hoursFromNow(9),
  };
  const { key, certificate } = await authority.issue({ ...usual, ...differences });
  return key + certificate;
}

export async function renewalCases(): Promise<readonly RenewalCase[]> {
  // Each authority of `certs init` has the same name.
  const [own, other] = [await newAuthority('Authority'), await newAuthority('Authority')];
  const middle = await issuingAuthority(own);
  const [ca, otherCa] = [own.own.certificate, other.own.certificate];
  const [first, second, foreign] = [await nodePem(own), await nodePem(own), await nodePem(other)];
  const [leaf, both, old] = [await nodePem(middle), ca + otherCa, [first, ca] as const];
  const changed = async (how: Partial<CertificateRequest>): Promise<NodeFiles> => [await nodePem(own, how), ca];
  return [
    ['a renewed certificate', old, [second, ca], null],
    ['one more host', old, await changed({ hosts: ['::1', 'kafka-1', 'outside'] }), null],
    ['an intermediate authority', old, [leaf + middle.own.certificate, ca], null],
    ['a second authority', old, [first, both], null],
    ['a certificate of the second authority', [first, both], [foreign, both], null],
    ['the removal of an unused authority', [foreign, both], [foreign, otherCa], null],
    ['a renewal beside a trust store for others', [first, otherCa], [second, otherCa], null],
    ['an empty file', old, ['', ca], /no certificate|No matching|Failed to load/],
    ['half a certificate', old, [second.slice(0, -200), ca], /no certificate|incomplete/],
    ['half a trust store', [first, both], [first, both.slice(0, -200)], /incomplete/],
    ['an empty trust store', old, [first, ''], /no certificate|Failed to load/],
    ['another key', old, [second.replace(own.own.key, other.own.key), ca], /does not belong/],
    ['an expired certificate', old, await changed({ validTo: hoursFromNow(-1) }), /expired/i],
    ['a future certificate', old, await changed({ validFrom: hoursFromNow(1) }), /only from|NotYetValid/],
    ['another name', old, await changed({ commonName: 'node-new' }), /another name/],
    ['a lost host', old, await changed({ hosts: ['kafka-1'] }), /lacks a host name/],
    ['a certificate for clients', old, await changed({ hosts: [] }), /not valid for servers|lacks a host name/],
    ['a missing intermediate authority', old, [leaf, ca], /does not accept the new/],
    ['an unknown authority', old, [foreign, ca], /does not accept the new/],
    ['a wrong trust store', old, [first, otherCa], /does not accept the new/],
    ['a new authority in one step', old, [foreign, otherCa], /lacks the old authority|does not accept the old/],
  ];
}
