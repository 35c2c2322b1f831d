/** The choice among the listeners of a broker, on real connections to mocks. */
import { createServer } from 'node:net';
import { expect, test } from 'vitest';
import { BrokerQueries } from '../../src/brokers/broker-queries.ts';
import { loginWith } from '../../src/brokers/choose-login.ts';
import type { Address } from '../../src/config/address.ts';
import { freePorts } from '../e2e/cluster.ts';
import { type Handlers, listening, mockBroker } from './mock-broker.ts';

const UNSUPPORTED_SASL_MECHANISM = 33;
const KERBEROS: Handlers = {
  SaslHandshake: () => ({ errorCode: UNSUPPORTED_SASL_MECHANISM, mechanisms: ['GSSAPI'] }),
};
const PASSWORDS: Handlers = {
  SaslHandshake: () => ({ errorCode: 0, mechanisms: ['PLAIN'] }),
  SaslAuthenticate: () => ({ errorCode: 0, errorMessage: null, authBytes: new Uint8Array(), sessionLifetimeMs: 0 }),
  DescribeLogDirs: () => ({ results: [{ errorCode: 0, logDir: '/a', topics: [], totalBytes: 9, usableBytes: 4 }] }),
};

const listenerWith = (handlers: Handlers): Promise<Address> => listening(createServer(mockBroker(handlers)));

function askDisks(...addresses: readonly Address[]): Promise<unknown> {
  const listeners = addresses.map((address, index) => ({
    ...address,
    name: `LISTENER_${index}`,
    securityProtocol: 'SASL_PLAINTEXT' as const,
  }));
  const sasl = { mechanism: 'PLAIN', name: 'alice', password: 'a' } as const;
  const login = loginWith({ brokerId: 1, listeners }, { tls: null, sasl });
  if (login === null) throw new Error('no listener fits');
  return new BrokerQueries().ask(login, 'diskReports', null);
}

test('a password is tried at the next listener if the first one has only Kerberos', async () => {
  expect(await askDisks(await listenerWith(KERBEROS), await listenerWith(PASSWORDS))).toHaveLength(1);
});

test('the rejection is reported if the next listener cannot be reached', async () => {
  const [port = 0] = await freePorts(1);
  await expect(askDisks(await listenerWith(KERBEROS), { host: '127.0.0.1', port })).rejects.toMatchObject({
    code: 'CLUSTER_AUTHORIZATION_FAILED',
  });
});
