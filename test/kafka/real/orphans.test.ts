/** Real brokers stop in order when `quorate server` dies. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { KAFKA_VERSION, kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { until } from '../../e2e/until.ts';
import { MigratingCluster, STEP_MS } from './migrating-cluster.ts';

test.skipIf(kafkaProblem() !== null)('no broker recovers its logs after the death of its node', async () => {
  const cluster = await MigratingCluster.format({ version: KAFKA_VERSION, quorum: 'static' });
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') for (const id of cluster.ids) console.error(cluster.logTail(id));
    await cluster.destroy();
  });
  const quorate = (...args: string[]): Promise<string> => cluster.quorate(...args, '-c', cluster.file(1));
  const start = async (): Promise<readonly string[]> => {
    for (const id of cluster.ids) cluster.launchQuorate(id);
    const lengths = cluster.ids.map((id) => cluster.log(id).length);
    const newLogs = (): string[] => cluster.ids.map((id, index) => cluster.log(id).slice(lengths[index]));
    await until(() => newLogs().every((log) => log.includes('"kafka-broker-ready"')), 'the brokers', STEP_MS);
    return newLogs();
  };
  await start();
  await quorate('topics', 'create', '--topic', 'orders', '--partitions', '3', '--replication-factor', '3');
  const hasLog = (id: number): boolean => existsSync(join(cluster.logDir(id), 'orders-0'));
  await until(() => cluster.ids.every(hasLog), 'the logs', STEP_MS);

  // This broker finds the next leader only through the relay.
  const { leaderId } = JSON.parse(await quorate('quorum', 'describe', '--status', '--json'));
  await cluster.orphanBroker(leaderId);
  await until(() => existsSync(join(cluster.logDir(leaderId), '.kafka_cleanshutdown')), 'a clean shutdown', STEP_MS);

  // These two have no quorum until the controllers start again.
  await Promise.all(cluster.ids.filter((id) => id !== leaderId).map((id) => cluster.orphanBroker(id)));
  const logs = await start();
  expect(logs.join()).toContain('"kafka-broker-orphaned"');
  expect(logs.map((log) => log.includes('Skipping recovery'))).toEqual([true, true, true]);
});
