import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { checkOwnName } from '../../../src/node/checks/check-own-name.ts';
import type { Finding } from '../../../src/node/checks/doctor-finding.ts';
import { KEYS_TIMEOUT_MS, TestCertificates } from '../../net/tls/test-certificates.ts';

let certificates: TestCertificates;

beforeAll(async () => {
  certificates = await TestCertificates.create();
  const { key, certificate } = await certificates.issue('node');
  certificates.write('node.pem', key + certificate);
}, KEYS_TIMEOUT_MS);
afterAll(() => certificates.remove());

function check(rules: string): readonly Finding[] {
  const lines = [
    'process.roles=controller',
    'node.id=1',
    'controller.quorum.voters=1@host:9093',
    'controller.listener.names=CONTROLLER',
    'listeners=CONTROLLER://:9093',
    'listener.security.protocol.map=CONTROLLER:SSL',
    'log.dirs=/nowhere',
    `ssl.keystore.location=${certificates.path('node.pem')}`,
    `ssl.truststore.location=${certificates.path('ca.crt')}`,
    'ssl.client.auth=required',
    `ssl.principal.mapping.rules=${rules}`,
    'super.users=User:voter',
  ];
  return checkOwnName(nodeConfig(parseConfig('server.properties', lines.join('\n')).config, 1), Date.now());
}

test("warns if the name that Kafka's rules give a controller takes its vote away", () => {
  expect(check('RULE:.*/voter/')).toMatchObject([
    { status: 'warning', message: expect.stringMatching(/User:votervoter, as in Kafka.* named it User:voter,/) },
  ]);
});

test.each(['RULE:^.*$/voter/', 'RULE:^.*$/other/', 'RULE:(?i).*/voter/'])(
  'says nothing about %s, with which an upgrade takes no vote away',
  (rules) => {
    expect(check(rules)).toEqual([]);
  },
);
