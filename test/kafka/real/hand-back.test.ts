/** The rolling hand-back of three combined nodes after a take-over, with the loops in the manual. */
import { describe, expect, test } from 'vitest';
import { javaHolderOf } from '../../../src/engine/storage/directory-lock.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { until } from '../../e2e/until.ts';
import { UNHARMED } from './applications.ts';
import { newProducer, send, withClient } from './kafka-client.ts';
import { killedAfter } from './killed-after.ts';
import { type ClusterShape, type MigratingCluster, STEP_MS } from './migrating-cluster.ts';
import { expectUnharmed, MIGRATION_TIMEOUT, startForMigration, startOnQuorate } from './migration-fixture.ts';
import { expectNumbers } from './numbered-load.ts';

const LONELY = 'one-replica';

const SHAPES: readonly ClusterShape[] = [
  { version: '4.4.0', quorum: 'dynamic', isSecured: true },
  { version: '3.9.2', quorum: 'static' },
];

async function writeLonelyTopic(cluster: MigratingCluster): Promise<void> {
  const topic = ['--topic', LONELY, '--replica-assignment', '2', '--config', 'min.insync.replicas=1'];
  await cluster.tool(
    'org.apache.kafka.tools.TopicCommand',
    '--bootstrap-server',
    cluster.brokers,
    '--create',
    ...topic,
  );
  await withClient(newProducer(cluster.brokers.split(',')), (producer) => send(producer, LONELY, ['1', '2', '3']));
}

function count(cluster: MigratingCluster, id: number, event: string): number {
  return cluster.log(id).split(`"event":"${event}"`).length - 1;
}

describe.skipIf(kafkaProblem() !== null)('a rolling hand-back', MIGRATION_TIMEOUT, () => {
  test.for(SHAPES)('follows a migration and a restart of $version ($quorum), while applications run', async (shape) => {
    const { cluster, applications, migration } = await startForMigration(shape);
    await writeLonelyTopic(cluster);
    for (const id of cluster.voterIds) await migration.migrateNode(id);
    await migration.untilMigrated();
    for (const id of cluster.voterIds) await migration.restartNode(id);
    await migration.untilMigrated();
    await applications.longestWaitMs();

    await migration.handBackRolling(1);
    console.info(await migration.untilHandBackSettled());
    for (const id of [2, 3]) expect(count(cluster, id, 'kafka-broker-started')).toBe(2);
    for (const id of [2, 3]) await migration.handBackRolling(id);
    expect(await migration.untilHandBackSettled()).toContain('The hand-back is done.');
    console.info(`the longest wait on the way back: ${await applications.longestWaitMs()} ms`);

    // The former stand-ins must be able to lead.
    await cluster.stop(1);
    await cluster.startKafka(1);
    expect([2, 3]).toContain(await applications.untilBalanced());
    await expectUnharmed(applications);
    await expectNumbers(cluster.brokers.split(','), LONELY, new Set([1, 2, 3]));
  });

  test('survives a kill at each step', async () => {
    const { cluster, applications, migration } = await startOnQuorate((id) =>
      id === 3 ? killedAfter('^rename .*__cluster_metadata-2$') : {},
    );
    await writeLonelyTopic(cluster);
    const handBackKilled = (id: number, operation: string): Promise<void> =>
      expect(migration.runHandBack(id, killedAfter(operation))).rejects.toMatchObject({ cause: { signal: 'SIGKILL' } });

    // The command is killed when its controller has joined, and node 3 in its conversion.
    await migration.untilMayHandBack(1);
    await cluster.stop(1);
    await handBackKilled(1, '^rename .*quorum-state$');
    const waiting = handBackKilled(1, '^rename .*__cluster_metadata-2$');
    await until(() => !cluster.isRunning(3), 'node 3 to be killed', STEP_MS);
    cluster.launchQuorate(3);
    // Then the command is killed in its own conversion.
    await waiting;
    await migration.runHandBack(1);
    await cluster.startKafka(1);
    await migration.untilHandBackSettled();

    // The only Kafka node is killed, so Quorate takes over again.
    await cluster.stop(1, 'SIGKILL');
    await until(() => [2, 3].every((id) => count(cluster, id, 'take-over-started') === 1), 'the take-over', STEP_MS);
    await migration.adoptAndStart(1);
    await migration.untilMigrated();
    await migration.handBackRolling(1);

    // A stand-in is killed in place of its stop, and its command before the last step.
    await migration.untilMayHandBack(2);
    await cluster.stop(2, 'SIGKILL');
    await until(() => javaHolderOf(cluster.logDir(2)) === null, 'its broker to end', STEP_MS);
    await handBackKilled(2, '^rename .*node-2/__cluster_metadata-0$');
    await migration.runHandBack(2);
    await cluster.startKafka(2);
    await migration.handBackRolling(3);
    expect(await migration.untilHandBackSettled()).toContain('The hand-back is done.');
    await expectUnharmed(applications);
    await expectNumbers(cluster.brokers.split(','), LONELY, new Set([1, 2, 3]));
  });

  test('ends on Quorate if Kafka starts too late, and can begin again', async () => {
    const { cluster, applications, migration } = await startOnQuorate();
    await migration.untilMayHandBack(1);
    await cluster.stop(1);
    await migration.runHandBack(1);
    await until(() => [2, 3].every((id) => count(cluster, id, 'controller-started') === 2), 'the take-over', STEP_MS);
    cluster.launchKafka(1);
    const isNamed = async (): Promise<boolean> =>
      (await migration.status(1)).includes("Kafka's controller still runs on node 1, and has no vote");
    await until(isNamed, 'the status to name the late node', STEP_MS);
    await migration.migrateNode(1);
    await migration.untilMigrated();
    await migration.handBackRolling(1);
    await migration.untilHandBackSettled();
    // The client that creates topics has given up on some during the two minutes.
    expect(await applications.verify()).toMatchObject({ ...UNHARMED, topics: { lost: 0 } });
    for (const id of [2, 3]) expect(count(cluster, id, 'kafka-broker-started')).toBe(1);
  });
});
