import { X509Certificate } from 'node:crypto';
import { beforeAll, expect, test } from 'vitest';
import type { Authority } from '../../../src/net/tls/authority.ts';
import { issuingAuthority, KEYS_TIMEOUT_MS, newAuthority } from './test-certificates.ts';

let issuing: Authority;

beforeAll(async () => {
  issuing = await issuingAuthority(await newAuthority('Root'));
}, KEYS_TIMEOUT_MS);

async function issue(...hosts: string[]): Promise<X509Certificate> {
  const [validFrom, validTo] = [new Date(Date.now() - 60_000), new Date(Date.now() + 60_000)];
  return new X509Certificate((await issuing.issue({ commonName: 'one', hosts, validFrom, validTo })).certificate);
}

test('issues certificates that verify against an authority created by another tool', async () => {
  const [authority, one] = [new X509Certificate(issuing.own.certificate), await issue()];
  expect(authority.subject).toBe('O=Müller & Söhne\nCN=Issuing');
  expect([one.issuer, one.checkIssued(authority), one.verify(authority.publicKey)]).toEqual([
    authority.subject,
    true,
    true,
  ]);
});

test('writes non-ASCII host names in the ASCII form that DNS uses', async () => {
  const one = await issue('müller.example', '*.müller.example', 'Plain.example');
  expect(one.subjectAltName).toBe('DNS:xn--mller-kva.example, DNS:*.xn--mller-kva.example, DNS:Plain.example');
  expect(one.checkHost('xn--mller-kva.example')).toBe('xn--mller-kva.example');
});
