import { X509Certificate } from 'node:crypto';
import { expect, test } from 'vitest';
import { hostProblem } from '../../../src/net/tls/host-check.ts';
import { KEYS_TIMEOUT_MS, newAuthority } from './test-certificates.ts';

test(
  'finds an IPv6 address in a certificate however it is written, and no other one',
  async () => {
    const authority = await newAuthority('authority');
    const times = { validFrom: new Date(0), validTo: new Date() };
    const { certificate } = await authority.issue({
      commonName: 'node',
      hosts: ['::1', 'fe80::1', 'one.test'],
      ...times,
    });
    const shown = new X509Certificate(certificate).raw;
    const named = ['::1', '0:0:0:0:0:0:0:1', 'fe80::1%lo', 'one.test'];
    const others = ['::2', '127.0.0.1', 'two.test'];
    expect([...named, ...others].filter((host) => hostProblem(host, shown, {}) === null)).toEqual(named);
  },
  KEYS_TIMEOUT_MS,
);
