import { expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import type { PartitionExplanation } from '../../../src/schema/commands/commands.ts';
import { quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { KafkaProcesses } from './kafka-processes.ts';
import { readMessages, writeMessages } from './messages.ts';

const WAIT_MS = 180_000;
/** In the order of the assignment, so the replica with the fewest messages is the preferred one. */
const BROKERS = [101, 102, 103];
const MESSAGES = 100;
const OPTIONS = { properties: ['offsets.topic.replication.factor=1'] };

test.skipIf(kafkaProblem() !== null)(
  'an unclean election chooses the replica with the most messages',
  async () => {
    const cluster = await KafkaProcesses.start(1);
    const run = (...args: string[]): Promise<string> => quorate(...args, '--bootstrap-server', cluster.controllers);
    const logEnds = async (): Promise<string> => {
      const { replicas }: PartitionExplanation = JSON.parse(await run('partitions', 'explain', 't-0', '--json'));
      return replicas.map(({ logEnd }) => logEnd?.offset ?? 'unknown').join();
    };
    try {
      // One after the other, so that `bootstrap` lists them in this order.
      for (const id of BROKERS) await cluster.startBroker(id, OPTIONS);
      await run('topics', 'create', '--topic', 't', '--replica-assignment', BROKERS.join(':'));
      for (const id of BROKERS) {
        const values = Array.from({ length: MESSAGES }, (_, index) => `${id}-${index}`);
        await writeMessages(cluster.bootstrap.split(',').slice(BROKERS.indexOf(id)), 't', values);
        await cluster.kill(`broker-${id}`);
      }

      await Promise.all([101, 102].map((id) => cluster.startBroker(id)));
      await until(async () => (await logEnds()) === '100,200,unknown', 'the log ends of both replicas', WAIT_MS);
      await run('partitions', 'elect', '--type', 'unclean', '--topic', 't', '--partition', '0', '--yes');

      const running = cluster.bootstrap.split(',').slice(0, 2);
      const count = async (): Promise<number> => (await readMessages(running, ['t'])).size;
      await expect.poll(count, { timeout: WAIT_MS }).toBe(2 * MESSAGES);
    } finally {
      await cluster.destroy();
    }
  },
  600_000,
);
