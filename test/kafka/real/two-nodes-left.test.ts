/**
 * Removes one of three running combined nodes before any group has read, and then restores the other two from a
 * scheduled backup, each as the manual says. The tests build on each other.
 */
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { ChangingCluster } from './changing-cluster.ts';
import { readInGroup } from './group-reader.ts';
import { writeMessages } from './messages.ts';
import { PacedWriter } from './paced-writer.ts';

const PARTITIONS = 6;
const VALUES = Array.from({ length: 10 * PARTITIONS }, (_, at) => `${at}`);
const NO_GROUPS = 'with 2 brokers, no consumer group can read';

describe.skipIf(kafkaProblem() !== null)('three combined nodes that become two', () => {
  const backupDir = scratchForAllTests();
  let cluster: ChangingCluster;

  beforeAll(async () => {
    cluster = await ChangingCluster.create([`quorate.backup.dir=${backupDir}`, 'quorate.backup.intervalMs=10000']);
    await cluster.format();
    await cluster.start();
    for (const [name, replicationFactor] of Object.entries({ busy: 2, scratch: 1 })) {
      await cluster.admin.createTopic({ name, partitions: PARTITIONS, replicationFactor });
      await writeMessages(cluster.brokers, name, VALUES, PARTITIONS);
    }
  }, 300_000);

  afterAll(() => cluster?.destroy());

  test('a running node is removed without a failed send, and with a warning that no group can read', async () => {
    const writer = await PacedWriter.start(cluster.brokers, 'busy', Array(PARTITIONS).fill(64 * 1024), 10);
    onTestFinished(() => writer.kill());
    await writer.untilPaced();
    const command = cluster.launch('cluster remove-node 3 --throttle 50MiB');
    await command.prints(/stop node 3 now/);
    await cluster.nodes.stop(3, 'SIGTERM');
    expect((await command.ended).code).toBe(0);
    cluster.forget(3);
    expect(await writer.finish()).toMatchObject({ failed: 0 });
    expect.soft(command.stderr).toContain(`note: ${NO_GROUPS}`);
    const { stdout } = await cluster.run('cluster health');
    expect(stdout).toContain('2 registered, 0 fenced');
    expect(stdout).toMatch(new RegExp(`${NO_GROUPS}.* set offsets.topic.replication.factor=2 `));
  });

  test('after a restore from the newest backup, and with the advised factor, a group reads every message', async () => {
    const backups = (): string[] =>
      readdirSync(backupDir)
        .filter((name) => name.endsWith('.backup'))
        .sort();
    const earlier = backups();
    await until(() => backups().some((name) => !earlier.includes(name)), 'the next backup');
    await Promise.all(cluster.ids.map((id) => cluster.nodes.stop(id, 'SIGKILL')));
    const newest = join(backupDir, backups().at(-1) ?? '');
    console.log(await quorate('snapshot', 'status', newest));
    for (const id of cluster.ids) {
      rmSync(join(cluster.logDir(id), '__cluster_metadata-1'), { recursive: true });
      console.log(await quorate('snapshot', 'restore', newest, '-c', cluster.nodes.file(id)));
      cluster.configure(id, 'offsets.topic.replication.factor', '2');
    }
    await cluster.start();
    const isInSync = async (): Promise<boolean> =>
      (await cluster.partitions()).every(({ leader, isr, replicas }) => leader >= 0 && isr.length === replicas.length);
    await until(isInSync, 'all replicas to be in sync');
    expect(new Set(await readInGroup(cluster.brokers, 'first', 'scratch', VALUES.length))).toEqual(new Set(VALUES));
    expect((await cluster.run('cluster health')).stdout).not.toContain(NO_GROUPS);
  });
});
