import { expect, test } from 'vitest';
import { parseConfig } from '../../../../src/config/load-config.ts';
import { nodeConfig } from '../../../../src/config/node-config.ts';
import type { BrokerRegistration } from '../../../../src/metadata/brokers.ts';
import type { SecurityProtocol } from '../../../../src/metadata/records.ts';
import { brokerLogin } from '../../../../src/server/console/kafka/broker-login.ts';

const YAML = 'controllers: [{id: 1, dir: c1, listeners: {QUORATE: "127.0.0.1:9093"}}]';
const CONFIG = nodeConfig(parseConfig('cluster.yaml', YAML).config, 1);
const ALICE = { name: 'alice', password: 'of-alice' };

function broker(brokerId: number, fenced: boolean, ...protocols: readonly SecurityProtocol[]): BrokerRegistration {
  const listeners = protocols.map((securityProtocol, index) => {
    return { name: securityProtocol, host: `b${brokerId}`, port: 9_092 + index, securityProtocol };
  });
  return { brokerId, fenced, listeners } as unknown as BrokerRegistration;
}

test('without a login, uses only the open listeners of active brokers', () => {
  const brokers = [broker(101, true, 'PLAINTEXT'), broker(102, false, 'PLAINTEXT')];
  expect(brokerLogin(null, brokers, CONFIG)).toEqual({
    brokers: [{ id: 102, host: 'b102', port: 9_092 }],
    tls: null,
    users: [],
  });
});

test('sends a password only to an encrypted listener', () => {
  const both = brokerLogin(ALICE, [broker(101, false, 'PLAINTEXT', 'SASL_PLAINTEXT', 'SASL_SSL')], CONFIG);
  expect([both.brokers[0]?.port, both.tls]).toEqual([
    9_094,
    { context: { allowPartialTrustChain: true, minVersion: 'TLSv1.2' }, checksHostName: true },
  ]);
  expect(both.users.map(({ mechanism }) => mechanism)).toEqual(['SCRAM-SHA-512', 'SCRAM-SHA-256', 'PLAIN']);
  const plain = brokerLogin(ALICE, [broker(101, false, 'SASL_PLAINTEXT')], CONFIG);
  expect(plain.users.map(({ mechanism }) => mechanism)).toEqual(['SCRAM-SHA-512', 'SCRAM-SHA-256']);
  expect(plain.users[0]).toMatchObject(ALICE);
});

test.each([
  ['no broker is active', null, [broker(101, true, 'PLAINTEXT')], 'no broker is active'],
  [
    'the open listener is reserved for brokers',
    null,
    [broker(101, false, 'PLAINTEXT', 'SASL_SSL')],
    'protect the console with passwords',
  ],
  ['no listener accepts passwords', ALICE, [broker(101, false, 'PLAINTEXT')], 'no listener that accepts passwords'],
] as const)('fails with advice if %s', (_, login, brokers, message) => {
  expect(() => brokerLogin(login, brokers, CONFIG)).toThrow(message);
});
