/** A cluster is stopped node by node, so the last broker has no quorum to ask. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { until } from '../../e2e/until.ts';
import { MigratingCluster, STEP_MS } from './migrating-cluster.ts';
import { MIGRATION_TIMEOUT, VERSIONS } from './migration-fixture.ts';

describe.skipIf(kafkaProblem() !== null)('the stop of a whole cluster', MIGRATION_TIMEOUT, () => {
  test.each(VERSIONS)('leaves every broker of Kafka %s with its clean-shutdown mark', async (version) => {
    const cluster = await MigratingCluster.format({ version, quorum: 'static' });
    onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') for (const id of cluster.ids) console.error(cluster.logTail(id));
      await cluster.destroy();
    });
    const quorate = (...args: string[]): Promise<string> => cluster.quorate(...args, '-c', cluster.file(1));
    const count = (id: number, text: string): number => cluster.log(id).split(text).length - 1;
    const start = async (times: number): Promise<void> => {
      for (const id of cluster.ids) cluster.launchQuorate(id);
      const serves = (id: number): boolean => count(id, '"kafka-broker-ready"') >= times;
      await until(() => cluster.ids.every(serves), 'the brokers', STEP_MS);
    };
    const describeQuorum = async (): Promise<{ leaderId: number; leaderEpoch: number }> =>
      JSON.parse(await quorate('quorum', 'describe', '--status', '--json'));
    await start(1);
    await quorate('topics', 'create', '--topic', 'orders', '--partitions', '3', '--replication-factor', '3');

    // The last broker then knows only a leader that is gone.
    const { leaderId, leaderEpoch } = await describeQuorum();
    const [first = 0, last = 0] = cluster.ids.filter((id) => id !== leaderId);
    for (const id of [first, leaderId, last]) await cluster.stop(id);
    for (const id of cluster.ids) {
      expect(existsSync(join(cluster.logDir(id), '.kafka_cleanshutdown')), `node ${id}`).toBe(true);
      expect(count(id, 'The controller has asked us to exit controlled shutdown'), `node ${id}`).toBe(1);
    }
    expect(count(last, '"kafka-broker-stops-alone"')).toBe(1);

    await start(2);
    await quorate('cluster', 'health', '--wait');
    expect(cluster.ids.map((id) => count(id, '"kafka-broker-started"'))).toEqual([2, 2, 2]);
    // The epoch that was sent to the last broker has not reached the quorum.
    expect((await describeQuorum()).leaderEpoch).toBeLessThan(leaderEpoch + 100);
  });
});
