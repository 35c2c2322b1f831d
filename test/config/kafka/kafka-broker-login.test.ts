import { expect, test } from 'vitest';
import { thisMachine } from '../../../src/config/host-environment.ts';
import { readInterBrokerLogin, readReplicaListener } from '../../../src/config/kafka/kafka-broker-login.ts';
import { openKafkaFile } from '../../../src/config/kafka/kafka-input.ts';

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

test('the listener of the replicas and its stores are known also with a mechanism that Quorate lacks', () => {
  const text = [...SASL, 'listener.name.inner.ssl.truststore.location=ca.pem'].join('\n');
  const file = openKafkaFile({ name: '/etc/kafka/server.properties', text }, { ...thisMachine, environment: {} });
  expect(readReplicaListener(file, '/srv')).toMatchObject({ name: 'INNER', tls: { caFile: '/srv/ca.pem' } });
});
