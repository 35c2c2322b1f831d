/** Shared by all benchmarks: a cluster, brokers without processes, and figures of the controllers. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { isFailure, QuorateError } from '../src/base/error.ts';
import { SeededRandom } from '../src/base/random.ts';
import { randomUuid, type Uuid } from '../src/base/uuid.ts';
import type { AdminClient } from '../src/client/admin-client.ts';
import type { NewTopic } from '../src/schema/commands/commands.ts';
import { Cluster } from '../test/e2e/cluster.ts';

const random = new SeededRandom(Date.now());
/** Higher than any offset: a paper broker never lags. */
const HAS_SEEN_ALL = 2 ** 50;

export interface PaperBroker {
  readonly id: number;
  readonly epoch: number;
}

/** Sessions are long, because paper brokers send no heartbeats. */
export const BENCH_YAML = 'timers:\n  brokerSessionTimeoutMs: 3600000\n  commandTimeoutMs: 120000\n';

/** This checkout, and the built clones of other releases that `QUORATE_BENCH_CLONES` lists, separated by commas. */
export function comparedClones(): readonly string[] {
  return ['.', ...(process.env.QUORATE_BENCH_CLONES?.split(',') ?? [])].map((clone) => resolve(clone));
}

export async function startCluster(yaml: string = BENCH_YAML, nodeFlags: readonly string[] = []): Promise<Cluster> {
  const cluster = await Cluster.create({ controllers: 3, http: true, yaml, nodeFlags });
  cluster.startAll();
  return cluster;
}

/** Registers and unfences brokers without processes, so that replicas can be placed on them. */
export async function registerPaperBrokers(
  cluster: Cluster,
  admin: AdminClient,
  count: number,
): Promise<PaperBroker[]> {
  const brokers: PaperBroker[] = [];
  for (let id = 1001; id <= 1000 + count; id++) brokers.push(await registerPaperBroker(cluster, admin, id, 0));
  return brokers;
}

/** Registers and unfences one broker that advertises this port. */
export async function registerPaperBroker(
  cluster: Cluster,
  admin: AdminClient,
  id: number,
  port: number,
): Promise<PaperBroker> {
  const { brokerEpoch } = await admin.execute({
    kind: 'RegisterBroker',
    brokerKind: 'native',
    clusterId: cluster.clusterId,
    brokerId: id,
    incarnationId: uuid(),
    listeners: [{ name: 'PLAINTEXT', host: '127.0.0.1', port, securityProtocol: 'PLAINTEXT' }],
    features: [
      { name: 'metadata.version', minVersion: 1, maxVersion: 25 },
      { name: 'quorate.native', minVersion: 1, maxVersion: 1 },
      { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
      { name: 'quorate.version', minVersion: 0, maxVersion: 1 },
    ],
    rack: null,
    logDirs: [uuid()],
    previousBrokerEpoch: null,
  });
  const broker = { id, epoch: brokerEpoch };
  await heartbeat(admin, broker, false);
  return broker;
}

export async function heartbeat(admin: AdminClient, broker: PaperBroker, wantFence: boolean): Promise<void> {
  await admin.execute({
    kind: 'BrokerHeartbeat',
    brokerId: broker.id,
    brokerEpoch: broker.epoch,
    metadataEndOffset: HAS_SEEN_ALL,
    wantFence,
    wantShutDown: false,
    offlineLogDirs: [],
  });
}

export function topic(name: string, partitions: number, replicationFactor = 3): NewTopic {
  return { name, partitions, replicationFactor, assignments: null, configs: [] };
}

/** Waits until a command succeeds after the controllers were restarted. */
export async function firstResponse(admin: AdminClient): Promise<void> {
  for (;;) {
    try {
      await admin.execute({ kind: 'CreateTopics', topics: [], validateOnly: false });
      return;
    } catch (error) {
      // The command was sent on a connection to the former process, which had not been closed yet.
      if (!(error instanceof QuorateError) || error.code !== 'OUTCOME_UNKNOWN') throw error;
    }
  }
}

/** Creates one topic. Throws if it is rejected. */
export async function createTopic(admin: AdminClient, name: string, partitions: number): Promise<void> {
  const reply = await admin.execute({ kind: 'CreateTopics', topics: [topic(name, partitions)], validateOnly: false });
  const result = reply.topics[0]?.result;
  if (result === undefined || isFailure(result)) throw new Error(`${name}: ${result?.message ?? 'no answer'}`);
}

/** Runs `count` tasks, `width` of them at a time. */
export async function inFlight(count: number, width: number, task: (index: number) => Promise<void>): Promise<void> {
  let next = 0;
  const worker = async (): Promise<void> => {
    for (let index = next++; index < count; index = next++) await task(index);
  };
  await Promise.all(Array.from({ length: width }, worker));
}

/** Resident memory of a process in bytes. */
export function residentBytes(pid: number): number {
  const line = /VmRSS:\s+(\d+) kB/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'));
  return Number(line?.[1] ?? Number.NaN) * 1024;
}

/** Processor time that processes have used, in milliseconds. */
export function processorMs(pids: readonly (number | undefined)[]): number {
  const ticks = pids.map((pid) => {
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8')
      .replace(/^.*\) /, '')
      .split(' ');
    return Number(fields[11]) + Number(fields[12]);
  });
  return 10 * ticks.reduce((sum, each) => sum + each, 0);
}

function uuid(): Uuid {
  return randomUuid(random);
}
