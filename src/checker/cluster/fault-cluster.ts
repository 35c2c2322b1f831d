/** The cluster under test: controllers and brokers as processes. All of their files are under one directory. */
import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { must } from '../../base/assert.ts';
import { randomUuid } from '../../base/uuid.ts';
import { AdminClient } from '../../client/admin-client.ts';
import { systemRandom } from '../../client/system-random.ts';
import type { NodeStatus } from '../../schema/descriptions.ts';
import { type PlaceOf, type ProxiedNode, ProxyNetwork } from '../network/proxy-network.ts';
import { groupsAtOtherEnds } from '../network/socket-owners.ts';
import type { RunOptions } from '../run.ts';
import { CheckedProcess, type ProcessEnd, type ProcessOptions } from './checked-process.ts';
import { lastingPort } from './lasting-ports.ts';

/** What the command of a broker needs to know. */
export type BrokerValues = Readonly<Record<'id' | 'bootstrap' | 'listener' | 'advertised' | 'dir', string>>;

export interface ClusterOptions {
  readonly brokers?: {
    readonly count: number;
    /** The program and its arguments. */
    readonly command: (values: BrokerValues) => readonly string[];
    /** Whether others reach the brokers through proxies. */
    readonly areProxied: boolean;
  };
  /** Sections of cluster.yaml. */
  readonly config: Readonly<Record<string, Readonly<Record<string, number>>>>;
  /** Whether others reach the controllers through proxies. */
  readonly isProxied: boolean;
  /** For controllers that reveal whose each connection is. */
  readonly placeOf?: PlaceOf;
  /** Changes how a controller with this directory runs. */
  readonly controllerOptions?: (id: number, dir: string) => Pick<ProcessOptions, 'env' | 'mayEnd'>;
}

export interface Controller {
  readonly id: number;
  readonly process: CheckedProcess;
  /** The address at which it listens, without a proxy. */
  readonly address: string;
}

export const CONTROLLERS = 3;
const FIRST_BROKER_ID = 101;
/** A broker prints this if its registration is gone, or belongs to another process. Then it has to restart. */
const REGISTRATION_LOST = /registration|STALE_BROKER_EPOCH/i;
const STATUS_TIMEOUT_MS = 1_000;

export class FaultCluster {
  readonly clusterId: string;
  readonly controllers: readonly Controller[];
  readonly brokers: readonly CheckedProcess[];
  /** The addresses for clients: those of the proxies, if there are any. */
  readonly bootstrap: readonly string[];
  /** Processes that ended although no fault killed them. */
  readonly ends: ProcessEnd[] = [];
  readonly #run: RunOptions;
  readonly #ids = new Map<CheckedProcess, number>();
  readonly #watcher: AdminClient;
  #network: ProxyNetwork | null = null;

  /** Starts a cluster for `work`, and stops it when `work` has ended or failed. */
  static async with<T>(
    run: RunOptions,
    options: ClusterOptions,
    work: (cluster: FaultCluster) => Promise<T>,
  ): Promise<T> {
    const controllers = await nodesFrom(1, CONTROLLERS, options.isProxied);
    const brokers = await nodesFrom(FIRST_BROKER_ID, options.brokers?.count ?? 0, options.brokers?.areProxied === true);
    const cluster = new FaultCluster(run, options, controllers, brokers, await format(run, options, controllers));
    // No process may outlive this one, however it ends.
    const killAll = (): void => {
      for (const process of cluster.processes) process.kill();
    };
    process.once('exit', killAll);
    try {
      const proxied = [...controllers, ...brokers].filter(({ port, advertisedPort }) => port !== advertisedPort);
      if (proxied.length > 0) cluster.#network = await ProxyNetwork.open(proxied, run.seed, options.placeOf);
      cluster.startAll();
      return await work(cluster);
    } finally {
      await Promise.all(cluster.processes.map((process) => process.stop('SIGKILL')));
      await cluster.#watcher.close();
      await cluster.#network?.close();
      process.off('exit', killAll);
    }
  }

  /** Starts nothing. */
  private constructor(
    run: RunOptions,
    options: ClusterOptions,
    controllers: readonly ProxiedNode[],
    brokers: readonly ProxiedNode[],
    clusterId: string,
  ) {
    this.clusterId = clusterId;
    this.#run = run;
    this.bootstrap = controllers.map(({ advertisedPort }) => addressAt(advertisedPort));
    this.controllers = controllers.map(({ id, port }) => {
      const name = `controller-${id}`;
      const command = [process.execPath, programOf(run), 'controller', '-c', configOf(run), '--node-id', `${id}`];
      const own = options.controllerOptions?.(id, join(run.dir, name)) ?? { mayEnd: () => false };
      return { id, process: this.#supervise(id, { name, command, ...own }), address: addressAt(port) };
    });
    this.brokers = brokers.map(({ id, port, advertisedPort }) => {
      const name = `broker-${id}`;
      const dir = join(run.dir, name);
      mkdirSync(dir, { recursive: true });
      const addresses = { listener: addressAt(port), advertised: addressAt(advertisedPort) };
      const values = { id: `${id}`, bootstrap: this.bootstrap.join(','), dir, ...addresses };
      const command = must(options.brokers, 'there are brokers').command(values);
      return this.#supervise(id, {
        name,
        command,
        mayEnd: (code, words) => code === 1 && REGISTRATION_LOST.test(words),
      });
    });
    this.#watcher = AdminClient.connect({ bootstrap: this.controllers.map(({ address }) => address) });
  }

  get processes(): readonly CheckedProcess[] {
    return [...this.#ids.keys()];
  }

  get hasProxies(): boolean {
    return this.#network !== null;
  }

  get network(): ProxyNetwork {
    return must(this.#network, 'this cluster has proxies');
  }

  idOf(process: CheckedProcess): number {
    return must(this.#ids.get(process), 'the process belongs to this cluster');
  }

  /** Starts all processes that do not run, and resumes paused ones. */
  startAll(): void {
    for (const process of this.processes) process.start();
  }

  brokerOf(id: number): CheckedProcess | undefined {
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

  /** Lets nothing pass on these links between two nodes, until the network is healed. Needs Linux. */
  async cut(links: readonly (readonly [number, number])[]): Promise<void> {
    await this.network.identifyUntilHealed(async (accepted) => {
      const ids = new Map([...this.#ids].flatMap(([{ pid }, id]) => (pid === undefined ? [] : [[pid, id]])));
      return (await groupsAtOtherEnds(accepted, [...ids.keys()])).map((group) => ids.get(group ?? 0) ?? 'clients');
    });
    for (const [a, b] of links) this.network.setBetween(a, b, { kind: 'hold' });
  }

  #supervise(id: number, options: Pick<ProcessOptions, 'name' | 'command' | 'env' | 'mayEnd'>): CheckedProcess {
    const { dir, nowMs, report } = this.#run;
    const supervised = new CheckedProcess({
      ...options,
      // The command of a broker may have relative paths.
      cwd: process.cwd(),
      logFile: join(dir, 'logs', `${options.name}.log`),
      nowMs,
      onEnd: (end) => {
        this.ends.push(end);
        report(`${end.process} ended (${end.cause}, ${end.signal ?? `code ${end.code}`})`);
      },
    });
    this.#ids.set(supervised, id);
    return supervised;
  }
}

const programOf = ({ build }: RunOptions): string => join(build, 'bin', 'quorate');
const configOf = ({ dir }: RunOptions): string => join(dir, 'cluster.yaml');
const addressAt = (port: number): string => `127.0.0.1:${port}`;

async function nodesFrom(firstId: number, count: number, areProxied: boolean): Promise<readonly ProxiedNode[]> {
  const nodes: ProxiedNode[] = [];
  for (let id = firstId; id < firstId + count; id++) {
    const port = await lastingPort();
    nodes.push({ id, port, advertisedPort: areProxied ? await lastingPort() : port });
  }
  return nodes;
}

/**
 * Formats the controllers, and returns the cluster id. It must not block: other runs in this process have deadlines.
 */
async function format(run: RunOptions, { config }: ClusterOptions, nodes: readonly ProxiedNode[]): Promise<string> {
  mkdirSync(join(run.dir, 'logs'), { recursive: true });
  const controllers = nodes.map(({ id, port, advertisedPort }) => ({
    id,
    dir: join(run.dir, `controller-${id}`),
    listeners: { QUORATE: addressAt(port) },
    advertised: { QUORATE: addressAt(advertisedPort) },
  }));
  writeFileSync(configOf(run), JSON.stringify({ controllers, ...config }));
  const clusterId = randomUuid(systemRandom);
  const args = [programOf(run), 'storage', 'format', '-t', clusterId, '-c', configOf(run), '--node-id'];
  for (const { id } of nodes) await promisify(execFile)(process.execPath, [...args, `${id}`]);
  return clusterId;
}
