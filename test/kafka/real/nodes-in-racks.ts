/** Puts the nodes of a real cluster into racks. */
import { appendFileSync } from 'node:fs';
import { until } from '../../e2e/until.ts';
import { type MigratingCluster, STEP_MS } from './migrating-cluster.ts';

/** Starts these formatted nodes for the first time, each in its rack, and waits until their brokers are ready. */
export async function startInRacks(cluster: MigratingCluster, racks: Readonly<Record<number, string>>): Promise<void> {
  const ids = Object.keys(racks).map(Number);
  for (const id of ids) {
    appendFileSync(cluster.file(id), `broker.rack=${racks[id]}\n`);
    cluster.launchQuorate(id);
  }
  const isReady = (id: number): boolean =>
    !cluster.brokerIds.includes(id) || cluster.log(id).includes('"kafka-broker-ready"');
  await until(() => ids.every(isReady), 'the brokers', STEP_MS);
}
