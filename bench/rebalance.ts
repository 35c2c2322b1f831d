/** Measures the operations on replicas in a large cluster. */
import { setTimeout as pause } from 'node:timers/promises';
import type { AdminClient } from '../src/client/admin-client.ts';
import type { Cluster } from '../test/e2e/cluster.ts';
import { createTopic, diagnose, heartbeat, registerPaperBrokers, residentBytes } from './fixture.ts';
import { ms, quantile } from './table.ts';

const BROKERS = 100;
const TOPICS = 100;
const PARTITIONS = 10_000;
const CHECKS = 7;
/** The snapshot and the hash that follow so many records are not part of the measurement. */
const SETTLE_MS = 5_000;
const MIB = 1024 * 1024;

export async function rebalance(
  cluster: Cluster,
  admin: AdminClient,
  note: (what: string, value: string, goal?: string) => void,
): Promise<void> {
  const brokers = await registerPaperBrokers(cluster, admin, BROKERS);
  for (let i = 0; i < TOPICS; i++) await createTopic(admin, `bulk-${i}`, PARTITIONS);
  await pause(SETTLE_MS);
  const resident = (): number[] => cluster.ids.map((id) => residentBytes(cluster.pid(id) ?? 0));
  const before = resident();
  await diagnose(cluster);
  const elapsed: number[] = [];
  for (const { id } of brokers.slice(0, CHECKS)) {
    await Promise.all(brokers.map((broker) => heartbeat(admin, broker, false)));
    const started = performance.now();
    await cluster.quorate('cluster', 'ok-to-stop', '--id', `${id}`, '--bootstrap-controller', cluster.bootstrap.join());
    elapsed.push(performance.now() - started);
  }
  const stalls = (await diagnose(cluster)).map(({ maxStallMs }) => maxStallMs);
  const grown = resident().map((bytes, index) => bytes - (before[index] ?? 0));
  const times = `${ms(quantile(elapsed, 0.5))}, ${ms(Math.max(...elapsed))}`;
  note(`cluster ok-to-stop with 1,000,000 partitions on 100 brokers: p50, longest of ${CHECKS}`, times, '≤ 1 s');
  note('longest event-loop stall of a controller meanwhile', ms(Math.max(...stalls)), '≤ 50 ms');
  note('largest growth of resident memory meanwhile', `${(Math.max(...grown) / MIB).toFixed(0)} MiB`, '≤ 200 MiB');
}
