/** A cluster with a removed authority and one allowed address migrates, and is handed back. */
import { describe, expect, onTestFinished, test } from 'vitest';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { pause, until } from '../../../e2e/until.ts';
import { scratchForAllTests } from '../../../fixtures/scratch.ts';
import { PemStores, TRUST_STORE, visit } from '../../../server/runtime/stores/pem-stores.ts';
import { type MigratingCluster, STEP_MS } from '../migrating-cluster.ts';
import { expectUnharmed, MIGRATION_TIMEOUT, startForMigration } from '../migration-fixture.ts';

/** Linux has these addresses on its loopback interface. No node has them. */
const [LISTED_ADDRESS, OTHER_ADDRESS] = ['127.0.0.3', '127.0.0.2'];
const ALLOWED = ['max.connections.per.ip=0', `max.connections.per.ip.overrides=127.0.0.1:1000,${LISTED_ADDRESS}:10`];
const GAP_MS = 50;
const stores = new PemStores(scratchForAllTests());

function portOf(cluster: MigratingCluster, id: number): number {
  return Number(cluster.address(id, 'controller').split(':')[1]);
}

/** Kafka's controller has the trust store of its file until it has replayed the log, so this waits. */
async function expectRestricted(cluster: MigratingCluster, step: string): Promise<void> {
  for (const id of cluster.voterIds) {
    const port = portOf(cluster, id);
    const isRestricted = async (): Promise<boolean> =>
      (await visit(port, 'current', LISTED_ADDRESS)).verdict === 'accepted' &&
      (await visit(port, 'removed')).verdict !== 'accepted';
    await until(isRestricted, `node ${id} to accept only the current authority ${step}`, STEP_MS);
    expect(await visit(port, 'current', OTHER_ADDRESS), `node ${id} ${step}`).toEqual({ verdict: 'closed' });
  }
}

/** Tries all nodes without a break, also while they start. The result ends that, and returns who got in. */
function watchPorts(cluster: MigratingCluster): () => Promise<readonly string[]> {
  const admitted: string[] = [];
  let isWatching = true;
  const watches = cluster.voterIds.map(async (id) => {
    for (const port = portOf(cluster, id); isWatching; await pause(GAP_MS)) {
      const { verdict, isKafka } = await visit(port, 'removed');
      if (verdict === 'accepted' && !isKafka) admitted.push(`the removed authority at node ${id}`);
      if ((await visit(port, 'current', OTHER_ADDRESS)).verdict !== 'closed')
        admitted.push(`the address at node ${id}`);
    }
  });
  onTestFinished(() => {
    isWatching = false;
  });
  return async () => {
    isWatching = false;
    await Promise.all(watches);
    return admitted;
  };
}

describe.skipIf(kafkaProblem() !== null)('a cluster with restrictions', MIGRATION_TIMEOUT, () => {
  test('keeps out a removed authority and other addresses at each step of a migration and a hand-back', async () => {
    const lines = [...stores.nodeLines(), ...ALLOWED];
    const { cluster, applications, migration } = await startForMigration({ quorum: 'static', lines });
    const change = [
      '--alter',
      '--entity-type',
      'brokers',
      '--add-config',
      `${TRUST_STORE}=${stores.trustStore('current')}`,
    ];
    for (const id of cluster.voterIds) {
      expect(await visit(portOf(cluster, id), 'removed')).toMatchObject({ verdict: 'accepted' });
      const where = ['--bootstrap-server', cluster.brokers, '--entity-name', `${id}`];
      await cluster.tool('org.apache.kafka.tools.ConfigCommand', ...change, ...where);
    }
    await expectRestricted(cluster, 'on Kafka');
    const endWatch = watchPorts(cluster);

    for (const id of cluster.voterIds) {
      await migration.migrateNode(id);
      await expectRestricted(cluster, `after node ${id} has migrated`);
    }
    await migration.untilMigrated();
    await expectRestricted(cluster, 'after the take-over');
    await migration.restartNode(2);
    await migration.untilMigrated();
    await expectRestricted(cluster, 'after a restart');
    for (const id of cluster.voterIds) {
      await migration.handBackRolling(id);
      await expectRestricted(cluster, `after node ${id} was handed back`);
    }
    expect(await migration.untilHandBackSettled()).toContain('The hand-back is done.');

    expect(await endWatch()).toEqual([]);
    await expectUnharmed(applications);
  });
});
