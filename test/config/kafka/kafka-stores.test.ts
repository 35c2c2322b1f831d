/** Keys and certificates in the forms in which operators of Kafka, and Strimzi, write them. */
import { expect, test } from 'vitest';
import { readReference } from '../../../src/base/file-reference.ts';
import { type LoadedConfig, parseConfig } from '../../../src/config/load-config.ts';

const CONTROLLER = [
  'process.roles=controller',
  'node.id=0',
  'controller.listener.names=CONTROLPLANE-9090',
  'listeners=CONTROLPLANE-9090://0.0.0.0:9090',
  'advertised.listeners=CONTROLPLANE-9090://my-cluster-controller-0.my-cluster-kafka-brokers.my-ns.svc:9090',
  'controller.quorum.voters=0@my-cluster-controller-0.my-cluster-kafka-brokers.my-ns.svc.cluster.local:9090',
  'listener.security.protocol.map=CONTROLPLANE-9090:SSL,REPLICATION-9091:SSL',
  'inter.broker.listener.name=REPLICATION-9091',
  'log.dirs=/var/lib/kafka/data-0/kafka-log0',
  'listener.name.controlplane-9090.ssl.client.auth=required',
];

function load(...lines: readonly string[]): LoadedConfig {
  const environment = {
    CERTS_STORE_PASSWORD: 'hunter2',
    KEY: '-----BEGIN PRIVATE KEY----- aGk= -----END PRIVATE KEY-----',
  };
  return parseConfig('/etc/server.properties', [...CONTROLLER, ...lines].join('\n'), {
    workingDirectory: '/etc',
    hostname: 'h',
    environment,
  });
}
/** A placeholder of Kafka's. */
const from = (inner: string) => `\${${inner}}`;
const own = (loaded: LoadedConfig) => loaded.config.security.listeners.QUORATE;

test('reads PKCS12 stores with passwords from a provider, and shows no password', () => {
  const loaded = load(
    'listener.name.controlplane-9090.ssl.keystore.location=/tmp/kafka/cluster.keystore.p12',
    `listener.name.controlplane-9090.ssl.keystore.password=${from('strimzienv:CERTS_STORE_PASSWORD')}`,
    'listener.name.controlplane-9090.ssl.keystore.type=PKCS12',
    'listener.name.controlplane-9090.ssl.truststore.location=cluster.truststore.p12',
    `listener.name.controlplane-9090.ssl.truststore.password=${from('strimzienv:CERTS_STORE_PASSWORD')}`,
    'listener.name.controlplane-9090.ssl.truststore.type=PKCS12',
    'config.providers=strimzienv',
    'config.providers.strimzienv.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider',
    'config.providers.strimzienv.param.allowlist.pattern=.*',
  );
  const { protocol, certificateFile, keyFile, caFile } = own(loaded);
  expect(protocol).toBe('mtls');
  expect(readReference(certificateFile ?? '')).toEqual({
    path: '/tmp/kafka/cluster.keystore.p12',
    text: null,
    password: 'hunter2',
  });
  expect(keyFile).toBe(certificateFile);
  // Tools that are given the file log in as the controller does.
  expect(loaded.config.security.client).toMatchObject({ certificateFile, keyFile });
  expect(readReference(caFile ?? '')).toMatchObject({ path: '/etc/cluster.truststore.p12', password: 'hunter2' });
  const shown = loaded.settings(0);
  expect(shown).toContainEqual(
    expect.objectContaining({
      name: 'security.listeners.QUORATE.keyFile',
      value: '/tmp/kafka/cluster.keystore.p12',
      from: '/etc/server.properties:11',
    }),
  );
  expect(JSON.stringify(shown)).not.toContain('hunter2');
});

test('uses the paths of PEM files that a provider reads, so that renewed files are noticed', () => {
  const loaded = load(
    `listener.name.controlplane-9090.ssl.keystore.certificate.chain=${from('strimzidir:/certs:my-cluster-controller-0.crt')}`,
    `listener.name.controlplane-9090.ssl.keystore.key=${from('strimzidir:/certs:my-cluster-controller-0.key')}`,
    'listener.name.controlplane-9090.ssl.keystore.type=PEM',
    `listener.name.controlplane-9090.ssl.truststore.certificates=${from('strimzidir:/certs:ca.crt')}`,
    'listener.name.controlplane-9090.ssl.truststore.type=PEM',
    'config.providers=strimzidir',
    'config.providers.strimzidir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider',
  );
  expect(own(loaded)).toMatchObject({
    certificateFile: '/certs/my-cluster-controller-0.crt',
    keyFile: '/certs/my-cluster-controller-0.key',
    caFile: '/certs/ca.crt',
  });
});

test('restores the line breaks of inline PEM text, and does not show it', () => {
  const loaded = load(
    'ssl.keystore.type=PEM',
    'ssl.keystore.certificate.chain=-----BEGIN CERTIFICATE----- \\',
    `  ${'A'.repeat(64)} \\`,
    '  BBBB -----END CERTIFICATE-----',
    `ssl.keystore.key=${from('KEY')}`,
    'ssl.truststore.type=PEM',
    'ssl.truststore.certificates=-----BEGIN CERTIFICATE-----\\nCCCC\\n-----END CERTIFICATE-----',
  );
  const { certificateFile, keyFile, caFile } = own(loaded);
  expect(readReference(certificateFile ?? '').text).toBe(
    `-----BEGIN CERTIFICATE-----\n${'A'.repeat(64)}\nBBBB\n-----END CERTIFICATE-----\n`,
  );
  expect(readReference(keyFile ?? '').text).toContain('\naGk=\n');
  expect(readReference(caFile ?? '').text).toContain('\nCCCC\n');
  const shown = loaded.settings(0).find(({ name }) => name === 'security.listeners.QUORATE.keyFile');
  expect(shown?.value).toBe('the configuration');
});

test.each([
  [[], true],
  [['ssl.endpoint.identification.algorithm='], false],
  [
    [
      'ssl.endpoint.identification.algorithm=https',
      'listener.name.controlplane-9090.ssl.endpoint.identification.algorithm=',
    ],
    false,
  ],
  [
    [
      'ssl.endpoint.identification.algorithm=',
      'listener.name.controlplane-9090.ssl.endpoint.identification.algorithm=HTTPS',
    ],
    true,
  ],
  [['listener.name.replication-9091.ssl.endpoint.identification.algorithm='], true],
])('with %j, the check of host names is %s', (lines, checkHostName) => {
  const loaded = load('ssl.keystore.location=/node.jks', 'ssl.truststore.location=/trust.jks', ...lines);
  expect(own(loaded).checkHostName).toBe(checkHostName);
});

test("a listener's own protocols and cipher suites replace those for all, also if they are empty", () => {
  const loaded = load(
    'ssl.keystore.location=/keys.p12',
    'ssl.truststore.location=/trust.p12',
    'ssl.enabled.protocols=TLSv1.2',
    'ssl.cipher.suites=TLS_AES_128_GCM_SHA256',
    'listener.name.controlplane-9090.ssl.enabled.protocols=TLSv1.3, TLSv1.2',
    'listener.name.controlplane-9090.ssl.cipher.suites=',
  );
  expect(own(loaded).java).toMatchObject({ protocols: ['TLSv1.3', 'TLSv1.2'], cipherSuites: [] });
});

test('trusts only the last of several certificates in one line, as Kafka does, and says so', () => {
  const [first, last] = ['AAAA', 'BBBB'].map((text) => `-----BEGIN CERTIFICATE----- ${text} -----END CERTIFICATE-----`);
  const trusting = (text: string) => load('ssl.keystore.location=/keys.p12', `ssl.truststore.certificates=${text}`);
  const inOneLine = trusting(`${first} ${last}`);
  expect(readReference(own(inOneLine).caFile ?? '').text?.match(/AAAA|BBBB/g)).toEqual(['BBBB']);
  expect(inOneLine.warnings.join()).toContain('only the last is trusted');
  const inTwoLines = trusting(`${first}\\n${last}`);
  expect(readReference(own(inTwoLines).caFile ?? '').text?.match(/AAAA|BBBB/g)).toEqual(['AAAA', 'BBBB']);
});
