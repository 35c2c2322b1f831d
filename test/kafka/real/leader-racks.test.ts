/** The leaders of chosen topics are in their rack, whatever happens to real brokers. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { succeeded } from '../../../src/base/error.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { until } from '../../e2e/until.ts';
import { LOAD_PARTITIONS, LoadProcess } from './load/load-process.ts';
import { type ClusterShape, MigratingCluster, RARE_SNAPSHOTS, STEP_MS } from './migrating-cluster.ts';
import { destroyAfterTest, MIGRATION_TIMEOUT, VERSIONS } from './migration-fixture.ts';
import { startInRacks } from './nodes-in-racks.ts';
import { RollingMigration } from './rolling-migration.ts';

const PREFER_A = 'configs alter --broker-defaults --add-config quorate.leader.racks=[chosen*:a,chosen*:b]';
const CONTROLLERS = { 1: 'a', 2: 'b', 3: 'c' };

async function format(shape: Partial<ClusterShape>): Promise<MigratingCluster> {
  const cluster = await MigratingCluster.format({ lines: [RARE_SNAPSHOTS], ...shape, quorum: 'static' });
  destroyAfterTest(cluster);
  return cluster;
}

function quorate(cluster: MigratingCluster, line: string): Promise<string> {
  return cluster.quorate(...line.split(' '), '-c', cluster.file(2));
}

/** Waits until all replicas of the running brokers are in sync, and exactly these brokers lead so many partitions. */
async function untilLeads(cluster: MigratingCluster, name: string, expected: Record<number, number>): Promise<void> {
  const admin = AdminClient.connect({ bootstrap: cluster.controllers.split(',') });
  const isReached = async (): Promise<boolean> => {
    const { topics } = await admin.execute({ kind: 'DescribeTopics', topics: [{ name }] });
    const partitions = topics.map(succeeded).flatMap((topic) => topic.partitions);
    const leads = (id: number): number => partitions.filter(({ leader }) => leader === id).length;
    return (
      partitions.every(({ replicas, isr }) => replicas.every((id) => isr.includes(id) === cluster.isRunning(id))) &&
      cluster.brokerIds.every((id) => leads(id) === (expected[id] ?? 0))
    );
  };
  try {
    await until(isReached, `the leaders of ${name} to be ${JSON.stringify(expected)}`, STEP_MS);
  } finally {
    await admin.close();
  }
}

async function startLoad(cluster: MigratingCluster, topic: string): Promise<LoadProcess> {
  const load = await LoadProcess.java(cluster.brokers, [], topic);
  onTestFinished(() => load.stop());
  await load.execute('create', topic, LOAD_PARTITIONS);
  await load.execute('start', 200);
  await load.execute('settle');
  return load;
}

describe.skipIf(kafkaProblem() !== null)('the leaders of a topic that prefers a rack', MIGRATION_TIMEOUT, () => {
  test('are there after a rebalance, a new broker and a rolling restart', async () => {
    const cluster = await format({ separateBrokers: 4 });
    await startInRacks(cluster, { ...CONTROLLERS, 101: 'a', 102: 'b', 103: 'c' });
    const load = await startLoad(cluster, 'chosen');
    await untilLeads(cluster, 'chosen', { 101: 4, 102: 4, 103: 4 });

    await quorate(cluster, PREFER_A);
    expect(await quorate(cluster, 'partitions rebalance --dry-run --measure 0')).toContain('copies nothing');
    await quorate(cluster, 'partitions rebalance --yes --measure 1');
    await untilLeads(cluster, 'chosen', { 101: 12 });

    await startInRacks(cluster, { 104: 'a' });
    await quorate(cluster, 'partitions rebalance --yes --measure 1');
    await untilLeads(cluster, 'chosen', { 101: 6, 104: 6 });
    await quorate(cluster, 'topics create --topic chosen-later --partitions 4 --replication-factor 3');
    await quorate(cluster, 'topics alter --topic chosen-later --partitions 8 --yes');
    await untilLeads(cluster, 'chosen-later', { 101: 4, 104: 4 });

    await quorate(cluster, 'cluster restart --yes --by-rack');
    await untilLeads(cluster, 'chosen', { 101: 6, 104: 6 });
    await untilLeads(cluster, 'chosen-later', { 101: 4, 104: 4 });
    expect(await load.execute('verify')).toMatchObject({ lost: 0, failed: 0 });
  });

  test('go to the next rack when theirs is lost, and return, also those of a topic that is created meanwhile', async () => {
    const cluster = await format({ separateBrokers: 3 });
    await startInRacks(cluster, { ...CONTROLLERS, 101: 'a', 102: 'b', 103: 'c' });
    await quorate(cluster, PREFER_A);
    const loads = await Promise.all(['chosen', 'other'].map((topic) => startLoad(cluster, topic)));
    await untilLeads(cluster, 'chosen', { 101: 12 });
    await untilLeads(cluster, 'other', { 101: 4, 102: 4, 103: 4 });
    await Promise.all(loads.map((load) => load.execute('settle')));

    await Promise.all([1, 101].map((id) => cluster.stop(id, 'SIGKILL')));
    await untilLeads(cluster, 'chosen', { 102: 12 });
    const [chosen, other] = await Promise.all(loads.map((load) => load.execute('settle')));
    console.info(
      `longest wait of a write: ${chosen?.longestAckMs} ms with the config, ${other?.longestAckMs} ms without`,
    );
    await quorate(cluster, 'topics create --topic chosen-later --partitions 4 --replication-factor 3');
    await untilLeads(cluster, 'chosen-later', { 102: 4 });

    for (const id of [1, 101]) cluster.launchQuorate(id);
    await untilLeads(cluster, 'chosen', { 101: 12 });
    await untilLeads(cluster, 'chosen-later', { 101: 4 });
    for (const load of loads) expect(await load.execute('verify')).toMatchObject({ lost: 0, failed: 0 });
  });

  test.each(VERSIONS)('return there on the controllers of Kafka %s, after a hand-back', async (version) => {
    const cluster = await format({ version, lines: [RARE_SNAPSHOTS, 'leader.imbalance.check.interval.seconds=2'] });
    const migration = new RollingMigration(cluster);
    await startInRacks(cluster, CONTROLLERS);
    await quorate(cluster, PREFER_A);
    await quorate(cluster, 'topics create --topic chosen --partitions 6 --replication-factor 3');
    await untilLeads(cluster, 'chosen', { 1: 6 });

    for (const id of [3, 2, 1]) await migration.handBackRolling(id);
    expect(await migration.untilHandBackSettled()).toContain('The hand-back is done.');
    const isLedByRackA = async (): Promise<boolean> => {
      const args = ['--bootstrap-server', cluster.brokers, '--describe', '--topic', 'chosen'];
      const described = await cluster.tool('org.apache.kafka.tools.TopicCommand', ...args);
      return described.match(/Leader: 1\s+Replicas: 1,2,3\s/g)?.length === 6;
    };
    await until(isLedByRackA, 'broker 1 to lead', STEP_MS);
  });
});
