/** Nodes that are broker and controller in one: on Kafka alone, moved to `quorate server`, and back. */

import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { CombinedNodes } from './combined-nodes.ts';
import { readInGroup } from './group-reader.ts';
import { createTopic, newAdmin, newProducer, send, withClient } from './kafka-client.ts';

const problem = kafkaProblem();
if (problem !== null) console.warn(`No test on real Kafka brokers: ${problem}`);

describe.skipIf(problem !== null)('three nodes with the server.properties of Kafka', () => {
  let nodes: CombinedNodes;
  beforeAll(async () => {
    // The consumer's library does not follow its group to another coordinator, so leaders must not move by themselves.
    nodes = await CombinedNodes.create(() => ['auto.leader.rebalance.enable=false']);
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
      const { brokers } = nodes;
      const metadataAt = (broker: string, topics: string[]) =>
        withClient(newAdmin([broker], { retries: 0 }), (admin) => admin.metadata({ topics }));
      // The cluster still lists a broker that was killed a moment ago, so ask each broker.
      for (const broker of brokers) {
        const listsAll = async (): Promise<boolean> => (await metadataAt(broker, [])).brokers.size === brokers.length;
        await until(listsAll, `all brokers ${stage}`, 120_000);
      }
      for (const topic of sent.length === 0 ? ['orders', stage] : [stage]) {
        await createTopic(brokers, topic, 3, 3);
        for (const broker of brokers)
          await until(async () => (await metadataAt(broker, [topic])).topics.has(topic), `the topic ${topic}`, 60_000);
      }
      const values = Array.from({ length: 30 }, (_, index) => `${stage} ${index}`);
      await withClient(newProducer(brokers), (producer) => send(producer, 'orders', values));
      sent.push(...values);
      const received = await readInGroup(brokers, `readers-${stage}`, 'orders', sent.length, 120_000);
      expect(received.sort()).toEqual([...sent].sort());
    };

    await nodes.formatByKafka((await quorate('storage', 'random-uuid')).trim());
    for (const id of nodes.ids) nodes.startByKafka(id);
    await works('on-kafka');
    // Stop one after the other, so that their logs end at different offsets. With SIGTERM, the last of Kafka's nodes
    // would take minutes.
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
