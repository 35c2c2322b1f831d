/** A real cluster with its applications, for one test of a move. */
import { expect, onTestFinished } from 'vitest';
import { Applications, UNHARMED } from './applications.ts';
import { type ClusterShape, MovingCluster } from './moving-cluster.ts';
import { RollingMove } from './rolling-move.ts';

export const VERSIONS = ['4.4.0', '3.9.2'] as const;
export const MOVE_TIMEOUT = { timeout: 900_000 } as const;

export interface MoveFixture {
  readonly cluster: MovingCluster;
  readonly applications: Applications;
  readonly move: RollingMove;
}

export async function startForMove(shape: ClusterShape): Promise<MoveFixture> {
  const cluster = await MovingCluster.start(shape);
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail')
      for (const id of cluster.ids) console.error(`node ${id}:\n${cluster.logTail(id)}`);
    await cluster.destroy();
  });
  const applications = await Applications.start(cluster.brokers);
  onTestFinished(() => applications.stop());
  return { cluster, applications, move: new RollingMove(cluster) };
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
