/** A real cluster with its applications, for one test of a migration. */
import { expect, onTestFinished } from 'vitest';
import { Applications, UNHARMED } from './applications.ts';
import { type ClusterShape, MigratingCluster } from './migrating-cluster.ts';
import { RollingMigration } from './rolling-migration.ts';

export const VERSIONS = ['4.4.0', '3.9.2'] as const;
export const MIGRATION_TIMEOUT = { timeout: 900_000 } as const;

export interface MigrationFixture {
  readonly cluster: MigratingCluster;
  readonly applications: Applications;
  readonly migration: RollingMigration;
}

export async function startForMigration(shape: ClusterShape): Promise<MigrationFixture> {
  const cluster = await MigratingCluster.start(shape);
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail')
      for (const id of cluster.ids) console.error(`node ${id}:\n${cluster.logTail(id)}`);
    await cluster.destroy();
  });
  const applications = await Applications.start(cluster.brokers);
  onTestFinished(() => applications.stop());
  return { cluster, applications, migration: new RollingMigration(cluster) };
}

/** Ends the load. No application may have lost anything, or seen an error. */
export async function expectUnharmed(applications: Applications): Promise<void> {
  const outcome = await applications.verify();
  console.info(JSON.stringify(outcome));
  expect(outcome, applications.errors).toMatchObject(UNHARMED);
  expect(outcome.messages.acknowledged).toBeGreaterThan(1_000);
  expect(outcome.transactions.committed).toBeGreaterThan(30);
  expect(outcome.topics.created).toBeGreaterThan(3);
}
