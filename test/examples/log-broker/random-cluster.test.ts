/** Random runs of a cluster, checked after every step. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { InvariantChecks } from './invariants.ts';
import { BROKERS, heal, perform, randomCluster, step } from './random-cluster.ts';

const RUNS = Number(process.env.RUNS ?? 40);

test('the invariants of replication hold after every random step, and the cluster recovers', async () => {
  const reached = { leaderEpochs: 0, cuts: 0, acknowledged: 0, refused: 0, smallIsrs: 0, restarts: 0 };
  await fc.assert(
    fc.property(
      fc.array(step, { minLength: 1, maxLength: 120, size: 'max' }),
      fc.constantFrom(1, 2),
      (steps, minInsyncReplicas) => {
        const cluster = randomCluster(minInsyncReplicas);
        const invariants = new InvariantChecks(cluster);
        steps.forEach((action, number) => {
          perform(cluster, action, number);
          invariants.check();
          if (cluster.controlPlane.partition(0).isr.length < BROKERS.length) reached.smallIsrs++;
        });
        heal(cluster);
        invariants.check();
        invariants.checkHealed();
        reached.leaderEpochs += cluster.controlPlane.partition(0).leaderEpoch;
        reached.cuts += cluster.network.cuts;
        reached.restarts += BROKERS.reduce((sum, id) => sum + cluster.machine(id).starts - 1, 0);
        const responses = cluster.orders
          .filter(({ acks }) => acks === -1)
          .flatMap(({ responses: [response] }) => response ?? []);
        reached.acknowledged += responses.filter((response) => !('code' in response)).length;
        reached.refused += responses.filter((response) => 'code' in response).length;
      },
    ),
    { numRuns: RUNS },
  );
  // Runs in which nothing happens prove nothing.
  for (const [what, count] of Object.entries(reached)) expect(count, what).toBeGreaterThan(RUNS / 4);
});
