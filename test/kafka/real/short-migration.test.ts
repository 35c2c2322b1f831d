/** One rolling migration of the most common cluster and its hand-back, with the loops in the manual. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { FOLDER_BESIDE_BROKER } from '../../../src/config/kafka/kafka-directories.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import { KAFKA_FOLDER } from '../../../src/migration/adoption/node-layout.ts';
import { logBatches } from '../../../src/migration/follower/kafka-log.ts';
import { until } from '../../e2e/until.ts';
import { newProducer, send, withClient } from './kafka-client.ts';
import { type MigratingCluster, STEP_MS } from './migrating-cluster.ts';
import { expectUnharmed, MIGRATION_TIMEOUT, startForMigration } from './migration-fixture.ts';

const LONELY = 'one-replica';

/** Moves a new topic with one replica from broker 3 to broker 1. Kafka then keeps broker 3 in its ELR. */
async function reassignOnlyReplica(cluster: MigratingCluster): Promise<void> {
  const at = ['--bootstrap-server', cluster.brokers];
  const topic = ['--topic', LONELY, '--replica-assignment', '3', '--config', 'min.insync.replicas=2'];
  await cluster.tool('org.apache.kafka.tools.TopicCommand', ...at, '--create', ...topic);
  const plan = join(cluster.dir, 'plan.json');
  writeFileSync(plan, JSON.stringify({ version: 1, partitions: [{ topic: LONELY, partition: 0, replicas: [1] }] }));
  const execute = ['--execute', '--reassignment-json-file', plan];
  await cluster.tool('org.apache.kafka.tools.reassign.ReassignPartitionsCommand', ...at, ...execute);
}

/** Whether the stand-in has a record that leaves broker 1 as the only replica, with broker 3 in the ELR. */
function hasRecordWithStrayElr(cluster: MigratingCluster, id: number): boolean {
  const batches = [...logBatches(new NodeDisk(join(cluster.logDir(id), FOLDER_BESIDE_BROKER, KAFKA_FOLDER)))];
  return batches
    .flatMap((batch) => (batch.control ? [] : batch.records))
    .filter((record) => record.name === 'PartitionChangeRecord')
    .some(({ fields }) => fields.replicas?.join() === '1' && fields.eligibleLeaderReplicas?.join() === '3');
}

describe.skipIf(kafkaProblem() !== null)('a short rolling migration', MIGRATION_TIMEOUT, () => {
  test('three combined nodes of a dynamic quorum migrate during a reassignment and go back, while applications run', async () => {
    const { cluster, applications, migration } = await startForMigration({ quorum: 'dynamic' });
    for (const id of [1, 2]) await migration.migrateNode(id);
    await migration.untilMayStop(3);
    await reassignOnlyReplica(cluster);
    const isReassigned = (): boolean => [1, 2].every((id) => hasRecordWithStrayElr(cluster, id));
    await until(isReassigned, 'both stand-ins to get the end of the reassignment', STEP_MS);
    await migration.migrateNode(3);
    await migration.untilMigrated();
    await withClient(newProducer(cluster.brokers.split(',')), (producer) =>
      send(producer, LONELY, ['after the migration']),
    );
    await migration.handBackRolling(1);
    await migration.untilMayHandBack(2);
    // Kafka's tools reach a stand-in only if it has registered with Kafka's leader.
    const ofStandIn = ['--describe', '--all', '--entity-type', 'brokers', '--entity-name', '3'];
    const atKafka = ['--bootstrap-controller', cluster.address(1, 'controller')];
    expect(await cluster.tool('org.apache.kafka.tools.ConfigCommand', ...atKafka, ...ofStandIn)).toContain('node.id=3');
    for (const id of [2, 3]) await migration.handBackRolling(id);
    await migration.untilHandBackSettled();
    await expectUnharmed(applications);
    for (const id of cluster.voterIds) expect(cluster.log(id).match(/"kafka-broker-started"/g)).toHaveLength(1);
  });
});
