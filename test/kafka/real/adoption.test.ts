/**
 * Nodes with existing data are adopted, handed back and adopted again, while Kafka is started by mistake in between.
 */

import { afterEach, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { CombinedNodes } from './combined-nodes.ts';
import { newAdmin, newProducer, send, withClient } from './kafka-client.ts';
import { expectNumbers } from './numbered-load.ts';

const CLUSTER = 'vPeOCWypqUOSepEvx0cbog';
const TIMEOUT_MS = 240_000;
const GUARDED = 'No FeatureLevelRecord for metadata.version';

describe.skipIf(kafkaProblem() !== null)('migrations between Kafka and Quorate', () => {
  let nodes: CombinedNodes;
  /** The acknowledged messages of each topic. */
  const acknowledged = new Map<string, Set<number>>();

  afterEach(async ({ task }) => {
    for (const id of task.result?.state === 'fail' ? nodes.ids : [])
      console.error(`--- node ${id}\n${nodes.log(id).split('\n').slice(-25).join('\n')}`);
    acknowledged.clear();
    await nodes.destroy();
  });

  const onAll = <T>(action: (id: number) => T | Promise<T>): Promise<T[]> => Promise.all(nodes.ids.map(action));
  const killAll = (): Promise<unknown> => onAll((id) => nodes.stop(id, 'SIGKILL'));

  /** Creates a topic on all three brokers, and writes to it until 30 messages are acknowledged. */
  async function write(topic: string): Promise<void> {
    const numbers = Array.from({ length: 30 }, (_, index) => index);
    const isReplicated = (): Promise<boolean> =>
      withClient(newAdmin(nodes.brokers, { retries: 0 }), async (admin) => {
        if (!(await admin.listTopics()).includes(topic)) await admin.createTopics({ topics: [topic], replicas: 3 });
        const { topics } = await admin.metadata({ topics: [topic] });
        return topics.get(topic)?.partitions[0]?.isr.length === 3;
      });
    const attempt = async (): Promise<boolean> => {
      if (!(await isReplicated())) return false;
      await withClient(newProducer(nodes.brokers, { retries: 0 }), (producer) =>
        send(producer, topic, numbers.map(String)),
      );
      return true;
    };
    await until(attempt, `a write to ${topic}`, TIMEOUT_MS);
    acknowledged.set(topic, new Set(numbers));
  }

  async function expectAllMessages(): Promise<void> {
    for (const [topic, numbers] of acknowledged) await expectNumbers(nodes.brokers, topic, numbers);
  }

  const kafkaElections = (id: number): number =>
    nodes.log(id).match(/Becoming the active controller at epoch/g)?.length ?? 0;

  test('keeps every acknowledged message although Kafka is started by mistake at each stage', async () => {
    nodes = await CombinedNodes.create((id) => [`metadata.log.max.record.bytes.between.snapshots=${700 * id}`]);
    await nodes.formatByKafka(CLUSTER);
    let before = nodes.ids.map(() => 0);
    await onAll((id) => nodes.startByKafka(id));
    await write('on-kafka');
    for (const topic of ['second-leader', 'third-leader']) {
      const leader = nodes.ids.find((id, index) => kafkaElections(id) > (before[index] ?? 0));
      if (leader === undefined) throw new Error('no controller has logged its election');
      before = nodes.ids.map(kafkaElections);
      await nodes.stop(leader, 'SIGKILL');
      const isElected = (): boolean => nodes.ids.some((id, index) => kafkaElections(id) > (before[index] ?? 0));
      await until(isElected, 'another leader', TIMEOUT_MS);
      nodes.startByKafka(leader);
      await write(topic);
    }
    await killAll();

    await onAll((id) => nodes.adopt(id));
    expect(await nodes.failToStartByKafka(1, CLUSTER)).toContain(GUARDED);
    await onAll((id) => nodes.startByQuorate(id));
    await write('on-quorate');
    await onAll((id) => nodes.stop(id, 'SIGTERM'));
    expect(await nodes.failToStartByKafka(2, CLUSTER)).toContain(GUARDED);

    await nodes.adopt(1, '--back');
    nodes.startByKafka(1);
    expect(await nodes.failToStartByKafka(3, CLUSTER)).toContain(GUARDED);
    for (const id of [2, 3]) await nodes.adopt(id, '--back');
    for (const id of [2, 3]) nodes.startByKafka(id);
    await write('back-on-kafka');
    await killAll();

    await onAll((id) => nodes.adopt(id));
    expect(await nodes.failToStartByKafka(3, CLUSTER)).toContain(GUARDED);
    await onAll((id) => nodes.startByQuorate(id));
    await write('on-quorate-again');
    await expectAllMessages();
    for (const id of nodes.ids) expect(nodes.log(id)).not.toContain('does not follow the log');
  }, 1_200_000);

  test('hands back a cluster that began on Quorate and has separate metadata directories', async () => {
    nodes = await CombinedNodes.create((_id, dir) => [`metadata.log.dir=${dir}/metadata`]);
    const voters = await Promise.all(
      nodes.ids.map(async (id) => `${id}@${nodes.controller(id)}:${(await quorate('storage', 'random-uuid')).trim()}`),
    );
    await onAll((id) => quorate('storage', 'format', '-t', CLUSTER, '-c', nodes.file(id), '-I', voters.join(',')));
    await onAll((id) => nodes.startByQuorate(id));
    await write('on-quorate');
    await onAll((id) => nodes.stop(id, 'SIGTERM'));
    await onAll((id) => nodes.adopt(id, '--back'));
    await onAll((id) => nodes.startByKafka(id));
    await write('on-kafka');
    await expectAllMessages();
  }, 600_000);
});
