/** The examples of docs/zones.md, on three nodes in the racks a, b and c. */
import { appendFileSync, readFileSync, symlinkSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { untilPartitions } from '../e2e/until-partitions.ts';
import { LOAD_PARTITIONS, LoadProcess } from '../kafka/real/load/load-process.ts';
import { MigratingCluster, RARE_SNAPSHOTS } from '../kafka/real/migrating-cluster.ts';
import { destroyAfterTest } from '../kafka/real/migration-fixture.ts';
import { startInRacks } from '../kafka/real/nodes-in-racks.ts';
import { runExample } from './examples.ts';
import { shellIn } from './shell.ts';

const PAGE = 'docs/zones.md';

function lineOfPage(key: string): string {
  return must(new RegExp(`^ {4}(${key}=.*)`, 'm').exec(readFileSync(PAGE, 'utf8'))?.[1], `the page sets ${key}`);
}

/** The brokers from which a consumer with the page's rack reads the topic. */
async function readReplicasOf(cluster: MigratingCluster, topic: string): Promise<ReadonlySet<number>> {
  const file = join(cluster.dir, 'consumer.properties');
  appendFileSync(file, lineOfPage('client.rack'));
  const args = ['--bootstrap-server', cluster.brokers, '--topic', topic, '--consumer.config', file, '--print-metrics'];
  const more = ['--messages', '2000', '--timeout', '60000'];
  const metrics = await cluster.tool('org.apache.kafka.tools.ConsumerPerformance', ...args, ...more);
  return new Set([...metrics.matchAll(/preferred-read-replica:.*: (-?\d+)/g)].map((match) => Number(match[1])));
}

test('the page on zones moves the leaders to one, reads from another, and takes the first down', async () => {
  const lines = [RARE_SNAPSHOTS, lineOfPage('replica.selector.class')];
  const cluster = await MigratingCluster.format({ quorum: 'static', lines });
  destroyAfterTest(cluster);
  await startInRacks(cluster, { 1: 'a', 2: 'b', 3: 'c' });
  symlinkSync(cluster.file(2), join(cluster.dir, 'server.properties'));
  const shell = shellIn(cluster.dir, {
    ...cluster.environment,
    PATH: `${resolve('bin')}${delimiter}${process.env.PATH}`,
  });
  const untilLedBy = (id: number): Promise<void> =>
    untilPartitions(cluster.controllers.split(','), 'orders', ({ leader }) => leader === id, `broker ${id} to lead`);
  const load = await LoadProcess.java(cluster.brokers, [], 'orders');
  onTestFinished(() => load.stop());
  await load.execute('create', 'orders', LOAD_PARTITIONS);
  await load.execute('start');
  await load.execute('settle');

  expect(await runExample(PAGE, 'leader racks', shell)).toContain('copies nothing');
  await untilLedBy(1);
  expect.soft(await readReplicasOf(cluster, 'orders')).toEqual(new Set([2]));

  await runExample(PAGE, 'before the outage', shell);
  await untilLedBy(2);
  await cluster.stop(1);
  await load.execute('settle');
  cluster.launchQuorate(1);
  await runExample(PAGE, 'after the outage', shell);
  await untilLedBy(1);
  expect(await load.execute('verify')).toMatchObject({ lost: 0, failed: 0 });
});
