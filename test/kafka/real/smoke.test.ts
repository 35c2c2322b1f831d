/** This test uses kafkajs, which is no longer maintained but still has users. Most others use `kafka-client.ts`. */
import { Kafka, logLevel } from 'kafkajs';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const problem = kafkaProblem();
if (problem !== null) console.warn(`No test on real Kafka brokers: ${problem}`);

const REPLICATED = ['default.replication.factor=2', 'min.insync.replicas=1'];
const INTERNAL = ['offsets.topic.replication.factor=2', 'transaction.state.log.replication.factor=2'];

describe.skipIf(problem !== null)('real Kafka brokers on three controllers', () => {
  let cluster: KafkaProcesses;
  beforeAll(async () => {
    cluster = await KafkaProcesses.start(3, REPLICATED);
    await Promise.all([
      cluster.startBroker(101, { properties: INTERNAL }),
      cluster.startBroker(102, { version: '3.9.2', discovery: 'voters', logDirs: 2, properties: INTERNAL }),
    ]);
  }, 180_000);
  afterAll(() => cluster?.destroy());

  test('topics, an idempotent producer and a consumer group survive a kill of the active controller', async () => {
    const kafka = new Kafka({ brokers: cluster.bootstrap.split(','), logLevel: logLevel.NOTHING });
    const admin = kafka.admin();
    await admin.connect();
    // The library's own wait for leaders fails if the broker has not learned of the topic yet.
    const create = async (topic: string, numPartitions: number): Promise<void> => {
      await admin.createTopics({ topics: [{ topic, numPartitions, replicationFactor: 2 }], waitForLeaders: false });
      await until(async () => (await admin.listTopics()).includes(topic), `the topic ${topic}`);
    };
    await create('orders', 3);

    const sent = Array.from({ length: 30 }, (_, index) => `order ${index}`);
    const producer = kafka.producer({ idempotent: true, maxInFlightRequests: 1 });
    await producer.connect();
    await producer.send({ topic: 'orders', messages: sent.slice(0, 15).map((value) => ({ value })) });

    const leader = await cluster.activeController();
    await cluster.kill(`controller-${leader}`);
    await create('after', 1);
    await producer.send({ topic: 'orders', messages: sent.slice(15).map((value) => ({ value })) });
    cluster.startController(leader);

    const received = new Set<string>();
    const consumer = kafka.consumer({ groupId: 'readers' });
    await consumer.connect();
    await consumer.subscribe({ topics: ['orders'], fromBeginning: true });
    await consumer.run({ eachMessage: async ({ message }) => void received.add(String(message.value)) });
    await until(() => received.size === sent.length, 'all messages', 60_000);
    expect([...received].sort()).toEqual([...sent].sort());

    expect((await admin.listTopics()).sort()).toEqual(['__consumer_offsets', 'after', 'orders']);
    await Promise.all([consumer.disconnect(), producer.disconnect(), admin.disconnect()]);
    expect(['broker-101', 'broker-102'].filter((name) => !cluster.isRunning(name))).toEqual([]);
  }, 180_000);
});
