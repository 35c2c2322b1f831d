import { expect, test } from 'vitest';
import { thisMachine } from '../../../src/config/host-environment.ts';
import { readInterBrokerLogin } from '../../../src/config/kafka/kafka-broker-login.ts';

const read = (...lines: string[]) =>
  readInterBrokerLogin('/etc/kafka/server.properties', lines.join('\n'), { ...thisMachine, environment: {} });

const SASL = [
  'process.roles=broker,controller',
  'inter.broker.listener.name=inner',
  'listener.security.protocol.map=INNER:SASL_SSL',
];

test('the file of a controller alone has no login for the brokers', () => {
  expect(read('process.roles=controller')).toBeNull();
});

test('brokers use the listener PLAINTEXT by default', () => {
  expect(read('process.roles=broker')).toMatchObject({ listener: 'PLAINTEXT', tls: null, sasl: null });
});

test('the login has the user and the certificates of the listener that brokers use for each other', () => {
  const login = read(
    ...SASL,
    'sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512',
    'listener.name.inner.scram-sha-512.sasl.jaas.config=a.ScramLoginModule required username="kafka" password="pw";',
    'ssl.truststore.location=other.pem',
    'listener.name.inner.ssl.truststore.location=/etc/kafka/ca.pem',
    'ssl.endpoint.identification.algorithm=',
  );
  expect(login).toMatchObject({
    listener: 'INNER',
    tls: { caFile: '/etc/kafka/ca.pem' },
    sasl: { mechanism: 'SCRAM-SHA-512', name: 'kafka', password: 'pw' },
    checksHostName: false,
  });
});

test('a mechanism that Quorate lacks is rejected with its key', () => {
  expect(() => read(...SASL)).toThrow(/sasl\.mechanism\.inter\.broker\.protocol.*GSSAPI/);
});
