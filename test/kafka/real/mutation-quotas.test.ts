/** Quotas for creating and deleting partitions, set and exceeded with Kafka's own tools at a real broker. */
import { Connection, createAPI } from '@platformatic/kafka';
import { createTopicsV7 } from '@platformatic/kafka/apis';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { withClient } from './kafka-client.ts';
import { KafkaProcesses } from './kafka-processes.ts';

const TOPICS = 'org.apache.kafka.tools.TopicCommand';
const CONFIGS = 'org.apache.kafka.tools.ConfigCommand';

/**
 * CreateTopics in version 5, the last whose clients do not know THROTTLING_QUOTA_EXCEEDED. The library has only
 * version 7, whose request has the same fields. The response is not read.
 */
const createTopicsV5 = createAPI(19, 5, createTopicsV7.createRequest, () => null);

async function createAsOldClient(broker: string, name: string): Promise<void> {
  const [host = '', port] = broker.split(':');
  await withClient(new Connection('old'), async (connection) => {
    await connection.connect(host, Number(port));
    const topic = { name, numPartitions: 1, replicationFactor: -1, assignments: [], configs: [] };
    await createTopicsV5.async(connection, [topic], 25_000, false);
  });
}

describe.skipIf(kafkaProblem() !== null)('mutation quotas with a real broker', () => {
  let cluster: KafkaProcesses;
  beforeAll(async () => {
    cluster = await KafkaProcesses.start(1);
    await cluster.startBroker(101);
  }, 180_000);
  afterAll(() => cluster?.destroy());

  const tool = (mainClass: string, ...args: string[]): Promise<string> =>
    cluster.tool(mainClass, ['--bootstrap-server', cluster.bootstrap, ...args]);

  test('over its quota, a new client is rejected and an old client is throttled, and the log names them', async () => {
    // Without authentication, the clients of a broker are ANONYMOUS. With this quota, each partition costs them 100
    // seconds.
    const quota = [
      '--entity-type',
      'users',
      '--entity-name',
      'ANONYMOUS',
      '--add-config',
      'controller_mutation_rate=0.01',
    ];
    await tool(CONFIGS, '--alter', ...quota);
    await tool(TOPICS, '--create', '--topic', 'large', '--partitions', '30');
    const refused =
      /ThrottlingQuotaExceededException: the user 'ANONYMOUS' has exceeded its quota of 0.01 created or deleted partitions/;
    await expect(tool(TOPICS, '--create', '--topic', 'next', '--partitions', '1')).rejects.toThrow(refused);
    await expect(tool(TOPICS, '--delete', '--topic', 'large')).rejects.toThrow(/ThrottlingQuotaExceeded/);
    expect(await cluster.hasTopic('next')).toBe(false);

    await createAsOldClient(cluster.bootstrap, 'of-an-old-client');
    expect(await cluster.hasTopic('of-an-old-client')).toBe(true);
    expect(cluster.events('client-held-back')[0]).toMatch(
      /"command":"CreateTopics","user":"ANONYMOUS","clientId":"admin/,
    );

    await tool(CONFIGS, '--alter', ...quota.slice(0, 4), '--delete-config', 'controller_mutation_rate');
    await tool(TOPICS, '--create', '--topic', 'next', '--partitions', '1');
  }, 180_000);
});
