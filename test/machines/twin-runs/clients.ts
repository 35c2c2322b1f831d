/** Runs the programs in clients/ on the clients' machine. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import { pause } from '../../e2e/until.ts';
import { ClientProcess } from '../../kafka/real/load/client-process.ts';
import { NODE_IDS, type NodeId } from '../addresses.ts';
import { runCommand, tryCommand } from '../command.ts';
import type { KafkaNodes } from '../kafka-nodes.ts';
import { brokersOf, replicasFrom } from '../node-properties.ts';
import { type Coordinators, idAt, idInTurn } from './coordinator-ids.ts';
import type { Sent } from './figures.ts';
import { type Load, topicOf } from './loads.ts';

const SOURCES = join(process.cwd(), 'test', 'machines', 'twin-runs', 'clients');
export const PYTHON: string = process.env.QUORATE_BENCH_PYTHON ?? 'python3';
const CONSUMER = ['auto.offset.reset=earliest', 'enable.auto.commit=false'];
/** An application is late if it is further behind than its interval and this time. */
const PROMPT_MS = 1000;
const COMMIT_TIMEOUT_MS = 120_000;
const POLL_MS = 100;
const JVM = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.defaultLogLevel=error'];

/** The first argument of each command is a topic or a load. Python knows `start`, `consume`, `progress` and `take`. */
interface Responses {
  /** Takes the replicas, as in `1:2,2:1`, and configs. */
  readonly create: unknown;
  /** Takes the key and the value of a config. */
  readonly configure: unknown;
  /** Takes no topic, but the key and the value of a config for all brokers. */
  readonly 'configure-brokers': unknown;
  /** Takes no topic, but a SCRAM user and a new password. */
  readonly password: unknown;
  readonly delete: unknown;
  readonly start: unknown;
  /** Takes the settings of a consumer, and starts the load's group. */
  readonly consume: unknown;
  readonly stop: unknown;
  /** The wall time up to which the group has committed the messages of every producer and partition. */
  readonly progress: number;
  /** Takes a wall time, and waits for the results of the messages before it. Returns those since the last `take`. */
  readonly take: readonly Sent[];
  /** Takes any number of topics. Returns the keys of their messages since the last `read`. */
  readonly read: readonly string[];
  /** Takes no topic. Creates the topics of the coordinators. */
  readonly coordinators: Coordinators;
  /** Takes a size, and a group and a transactional id for each log of a coordinator. Fills those logs. */
  readonly fill: unknown;
  /** Takes a number of messages and their size, and writes them. */
  readonly store: unknown;
  /** Reads all messages from the start. */
  readonly count: number;
  /** Takes no topic, but a number of partitions. Creates them in one request, and waits until all take reads. */
  readonly grow: unknown;
  /** Takes no topic. Deletes what `grow` has created, in one request. */
  readonly shrink: unknown;
  /** Takes no topic. With `elect`, it elects the preferred leaders once all replicas are in sync. */
  readonly balance: { readonly isInSync: boolean; readonly isBalanced: boolean; readonly activeController: number };
}

export interface ClientOptions {
  /** Of the brokers. */
  readonly release: string;
  /** Of the Java applications' producers and consumers, as `key=value`. */
  readonly javaSettings: readonly string[];
  readonly librdkafkaSettings: readonly string[];
  readonly hasFixedCoordinators: boolean;
  readonly logDir: string;
}

/** Why librdkafka's clients cannot run; null: they can. */
export function librdkafkaProblem(): string | null {
  if (tryCommand([PYTHON, '-c', 'import confluent_kafka']).isOk) return null;
  return `${PYTHON} cannot import confluent_kafka. Run "pip install confluent-kafka", or set QUORATE_BENCH_PYTHON`;
}

export class Clients {
  readonly java: ClientProcess<Responses>;
  readonly #nodes: KafkaNodes;
  readonly #options: ClientOptions;
  #python: ClientProcess<Responses> | null = null;
  #coordinators: Coordinators = { groups: [], transactions: [] };
  /** The loads that a group reads. */
  #applications: readonly Load[] = [];
  /** By load. A read runs ahead of the results, so a case also needs what the last one has read. */
  readonly #read = new Map<string, Map<number, number>>();

  /** The processes end with the machines. */
  static async start(nodes: KafkaNodes, options: ClientOptions): Promise<Clients> {
    const [libraries, classes] = [await kafkaClassPath(KAFKA_VERSION), join(nodes.machines.dir, 'classes')];
    const sources = readdirSync(SOURCES).flatMap((name) => (name.endsWith('.java') ? join(SOURCES, name) : []));
    runCommand(['java', ...JVM, '-cp', libraries, 'com.sun.tools.javac.Main', '-proc:none', '-d', classes, ...sources]);
    return new Clients(nodes, options, `${classes}:${libraries}`);
  }

  private constructor(nodes: KafkaNodes, options: ClientOptions, classPath: string) {
    this.#nodes = nodes;
    this.#options = options;
    const login = nodes.secured?.clientLines('node') ?? [];
    this.java = this.#spawn('java', ['java', ...JVM, '-cp', classPath, 'Clients', ...login]);
  }

  /** Each load gets a group. Protocols and coordinators take turns, so six loads in a row have every pair of them. */
  async startApplications(loads: readonly Load[], oldLogMiB: number): Promise<void> {
    const byTopic = new Map(loads.map((load) => [topicOf(load), load]));
    for (const load of byTopic.values()) await this.createTopic(load, NODE_IDS[0]);
    await this.#createCoordinators([...byTopic.keys()][0] ?? '', oldLogMiB);
    const hasBothProtocols = Number.parseInt(this.#options.release, 10) >= 4;
    for (const [turn, load] of loads.entries()) {
      const protocol = hasBothProtocols && turn % 2 === 1 ? 'consumer' : 'classic';
      const id = idInTurn(`${load.name}-${protocol}`, turn, this.#coordinators.groups);
      const settings = [`group.id=${id}`, `group.protocol=${protocol}`, ...CONSUMER, ...this.#settingsOf(load)];
      await this.startLoad(load);
      await this.#processOf(load).execute('consume', load.name, ...settings);
    }
    this.#applications = loads;
  }

  /** `node`: the leader, if the load has only one. */
  async createTopic(load: Load, node: NodeId): Promise<void> {
    const replicasOf = (leader: NodeId): string =>
      replicasFrom(leader, this.#nodes.layout).slice(0, load.replicas).join(':');
    const replicas = this.#leadersOf(load, node).map(replicasOf);
    await this.java.execute('create', topicOf(load), replicas.join(), ...load.topicConfigs);
  }

  async startLoad(load: Load): Promise<void> {
    const partitions = this.#leadersOf(load, NODE_IDS[0]).length;
    const { name, mode, producers, bytes, steps = 1, batch = 1, intervalMs, settings } = load;
    const ids = Array.from({ length: producers }, (_, turn) => idInTurn(name, turn, this.#coordinators.transactions));
    const shape = [
      topicOf(load),
      mode,
      partitions,
      ids.join(),
      bytes,
      batch,
      (batch * partitions) / steps,
      intervalMs / steps,
    ];
    this.#read.set(name, new Map());
    await this.#processOf(load).execute('start', name, ...shape, ...settings, ...this.#settingsOf(load));
  }

  /** Creates or deletes idle partitions, all at once. */
  async resize(command: 'grow' | 'shrink', partitions: number): Promise<void> {
    await this.java.execute(command, partitions);
    // Each broker leads a partition of this topic only after it has applied all that came before.
    await this.java.execute('create', `after-${command}-${Date.now()}`, '1:2:3,2:3:1,3:1:2');
  }

  /** The names of the applications that are not prompt, or have committed nothing that was due since `sinceMs`. */
  late(sinceMs = 0): Promise<readonly string[]> {
    return this.#behind(({ intervalMs }) => Math.max(sinceMs, Date.now() - intervalMs - PROMPT_MS));
  }

  /** The names of the applications that have a partition without a commit of a message that was due since then. */
  withoutProgressSince(sinceMs: number): Promise<readonly string[]> {
    return this.#behind(() => sinceMs);
  }

  /** The messages since the last call. Waits until they have their results, and until the groups are past them. */
  async take(loads: readonly Load[]): Promise<readonly (readonly Sent[])[]> {
    const untilMs = Date.now();
    for (; ; await pause(POLL_MS)) {
      const behind = await this.#behind((load) => (loads.includes(load) ? untilMs : 0));
      if (behind.length === 0) break;
      if (Date.now() > untilMs + COMMIT_TIMEOUT_MS) throw new Error(`these applications stall: ${behind.join(', ')}`);
    }
    return Promise.all(loads.map((load) => this.#processOf(load).execute('take', load.name, untilMs)));
  }

  /** Reads the topics to their ends, apart from the groups. Returns for each load how often each message is stored. */
  async read(loads: readonly Load[]): Promise<readonly ReadonlyMap<number, number>[]> {
    for (const key of await this.java.execute('read', ...loads.map(topicOf))) {
      const [name = '', number] = key.split(':');
      const copies = this.#read.get(name);
      copies?.set(Number(number), (copies.get(Number(number)) ?? 0) + 1);
    }
    return loads.map(({ name }) => this.#read.get(name) ?? new Map());
  }

  async #createCoordinators(anyTopic: string, oldLogMiB: number): Promise<void> {
    const replicas = NODE_IDS.map((leader) => replicasFrom(leader, this.#nodes.layout).join(':')).join();
    if (this.#options.hasFixedCoordinators)
      for (const topic of ['__consumer_offsets', '__transaction_state'])
        await this.java.execute('create', topic, replicas, 'cleanup.policy=compact');
    this.#coordinators = await this.java.execute('coordinators');
    const topics = [this.#coordinators.groups, this.#coordinators.transactions];
    if (topics.some((leaders) => new Set(leaders).size < NODE_IDS.length))
      throw new Error(`too few brokers are coordinators: ${JSON.stringify(this.#coordinators)}`);
    const ids = topics.map((leaders) => leaders.map((_, at) => idAt('an-old-application', at, leaders.length)).join());
    if (oldLogMiB > 0) await this.java.execute('fill', anyTopic, oldLogMiB * 2 ** 20, ...ids);
  }

  async #behind(limitMsOf: (load: Load) => number): Promise<readonly string[]> {
    const names = this.#applications.map(async (load) =>
      (await this.#processOf(load).execute('progress', load.name)) < limitMsOf(load) ? [load.name] : [],
    );
    return (await Promise.all(names)).flat();
  }

  #leadersOf({ leaders, partitionsPerLeader = 1 }: Load, node: NodeId): readonly NodeId[] {
    const brokers = leaders === 'all' ? brokersOf(this.#nodes.layout) : [node];
    return Array.from({ length: partitionsPerLeader }, () => brokers).flat();
  }

  #settingsOf({ client }: Load): readonly string[] {
    return client === 'java' ? this.#options.javaSettings : this.#options.librdkafkaSettings;
  }

  #processOf({ client }: Load): ClientProcess<Responses> {
    if (client === 'java') return this.java;
    const login = this.#nodes.secured?.librdkafkaLines('node') ?? [];
    this.#python ??= this.#spawn(client, [PYTHON, join(SOURCES, 'clients.py'), ...login]);
    return this.#python;
  }

  #spawn(client: Load['client'], command: readonly string[]): ClientProcess<Responses> {
    const { machines, bootstrap } = this.#nodes;
    const logFile = join(this.#options.logDir, `${client}.log`);
    return new ClientProcess(
      client,
      [...machines.wrapper('clients'), ...command, `bootstrap.servers=${bootstrap}`],
      logFile,
    );
  }
}
