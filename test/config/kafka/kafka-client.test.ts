/** The file that Kafka's tools take with `--command-config`. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type KafkaClient, readKafkaClient } from '../../../src/config/kafka/kafka-client.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';

const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const dir = scratchForAllTests();

function read(...lines: string[]): KafkaClient {
  const path = join(dir, 'client.properties');
  writeFileSync(path, lines.join('\n'));
  return readKafkaClient(path, { PASSWORD: 'hunter2' });
}

test('reads client files for plaintext, certificates and passwords', () => {
  expect(read('client.id=me')).toEqual({ tls: null, sasl: null });
  const pem = ['ssl.truststore.type=PEM', 'ssl.truststore.location=ca.crt'];
  writeFileSync(join(dir, 'ca.crt'), '');
  const tls = {
    caFile: join(dir, 'ca.crt'),
    certificateFile: null,
    keyFile: null,
    keyPassword: null,
    checkHostName: true,
    java: expect.objectContaining({ protocols: [], cipherSuites: [] }),
  };
  expect(read('security.protocol=SSL', ...pem)).toEqual({ tls, sasl: null });
  const user = [`sasl.jaas.config=${PLAIN} username="alice" \\`, '  password="hunter2";'];
  expect(read('security.protocol=SASL_SSL', 'sasl.mechanism=SCRAM-SHA-256', ...pem, ...user)).toEqual({
    tls,
    sasl: { mechanism: 'SCRAM-SHA-256', name: 'alice', password: 'hunter2' },
  });
});

test('reports invalid settings with their position, without showing a password', () => {
  const sasl = 'security.protocol=SASL_PLAINTEXT';
  expect(() => read('security.protocol=TLS')).toThrow(/:1:19 security.protocol: is 'TLS'; allowed: PLAINTEXT, SSL/);
  expect(() => read(sasl)).toThrow(
    'sasl.mechanism: is not given, which means GSSAPI, but sasl.jaas.config names no login',
  );
  expect(() => read(sasl, 'sasl.mechanism=PLAIN')).toThrow('sasl.jaas.config: names no login module');
  const broken = (): unknown => read(sasl, 'sasl.mechanism=PLAIN', `sasl.jaas.config=${PLAIN} password="hun"ter2";`);
  expect(broken).toThrow('sasl.jaas.config: cannot be read after password=…');
  expect(broken).not.toThrow(/ter2/);
  const token = `sasl.jaas.config=${PLAIN} username="id" password="hmac" tokenauth="true";`;
  expect(() => read(sasl, 'sasl.mechanism=SCRAM-SHA-256', token)).toThrow('allowed: a user with a password');
  expect(() => read('security.protocol=SSL', 'ssl.keystore.location=me', 'ssl.keystore.type=BCFKS')).toThrow(
    "is 'BCFKS'",
  );
  expect(() => readKafkaClient(join(dir, 'none'), {})).toThrow('cannot read');
});

test("reads a client file with librdkafka's keys", () => {
  const login = ['security.protocol=sasl_ssl', 'sasl.mechanisms=SCRAM-SHA-512', 'sasl.username=bob'];
  const files = [
    'ssl.ca.location=/tls/ca.pem',
    'ssl.certificate.location=/tls/bob.pem',
    'ssl.key.location=/tls/bob.key',
  ];
  expect(read(...login, 'sasl.password=hunter2', ...files)).toMatchObject({
    tls: { caFile: '/tls/ca.pem', certificateFile: '/tls/bob.pem', keyFile: '/tls/bob.key' },
    sasl: { mechanism: 'SCRAM-SHA-512', name: 'bob', password: 'hunter2' },
  });
  expect(() => read(...login)).toThrow('sasl.password: is missing');
  expect(() => read(...login, 'sasl.mechanisms=OAUTHBEARER')).toThrow("sasl.mechanisms: is 'OAUTHBEARER'");
});

test('names the line in which a blank after a backslash has cut a value off', () => {
  const lines = [`sasl.jaas.config=${PLAIN} \\`, '  username="bob" \\\t', '  password="hunter2";'];
  expect(() => read('security.protocol=SASL_PLAINTEXT', 'sasl.mechanism=PLAIN', ...lines)).toThrow(
    'sasl.jaas.config: ends in line 4, because a blank follows the backslash there',
  );
});
