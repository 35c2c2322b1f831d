import { createServer } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { expect, test } from 'vitest';
import { isBrokerServing } from '../../../src/brokers/probe/is-serving.ts';
import type { Address } from '../../../src/config/address.ts';
import type { SecurityProtocol } from '../../../src/metadata/records.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { issued, newAuthority } from '../../net/tls/test-certificates.ts';
import { AS_CONTROLLER, listening, mockBroker } from '../mock-broker.ts';

function probe(...listeners: readonly (readonly [SecurityProtocol, Address])[]): Promise<boolean> {
  return isBrokerServing({
    listeners: listeners.map(([securityProtocol, address]) => ({ name: 'L', ...address, securityProtocol })),
  });
}

async function closedPort(): Promise<Address> {
  const [port = 0] = await freePorts(1);
  return { host: '127.0.0.1', port };
}

test('finds a broker at any of its listeners, without a login', async () => {
  const broker = await listening(createServer(mockBroker()));
  expect(await probe(['PLAINTEXT', await closedPort()], ['SASL_PLAINTEXT', broker])).toBe(true);
});

test('finds a broker that demands a certificate', async () => {
  const { certificate: cert, key } = await issued(await newAuthority('authority'), 'broker');
  expect(await probe(['SSL', await listening(createTlsServer({ cert, key, requestCert: true }))])).toBe(true);
});

test('does not count a closed port, a controller, or a proxy that only accepts the connection', async () => {
  const closed = await closedPort();
  const controller = await listening(createServer(mockBroker(AS_CONTROLLER)));
  const proxy = await listening(createServer((socket) => socket.destroy()));
  expect(await probe(['PLAINTEXT', closed], ['SSL', closed], ['PLAINTEXT', controller])).toBe(false);
  expect(await probe(['PLAINTEXT', proxy], ['SASL_SSL', proxy])).toBe(false);
});
