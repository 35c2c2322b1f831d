/** The variables of Kafka's container images, as the start script of Apache's image reads them. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { ENVIRONMENT } from '../../../src/config/environment/environment-source.ts';
import type { Environment } from '../../../src/config/environment/placeholders.ts';
import type { HostEnvironment } from '../../../src/config/host-environment.ts';
import { type KafkaBroker, loadKafkaBroker, readKafkaBroker } from '../../../src/config/kafka/kafka-broker.ts';
import { configOfEnvironment, loadConfig } from '../../../src/config/load-config.ts';
import { brokerValues } from '../broker-values.ts';

const BROKER: Environment = {
  KAFKA_PROCESS_ROLES: 'broker',
  KAFKA_NODE_ID: '4',
  KAFKA_CONTROLLER_QUORUM_VOTERS: '1@c1:9093',
  KAFKA_CONTROLLER_LISTENER_NAMES: 'CONTROLLER',
  KAFKA_LOG_DIRS: '/data',
};
const TLS: Environment = {
  KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://b4:9092,SSL://b4:9094',
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: 'CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL',
  KAFKA_SSL_KEYSTORE_FILENAME: 'node.jks',
  KAFKA_SSL_KEYSTORE_CREDENTIALS: 'password',
  KAFKA_SSL_TRUSTSTORE_FILENAME: 'trust.jks',
};
const FILE = 'process.roles=controller\nnode.id=1\nlisteners=CONTROLLER://c1:9093\nlog.dirs=/data\n';

let root = '';
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'quorate-image-'));
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function put(path: string, content: string): string {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), content);
  return join(root, path);
}

function around(environment: Environment): HostEnvironment {
  return { hostname: 'b4', environment, imageRoot: root };
}

function broker(more: Environment): KafkaBroker | null {
  return readKafkaBroker(ENVIRONMENT, new Uint8Array(), null, around({ ...BROKER, ...more }));
}

test('finds a broker without a controller, and its cluster id', () => {
  expect(broker({ CLUSTER_ID: 'abc' })).toMatchObject({
    nodeId: 4,
    hasController: false,
    clusterId: 'abc',
    warnings: [],
  });
});

test('reads a value as a line of a .properties file', () => {
  const values = brokerValues(broker({ KAFKA_SASL_JAAS_CONFIG: 'Module required \\\n  a="b\\\\c";\n' }));
  expect(values['sasl.jaas.config']).toBe('Module required a="b\\c";');
});

test('keeps a value on several lines that Kafka could not read', () => {
  const pem = '-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----';
  expect(brokerValues(broker({ KAFKA_SSL_TRUSTSTORE_CERTIFICATES: pem }))['ssl.truststore.certificates']).toBe(pem);
});

test('keeps an empty value that has a meaning, and names the others', () => {
  const read = broker({ KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM: '', KAFKA_NUM_PARTITIONS: '' });
  expect(brokerValues(read)['ssl.endpoint.identification.algorithm']).toBe('');
  expect(read?.warnings).toEqual(['KAFKA_NUM_PARTITIONS: is empty, and is ignored']);
});

test('distinguishes the ports of plug-ins from those that Kubernetes adds', () => {
  const values = brokerValues(broker({ KAFKA_EXPORTER_PORT: '8080', KAFKA_PORT: 'tcp://10.0.0.1:9092' }));
  expect([values['exporter.port'], values.port]).toEqual(['8080', undefined]);
});

test('binds the advertised ports if no variable names the listeners', () => {
  const read = broker({ KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://b4:29092' });
  expect(read?.listeners).toEqual([{ name: 'PLAINTEXT', host: '0.0.0.0', port: 29092 }]);
});

test('takes stores and passwords from the folder of secrets', () => {
  const [store, trusted] = ['node.jks', 'trust.jks'].map((name) => put(`etc/kafka/secrets/${name}`, ''));
  put('etc/kafka/secrets/password', 'hunter2\n');
  expect(brokerValues(broker({ ...TLS, KAFKA_SSL_CLIENT_AUTH: 'required' }))).toMatchObject({
    'ssl.keystore.location': store,
    'ssl.keystore.password': 'hunter2',
    'ssl.truststore.location': trusted,
  });
  expect(broker(TLS)?.warnings).toEqual([expect.stringMatching(/^KAFKA_SSL_TRUSTSTORE_FILENAME: is ignored/)]);
});

test('rejects a secret whose file is missing, without showing what may be a password', () => {
  put('etc/kafka/secrets/node.jks', '');
  const read = (): unknown => broker({ ...TLS, KAFKA_SSL_KEYSTORE_CREDENTIALS: 'hunter2' });
  expect(read).toThrow(
    /^KAFKA_SSL_KEYSTORE_CREDENTIALS: its file cannot be read(?!.*hunter2).*KAFKA_SSL_KEYSTORE_PASSWORD/,
  );
});

test('warns if no variable names the log directory, and finds the one of a Kafka image', () => {
  expect(broker({ KAFKA_LOG_DIRS: undefined })).toMatchObject({
    dirs: ['/var/lib/quorate'],
    warnings: [expect.stringMatching(/^KAFKA_LOG_DIRS: is not set, so \/var\/lib\/quorate is used/)],
  });
  const identity = put('tmp/kafka-logs/meta.properties', 'node.id=4\n');
  expect(broker({ KAFKA_LOG_DIRS: undefined })?.dirs).toEqual([dirname(identity)]);
});

test('names the variable that is missing', () => {
  expect(() => configOfEnvironment(around({ KAFKA_BROKER_ID: '1' }))).toThrow(/^KAFKA_PROCESS_ROLES: is missing/);
});

test('adds the variables to the mounted file', () => {
  const file = put('mnt/shared/config/server.properties', 'log.retention.hours=1\nnode.id=9\n');
  const values = brokerValues(loadKafkaBroker(file, around(BROKER)));
  expect(values).toMatchObject({ 'log.retention.hours': '1', 'node.id': '4' });
});

test('names the variables that have no effect beside another file, once', () => {
  const file = put('server.properties', FILE);
  const environment = {
    KAFKA_NODE_ID: '1',
    KAFKA_LOG_DIRS: '/x',
    KAFKA_NUM_PARTITIONS: '3',
    KAFKA_HEAP_OPTS: '-Xmx1g',
  };
  const { config, warnings } = loadConfig(file, around(environment));
  expect(config.controllers[0]?.dir).toBe('/data');
  expect(warnings).toEqual([
    expect.stringMatching(/^KAFKA_LOG_DIRS: is not used, nor are KAFKA_NUM_PARTITIONS, because/),
  ]);
  expect(loadConfig('cluster.yaml', around(environment)).warnings).toHaveLength(1);
});
