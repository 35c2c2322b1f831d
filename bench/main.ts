/**
 * `npm run bench [-- name …]`: starts real clusters of three controllers on this machine and prints a table. This
 * process sends the commands over one pipelined stream. The brokers have no processes.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { QuorateError } from '../src/base/error.ts';
import type { AdminClient } from '../src/client/admin-client.ts';
import type { Cluster } from '../test/e2e/cluster.ts';
import { diagnose } from '../test/e2e/diagnostics.ts';
import { access } from './access.ts';
import { attached } from './attached.ts';
import { connections } from './connections.ts';
import { deletions } from './deletions.ts';
import { BENCH_YAML, createTopic, firstResponse, inFlight, registerPaperBrokers, startCluster } from './fixture.ts';
import { connectionRate } from './flood/connection-rate.ts';
import { flood } from './flood/flood.ts';
import { idle } from './idle.ts';
import { kafka } from './kafka.ts';
import { metrics } from './metrics.ts';
import { largeMigration, migration } from './migration/migration.ts';
import { nodeCost } from './node-cost.ts';
import { plugins } from './plugins.ts';
import { probes } from './probes.ts';
import { readOptions, type SizeOptions } from './sizes/options.ts';
import { sizes } from './sizes/sizes.ts';
import { SNAPSHOT_YAML, snapshots } from './snapshots.ts';
import { type Figure, ms, printTable, quantile, spread } from './table.ts';

const args = process.argv.slice(2);
const firstOption = args.findIndex((arg) => arg.startsWith('-'));
const chosen = firstOption < 0 ? args : args.slice(0, firstOption);
const figures: Figure[] = [];
const note = (what: string, value: string, goal = ''): void => {
  figures.push({ what, value, goal });
  console.error(`${what}: ${value}`);
};

const BENCHMARKS: Readonly<Record<string, () => Promise<void>>> = {
  access: () => access(note),
  attached: () => attached(note),
  startup,
  commands,
  'connection-rate': () => connectionRate(note),
  connections: () => connections(note),
  deletions: () => deletions(note),
  failover,
  flood: () => flood(note),
  idle: () => idle(note),
  kafka: () => kafka(note),
  'large-migration': () => largeMigration(note),
  metrics: () => withCluster((cluster, admin) => metrics(cluster, admin, note)),
  migration: () => migration(note),
  node: () => nodeCost(note),
  plugins: () => plugins(note),
  probes: () => probes(note),
  sizes: () => sizes(sizeOptions()),
  snapshots: () => withCluster((cluster, admin) => snapshots(cluster, admin, note), SNAPSHOT_YAML),
};
/** These take from several minutes to more than an hour. They run only when they are named. */
const ON_REQUEST = ['connection-rate', 'deletions', 'flood', 'large-migration', 'migration', 'sizes'];

async function startup(): Promise<void> {
  const elapsed: number[] = [];
  const again: number[] = [];
  for (let run = 0; run < 5; run++) {
    await withCluster(async (cluster, admin, startedMs) => {
      elapsed.push(performance.now() - startedMs);
      await Promise.all(cluster.ids.map((id) => cluster.kill(id)));
      const restarted = performance.now();
      cluster.startAll();
      await firstResponse(admin);
      again.push(performance.now() - restarted);
    });
  }
  note('start: processes started → first answer, new cluster', spread(elapsed));
  note('start: processes started → first answer, after kill -9 of all', spread(again));
}

async function commands(): Promise<void> {
  await withCluster(async (cluster, admin) => {
    await registerPaperBrokers(cluster, admin, 6);
    await inFlight(2000, 16, (i) => createTopic(admin, `warm-${i}`, 10));
    await diagnose(cluster);
    const latencies: number[] = [];
    for (let i = 0; i < 3000; i++) {
      const started = performance.now();
      await createTopic(admin, `one-${i}`, 10);
      latencies.push(performance.now() - started);
    }
    note('create topic of 10 partitions, 1 client: p50', ms(quantile(latencies, 0.5)), '≤ 1 ms');
    note('create topic of 10 partitions, 1 client: p99', ms(quantile(latencies, 0.99)));
    const rates: number[] = [];
    for (let run = 0; run < 5; run++) {
      const started = performance.now();
      await inFlight(10_000, 64, (i) => createTopic(admin, `many-${run}-${i}`, 10));
      rates.push(10_000_000 / (performance.now() - started));
    }
    note(
      'create topic of 10 partitions, 64 in flight: median of 5',
      `${Math.round(quantile(rates, 0.5)).toLocaleString('en')}/s`,
      '≥ 8,000/s',
    );
    await noteStalls(cluster, 'commands');
  });
}

async function failover(): Promise<void> {
  await withCluster(async (cluster, admin) => {
    await registerPaperBrokers(cluster, admin, 3);
    const gaps: number[] = [];
    for (let kill = 0; kill < 10; kill++) {
      let killedAt = Number.POSITIVE_INFINITY;
      let resumedAt = Number.POSITIVE_INFINITY;
      let created = 0;
      let stop = false;
      const writer = async (): Promise<void> => {
        while (!stop) {
          try {
            const beganAt = performance.now();
            await createTopic(admin, `f-${kill}-${created++}`, 3);
            // Replies of the old leader to earlier writes may still arrive for a moment.
            if (beganAt > killedAt) resumedAt = Math.min(resumedAt, performance.now());
          } catch (error) {
            if (!(error instanceof QuorateError)) throw error;
          }
        }
      };
      const load = Promise.all(Array.from({ length: 8 }, writer));
      await sleep(300);
      const active = await cluster.activeController(admin);
      killedAt = performance.now();
      await cluster.kill(active);
      await sleep(2000);
      stop = true;
      await load;
      gaps.push(resumedAt - killedAt);
      cluster.start(active);
      await sleep(1500);
    }
    note('failover under load, kill -9 → next acknowledged write: p50', ms(quantile(gaps, 0.5)), '≤ 70 ms');
    note('failover: max of 10', ms(Math.max(...gaps)), '≤ 500 ms');
    note('failover: all', gaps.map((gap) => Math.round(gap)).join(' '));
  });
}

function sizeOptions(): SizeOptions {
  try {
    return readOptions(args.slice(chosen.length));
  } catch (thrown) {
    if (!(thrown instanceof TypeError || thrown instanceof SyntaxError)) throw thrown;
    console.error(`${thrown.message}; bench/sizes/README.md lists the options`);
    process.exit(2);
  }
}

async function withCluster(
  run: (cluster: Cluster, admin: AdminClient, startedMs: number) => Promise<void>,
  yaml = BENCH_YAML,
): Promise<void> {
  const cluster = await startCluster(yaml, (process.env.QUORATE_BENCH_NODE_FLAGS ?? '').split(' ').filter(Boolean));
  const startedMs = performance.now();
  const admin = cluster.admin(120_000);
  try {
    await firstResponse(admin);
    await run(cluster, admin, startedMs);
  } catch (error) {
    console.error(cluster.logTails());
    throw error;
  } finally {
    await admin.close();
    // Stop normally, so that requested profiles are written.
    await Promise.all(cluster.ids.map((id) => cluster.kill(id, 'SIGTERM')));
    await cluster.destroy();
  }
}

async function noteStalls(cluster: Cluster, during: string): Promise<void> {
  const stalls = (await diagnose(cluster)).map((process) => process.maxStallMs);
  note(
    `longest event-loop stall during ${during}, each controller`,
    stalls.map((stall) => stall.toFixed(1)).join(' / '),
    '≤ 20 ms',
  );
}

if (firstOption >= 0 && chosen.join() !== 'sizes') {
  console.error('only the benchmark sizes takes options: npm run bench -- sizes --shapes acls');
  process.exit(2);
}
const unknown = chosen.filter((name) => !(name in BENCHMARKS));
if (unknown.length > 0) {
  console.error(`no such benchmark: ${unknown.join(', ')}; there are ${Object.keys(BENCHMARKS).join(', ')}`);
  process.exit(2);
}
// A run that fails or is interrupted still prints what it has measured.
process.on('exit', () => {
  if (figures.length > 0) printTable(figures);
});
for (const [name, run] of Object.entries(BENCHMARKS)) {
  if (chosen.length === 0 ? !ON_REQUEST.includes(name) : chosen.includes(name)) await run();
}
