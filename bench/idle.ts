/**
 * The processor time of three idle controllers with 1,000 brokers. Each broker has its own connection, sends
 * heartbeats, and advertises a port that accepts the controllers' connections. The brokers do not follow the log.
 */
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Cluster } from '../test/e2e/cluster.ts';
import { comparedClones, heartbeat, processorMs, registerPaperBroker } from './fixture.ts';
import { quantile } from './table.ts';

const BROKERS = 1_000;
const HEARTBEAT_MS = 2_000;
const ROUNDS = 5;
/** V8 compiles the path of a heartbeat meanwhile. */
const WARM_UP_MS = 30_000;
const MEASURE_MS = 20_000;

interface IdleCluster {
  readonly clone: string;
  readonly pids: readonly (number | undefined)[];
  readonly percents: number[];
}

/** All releases run at the same time, so that other work on the machine affects them alike. */
export async function idle(note: (what: string, value: string) => void): Promise<void> {
  const stop = new AbortController();
  const cleanups: (() => unknown)[] = [];
  try {
    const clusters: IdleCluster[] = [];
    for (const clone of comparedClones()) clusters.push(await startIdleCluster(clone, stop, cleanups));
    await sleep(WARM_UP_MS, undefined, { signal: stop.signal });
    for (let round = 0; round < ROUNDS; round++) await Promise.all(clusters.map((each) => measure(each, stop.signal)));
    for (const { clone, percents } of clusters) {
      const all = percents.map((percent) => percent.toFixed(1)).join(', ');
      note(`1,000 idle brokers: ${clone}`, `${quantile(percents, 0.5).toFixed(1)} % of a core (${all})`);
    }
  } finally {
    stop.abort();
    for (const cleanup of cleanups) await cleanup();
  }
}

async function measure({ pids, percents }: IdleCluster, signal: AbortSignal): Promise<void> {
  const [usedMs, startMs] = [processorMs(pids), performance.now()];
  await sleep(MEASURE_MS, undefined, { signal });
  percents.push((100 * (processorMs(pids) - usedMs)) / (performance.now() - startMs));
}

/** A heartbeat that fails aborts `stop` with its error. */
async function startIdleCluster(
  clone: string,
  stop: AbortController,
  cleanups: (() => unknown)[],
): Promise<IdleCluster> {
  const cluster = await Cluster.create({ controllers: 3, program: join(clone, 'bin', 'quorate') });
  // A controller that is killed resets its connections.
  const listener = createServer((socket) => socket.on('error', () => socket.destroy()).resume());
  const timers: NodeJS.Timeout[] = [];
  cleanups.push(
    () => timers.forEach(clearInterval),
    () => cluster.destroy(),
    () => listener.close(),
  );
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  const { port } = listener.address() as AddressInfo;
  cluster.startAll();
  await cluster.activeController(cluster.admin());
  for (let id = 1_001; id <= 1_000 + BROKERS; id++) {
    const admin = cluster.admin();
    const broker = await registerPaperBroker(cluster, admin, id, port);
    timers.push(setInterval(() => heartbeat(admin, broker, false).catch((error) => stop.abort(error)), HEARTBEAT_MS));
  }
  return { clone, pids: cluster.ids.map((id) => cluster.pid(id)), percents: [] };
}
