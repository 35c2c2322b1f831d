/** A right that Kafka's controllers have in their snapshots stays revoked during a migration, and after it. */

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { QuorateError } from '../../../src/base/error.ts';
import { kafkaProblem } from '../../../src/jvm/kafka-release.ts';
import {
  aclsOfAliceAt,
  type Controllers,
  connectAs,
  DENIED,
  expectAdviceToRetry,
  expectRestartToGiveNothingBack,
  expectStreamsToEnd,
  OF_ALICE,
} from '../../e2e/revoked-rights.ts';
import { until } from '../../e2e/until.ts';
import { MigratingCluster, STEP_MS } from './migrating-cluster.ts';
import { destroyAfterTest, MIGRATION_TIMEOUT } from './migration-fixture.ts';
import { RollingMigration } from './rolling-migration.ts';

const LOGIN = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="root" password="root-secret"';
const LINES = [
  'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN',
  'sasl.mechanism.controller.protocol=PLAIN',
  `listener.name.controller.plain.sasl.jaas.config=${LOGIN} user_root="root-secret" user_alice="alice-secret";`,
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users=User:root',
  // Kafka takes snapshots of a quiet log this way. Quorate's smallest interval is larger, so it takes none here.
  'metadata.log.max.record.bytes.between.snapshots=500',
];

/** Three controllers of Kafka, each with a snapshot in which alice has her right. */
async function startKafka(): Promise<{
  readonly cluster: MigratingCluster;
  readonly controllers: Controllers;
  readonly changeAcl: (...action: readonly string[]) => Promise<unknown>;
}> {
  const cluster = await MigratingCluster.start({ quorum: 'static', separateBrokers: 0, lines: LINES });
  destroyAfterTest(cluster);
  const file = join(cluster.dir, 'root.properties');
  writeFileSync(file, `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.jaas.config=${LOGIN};\n`);
  const acl = ['--cluster', '--allow-principal', 'User:alice', '--operation', 'All'];
  const changeAcl = (...action: readonly string[]): Promise<unknown> =>
    cluster.tool(
      'org.apache.kafka.tools.AclCommand',
      ...cluster.atControllers(),
      '--command-config',
      file,
      ...action,
      ...acl,
    );
  await changeAcl('--add');
  const snapshotsOf = (id: number): readonly string[] =>
    readdirSync(join(cluster.logDir(id), '__cluster_metadata-0')).filter((name) => name.endsWith('.checkpoint'));
  for (const id of cluster.ids) {
    const before = snapshotsOf(id);
    await until(() => snapshotsOf(id).filter((name) => !before.includes(name)).length >= 2, 'new snapshots', STEP_MS);
  }
  const controllers: Controllers = {
    address: (id) => cluster.address(id, 'controller'),
    start: (id) => cluster.launchQuorate(id),
    stop: (id) => cluster.stop(id, 'SIGKILL'),
  };
  return { cluster, controllers, changeAcl };
}

describe.skipIf(kafkaProblem() !== null)('a right that was revoked', () => {
  test('stays revoked after all nodes were adopted at once', MIGRATION_TIMEOUT, async () => {
    const { cluster, controllers } = await startKafka();
    await Promise.all(cluster.ids.map(controllers.stop));
    await Promise.all(cluster.ids.map((id) => cluster.quorate('adopt', cluster.file(id))));
    for (const id of cluster.ids) controllers.start(id);
    await expectStreamsToEnd(controllers);
    await expectRestartToGiveNothingBack(controllers);
  });

  test('stays revoked at a stand-in that has missed it, and after the take-over', MIGRATION_TIMEOUT, async () => {
    const { cluster, controllers, changeAcl } = await startKafka();
    const migration = new RollingMigration(cluster);
    const standIn = controllers.address(1);
    await cluster.stop(1);
    await changeAcl('--remove', '--force');
    await Promise.all([2, 3].map(controllers.stop));
    await cluster.quorate('adopt', '--rolling', cluster.file(1));
    controllers.start(1);
    await expectAdviceToRetry(standIn);

    const alice = connectAs('alice', [standIn]);
    const codes = new Set<string>();
    const isDenied = async (): Promise<boolean> => {
      const read = alice.describeAcls(OF_ALICE, { consistency: 'local' });
      return codes
        .add(
          await read.then(
            () => 'NONE',
            ({ code }: QuorateError) => code,
          ),
        )
        .has(DENIED);
    };
    await Promise.all([until(isDenied, 'a denial', STEP_MS), cluster.startKafka(2), cluster.startKafka(3)]);
    expect(codes).not.toContain('NONE');
    expect(await aclsOfAliceAt(standIn)).toBe(0);

    await changeAcl('--add');
    for (const id of [2, 3]) await migration.migrateNode(id);
    await migration.untilTakenOver();
    await migration.untilSettled();
    await expectStreamsToEnd(controllers);
    await expectRestartToGiveNothingBack(controllers);
  });
});
