import { createServer } from 'node:tls';
import { expect, onTestFinished, test } from 'vitest';
import { parseConfig } from '../../../../src/config/load-config.ts';
import { nodeConfig } from '../../../../src/config/node-config.ts';
import type { BrokerRegistration } from '../../../../src/metadata/brokers.ts';
import type { SecurityProtocol } from '../../../../src/metadata/records.ts';
import { brokerLogin } from '../../../../src/server/console/kafka/broker-login.ts';
import { listening, mockBroker } from '../../../brokers/mock-broker.ts';
import { freePorts } from '../../../e2e/cluster.ts';
import { TestCertificates } from '../../../net/tls/test-certificates.ts';

const YAML = 'controllers: [{id: 1, dir: c1, listeners: {QUORATE: "127.0.0.1:9093"}}]';
const CONFIG = nodeConfig(parseConfig('cluster.yaml', YAML).config, 1);
const ALICE = { name: 'alice', password: 'of-alice' };

function broker(brokerId: number, fenced: boolean, ...protocols: readonly SecurityProtocol[]): BrokerRegistration {
  const listeners = protocols.map((securityProtocol, index) => {
    return { name: securityProtocol, host: `b${brokerId}`, port: 9_092 + index, securityProtocol };
  });
  return { brokerId, fenced, listeners } as unknown as BrokerRegistration;
}

test('without a login, uses only the open listeners of active brokers', async () => {
  const brokers = [broker(101, true, 'PLAINTEXT'), broker(102, false, 'PLAINTEXT')];
  expect(await brokerLogin(null, brokers, CONFIG)).toEqual({
    brokers: [{ id: 102, host: 'b102', port: 9_092 }],
    tls: null,
    users: [],
  });
});

test('sends a password only to an encrypted listener', async () => {
  const both = await brokerLogin(ALICE, [broker(101, false, 'PLAINTEXT', 'SASL_PLAINTEXT', 'SASL_SSL')], CONFIG);
  expect([both.brokers[0]?.port, both.tls]).toEqual([
    9_094,
    { context: expect.objectContaining({ allowPartialTrustChain: true, minVersion: 'TLSv1.2' }), checksHostName: true },
  ]);
  expect(both.users.map(({ mechanism }) => mechanism)).toEqual(['SCRAM-SHA-512', 'SCRAM-SHA-256', 'PLAIN']);
  const plain = await brokerLogin(ALICE, [broker(101, false, 'SASL_PLAINTEXT')], CONFIG);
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
] as const)('fails with advice if %s', async (_, login, brokers, message) => {
  await expect(brokerLogin(login, brokers, CONFIG)).rejects.toThrow(message);
});

/** A broker with a PLAINTEXT listener, and an SSL listener for each of these kinds. */
async function withTls(...kinds: readonly ('open' | 'closed' | 'absent')[]): Promise<BrokerRegistration> {
  const certificates = await TestCertificates.create();
  onTestFinished(() => certificates.remove());
  const { key, certificate: cert } = await certificates.issue('broker');
  const plain = broker(101, false, 'PLAINTEXT');
  const listeners = kinds.map(async (kind) => {
    const address =
      kind === 'absent'
        ? { host: '127.0.0.1', port: (await freePorts(1))[0] ?? 0 }
        : await listening(createServer({ key, cert, requestCert: kind === 'closed' }, mockBroker()));
    return { ...address, name: kind.toUpperCase(), securityProtocol: 'SSL' } as const;
  });
  return { ...plain, listeners: [...plain.listeners, ...(await Promise.all(listeners))] };
}

test.each([
  [['closed'], 'listener CLOSED requires a certificate'],
  [['open', 'closed'], 'listener CLOSED requires a certificate'],
  [['absent'], 'listener ABSENT may require a certificate'],
] as const)('without a login, uses no open listener beside the SSL listeners %j', async (kinds, message) => {
  await expect(brokerLogin(null, [await withTls(...kinds)], CONFIG)).rejects.toThrow(message);
});

test('without a login, uses the open listener if the SSL listener requires no certificate', async () => {
  expect(await brokerLogin(null, [await withTls('open')], CONFIG)).toMatchObject({ brokers: [{ port: 9_092 }] });
});
