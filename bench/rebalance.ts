/** Measures the operations on replicas in a large cluster. */

import { setTimeout as pause } from 'node:timers/promises';
import type { AdminClient } from '../src/client/admin-client.ts';
import type { Cluster } from '../test/e2e/cluster.ts';
import { diagnose } from '../test/e2e/diagnostics.ts';
import { isAlive, Program } from '../test/e2e/program.ts';
import { createTopic, heartbeat, registerPaperBroker, registerPaperBrokers, residentBytes } from './fixture.ts';
import { mib, ms, quantile } from './table.ts';

const BROKERS = 100;
const TOPICS = 100;
const PARTITIONS = 10_000;
const CHECKS = 7;
/** The snapshot and the hash that follow so many records are not part of the measurement. */
const SETTLE_MS = 5_000;
const SAMPLE_MS = 20;

type Note = (what: string, value: string, goal?: string) => void;

export async function rebalance(cluster: Cluster, admin: AdminClient, note: Note): Promise<void> {
  const brokers = await registerPaperBrokers(cluster, admin, BROKERS);
  for (let i = 0; i < TOPICS; i++) await createTopic(admin, `bulk-${i}`, PARTITIONS);
  await pause(SETTLE_MS);
  const before = residentOf(cluster);
  await diagnose(cluster);
  const elapsed: number[] = [];
  for (const { id } of brokers.slice(0, CHECKS)) {
    await Promise.all(brokers.map((broker) => heartbeat(admin, broker, false)));
    const started = performance.now();
    await cluster.quorate('cluster', 'ok-to-stop', '--id', `${id}`, '--bootstrap-controller', cluster.bootstrap.join());
    elapsed.push(performance.now() - started);
  }
  const stalls = (await diagnose(cluster)).map(({ maxStallMs }) => maxStallMs);
  const grown = residentOf(cluster).map((bytes, index) => bytes - (before[index] ?? 0));
  const times = `${ms(quantile(elapsed, 0.5))}, ${ms(Math.max(...elapsed))}`;
  note(`cluster ok-to-stop with 1,000,000 partitions on 100 brokers: p50, longest of ${CHECKS}`, times, '≤ 1 s');
  note('longest event-loop stall of a controller meanwhile', ms(Math.max(...stalls)), '≤ 50 ms');
  note('largest growth of resident memory meanwhile', mib(Math.max(...grown)), '≤ 200 MiB');

  await registerPaperBroker(cluster, admin, Math.max(...brokers.map(({ id }) => id)) + 1, 0);
  await plan(cluster, 'partitions rebalance', note);
  await plan(cluster, `brokers decommission ${brokers[0]?.id}`, note);
}

/** The command plans, and the active controller describes the partitions and checks the moves. */
async function plan(cluster: Cluster, line: string, note: Note): Promise<void> {
  const before = residentOf(cluster);
  await diagnose(cluster);
  const started = performance.now();
  const command = Program.quorate([
    ...line.split(' '),
    '--dry-run',
    '--bootstrap-controller',
    cluster.bootstrap.join(),
  ]);
  let peakBytes = 0;
  while (isAlive(command.pid)) {
    // A process that has just ended has no figure.
    peakBytes = Math.max(peakBytes, residentBytes(command.pid) || 0);
    await pause(SAMPLE_MS);
  }
  const elapsedMs = performance.now() - started;
  if ((await command.ended).code !== 0) throw new Error(`${line} has failed: ${command.stderr}`);
  const stalls = (await diagnose(cluster)).map(({ maxStallMs }) => maxStallMs);
  const grown = residentOf(cluster).map((bytes, index) => bytes - (before[index] ?? 0));
  note(`${line} --dry-run, which ${/changes \d+ partitions/.exec(command.stdout)}`, ms(elapsedMs), '≤ 10 s');
  note('longest event-loop stall of a controller meanwhile', ms(Math.max(...stalls)), '≤ 50 ms');
  note('largest growth of resident memory meanwhile', mib(Math.max(...grown)), '≤ 200 MiB');
  note('resident memory of the command, with Node itself', mib(peakBytes));
}

function residentOf(cluster: Cluster): number[] {
  return cluster.ids.map((id) => residentBytes(cluster.pid(id) ?? 0));
}
