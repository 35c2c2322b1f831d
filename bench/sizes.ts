/** What a controller needs for clusters of three sizes, and how the times of commands and of the console grow. */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AdminClient } from '../src/client/admin-client.ts';
import type { Cluster } from '../test/e2e/cluster.ts';
import {
  createTopic,
  firstResponse,
  heartbeat,
  inFlight,
  type PaperBroker,
  registerPaperBroker,
  registerPaperBrokers,
  residentBytes,
} from './fixture.ts';
import { mib, ms, quantile } from './table.ts';

type Note = (what: string, value: string, goal?: string) => void;
type WithCluster = (run: (cluster: Cluster, admin: AdminClient) => Promise<void>) => Promise<void>;
/** Milliseconds, by what was measured. */
type Times = ReadonlyMap<string, number>;

/** The last is ten times the one before it. */
const SIZES = [1_000, 100_000, 1_000_000];
const BROKERS = 100;
const PARTITIONS_PER_TOPIC = 100;
const RUNS = 3;
/** The console shares a response for up to two seconds. */
const FRESH_AFTER_MS = 2_100;
const CONSOLE_PATHS = ['overview', 'brokers', 'topics', 'partitions/map'];
const PLAN = 'partitions rebalance --dry-run';

export async function sizes(withCluster: WithCluster, note: Note): Promise<void> {
  const memory: number[] = [];
  const disk: number[] = [];
  const starts: number[] = [];
  const times: Times[] = [];
  for (const size of SIZES) {
    await withCluster(async (cluster, admin) => {
      const brokers = await registerPaperBrokers(cluster, admin, BROKERS);
      await inFlight(size / PARTITIONS_PER_TOPIC, 16, (i) => createTopic(admin, `topic-${i}`, PARTITIONS_PER_TOPIC));
      // The plan fills this broker.
      brokers.push(await registerPaperBroker(cluster, admin, Math.max(...brokers.map(({ id }) => id)) + 1, 0));
      times.push(await measureTimes(cluster, admin, brokers));
      memory.push(Math.max(...cluster.ids.map((id) => residentBytes(cluster.pid(id) ?? 0))));
      await Promise.all(cluster.ids.map((id) => cluster.kill(id)));
      disk.push(Math.max(...cluster.ids.map((id) => allocatedBytes(cluster.controllerDir(id)))));
      cluster.startAll();
      starts.push(await timeOf(() => firstResponse(admin)));
    });
  }
  const counts = SIZES.map((size) => size.toLocaleString('en'));
  note(`partitions, in topics of ${PARTITIONS_PER_TOPIC} on ${BROKERS} brokers`, counts.join(' / '));
  note('resident memory of the largest controller, after all commands', memory.map(mib).join(' / '));
  note('its directory', disk.map(mib).join(' / '));
  note('start of all three after kill -9 → first answer', starts.map(ms).join(' / '));
  for (const what of times[0]?.keys() ?? []) {
    const row = times.map((each) => each.get(what) ?? Number.NaN);
    const [tenth = Number.NaN, whole = Number.NaN] = row.slice(-2);
    const value = `${row.map(ms).join(' / ')}: × ${(whole / tenth).toFixed(1)}`;
    note(what, value, what === PLAN ? '≤ × 12, ≤ 10 s' : '≤ × 12');
  }
}

/** The median of each. The time of a command includes the start of its process. */
async function measureTimes(cluster: Cluster, admin: AdminClient, brokers: readonly PaperBroker[]): Promise<Times> {
  const url = cluster.url(await cluster.activeController(admin));
  const runs = new Map<string, readonly number[]>();
  const measure = async (what: string, work: () => Promise<unknown>): Promise<void> => {
    await Promise.all(brokers.map((broker) => heartbeat(admin, broker, false)));
    runs.set(what, [...(runs.get(what) ?? []), await timeOf(work)]);
  };
  for (let run = 0; run < RUNS; run++) {
    const fresh = sleep(run === 0 ? 0 : FRESH_AFTER_MS);
    for (const line of ['cluster health', `cluster ok-to-stop --id ${brokers[0]?.id}`, PLAN])
      await measure(line, () =>
        cluster.quorate(...line.split(' '), '--bootstrap-controller', cluster.bootstrap.join()),
      );
    await fresh;
    // A changed state must be counted again.
    await createTopic(admin, `change-${run}`, 1);
    for (const path of CONSOLE_PATHS) await measure(`console: /api/${path}`, () => get(`${url}/api/${path}`));
  }
  return new Map([...runs].map(([what, all]) => [what, quantile(all, 0.5)]));
}

async function get(url: string): Promise<void> {
  const response = await fetch(url);
  const body = await response.text();
  if (!response.ok) throw new Error(`${url} has responded with ${response.status}: ${body}`);
}

async function timeOf(work: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

function allocatedBytes(dir: string): number {
  const names = readdirSync(dir, { recursive: true, encoding: 'utf8' });
  return names.reduce((sum, name) => sum + 512 * statSync(join(dir, name)).blocks, 0);
}
