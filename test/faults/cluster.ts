/**
 * The cluster under test: controllers and brokers as processes of one build. All of their files are under one
 * directory.
 */
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { AdminClient } from '../../src/client/admin-client.ts';
import type { NodeStatus } from '../../src/schema/descriptions.ts';
import { freePortBlock } from '../e2e/cluster.ts';
import { type ProxiedNode, ProxyNetwork, sourceAddress } from './proxy/proxy-network.ts';
import type { RunOptions } from './scenario.ts';
import { type BuiltShim, buildShim, ShimSide } from './shim/shim.ts';
import { type ProcessEnd, type ProcessOptions, SupervisedProcess } from './supervised-process.ts';

export interface ClusterOptions {
  readonly brokers: number;
  /** A follower that lags for this many milliseconds is removed from the ISR. */
  readonly replicaLagMs?: number;
  /** As in cluster.yaml. */
  readonly timers: Readonly<Record<string, number>>;
  readonly log?: Readonly<Record<string, number>>;
  /** Whether controllers connect through proxies, and use their disks through the shim, if it can be built. */
  readonly isTampered: boolean;
}

export interface Controller {
  readonly id: number;
  readonly process: SupervisedProcess;
  /** The address at which it listens, without a proxy. */
  readonly address: string;
  /** null: there is no shim. */
  readonly side: ShimSide | null;
}

export const CONTROLLERS = 3;
const FIRST_BROKER_ID = 101;
/** A broker prints this if its registration is gone, or belongs to another process. Then it has to restart. */
const REGISTRATION_LOST = /registration/i;
const STATUS_TIMEOUT_MS = 1_000;
/** The exit code of a controller that cannot use its directory. */
const STORAGE_ERROR = 5;
const SOURCE_ADDRESS = join(process.cwd(), 'test', 'faults', 'proxy', 'source-address.mjs');

export class FaultCluster {
  readonly clusterId: string;
  readonly controllers: readonly Controller[];
  readonly brokers: readonly SupervisedProcess[];
  /** The addresses for clients: those of the proxies, if there are any. */
  readonly bootstrap: readonly string[];
  /** Processes that ended although no fault killed them. */
  readonly ends: ProcessEnd[] = [];
  /** Controllers with a simulated failure of a flush. They may end by themselves if they log the reason. */
  readonly flushFailures = new Set<string>();
  /**
   * Controllers whose disk was full for a while. If they start then, they cannot lock their directory, and log that.
   */
  readonly spaceTaken = new Set<string>();
  readonly #run: RunOptions;
  readonly #network: ProxyNetwork | null;
  readonly #watcher: AdminClient;

  /** Starts a cluster for `work`, and stops it when `work` has ended or failed. */
  static async with<T>(
    run: RunOptions,
    options: ClusterOptions,
    work: (cluster: FaultCluster) => Promise<T>,
  ): Promise<T> {
    // Ports below those of outgoing connections, so that no other program takes the port of a process that is down.
    const base = await freePortBlock(CONTROLLERS + options.brokers);
    const nodes = Array.from({ length: CONTROLLERS }, (_, i) => ({
      id: i + 1,
      advertisedPort: base + i,
      port: options.isTampered ? base + 100 + i : base + i,
    }));
    const clusterId = await format(run, options, nodes);
    const network = options.isTampered ? await ProxyNetwork.open(nodes, run.seed) : null;
    const cluster = new FaultCluster(run, options, nodes, network, clusterId);
    // No process may outlive this one, however it ends.
    const killAll = (): void => {
      for (const process of cluster.processes) process.kill();
    };
    process.once('exit', killAll);
    try {
      cluster.startAll();
      return await work(cluster);
    } finally {
      await Promise.all(cluster.processes.map((process) => process.stop('SIGKILL')));
      await cluster.#watcher.close();
      await network?.close();
      process.off('exit', killAll);
    }
  }

  /** Starts nothing. */
  private constructor(
    run: RunOptions,
    { brokers, replicaLagMs, isTampered }: ClusterOptions,
    nodes: readonly ProxiedNode[],
    network: ProxyNetwork | null,
    clusterId: string,
  ) {
    this.clusterId = clusterId;
    this.#run = run;
    this.#network = network;
    const { dir, build, report } = run;
    this.bootstrap = nodes.map(({ advertisedPort }) => `127.0.0.1:${advertisedPort}`);
    const shim = isTampered ? buildShim(dir) : null;
    if (shim !== null && 'reason' in shim) report(`no power loss and no errors of disks in this run: ${shim.reason}`);
    this.controllers = nodes.map((node) => this.#controller(node, shim));
    this.brokers = Array.from({ length: brokers }, (_, i) => {
      const id = FIRST_BROKER_ID + i;
      const args = [
        ...[join(build, 'examples', 'log-broker', 'dist', 'main.js'), 'run', '--id', `${id}`],
        ...['--bootstrap', this.bootstrap.join(','), '--replica-lag-ms', `${replicaLagMs}`],
        ...['--listener', `127.0.0.1:${(nodes.at(-1)?.port ?? 0) + 1 + i}`, '--dir', join(dir, `broker-${id}`)],
      ];
      const mayEnd = (code: number | null, words: string): boolean => code === 1 && REGISTRATION_LOST.test(words);
      return this.#supervise({ name: `broker-${id}`, args, mayEnd });
    });
    this.#watcher = AdminClient.connect({ bootstrap: this.controllers.map(({ address }) => address) });
  }

  get processes(): readonly SupervisedProcess[] {
    return [...this.controllers.map(({ process }) => process), ...this.brokers];
  }

  get network(): ProxyNetwork {
    if (this.#network === null) throw new Error('this cluster has no proxies');
    return this.#network;
  }

  /** Starts all processes that do not run, and resumes paused ones. */
  startAll(): void {
    for (const process of this.processes) process.start();
  }

  brokerOf(id: number): SupervisedProcess | undefined {
    return this.brokers[id - FIRST_BROKER_ID];
  }

  /** The status of a controller, requested without a proxy; null: it does not answer. */
  async status({ address }: Controller): Promise<NodeStatus | null> {
    return this.#watcher.describeCluster({ address, timeoutMs: STATUS_TIMEOUT_MS }).catch(() => null);
  }

  statuses(): Promise<readonly (NodeStatus | null)[]> {
    return Promise.all(this.controllers.map((controller) => this.status(controller)));
  }

  /** The active controller in the newest epoch; null: no controller says that it is active. */
  async leader(): Promise<Controller | null> {
    const epochs = (await this.statuses()).map((status) => (status?.active === true ? Number(status.epoch) : -1));
    const newest = Math.max(...epochs);
    return newest < 0 ? null : (this.controllers[epochs.indexOf(newest)] ?? null);
  }

  #controller({ id, port }: ProxiedNode, shim: BuiltShim | null): Controller {
    const { dir } = this.#run;
    const side =
      shim !== null && 'library' in shim
        ? new ShimSide(shim.library, join(dir, `controller-${id}`), join(dir, `side-${id}`))
        : null;
    const name = `controller-${id}`;
    const program = [programOf(this.#run), 'controller', '-c', configOf(this.#run), '--node-id', `${id}`];
    const supervised = this.#supervise({
      name,
      args: this.#network === null ? program : ['--import', SOURCE_ADDRESS, ...program],
      env: { ...process.env, ...side?.env, QUORATE_FAULTS_SOURCE: sourceAddress(id) },
      mayEnd: (code, lastWords) =>
        (code === 1 && this.flushFailures.has(name) && /EIO/.test(lastWords)) ||
        (code === STORAGE_ERROR && this.spaceTaken.has(name) && /cannot lock .*ENOSPC/.test(lastWords)),
    });
    return { id, process: supervised, address: `127.0.0.1:${port}`, side };
  }

  #supervise(options: Pick<ProcessOptions, 'name' | 'args' | 'env' | 'mayEnd'>): SupervisedProcess {
    const { dir, nowMs, report } = this.#run;
    return new SupervisedProcess({
      ...options,
      cwd: dir,
      logFile: join(dir, 'logs', `${options.name}.log`),
      nowMs,
      onEnd: (end) => {
        this.ends.push(end);
        report(`${end.process} ended (${end.cause}, ${end.signal ?? `code ${end.code}`})`);
      },
    });
  }
}

const programOf = ({ build }: RunOptions): string => join(build, 'bin', 'quorate');
const configOf = ({ dir }: RunOptions): string => join(dir, 'cluster.yaml');

/**
 * Formats the controllers, and returns the cluster id. It must not block: other runs in this process have deadlines.
 */
async function format(
  run: RunOptions,
  { timers, log = {} }: ClusterOptions,
  nodes: readonly ProxiedNode[],
): Promise<string> {
  const storage = async (...args: readonly string[]): Promise<string> =>
    (await promisify(execFile)(process.execPath, [programOf(run), 'storage', ...args])).stdout;
  mkdirSync(join(run.dir, 'logs'), { recursive: true });
  const controllers = nodes.map(({ id, port, advertisedPort }) => ({
    id,
    dir: join(run.dir, `controller-${id}`),
    listeners: { QUORATE: `127.0.0.1:${port}` },
    advertised: { QUORATE: `127.0.0.1:${advertisedPort}` },
  }));
  writeFileSync(configOf(run), JSON.stringify({ controllers, timers, log }));
  const clusterId = (await storage('random-uuid')).trim();
  for (const { id } of nodes) await storage('format', '-t', clusterId, '-c', configOf(run), '--node-id', `${id}`);
  return clusterId;
}
