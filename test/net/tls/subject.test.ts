import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { nameText, subjectOf } from '../../../src/net/tls/subject.ts';
import { KEYS_TIMEOUT_MS, madeElsewhere, newAuthority } from './test-certificates.ts';

/** Names in DER form, and what `X500Principal.getName()` of Java 17 makes of them. */
const NAMES: readonly (readonly [der: string, text: string])[] = JSON.parse(
  readFileSync(new URL('java-names.json', import.meta.url), 'utf8'),
);

test.each(NAMES)('formats a distinguished name as Java does (sample %#)', (der, text) => {
  expect(nameText(Buffer.from(der, 'hex'))).toBe(text);
});

test(
  'formats a certificate subject with the most specific part first',
  async () => {
    const names = [
      { name: 'organizationName', value: 'Acme, Inc.' },
      { name: 'commonName', value: 'one' },
    ];
    const { certificate } = await madeElsewhere(await newAuthority('Authority'), names);
    expect(subjectOf(new X509Certificate(certificate).raw)).toBe('CN=one,O=Acme\\, Inc.');
  },
  KEYS_TIMEOUT_MS,
);
