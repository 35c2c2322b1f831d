import { afterAll, beforeAll, expect, test } from 'vitest';
import type { NodeConfig } from '../../../src/config/config.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { checkControllerStores } from '../../../src/node/checks/check-stores.ts';
import { KEYS_TIMEOUT_MS, madeElsewhere, newAuthority, TestCertificates } from '../../net/tls/test-certificates.ts';

const DAY_MS = 86_400_000;
let certificates: TestCertificates;

beforeAll(async () => {
  certificates = await TestCertificates.create();
  await certificates.files('controller', 'controller-1', 60);
}, KEYS_TIMEOUT_MS);

afterAll(() => certificates.remove());

function config(protocol: string): NodeConfig {
  const files = ['certificateFile: controller.crt', 'keyFile: controller.key', 'caFile: ca.crt'].join(', ');
  const text = [
    'controllers: [{id: 1, dir: c1, listeners: {QUORATE: "127.0.0.1:19091"}}]',
    protocol === 'plaintext'
      ? ''
      : `security: {listeners: {QUORATE: {protocol: ${protocol}, ${files}}}, roles: {controller: ["User:*"]}}`,
  ].join('\n');
  return nodeConfig(parseConfig(certificates.path('cluster.yaml'), text).config, 1);
}

test.each([
  [0, 'ok', 'the certificate of CN=controller-1 is valid until'],
  [45, 'warning', 'only 14 more days: renew it'],
  [61, 'problem', 'expired on'],
])('after %d days, rates a certificate that is valid for 60 days as %s', (days, status, text) => {
  const now = Date.now() + days * DAY_MS + 60_000;
  expect(checkControllerStores(config('mtls'), now)).toMatchObject([
    { check: 'tls', status, message: expect.stringContaining(text) },
  ]);
});

test(
  'reports a server-only certificate if there are other controllers',
  async () => {
    const usage = [{ name: 'extKeyUsage', serverAuth: true }];
    const made = await madeElsewhere(await newAuthority('Authority'), [{ name: 'commonName', value: 'x' }], usage);
    certificates.put('controller', made);
    const one = config('mtls');
    expect(checkControllerStores(one, Date.now())).toMatchObject([{ status: 'warning' }]);
    const two = { ...one, controllers: [...one.controllers, ...one.controllers] };
    expect(checkControllerStores(two, Date.now())).toMatchObject([
      { status: 'problem', message: expect.stringContaining('is for servers only') },
    ]);
  },
  KEYS_TIMEOUT_MS,
);

test('reports nothing without TLS, and names a certificate file that is missing', () => {
  expect(checkControllerStores(config('plaintext'), Date.now())).toEqual([]);
  certificates.write('controller.crt', '');
  expect(checkControllerStores(config('mtls'), Date.now())).toMatchObject([
    { status: 'problem', message: expect.stringContaining('controller.crt') },
  ]);
});
