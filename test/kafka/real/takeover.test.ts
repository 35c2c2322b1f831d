/** Moves a cluster from Kafka's own controllers to Quorate's, while its brokers and clients run. */
import { Kafka, logLevel } from 'kafkajs';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/cli/storage/kafka-release.ts';
import { until } from '../../e2e/until.ts';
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
    const kafka = new Kafka({ brokers: cluster.bootstrap.split(','), logLevel: logLevel.NOTHING });
    const admin = kafka.admin();
    await admin.connect();
    const create = async (topic: string, numPartitions: number): Promise<void> => {
      await admin.createTopics({ topics: [{ topic, numPartitions, replicationFactor: 2 }], waitForLeaders: false });
      await cluster.untilBrokersHave(topic);
    };
    await create('orders', 3);
    const at = ['--bootstrap-server', cluster.bootstrap];
    const configs = (...args: readonly string[]): Promise<string> =>
      cluster.tool('org.apache.kafka.tools.ConfigCommand', [...at, ...args]);
    await configs('--alter', '--topic', 'orders', '--add-config', 'retention.ms=123456789');
    await configs('--alter', '--user', 'alice', '--add-config', 'SCRAM-SHA-512=[password=secret]');
    const producer = kafka.producer({ idempotent: true, maxInFlightRequests: 1 });
    await producer.connect();
    const sent: string[] = [];
    /** Sends one message after the other until `work` has ended. */
    const sendDuring = async <T>(work: Promise<T>): Promise<T> => {
      const [before, state] = [sent.length, { isDone: false }];
      const ended = work.finally(() => {
        state.isDone = true;
      });
      while (!state.isDone) {
        const value = `order ${sent.length}`;
        await producer.send({ topic: 'orders', messages: [{ value }] });
        sent.push(value);
      }
      console.log(`${sent.length - before} messages meanwhile`);
      return ended;
    };

    const said = await sendDuring(cluster.takeOver('adopt'));
    expect(said).toContain(`cluster ${cluster.clusterId}`);
    expect(said).toContain('1 topics with 3 partitions, 2 brokers');

    await create('after', 2);
    const received = new Set<string>();
    const consumer = kafka.consumer({ groupId: 'readers' });
    await consumer.connect();
    await consumer.subscribe({ topics: ['orders'], fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void received.add(String(message.value)) });
    await until(() => received.size === sent.length, 'all messages', 60_000);

    expect((await admin.listTopics()).sort()).toEqual(['__consumer_offsets', 'after', 'orders']);
    expect(await configs('--describe', '--topic', 'orders')).toContain('retention.ms=123456789');
    expect(await configs('--describe', '--user', 'alice')).toContain('SCRAM-SHA-512');

    await sendDuring(cluster.giveBack());
    await create('back', 1);
    await producer.send({ topic: 'back', messages: [{ value: 'home' }] });
    await until(() => received.size === sent.length, 'the messages since', 60_000);
    expect((await admin.listTopics()).sort()).toEqual(['__consumer_offsets', 'after', 'back', 'orders']);
    expect(await configs('--describe', '--user', 'alice')).toContain('SCRAM-SHA-512');
    await Promise.all([consumer.disconnect(), producer.disconnect(), admin.disconnect()]);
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

  test('moves to Quorate and back with its non-uuid cluster id, TLS, ACLs and messages', async () => {
    const kafka = new Kafka({
      brokers: cluster.bootstrap.split(','),
      logLevel: logLevel.NOTHING,
      retry: { retries: 8 },
    });
    const acls = (...args: readonly string[]): Promise<string> =>
      cluster.tool(ACLS, [...cluster.atControllers, ...args]);
    const forAll = ['--add', '--allow-principal', 'User:ANONYMOUS'];
    await acls(...forAll, '--operation', 'Create', '--operation', 'Describe', '--cluster');
    await acls(...forAll, '--operation', 'All', '--topic', 'orders', '--group', '*');
    const admin = kafka.admin();
    await admin.connect();
    for (const topic of ['orders', 'secret'])
      await admin.createTopics({ topics: [{ topic, numPartitions: 1, replicationFactor: 1 }], waitForLeaders: false });
    await acls('--add', '--deny-principal', 'User:ANONYMOUS', '--operation', 'All', '--topic', 'secret');
    const listed = async (): Promise<readonly string[]> => (await acls('--list')).trim().split('\n').sort();
    const before = await listed();
    expect(before.filter((line) => line.includes('permissionType=DENY'))).toHaveLength(1);

    const sent: string[] = [];
    /** Checks that the client can send and read messages, has no access to the other topic, and that the ACLs are unchanged. */
    const works = async (stage: string): Promise<void> => {
      const producer = kafka.producer();
      const consumer = kafka.consumer({ groupId: `readers-${stage}` });
      await Promise.all([producer.connect(), consumer.connect()]);
      await producer.send({ topic: 'orders', messages: [{ value: stage }] });
      sent.push(stage);
      const received: string[] = [];
      await consumer.subscribe({ topics: ['orders'], fromBeginning: true });
      await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)) });
      await until(() => received.length >= sent.length, `the messages ${stage}`, 60_000);
      expect(received).toEqual(sent);
      await expect(producer.send({ topic: 'secret', messages: [{ value: stage }] })).rejects.toThrow(/[Aa]uthori[sz]/);
      expect(await listed()).toEqual(before);
      await Promise.all([producer.disconnect(), consumer.disconnect()]);
    };
    await works('before');
    expect(await cluster.takeOver('import')).toContain(`cluster ${CLUSTER_ID}`);
    await cluster.untilVotersCaughtUp();
    await works('on Quorate');
    await cluster.giveBack();
    await works('back');
    await admin.disconnect();
    expect(cluster.isRunning('broker-101')).toBe(true);
  }, 600_000);
});
