/**
 * What the watch for sick brokers costs in a large cluster. Two idle clusters with 1,000 stand-ins for Kafka's brokers
 * run at the same time, so that other work on the machine affects them alike. In one, each broker has a node that sends
 * reports. In the other, `quorate.sickBrokers.enabled` is false.
 */
import { once, setMaxListeners } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { ONE_UUID } from '../src/base/uuid.ts';
import type { AdminClient } from '../src/client/admin-client.ts';
import type { ReportNodeReply, WatchedBroker } from '../src/schema/commands/commands.ts';
import type { QuorumDescription } from '../src/schema/descriptions.ts';
import { Cluster, STEADY_LEADER } from '../test/e2e/cluster.ts';
import { inFlight, processorMs } from './fixture.ts';
import { connectTo, registration } from './migration/paper-brokers.ts';
import { quantile } from './table.ts';

type Note = (what: string, value: string, goal?: string) => void;

const SIZES = [10, 100, 1_000];
const FIRST_ID = 1_001;
/** Kafka's defaults. */
const HEARTBEAT_MS = 2_000;
const FETCH_WAIT_MS = 500;
const LOG_TOPIC_ID = ONE_UUID;
const ROUNDS = 5;
/** V8 compiles the paths of heartbeats, fetches and reports meanwhile. */
const WARM_UP_MS = 20_000;
const MEASURE_MS = 8_000;
/** How many brokers start at a time. */
const WIDTH = 50;
const PROMPT = { waitingMs: 0, slowForMs: 0 } as const;

export async function probes(note: Note): Promise<void> {
  const stop = new AbortController();
  setMaxListeners(0, stop.signal);
  const clusters: IdleCluster[] = [];
  // A controller that is killed resets its connections.
  const listener = createServer((socket) => socket.on('error', () => socket.destroy()).resume());
  try {
    await once(listener.listen({ host: '127.0.0.1', port: 0, signal: stop.signal }), 'listening');
    const { port } = listener.address() as AddressInfo;
    const start = async (hasNodes: boolean): Promise<IdleCluster> => {
      const cluster = new IdleCluster(await Cluster.create({ controllers: 3, yaml: yamlOf(hasNodes) }), hasNodes, stop);
      clusters.push(cluster);
      await cluster.start();
      return cluster;
    };
    const [watched, plain] = [await start(true), await start(false)];
    for (const size of SIZES) {
      await Promise.all(clusters.map((cluster) => cluster.growTo(size, port)));
      const counts = await watched.countWatched();
      const all = counts.reduce((sum, count) => sum + count);
      note(`probes among ${size} brokers`, `${all}; a node watches at most ${Math.max(...counts)} brokers`);
    }
    await Promise.all(clusters.map((cluster) => cluster.followLog()));
    await sleep(WARM_UP_MS, undefined, { signal: stop.signal });
    const rounds: (readonly [number, number])[] = [];
    while (rounds.length < ROUNDS) rounds.push(await Promise.all([watched.measure(), plain.measure()]));
    noteRounds(rounds, watched.intervalMs, note);
  } finally {
    stop.abort();
    for (const cluster of clusters) await cluster.destroy();
  }
}

function yamlOf(isEnabled: boolean): string {
  return `timers:\n${STEADY_LEADER}limits:\n  maxFollowStreams: 2000\nsickBrokers:\n  enabled: ${isEnabled}\n`;
}

function noteRounds(rounds: readonly (readonly [number, number])[], intervalMs: number, note: Note): void {
  const summary = (values: readonly number[], digits: number, unit: string): string =>
    `${quantile(values, 0.5).toFixed(digits)} ${unit} (${values.map((value) => value.toFixed(digits)).join(', ')})`;
  const [withReports, without] = [rounds.map(([first]) => first), rounds.map(([, second]) => second)];
  const ratios = rounds.map(([first, second]) => first / second);
  note('idle active controller, without reports', summary(without, 1, '% of a core'));
  note(`the same, with a report of each node every ${intervalMs} ms`, summary(withReports, 1, '% of a core'));
  note('processor time with reports', summary(ratios, 2, 'times'), '≤ 1.2');
}

/** Three controllers and their brokers. A request that fails aborts `stop` with its error. */
class IdleCluster {
  /** From the last reply to a report. */
  intervalMs = 0;
  readonly #cluster: Cluster;
  readonly #admin: AdminClient;
  readonly #hasNodes: boolean;
  readonly #stop: AbortController;
  readonly #brokerIds: number[] = [];
  #active = 0;

  constructor(cluster: Cluster, hasNodes: boolean, stop: AbortController) {
    this.#cluster = cluster;
    this.#admin = cluster.admin();
    this.#hasNodes = hasNodes;
    this.#stop = stop;
  }

  async start(): Promise<void> {
    this.#cluster.startAll();
    this.#active = await this.#cluster.activeController(this.#admin);
    // Otherwise the controllers would keep asking the stand-ins for the value in their files.
    const configs = [{ name: 'min.insync.replicas', value: '2' }];
    const resources = [{ resourceType: 'BROKER', resourceName: '', configs }] as const;
    const reply = await this.#admin.execute({ kind: 'AlterConfigs', resources, validateOnly: false });
    for (const { failure } of reply.resources) if (failure !== null) throw new Error(failure.message);
  }

  /** `port`: of the listener that the brokers advertise. */
  async growTo(size: number, port: number): Promise<void> {
    await inFlight(size - this.#brokerIds.length, WIDTH, async () => {
      const brokerId = FIRST_ID + this.#brokerIds.length;
      this.#brokerIds.push(brokerId);
      const connection = await this.#connect();
      const { brokerEpoch } = accepted(await registration(connection, this.#cluster.clusterId, brokerId, port));
      const state = { currentMetadataOffset: Number.MAX_SAFE_INTEGER, wantFence: false, wantShutDown: false };
      const heartbeat = async (): Promise<number> => {
        accepted(await connection.request('BrokerHeartbeat', { brokerId, brokerEpoch, ...state }));
        return HEARTBEAT_MS;
      };
      this.#repeat(await heartbeat(), heartbeat);
    });
  }

  /** The number of brokers that the controller gives each node to probe. */
  async countWatched(): Promise<readonly number[]> {
    const reportAll = (): Promise<ReportNodeReply[]> =>
      Promise.all(this.#brokerIds.map((nodeId) => report(this.#admin, nodeId, [])));
    // After the first round, the controller knows all nodes.
    await reportAll();
    return (await reportAll()).map(({ watched }) => watched.length);
  }

  /** Lets each broker fetch the log from its present end, and starts the nodes. */
  async followLog(): Promise<void> {
    const quorum = await this.#admin.describeQuorum();
    // Until a leader has served a fetch, it refuses brokers that claim to have records of its epoch.
    const start = { currentLeaderEpoch: quorum.leaderEpoch, lastFetchedEpoch: 0, fetchOffset: 0 };
    await fetchLog(await this.#connect(), FIRST_ID, start);
    await inFlight(this.#brokerIds.length, WIDTH, async (index) => {
      await this.#startFetching(FIRST_ID + index, quorum);
      if (this.#hasNodes) await this.#startNode(FIRST_ID + index);
    });
  }

  /** The active controller's share of a core, in percent. */
  async measure(): Promise<number> {
    const pids = [this.#cluster.pid(this.#active)];
    const [usedMs, startMs] = [processorMs(pids), performance.now()];
    await sleep(MEASURE_MS, undefined, { signal: this.#stop.signal });
    return (100 * (processorMs(pids) - usedMs)) / (performance.now() - startMs);
  }

  destroy(): Promise<void> {
    return this.#cluster.destroy();
  }

  async #startFetching(replicaId: number, { leaderEpoch, highWatermark }: QuorumDescription): Promise<void> {
    const connection = await this.#connect();
    const epochs = { currentLeaderEpoch: leaderEpoch, lastFetchedEpoch: leaderEpoch };
    let fetchOffset: number = highWatermark ?? 0;
    this.#repeat(0, async () => {
      fetchOffset = await fetchLog(connection, replicaId, { ...epochs, fetchOffset });
      return 0;
    });
  }

  async #startNode(nodeId: number): Promise<void> {
    const admin = this.#cluster.admin();
    let watched: readonly WatchedBroker[] = [];
    const send = async (): Promise<number> => {
      ({ watched, intervalMs: this.intervalMs } = await report(admin, nodeId, watched));
      return this.intervalMs;
    };
    this.#repeat(await send(), send);
  }

  #connect(): ReturnType<typeof connectTo> {
    return connectTo(this.#cluster.bootstrap[this.#active - 1] ?? '', this.#stop.signal);
  }

  /** `step` returns the time until its next call. The first call is at a random time within `firstMs`. */
  #repeat(firstMs: number, step: () => Promise<number>): void {
    const { signal } = this.#stop;
    const run = async (): Promise<void> => {
      for (let waitMs = Math.random() * firstMs; !signal.aborted; waitMs = await step())
        if (waitMs > 0) await sleep(waitMs, undefined, { ref: false });
    };
    run().catch((thrown: unknown) => this.#stop.abort(thrown));
  }
}

/** Returns the offset of the next fetch. */
async function fetchLog(
  connection: Awaited<ReturnType<typeof connectTo>>,
  replicaId: number,
  position: { readonly currentLeaderEpoch: number; readonly lastFetchedEpoch: number; readonly fetchOffset: number },
): Promise<number> {
  const topics = [{ topicId: LOG_TOPIC_ID, partitions: [{ ...position, partition: 0, partitionMaxBytes: 0 }] }];
  const request = { replicaState: { replicaId, replicaEpoch: -1 }, maxWaitMs: FETCH_WAIT_MS, minBytes: 0, topics };
  const { responses } = accepted(await connection.request('Fetch', request));
  // The high watermark of a response is the end of its records.
  const ends = responses.flatMap(({ partitions }) => partitions).map((partition) => accepted(partition).highWatermark);
  return Math.max(position.fetchOffset, ...ends);
}

/** Reports that all is well. */
function report(admin: AdminClient, nodeId: number, watched: readonly WatchedBroker[]): Promise<ReportNodeReply> {
  const disks = (['APPEND', 'FLUSH'] as const).map((operation) => ({ path: '/var/lib/kafka', operation, ...PROMPT }));
  const brokers = watched.map(({ brokerId, brokerEpoch, listeners: [listener] }) => {
    return { brokerId, brokerEpoch, address: `${listener?.host}:${listener?.port}`, hasResponded: true, ...PROMPT };
  });
  return admin.execute({ kind: 'ReportNode', nodeId, hasBroker: true, isOverloaded: false, disks, brokers });
}

function accepted<T extends { readonly errorCode: number }>(response: T): T {
  if (response.errorCode !== 0) throw new Error(`a broker's request has failed with the error ${response.errorCode}`);
  return response;
}
