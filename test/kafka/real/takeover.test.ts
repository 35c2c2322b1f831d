/** Migrates a cluster from Kafka's own controllers to Quorate's, while its brokers and clients run. */

import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { until } from '../../e2e/until.ts';
import { GroupReader, readInGroup } from './group-reader.ts';
import { createTopic, hasKafkaError, newAdmin, newProducer, send } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { StrimziFiles } from './strimzi-files.ts';

const problem = kafkaProblem();
if (problem !== null) console.warn(`No test on real Kafka brokers: ${problem}`);

const INTERNAL = ['offsets.topic.replication.factor=2', 'transaction.state.log.replication.factor=2'];

describe.skipIf(problem !== null)("metadata of Kafka's own controllers", () => {
  let cluster: KafkaProcesses;
  beforeAll(async () => {
    cluster = await KafkaProcesses.start(3, [], 'kafka');
    await Promise.all([101, 102].map((id) => cluster.startBroker(id, { properties: INTERNAL })));
  }, 180_000);
  afterEach(({ task }) => {
    if (task.result?.state !== 'fail') return;
    for (const name of ['controller-1', 'broker-101']) console.error(`--- ${name}\n${cluster.logTail(name)}`);
  });
  afterAll(() => cluster?.destroy());

  test('is taken over and handed back while brokers run, with all topics, messages, configs and users', async () => {
    const admin = newAdmin(cluster.brokers);
    const create = async (topic: string, partitions: number): Promise<void> => {
      await admin.createTopics({ topics: [topic], partitions, replicas: 2 });
      await cluster.untilBrokersHave(topic);
    };
    await create('orders', 3);
    const at = ['--bootstrap-server', cluster.bootstrap];
    const configs = (...args: readonly string[]): Promise<string> =>
      cluster.tool('org.apache.kafka.tools.ConfigCommand', [...at, ...args]);
    await configs('--alter', '--topic', 'orders', '--add-config', 'retention.ms=123456789');
    await configs('--alter', '--user', 'alice', '--add-config', 'SCRAM-SHA-512=[password=secret]');
    const producer = newProducer(cluster.brokers, { idempotent: true });
    const sent: string[] = [];
    /** Sends one message after the other until `work` has ended. */
    const sendDuring = async <T>(work: Promise<T>): Promise<T> => {
      const [before, state] = [sent.length, { isDone: false }];
      const ended = work.finally(() => {
        state.isDone = true;
      });
      while (!state.isDone) {
        const value = `order ${sent.length}`;
        await send(producer, 'orders', [value]);
        sent.push(value);
      }
      console.log(`${sent.length - before} messages meanwhile`);
      return ended;
    };

    const said = await sendDuring(cluster.takeOver('adopt'));
    expect(said).toContain(`cluster ${cluster.clusterId}`);
    expect(said).toContain('1 topic with 3 partitions, 2 brokers');

    await create('after', 2);
    const reader = await GroupReader.start(cluster.brokers, 'readers', 'orders');
    const hasAll = (): boolean => new Set(reader.values).size === sent.length;
    await until(hasAll, 'all messages', 60_000);

    expect(await admin.listTopics({ includeInternals: true })).toEqual(['__consumer_offsets', 'after', 'orders']);
    expect(await configs('--describe', '--topic', 'orders')).toContain('retention.ms=123456789');
    expect(await configs('--describe', '--user', 'alice')).toContain('SCRAM-SHA-512');

    await sendDuring(cluster.giveBack());
    await create('back', 1);
    await send(producer, 'back', ['home']);
    await until(hasAll, 'the messages since', 60_000);
    expect(await admin.listTopics({ includeInternals: true })).toEqual([
      '__consumer_offsets',
      'after',
      'back',
      'orders',
    ]);
    expect(await configs('--describe', '--user', 'alice')).toContain('SCRAM-SHA-512');
    await Promise.all([reader.close(), producer.close(), admin.close()]);
    expect(['broker-101', 'broker-102'].filter((name) => !cluster.isRunning(name))).toEqual([]);
  }, 600_000);
});

describe.skipIf(problem !== null)('a cluster with the files of Strimzi', () => {
  const CLUSTER_ID = 'MkU3OEVBNTcwNTJENDM2Qk';
  const ACLS = 'org.apache.kafka.tools.AclCommand';
  let files: StrimziFiles;
  let cluster: KafkaProcesses;
  beforeAll(async () => {
    files = await StrimziFiles.create();
    const options = { clusterId: CLUSTER_ID, commandConfig: files.commandConfig };
    cluster = await KafkaProcesses.start(3, (id, port) => files.controller(id, port), 'kafka', [], options);
    await cluster.startBroker(101, { properties: files.broker() });
  }, 300_000);
  afterEach(({ task }) => {
    if (task.result?.state !== 'fail') return;
    for (const name of ['controller-1', 'controller-2', 'controller-3', 'broker-101'])
      console.error(`--- ${name}\n${cluster.logTail(name)}`);
  });
  afterAll(async () => {
    await cluster?.destroy();
    files?.remove();
  });

  test('migrates to Quorate and back with its non-uuid cluster id, TLS, ACLs and messages', async () => {
    const acls = (...args: readonly string[]): Promise<string> =>
      cluster.tool(ACLS, [...cluster.atControllers, ...args]);
    const forAll = ['--add', '--allow-principal', 'User:ANONYMOUS'];
    await acls(...forAll, '--operation', 'Create', '--operation', 'Describe', '--cluster');
    await acls(...forAll, '--operation', 'All', '--topic', 'orders', '--group', '*');
    for (const topic of ['orders', 'secret']) await createTopic(cluster.brokers, topic, 1, 1);
    await acls('--add', '--deny-principal', 'User:ANONYMOUS', '--operation', 'All', '--topic', 'secret');
    const listed = async (): Promise<readonly string[]> => (await acls('--list')).trim().split('\n').sort();
    const before = await listed();
    expect(before.filter((line) => line.includes('permissionType=DENY'))).toHaveLength(1);

    const sent: string[] = [];
    /**
     * Checks that the client can send and read messages, has no access to the other topic, and that the ACLs are
     * unchanged.
     */
    const works = async (stage: string): Promise<void> => {
      const producer = newProducer(cluster.brokers);
      await send(producer, 'orders', [stage]);
      sent.push(stage);
      expect(await readInGroup(cluster.brokers, `readers-${stage}`, 'orders', sent.length)).toEqual(sent);
      await expect(send(producer, 'secret', [stage])).rejects.toSatisfy((thrown) =>
        hasKafkaError(thrown, 'TOPIC_AUTHORIZATION_FAILED'),
      );
      expect(await listed()).toEqual(before);
      await producer.close();
    };
    await works('before');
    expect(await cluster.takeOver('import')).toContain(`cluster ${CLUSTER_ID}`);
    await cluster.untilVotersCaughtUp();
    await works('on-quorate');
    await cluster.giveBack();
    await works('back');
    expect(cluster.isRunning('broker-101')).toBe(true);
  }, 600_000);
});
