import { afterAll, beforeAll, expect, test } from 'vitest';
import type { NodeConfig } from '../../../src/config/config.ts';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { checkControllerStores } from '../../../src/node/checks/check-stores.ts';
import type { Finding } from '../../../src/node/checks/doctor-finding.ts';
import { PURPOSES, type Purpose } from '../../../src/node/checks/purposes.ts';
import { KEYS_TIMEOUT_MS, madeElsewhere, newAuthority, TestCertificates } from '../../net/tls/test-certificates.ts';

const DAY_MS = 86_400_000;
let certificates: TestCertificates;

beforeAll(async () => {
  certificates = await TestCertificates.create();
  await certificates.files('controller', 'controller-1', 60);
}, KEYS_TIMEOUT_MS);

afterAll(() => certificates.remove());

function config(protocol: string, host = '127.0.0.1'): NodeConfig {
  const files = ['certificateFile: controller.crt', 'keyFile: controller.key', 'caFile: ca.crt'].join(', ');
  const text = [
    `controllers: [{id: 1, dir: c1, listeners: {QUORATE: "${host}:19091"}}]`,
    protocol === 'plaintext'
      ? ''
      : `security: {listeners: {QUORATE: {protocol: ${protocol}, ${files}}}, roles: {controller: ["User:*"]}}`,
  ].join('\n');
  return nodeConfig(parseConfig(certificates.path('cluster.yaml'), text).config, 1);
}

function check(node: NodeConfig, days = 0, purpose: Purpose = 'doctor'): Promise<readonly Finding[]> {
  return checkControllerStores(node, false, PURPOSES[purpose], Date.now() + days * DAY_MS + 60_000);
}

function finding(status: string, text: string): object {
  return { check: 'tls', status, message: expect.stringContaining(text) };
}

/** The authority of these tests is valid for ten more days. */
const AUTHORITY = 'the CA CN=Test authority of the certificate of CN=controller-1';

test.each([
  [0, [finding('warning', `${AUTHORITY} is valid until`)]],
  [45, [finding('warning', `${AUTHORITY} has expired`), finding('warning', 'only 14 more days: renew it')]],
  [61, [finding('problem', 'expired on')]],
])('after %d days, gives the earliest date of a certificate that is valid for 60 days', async (days, findings) => {
  expect(await check(config('mtls'), days)).toMatchObject(findings);
});

test('a failed handshake with itself refuses all but the start of a node that is down', async () => {
  const node = { ...config('mtls', '127.0.0.2'), bootstrapServers: [{ host: '127.0.0.1', port: 1 }] };
  const text = 'its certificate (CN=controller-1) does not name 127.0.0.2, but 127.0.0.1';
  for (const purpose of ['doctor', 'validate', 'adopt', 'restart'] as const)
    expect(await check(node, 0, purpose)).toMatchObject([finding('problem', text)]);
  expect(await check(node, 0, 'start')).toMatchObject([finding('warning', text)]);
});

test(
  'reports a server-only certificate if there are other controllers',
  async () => {
    const usage = [{ name: 'extKeyUsage', serverAuth: true }];
    const made = await madeElsewhere(await newAuthority('Authority'), [{ name: 'commonName', value: 'x' }], usage);
    certificates.put('controller', made);
    const one = config('mtls');
    expect(await check(one)).toMatchObject([{ status: 'warning' }]);
    const two = { ...one, controllers: [...one.controllers, ...one.controllers] };
    expect(await check(two)).toMatchObject([finding('problem', 'is for servers only')]);
  },
  KEYS_TIMEOUT_MS,
);

test('reports nothing without TLS, and names a certificate file that is missing', async () => {
  expect(await check(config('plaintext'))).toEqual([]);
  certificates.write('controller.crt', '');
  expect(await check(config('mtls'))).toMatchObject([finding('problem', 'controller.crt')]);
});
