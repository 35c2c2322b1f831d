/** Changes the leader and the voters while all processes run. No connection breaks, so brokers must be notified. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';

describe.skipIf(kafkaProblem() !== null)('a real broker and changes of the quorum', () => {
  let cluster: KafkaProcesses;
  beforeAll(async () => {
    cluster = await KafkaProcesses.start(3);
    await cluster.startBroker(101);
  }, 180_000);
  afterAll(() => cluster?.destroy());

  test('a broker forwards client requests to the new leader after each leadership transfer', async () => {
    const tool = 'org.apache.kafka.tools.TopicCommand';
    const create = (topic: string): Promise<string> =>
      cluster.tool(tool, ['--bootstrap-server', cluster.bootstrap, '--create', '--topic', topic, '--partitions', '1']);
    await create('before');
    for (const topic of ['after-one', 'after-two']) {
      const before = await cluster.activeController();
      await quorate('quorum', 'transfer-leader', '--bootstrap-server', cluster.controllers);
      await until(async () => (await cluster.activeController()) !== before, 'another controller to lead', 30_000);
      expect(await create(topic)).toContain(`Created topic ${topic}`);
    }
  }, 180_000);

  test("Kafka's tool removes and adds a voter, both directly and through a broker", async () => {
    const tool = 'org.apache.kafka.tools.MetadataQuorumCommand';
    const file = join(cluster.dir, 'controller-3.properties');
    const { 1: directory = '' } = /^directory.id=(.*)$/m.exec(
      readFileSync(join(cluster.dir, 'controller-3', 'meta.properties'), 'utf8'),
    ) ?? [''];
    const voters = async (): Promise<number> =>
      (await quorate('quorum', 'describe', '--replication', '--bootstrap-server', cluster.controllers)).match(
        /Leader|Follower/g,
      )?.length ?? 0;
    for (const where of [
      ['--bootstrap-controller', cluster.controllers],
      ['--bootstrap-server', cluster.bootstrap],
    ]) {
      const remove = ['remove-controller', '--controller-id', '3', '--controller-directory-id'];
      expect(await cluster.tool(tool, [...where, ...remove, directory])).toContain('KRaft controller 3');
      expect(await voters()).toBe(2);
      await expect(cluster.tool(tool, [...where, ...remove, directory])).rejects.toThrow(/VoterNotFoundException/);
      // The new controller follows without a vote, and catches up quickly.
      const add = [...where, '--command-config', file, 'add-controller'];
      await until(async () => (await cluster.tool(tool, add)).includes('Added controller 3'), 'its vote', 60_000);
      expect(await voters()).toBe(3);
    }
  }, 240_000);
});
