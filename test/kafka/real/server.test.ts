/** Nodes that are broker and controller in one: on Kafka alone, moved to `quorate server`, and back. */
import { Kafka, logLevel } from 'kafkajs';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/cli/storage/kafka-release.ts';
import { quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { CombinedNodes } from './combined-nodes.ts';

const problem = kafkaProblem();
if (problem !== null) console.warn(`No test on real Kafka brokers: ${problem}`);

describe.skipIf(problem !== null)('three nodes with the server.properties of Kafka', () => {
  let nodes: CombinedNodes;
  beforeAll(async () => {
    nodes = await CombinedNodes.create();
  }, 120_000);
  afterEach(({ task }) => {
    if (task.result?.state !== 'fail') return;
    for (const id of nodes.ids) console.error(`--- node ${id}\n${nodes.log(id).split('\n').slice(-15).join('\n')}`);
  });
  afterAll(() => nodes?.destroy());

  test('one command for each node moves them to Quorate and back without losing a message', async () => {
    const sent: string[] = [];
    /** Sends messages through all brokers, and reads everything from the beginning. */
    const works = async (stage: string): Promise<void> => {
      const kafka = new Kafka({ brokers: nodes.brokers, logLevel: logLevel.NOTHING, retry: { retries: 20 } });
      const [admin, producer] = [kafka.admin(), kafka.producer()];
      const consumer = kafka.consumer({ groupId: `readers-${stage}` });
      const allServe = async (): Promise<boolean> => {
        // The cluster still lists a broker that was killed a moment ago, so check each broker.
        for (const broker of nodes.brokers) {
          const alone = new Kafka({ brokers: [broker], logLevel: logLevel.NOTHING, retry: { retries: 0 } }).admin();
          await alone.connect();
          await alone.disconnect();
        }
        await admin.connect();
        return (await admin.describeCluster()).brokers.length === nodes.ids.length;
      };
      await until(allServe, `all brokers ${stage}`, 120_000);
      for (const topic of sent.length === 0 ? ['orders', stage] : [stage]) {
        await admin.createTopics({
          topics: [{ topic, numPartitions: 3, replicationFactor: 3 }],
          waitForLeaders: false,
        });
        const isThere = async (): Promise<boolean> =>
          (await admin.fetchTopicMetadata({ topics: [topic] })).topics.length > 0;
        await until(isThere, `the topic ${topic}`, 60_000);
      }
      await producer.connect();
      const values = Array.from({ length: 30 }, (_, index) => `${stage} ${index}`);
      await producer.send({ topic: 'orders', acks: -1, messages: values.map((value) => ({ value })) });
      sent.push(...values);
      const received: string[] = [];
      await consumer.connect();
      await consumer.subscribe({ topics: ['orders'], fromBeginning: true });
      await consumer.run({ eachMessage: async ({ message }) => void received.push(String(message.value)) });
      const hasAll = (): boolean => {
        if (received.length < sent.length) throw new Error(`${received.length} of ${sent.length} were received`);
        return true;
      };
      await until(hasAll, `the messages ${stage}`, 120_000);
      expect(received.sort()).toEqual([...sent].sort());
      await Promise.all([consumer.disconnect(), producer.disconnect(), admin.disconnect()]);
    };

    await nodes.formatByKafka((await quorate('storage', 'random-uuid')).trim());
    for (const id of nodes.ids) nodes.startByKafka(id);
    await works('on-kafka');
    // Stop one after the other, so that their logs end at different offsets. With SIGTERM, the last of Kafka's nodes would take minutes.
    for (const id of nodes.ids) await nodes.stop(id, 'SIGKILL');

    for (const id of nodes.ids) expect(await nodes.adopt(id)).toContain('3 topics');
    for (const id of nodes.ids) nodes.startByQuorate(id);
    await works('on-quorate');
    await nodes.stop(1, 'SIGKILL');
    nodes.startByQuorate(1);
    await works('after-a-kill');
    expect(await Promise.all(nodes.ids.map((id) => nodes.stop(id, 'SIGTERM')))).toEqual([0, 0, 0]);

    for (const id of nodes.ids) expect(await nodes.adopt(id, '--back')).toContain('5 topics');
    for (const id of nodes.ids) nodes.startByKafka(id);
    await works('back');
  }, 600_000);
});
