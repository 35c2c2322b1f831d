/** ACLs, users and quotas from Kafka's own tools: every broker gets and enforces them. */
import type { SASLOptions } from '@platformatic/kafka';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { hasKafkaError, newAdmin, newProducer, pingBroker, send, withClient } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const TOPIC = 'orders';
const ACLS = 'org.apache.kafka.tools.AclCommand';
const LOGIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required';
const SCRAM_LOGIN = 'org.apache.kafka.common.security.scram.ScramLoginModule required';
const CONFIGS = 'org.apache.kafka.tools.ConfigCommand';
const ALICE: SASLOptions = { mechanism: 'PLAIN', username: 'alice', password: 'alice-secret' };

/** Brokers and tools connect to brokers without authentication, but clients must authenticate. */
const SECURED = [
  'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SASL_PLAINTEXT:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512',
  `listener.name.sasl_plaintext.plain.sasl.jaas.config=${LOGIN} user_alice="alice-secret";`,
  `listener.name.sasl_plaintext.scram-sha-512.sasl.jaas.config=${SCRAM_LOGIN};`,
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users=User:ANONYMOUS',
  'offsets.topic.replication.factor=1',
];

describe.skipIf(kafkaProblem() !== null)('ACLs and real brokers', () => {
  let cluster: KafkaProcesses;
  let ports: readonly number[] = [];
  beforeAll(async () => {
    // Brokers and tools connect to controllers without authentication, too.
    cluster = await KafkaProcesses.startSecured('{authorizer: acls, superUsers: ["User:ANONYMOUS"]}');
    ports = await freePorts(2);
    const listeners = ports.map((port) => `SASL_PLAINTEXT://127.0.0.1:${port}`);
    await Promise.all([
      cluster.startBroker(101, { listeners: listeners.slice(0, 1), properties: SECURED }),
      cluster.startBroker(102, { listeners: listeners.slice(1), version: '3.9.2', properties: SECURED }),
    ]);
  }, 180_000);
  afterAll(() => cluster?.destroy());

  const acls = (...args: string[]): Promise<string> =>
    cluster.tool(ACLS, ['--bootstrap-server', cluster.bootstrap, ...args]);

  /**
   * Writes a message to each partition as alice, and so to each broker. Throws errors that are not about her rights.
   */
  async function mayProduce(): Promise<boolean> {
    const brokers = ports.map((port) => `127.0.0.1:${port}`);
    const producer = newProducer(brokers, { sasl: ALICE, retries: 0 });
    try {
      for (const partition of [0, 1]) await send(producer, TOPIC, ['x'], partition);
      return true;
    } catch (thrown) {
      if (!hasKafkaError(thrown, 'TOPIC_AUTHORIZATION_FAILED')) throw thrown;
      return false;
    } finally {
      await producer.close();
    }
  }

  test("the controllers create a topic for a broker's client only once an ACL allows it", async () => {
    const create = (): Promise<unknown> =>
      withClient(newAdmin([`127.0.0.1:${ports[0]}`], { sasl: ALICE }), (admin) =>
        admin.createTopics({ topics: ['alice-1'], partitions: 1 }),
      );
    await expect(create()).rejects.toSatisfy((thrown) => hasKafkaError(thrown, 'TOPIC_AUTHORIZATION_FAILED'));
    expect(await cluster.hasTopic('alice-1')).toBe(false);
    const prefix = ['--topic', 'alice-', '--resource-pattern-type', 'prefixed'];
    await acls('--add', '--allow-principal', 'User:alice', '--operation', 'Create', ...prefix);
    await create();
    expect(await cluster.hasTopic('alice-1')).toBe(true);
  }, 60_000);

  test("a user can log in at every broker until removed, and every broker knows the user's quota", async () => {
    const carol = ['--entity-type', 'users', '--entity-name', 'carol'];
    const configs = (broker: string, ...args: string[]): Promise<string> =>
      cluster.tool(CONFIGS, ['--bootstrap-server', broker, ...carol, ...args]);
    const [first = '', second = ''] = cluster.bootstrap.split(',');
    await configs(first, '--alter', '--add-config', 'SCRAM-SHA-512=[iterations=8192,password=carol-secret]');
    await configs(first, '--alter', '--add-config', 'producer_byte_rate=1048576');

    const sasl: SASLOptions = { mechanism: 'SCRAM-SHA-512', username: 'carol', password: 'carol-secret' };
    const mayLogIn = async (port: number): Promise<boolean> => {
      try {
        await pingBroker(`127.0.0.1:${port}`, { sasl });
        return true;
      } catch (thrown) {
        if (!hasKafkaError(thrown, 'SASL_AUTHENTICATION_FAILED')) throw thrown;
        return false;
      }
    };
    for (const port of ports) await until(() => mayLogIn(port), `carol at ${port}`, 30_000);
    await until(
      async () => (await configs(second, '--describe')).includes("'carol' are producer_byte_rate=1048576.0"),
      'the quota at the other broker',
      30_000,
    );
    expect(await quorate('users', 'list', '--bootstrap-server', cluster.controllers)).toMatch(
      /carol +SCRAM-SHA-512 +8192/,
    );
    expect(await cluster.logOf(1)).toMatch(/UserScramCredential .*name=carol .*storedKey=\(hidden\)/);

    await quorate('users', 'remove', 'carol', '--bootstrap-server', cluster.controllers);
    for (const port of ports) await until(async () => !(await mayLogIn(port)), `carol is gone at ${port}`, 30_000);
  }, 180_000);

  test('a producer is allowed by a prefix ACL, denied by a literal ACL, and then allowed again', async () => {
    await cluster.createTopic(TOPIC, 2);
    await cluster.untilBrokersHave(TOPIC);
    expect(await mayProduce()).toBe(false);

    const topics = ['--topic', 'ord', '--resource-pattern-type', 'prefixed'];
    await acls('--add', '--allow-principal', 'User:alice', '--operation', 'Write', ...topics);
    await until(mayProduce, 'alice to be allowed', 30_000);

    const denied = ['--deny-principal', 'User:alice', '--operation', 'Write', '--topic', TOPIC];
    await acls('--add', ...denied);
    await until(async () => !(await mayProduce()), 'alice to be denied', 30_000);
    for (const broker of cluster.bootstrap.split(',')) {
      const listed = await cluster.tool(ACLS, ['--bootstrap-server', broker, '--list']);
      expect(listed).toContain('patternType=PREFIXED');
      expect(listed).toContain('(principal=User:alice, host=*, operation=WRITE, permissionType=DENY)');
    }

    await acls('--remove', '--force', ...denied);
    await until(mayProduce, 'alice to be allowed again', 30_000);
    expect([101, 102].filter((id) => !cluster.isRunning(`broker-${id}`))).toEqual([]);
  }, 180_000);
});
