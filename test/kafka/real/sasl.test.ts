/** Real brokers and tools that must authenticate with passwords, with Kafka's own settings on both sides. */

import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { TestCertificates } from '../../net/tls/test-certificates.ts';
import { createTopic } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const SCRAM = 'org.apache.kafka.common.security.scram.ScramLoginModule required';
const QUORUM = 'org.apache.kafka.tools.MetadataQuorumCommand';
const SMALL = ['offsets.topic.replication.factor=1', 'transaction.state.log.replication.factor=1'];
const AUTHORIZER = 'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer';

describe.skipIf(kafkaProblem() !== null)('SASL_PLAINTEXT with PLAIN', () => {
  let cluster: KafkaProcesses;
  const broker = (password: string): readonly string[] => [
    'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT',
    'sasl.mechanism.controller.protocol=PLAIN',
    `listener.name.controller.plain.sasl.jaas.config=${PLAIN} username="broker" password="${password}";`,
    ...SMALL,
  ];
  const client = (user: string, password: string): string =>
    cluster.writeFile(
      `${user}-${password}.properties`,
      `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=${PLAIN} username="${user}" password="${password}";\n`,
    );

  beforeAll(async () => {
    cluster = await KafkaProcesses.start(3, [
      'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT',
      'sasl.enabled.mechanisms=PLAIN',
      'sasl.mechanism.controller.protocol=PLAIN',
      `listener.name.controller.plain.sasl.jaas.config=${PLAIN} username="admin" password="of-admin" user_admin="of-admin" user_broker="of-broker" user_alice="of-alice";`,
      AUTHORIZER,
      // Shorter than this test, so that brokers must authenticate again on open connections.
      'connections.max.reauth.ms=5000',
      'super.users=User:admin;User:broker;User:ANONYMOUS',
    ]);
    await cluster.startBroker(101, { properties: broker('of-broker') });
  }, 180_000);
  afterAll(() => cluster?.destroy());

  const quorum = (file: string): Promise<string> =>
    cluster.tool(QUORUM, [
      '--bootstrap-controller',
      cluster.controllers,
      '--command-config',
      file,
      'describe',
      '--status',
    ]);

  test('a client creates a topic through the broker', async () => {
    await createTopic(cluster.brokers, 'orders', 1, 1);
    expect(cluster.events('topics-created')).toEqual([expect.stringContaining('"principal":"User:ANONYMOUS"')]);
  }, 60_000);

  test("Kafka's tools work within the user's permissions, and fail with a wrong password", async () => {
    expect(await quorum(client('admin', 'of-admin'))).toContain('LeaderId:');
    await expect(quorum(client('alice', 'of-alice'))).rejects.toThrow(/ClusterAuthorizationException/);
    await expect(quorum(client('admin', 'guessed'))).rejects.toThrow(/SaslAuthenticationException/);
    const [line] = cluster.events('authentication-failed');
    expect(line).toContain('User:admin failed to authenticate with PLAIN: the password is wrong');
    expect(cluster.logTail('controller-1', 1000)).not.toMatch(/guessed|of-admin|of-alice/);
  }, 120_000);

  test('a broker with a wrong password is rejected and logged, and the others keep running', async () => {
    await cluster.launchBroker(102, { properties: broker('of-bröker') });
    await until(() => cluster.events('authentication-failed').some((line) => line.includes('User:broker')), 'the line');
    expect(cluster.isRunning('broker-101')).toBe(true);
    await createTopic(cluster.brokers, 'more-orders', 1, 1);
  }, 120_000);

  test('the broker reauthenticates before its sessions expire', () => {
    expect(cluster.events('kafka-request-refused')).toEqual([]);
  });

  test("quorate logs in with the user in the controller's own file", async () => {
    const file = `${cluster.dir}/controller-1.properties`;
    expect(await quorate('topics', 'list', '-c', file)).toContain('orders');
    await expect(quorate('topics', 'list', '--bootstrap-server', cluster.controllers)).rejects.toThrow(
      /is not authenticated/,
    );
  }, 60_000);
});

describe.skipIf(kafkaProblem() !== null)('SASL_SSL with SCRAM-SHA-512', () => {
  let certificates: TestCertificates;
  let cluster: KafkaProcesses;

  beforeAll(async () => {
    certificates = await TestCertificates.create();
    const { certificate, key } = await certificates.issue('controller-1');
    const trust = ['ssl.truststore.type=PEM', `ssl.truststore.location=${certificates.path('ca.crt')}`];
    const login = (user: string): string =>
      `listener.name.controller.scram-sha-512.sasl.jaas.config=${SCRAM} username="${user}" password="of-${user}";`;
    cluster = await KafkaProcesses.start(
      1,
      [
        'listener.security.protocol.map=CONTROLLER:SASL_SSL',
        'sasl.enabled.mechanisms=SCRAM-SHA-512',
        'sasl.mechanism.controller.protocol=SCRAM-SHA-512',
        login('admin'),
        'ssl.keystore.type=PEM',
        `ssl.keystore.location=${certificates.write('controller-1.pem', key + certificate)}`,
        ...trust,
      ],
      'quorate',
      ['--add-scram', 'SCRAM-SHA-512=[name=broker,password=of-broker]'],
    );
    const properties = [
      'listener.security.protocol.map=CONTROLLER:SASL_SSL,PLAINTEXT:PLAINTEXT',
      'sasl.mechanism.controller.protocol=SCRAM-SHA-512',
      login('broker'),
      ...trust,
      ...SMALL,
    ];
    await cluster.startBroker(101, { properties });
    await cluster.startBroker(102, { properties, version: '3.9.2' });
  }, 180_000);
  afterAll(async () => {
    await cluster?.destroy();
    certificates?.remove();
  });

  test('the first broker logs in as the initial user, and forwards the creation of a topic', async () => {
    await createTopic(cluster.brokers, 'orders', 1, 1);
    expect(cluster.events('topics-created')).toHaveLength(1);
    expect(cluster.events('authentication-failed')).toEqual([]);
  }, 60_000);

  test("a user whose password was set by Kafka's tool can log in at the controllers", async () => {
    const trust = `ssl.truststore.type=PEM\nssl.truststore.location=${certificates.path('ca.crt')}\n`;
    const file = (user: string): string =>
      cluster.writeFile(
        `${user}.properties`,
        `security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=${SCRAM} username="${user}" password="of-${user}";\n${trust}`,
      );
    const status = (user: string): Promise<string> => {
      const where = ['--bootstrap-controller', cluster.controllers, '--command-config', file(user)];
      return cluster.tool(QUORUM, [...where, 'describe', '--status']);
    };
    const change = ['--alter', '--entity-type', 'users', '--entity-name', 'carol'];
    const added = ['--add-config', 'SCRAM-SHA-512=[password=of-carol]'];
    const throughBroker = ['--bootstrap-server', cluster.bootstrap];
    await cluster.tool('org.apache.kafka.tools.ConfigCommand', [...throughBroker, ...change, ...added]);
    expect(await status('carol')).toContain('LeaderId:');
    await expect(status('dave')).rejects.toThrow(/SaslAuthenticationException/);
    expect(cluster.events('authentication-failed')).toEqual([expect.stringContaining('no such user')]);
  }, 120_000);
});
