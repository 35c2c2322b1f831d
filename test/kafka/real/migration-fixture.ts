/** A real cluster with its applications, for one test of a migration. */
import { expect, onTestFinished } from 'vitest';
import { until } from '../../e2e/until.ts';
import { Applications, UNHARMED } from './applications.ts';
import { type ClusterShape, MigratingCluster, STEP_MS } from './migrating-cluster.ts';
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
  destroyAfterTest(cluster);
  return withApplications(cluster);
}

/** Three combined nodes that have never run Kafka's controller. `variablesOf`: for the first start of a node. */
export async function startOnQuorate(
  variablesOf: (id: number) => NodeJS.ProcessEnv = () => ({}),
  shape: Partial<ClusterShape> = {},
): Promise<MigrationFixture> {
  const cluster = await MigratingCluster.format({ ...shape, quorum: 'static' });
  destroyAfterTest(cluster);
  for (const id of cluster.ids) cluster.launchQuorate(id, variablesOf(id));
  await until(
    () => cluster.ids.every((id) => cluster.log(id).includes('"kafka-broker-ready"')),
    'the brokers',
    STEP_MS,
  );
  return withApplications(cluster);
}

/** The files of thousands of segments can take minutes to remove. */
const DESTROY_MS = 600_000;

export function destroyAfterTest(cluster: MigratingCluster): void {
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail')
      for (const id of cluster.ids) console.error(`node ${id}:\n${cluster.logTail(id)}`);
    await cluster.destroy();
  }, DESTROY_MS);
}

async function withApplications(cluster: MigratingCluster): Promise<MigrationFixture> {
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
