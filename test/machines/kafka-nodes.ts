/** A Kafka cluster on the machines: brokers, and three controllers of Quorate or of Kafka. */
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { KAFKA_VERSION } from '../../src/jvm/kafka-release.ts';
import { QUORATE } from '../e2e/program.ts';
import { until } from '../e2e/until.ts';
import { installKafka, startScriptIn } from '../kafka/real/kafka-home.ts';
import { SecuredListener } from '../kafka/real/secured-listener.ts';
import { addressOf, NODE_IDS, type NodeId } from './addresses.ts';
import type { Command } from './command.ts';
import { startLoadBalancers } from './load-balancers.ts';
import { Machines } from './machines.ts';
import {
  brokersOf,
  hasControllersInRacks,
  hasPlainBrokers,
  type Layout,
  LISTENER_PORTS,
  LISTENERS,
  nodeProperties,
  nodesOfLayout,
  votersOf,
} from './node-properties.ts';
import { asOrdinaryUser, giveToOrdinaryUser, type OrdinaryUser } from './ordinary-user.ts';
import { AS_BROKER, refuseProbes } from './probe-firewall.ts';
import { REPLICA_LOGIN_FLAGS, REPLICA_LOGIN_LINES } from './replica-login.ts';
import type { Hardware } from './site.ts';

const run = promisify(execFile);
const CLUSTER_ID = 'bWFjaGluZXMtY2x1c3Rlcg';
export const HEAP_MIB = 384;
const JVM = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.showDateTime=true'];
const START_TIMEOUT_MS = 240_000;
const TAIL_LINES = 15;
const TAIL_COLUMNS = 300;

export interface NodeOptions extends Omit<Hardware, 'diskGiB'> {
  /** `quorate`: the machines run `quorate server`, except the brokers of the plain layouts. */
  readonly controllers: 'quorate' | 'kafka';
  /** Default: combined. */
  readonly layout?: Layout;
  /** The program `quorate`. Default: that of this checkout. */
  readonly program?: string;
  /** Default: the nodes run as root. */
  readonly user?: OrdinaryUser;
  /** The release of Kafka. Default: the newest. */
  readonly release?: string;
  /** Of each JVM. Default: {@link HEAP_MIB}. */
  readonly heapMiB?: number;
  /** Each disk has this size, and two log directories. Default: 1 GiB, and one. */
  readonly largeDiskGiB?: number;
  /** More lines for each server.properties, as `key=value`. */
  readonly settings?: readonly string[];
  /** All listeners use SASL over TLS, and the nodes have an authorizer. */
  readonly isSecured?: boolean;
  /** Brokers log in to each other with a password that the controllers store. It has no effect beside `isSecured`. */
  readonly hasReplicaLogin?: boolean;
  /** From the start, a firewall drops the other nodes' probes of one broker. */
  readonly refusesProbes?: boolean;
  /** Clients reach each broker through a load balancer that follows the readiness of its node. */
  readonly hasLoadBalancers?: boolean;
}

export class KafkaNodes {
  readonly machines: Machines;
  /** The brokers' addresses. Only processes on the machines can reach them. */
  readonly bootstrap: string = NODE_IDS.map((node) => `${addressOf(node)}:${LISTENER_PORTS.CLIENTS}`).join();
  /** A .properties file with which Kafka's clients and tools can connect. */
  readonly clientFile: string;
  /** null: the listeners are open. */
  secured: SecuredListener | null = null;
  /** The nodes with a controller. */
  readonly voters: readonly NodeId[];
  readonly layout: Layout;
  /** All nodes. */
  readonly ids: readonly NodeId[];
  readonly #options: NodeOptions;
  readonly #home: string;

  /** Creates the machines, formats the nodes, and waits until every broker serves. */
  static async start(options: NodeOptions): Promise<KafkaNodes> {
    const nodes = new KafkaNodes(options);
    try {
      await nodes.#writeFiles();
      await Promise.all(nodes.ids.map((node) => nodes.format(node)));
      if (options.refusesProbes) refuseProbes(nodes.machines);
      for (const node of nodes.ids) nodes.#startNode(node);
      await nodes.#untilServing();
      // Kafka's nodes have only an open port to show, and a paused JVM keeps that. So they would always be ready.
      if (options.hasLoadBalancers && options.controllers === 'quorate')
        await startLoadBalancers(nodes.machines, brokersOf(nodes.layout));
      return nodes;
    } catch (thrown) {
      nodes.destroy();
      throw thrown;
    }
  }

  private constructor(options: NodeOptions) {
    this.#options = options;
    this.layout = options.layout ?? 'combined';
    this.voters = votersOf(this.layout);
    this.ids = nodesOfLayout(this.layout);
    this.machines = Machines.create(this.ids, { ...options, diskGiB: options.largeDiskGiB });
    this.clientFile = join(this.machines.dir, 'client.properties');
    this.#home = join(this.machines.dir, 'kafka');
  }

  /** The node's server.properties. */
  file(node: NodeId): string {
    return join(this.machines.dir, `server-${node}.properties`);
  }

  /** The first one has the metadata. */
  logDirs(node: NodeId): readonly string[] {
    const names = this.#options.largeDiskGiB === undefined ? ['data'] : ['data', 'data-2'];
    return names.map((name) => join(this.machines.diskOf(node), name));
  }

  /** The last lines of each node's log, for an error message. */
  logTails(): string {
    return this.ids
      .flatMap((node) => {
        const lines = this.machines.log(node).trimEnd().split('\n').slice(-TAIL_LINES);
        return [`node ${node}:`, ...lines.map((line) => line.slice(0, TAIL_COLUMNS))];
      })
      .join('\n');
  }

  destroy(): void {
    this.machines.destroy();
  }

  async #writeFiles(): Promise<void> {
    const {
      release = KAFKA_VERSION,
      heapMiB = HEAP_MIB,
      settings = [],
      isSecured = false,
      refusesProbes = false,
      layout,
      user,
    } = this.#options;
    // A heap that has to grow costs a full collection each time.
    const heap = [`-Xmx${heapMiB}m`, ...(heapMiB > HEAP_MIB ? [`-Xms${heapMiB}m`, '-Xlog:gc'] : [])];
    await installKafka(this.#home, release, [...heap, ...JVM], refusesProbes ? AS_BROKER : []);
    const secured = isSecured ? await SecuredListener.create(this.machines.dir, this.ids.map(addressOf)) : null;
    this.secured = secured;
    writeFileSync(this.clientFile, (secured?.clientLines('node') ?? []).join('\n'));
    const login = secured?.linesForAll(LISTENERS) ?? (this.#options.hasReplicaLogin ? REPLICA_LOGIN_LINES : []);
    const lines = [...login, ...settings];
    for (const node of this.ids)
      writeFileSync(this.file(node), nodeProperties(node, this.logDirs(node).join(), lines, layout));
    if (user !== undefined) giveToOrdinaryUser(this.machines.dir, join(this.#home, 'libs'));
  }

  async format(node: NodeId, ...flags: readonly string[]): Promise<void> {
    const kafkaTool = ['java', ...JVM, '-cp', join(this.#home, 'libs', '*'), 'kafka.tools.StorageTool'];
    const tool = this.#quorate(node, 'storage') ?? kafkaTool;
    const [program = '', ...args] = [...this.machines.wrapper(node), ...this.#asUser, ...tool];
    // Kafka's tool takes the levels of its own release. Quorate's controllers cannot know that of their brokers.
    const release = (this.#options.release ?? KAFKA_VERSION).replace(/\.\d+$/, '');
    const levels = hasControllersInRacks(this.layout) ? ['--release-version', release] : [];
    const users = this.#options.hasReplicaLogin ? REPLICA_LOGIN_FLAGS : [];
    await run(program, [...args, 'format', '-t', CLUSTER_ID, '-c', this.file(node), ...levels, ...users, ...flags], {
      env: this.#env,
    });
  }

  #startNode(node: NodeId): void {
    const server = this.#quorate(node, 'server') ?? [startScriptIn(this.#home)];
    this.machines.start(node, [...this.#asUser, ...server, this.file(node)], this.#env);
  }

  /** null: the node runs Kafka alone. */
  #quorate(node: NodeId, command: string): Command | null {
    const { controllers, program = QUORATE } = this.#options;
    const isPlain = hasPlainBrokers(this.layout) && !this.voters.includes(node);
    return controllers === 'quorate' && !isPlain ? [program, command] : null;
  }

  get #asUser(): Command {
    const { user } = this.#options;
    return user === undefined ? [] : [...asOrdinaryUser(user), 'env', `HOME=${this.machines.dir}`];
  }

  /** Quorate starts its broker with the same script, so both systems run the same JVM. */
  get #env(): NodeJS.ProcessEnv {
    return { ...process.env, KAFKA_HOME: this.#home };
  }

  async #untilServing(): Promise<void> {
    const { machines } = this;
    const hasServed = (node: NodeId): boolean => machines.log(node).includes('Kafka Server started');
    const haveStarted = (): boolean => brokersOf(this.layout).every(hasServed);
    const ended = (): NodeId | undefined => this.ids.find((node) => !machines.isRunning(node));
    try {
      await until(() => haveStarted() || ended() !== undefined, 'the brokers to start', START_TIMEOUT_MS);
      if (ended() !== undefined) throw new Error(`node ${ended()} has ended`);
    } catch (cause) {
      throw new Error(`the nodes did not start:\n${this.logTails()}`, { cause });
    }
  }
}
