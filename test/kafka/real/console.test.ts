/** The console on real brokers that need passwords: it shows users only what the brokers let them see. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { get } from 'node:https';
import { json } from 'node:stream/consumers';
import { ProduceAcks } from '@platformatic/kafka';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { ApiFailure } from '../../../src/server/console/api.ts';
import type { GroupDetail, GroupList, MessagePage, TopicSizes } from '../../../src/server/console/kafka/kafka-api.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { TestCertificates } from '../../net/tls/test-certificates.ts';
import { readInGroup } from './group-reader.ts';
import { createTopic, newProducer, send, withClient } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const PLAIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const SCRAM = 'org.apache.kafka.common.security.scram.ScramLoginModule required';
const AUTHORIZER = 'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer';

describe.skipIf(kafkaProblem() !== null)('console with passwords and TLS', () => {
  let certificates: TestCertificates;
  let cluster: KafkaProcesses;
  let url = '';

  beforeAll(async () => {
    certificates = await TestCertificates.create();
    const { certificate, key } = await certificates.issue('localhost');
    const tls = [
      ...['ssl.keystore.type=PEM', `ssl.keystore.location=${certificates.write('server.pem', key + certificate)}`],
      ...['ssl.truststore.type=PEM', `ssl.truststore.location=${certificates.path('ca.crt')}`],
    ];
    const [http = 0, clients = 0] = await freePorts(2);
    url = `https://127.0.0.1:${http}`;
    const add = ['--add-scram', 'SCRAM-SHA-512=[name=alice,password=of-alice]'];
    const controller = [
      'listener.security.protocol.map=CONTROLLER:SASL_SSL',
      ...tls,
      'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512',
      'sasl.mechanism.controller.protocol=PLAIN',
      `listener.name.controller.plain.sasl.jaas.config=${PLAIN} username="admin" password="of-admin" user_admin="of-admin" user_broker="of-broker";`,
      `quorate.http.listener=127.0.0.1:${http}`,
      AUTHORIZER,
      'super.users=User:admin;User:broker;User:ANONYMOUS',
    ];
    cluster = await KafkaProcesses.start(1, controller, 'quorate', add);
    const broker = [
      'listener.security.protocol.map=CONTROLLER:SASL_SSL,PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL',
      ...tls,
      'sasl.mechanism.controller.protocol=PLAIN',
      `listener.name.controller.plain.sasl.jaas.config=${PLAIN} username="broker" password="of-broker";`,
      'sasl.enabled.mechanisms=SCRAM-SHA-512',
      `listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=${SCRAM};`,
      AUTHORIZER,
      'super.users=User:ANONYMOUS;User:broker',
      'offsets.topic.replication.factor=1',
    ];
    await cluster.startBroker(101, { listeners: [`SASL_SSL://127.0.0.1:${clients}`], properties: broker });
    const allow = (...what: readonly string[]): Promise<string> =>
      quorate(
        'acls',
        'add',
        '-c',
        `${cluster.dir}/controller-1.properties`,
        '--allow-principal',
        'User:alice',
        ...what,
      );
    await allow('--operation', 'Describe', '--cluster');
    await allow('--operation', 'Read', '--topic', 'orders');
    await allow('--operation', 'Describe', '--group', 'billing');
    await writeAndRead();
  }, 180_000);
  afterAll(async () => {
    await cluster?.destroy();
    certificates?.remove();
  });

  /** One message in each topic, and for each topic a group that has read it. */
  async function writeAndRead(): Promise<void> {
    const topics = ['orders', 'salaries'];
    for (const topic of topics) await createTopic(cluster.brokers, topic, 1, 1);
    await cluster.untilBrokersHave('salaries');
    await withClient(newProducer(cluster.brokers), async (producer) => {
      const messages = topics.map((topic) => ({ topic, key: 'k', value: `<b>${topic}</b>` }));
      await producer.send({ messages, acks: ProduceAcks.ALL });
      await readInGroup(cluster.brokers, 'billing', 'orders', 1);
      await readInGroup(cluster.brokers, 'payroll', 'salaries', 1);
      await send(producer, 'orders', ['unread']);
    });
  }

  async function ask<T>(
    path: string,
    user: string,
  ): Promise<{ readonly status: number; readonly body: T & ApiFailure }> {
    const Authorization = `Basic ${Buffer.from(`${user}:of-${user}`).toString('base64')}`;
    const ca = readFileSync(certificates.path('ca.crt'));
    const request = get(`${url}/api/kafka/${path}`, { ca, headers: { Authorization } });
    const [response] = (await once(request, 'response')) as [IncomingMessage];
    return { status: response.statusCode ?? 0, body: (await json(response)) as T & ApiFailure };
  }

  test('a user can read the messages of a topic only if an ACL allows it', async () => {
    const { body } = await ask<MessagePage>('messages/orders/0', 'alice');
    expect(body.items.map(({ value }) => value?.parts)).toEqual([['unread'], ['<b>orders</b>']]);
    const refused = await ask('messages/salaries/0', 'alice');
    expect([refused.status, refused.body.code]).toEqual([403, 'CLUSTER_AUTHORIZATION_FAILED']);
    expect(refused.body.message).toContain('is not allowed the operation DESCRIBE on TOPIC salaries');
  });

  test('shows groups with their lag, and topics with their message counts and sizes', async () => {
    const { body } = await ask<GroupList>('groups', 'alice');
    expect(body.items).toEqual([{ id: 'billing', type: 'classic', state: 'Empty', members: 0, topics: 1, lag: 1 }]);
    expect(body.total).toBe(1);
    expect((await ask('groups/payroll', 'alice')).status).toBe(403);
    const group = (await ask<GroupDetail>('groups/billing', 'alice')).body;
    expect(group.partitions).toEqual([{ topic: 'orders', partition: 0, committed: 1, end: 2, lag: 1 }]);
    const [size] = (await ask<TopicSizes>('sizes/orders', 'alice')).body.topics;
    expect(size?.partitions).toMatchObject([{ partition: 0, start: 0, end: 2 }]);
  });

  test('says what to do when the brokers reject a user whom only the controllers know', async () => {
    const { status, body } = await ask('groups', 'admin');
    expect([status, body.code]).toEqual([403, 'CLUSTER_AUTHORIZATION_FAILED']);
    expect(body.message).toContain('quorate users add');
  });
});
