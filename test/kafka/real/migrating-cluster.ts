/** A cluster that begins with Kafka's own controllers. Each of its nodes can run Kafka or `quorate server`. */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { createReadStream, existsSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { must } from '../../../src/base/assert.ts';
import { KAFKA_VERSION } from '../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { QUORATE } from '../../e2e/program.ts';
import { until } from '../../e2e/until.ts';
import { installKafka, startScriptIn } from './kafka-home.ts';
import { ProcessTable } from './process-table.ts';
import { type ListenerUser, SecuredListener } from './secured-listener.ts';

const run = promisify(execFile);
const JVM = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.showDateTime=true'];
const SERVER_JVM = [...JVM, '-Dorg.slf4j.simpleLogger.defaultLogLevel=info'];
const FIRST_BROKER_ID = 101;
const KAFKA_STARTED = 'Kafka Server started';
export const CLUSTER_ID = 'vPeOCWypqUOSepEvx0cbog';
/** The time limit for each step. Several JVMs start at once. */
export const STEP_MS = 240_000;
/** A line with Kafka's default. Without it, the nodes take a snapshot every few kilobytes. */
export const RARE_SNAPSHOTS: string = `metadata.log.max.record.bytes.between.snapshots=${20 * 1024 * 1024}`;

export interface ClusterShape {
  /** The release of Kafka. Default: the newest. */
  readonly version?: string;
  /** For `--release-version`. Default: the newest with Kafka's tool, and 3.9-IV0 with Quorate's. */
  readonly releaseVersion?: string;
  /** Number of controllers, with ids from 1. Default: 3. */
  readonly voters?: number;
  /** Number of separate brokers, with ids from 101. Default: each controller has a broker in its node. */
  readonly separateBrokers?: number;
  /** `static`: controller.quorum.voters names the voters. `dynamic`: the log does. */
  readonly quorum: 'static' | 'dynamic';
  /** The controllers' listener uses SASL over TLS. */
  readonly isSecured?: boolean;
  /** More lines for the file of each node. */
  readonly lines?: readonly string[];
  /** Brokers use a listener INTERNAL among each other. `lines` must give its protocol. */
  readonly hasInternalListener?: boolean;
  /** For all nodes and tools. */
  readonly variables?: NodeJS.ProcessEnv;
  /** Default: 256m. */
  readonly heap?: string;
  /** Default: `bin/quorate` of this checkout. */
  readonly program?: string;
  /** A name of the loopback address, for a node's listeners. Default: the address itself. */
  readonly hostOf?: (id: number) => string;
  /** More variables for each start of a node. */
  readonly variablesOf?: (id: number) => NodeJS.ProcessEnv;
}

interface NodePorts {
  readonly broker: number;
  readonly controller: number;
  readonly http: number;
  readonly internal: number;
}

export class MigratingCluster {
  readonly dir: string = mkdtempSync(join(tmpdir(), 'quorate-migration-'));
  readonly voterIds: readonly number[];
  readonly brokerIds: readonly number[];
  readonly #shape: ClusterShape;
  readonly #home = join(this.dir, 'kafka');
  readonly #ports = new Map<number, NodePorts>();
  readonly #processes = new ProcessTable<number>((id) => this.#logFile(id));
  #secured: SecuredListener | null = null;

  /** Formats the nodes with Kafka's own tool, starts them with Kafka, and waits until they serve. */
  static async start(shape: ClusterShape): Promise<MigratingCluster> {
    const cluster = new MigratingCluster(shape);
    try {
      await cluster.#prepare();
      await Promise.all(cluster.ids.map((id) => cluster.startKafka(id)));
      return cluster;
    } catch (thrown) {
      await cluster.destroy();
      throw thrown;
    }
  }

  /** Formats the nodes of a static quorum for Quorate's controllers, and starts none. */
  static async format(shape: ClusterShape & { readonly quorum: 'static' }): Promise<MigratingCluster> {
    const cluster = new MigratingCluster(shape);
    try {
      await cluster.#writeFiles();
      const flags = ['-t', CLUSTER_ID, '--release-version', shape.releaseVersion ?? '3.9-IV0'];
      await Promise.all(
        cluster.ids.map((id) => cluster.quorate('storage', 'format', ...flags, '-c', cluster.file(id))),
      );
      return cluster;
    } catch (thrown) {
      await cluster.destroy();
      throw thrown;
    }
  }

  private constructor(shape: ClusterShape) {
    const { voters = 3, separateBrokers } = shape;
    const idsFrom = (first: number, length: number): number[] => Array.from({ length }, (_, index) => first + index);
    this.#shape = shape;
    this.voterIds = idsFrom(1, voters);
    this.brokerIds = separateBrokers === undefined ? this.voterIds : idsFrom(FIRST_BROKER_ID, separateBrokers);
  }

  get ids(): readonly number[] {
    return [...new Set([...this.voterIds, ...this.brokerIds])];
  }

  /** Addresses of the brokers, for --bootstrap-server. */
  get brokers(): string {
    return this.brokerIds.map((id) => this.address(id, 'broker')).join();
  }

  /** Addresses of the controllers, for --bootstrap-controller. */
  get controllers(): string {
    return this.voterIds.map((id) => this.address(id, 'controller')).join();
  }

  address(id: number, listener: keyof NodePorts): string {
    const host = this.#shape.hostOf?.(id) ?? '127.0.0.1';
    return `${host}:${must(this.#ports.get(id), `there is no node ${id}`)[listener]}`;
  }

  /** The node's server.properties. */
  file(id: number): string {
    return join(this.dir, `server-${id}.properties`);
  }

  /** The node's log.dirs. */
  logDir(id: number): string {
    return join(this.dir, `node-${id}`);
  }

  /** The arguments with which a tool connects to the controllers. */
  atControllers(user: ListenerUser = 'node'): readonly string[] {
    const address = ['--bootstrap-controller', this.controllers];
    if (this.#secured === null) return address;
    const file = join(this.dir, `${user}.properties`);
    writeFileSync(file, this.#secured.clientLines(user).join('\n'));
    return [...address, '--command-config', file];
  }

  /** Runs a class of the cluster's release, and returns its output. */
  async tool(name: string, ...args: readonly string[]): Promise<string> {
    const classPath = [this.environment.CLASSPATH, join(this.#home, 'libs', '*')].filter(Boolean).join(':');
    const line = [...JVM, '-cp', classPath, name, ...args];
    return (await run('java', line, { maxBuffer: 2 ** 28, env: this.environment })).stdout;
  }

  /** Runs a command of Quorate with the variables of the nodes, and returns its output. Rejects if it fails. */
  quorate(...args: readonly string[]): Promise<string> {
    return this.quorateWith({}, ...args);
  }

  async quorateWith(variables: NodeJS.ProcessEnv, ...args: readonly string[]): Promise<string> {
    const running = run(this.#shape.program ?? QUORATE, args, {
      env: { ...this.environment, ...variables },
      timeout: STEP_MS,
      killSignal: 'SIGKILL',
    });
    const { stdout } = await running.catch((failure: Error & { readonly stdout: string }) => {
      throw new Error(`${failure.message}${failure.stdout}`, { cause: failure });
    });
    return stdout;
  }

  get environment(): NodeJS.ProcessEnv {
    return { ...process.env, ...this.#shape.variables, KAFKA_HOME: this.#home };
  }

  /** The id of the leader, as Kafka's tool shows it. */
  async leader(): Promise<number> {
    const args = [...this.atControllers(), 'describe', '--status'];
    const status = await this.tool('org.apache.kafka.tools.MetadataQuorumCommand', ...args);
    return Number(must(/LeaderId:\s+(\d+)/.exec(status), status)[1]);
  }

  /** Starts Kafka on a node, and waits until it serves. */
  async startKafka(id: number): Promise<void> {
    this.launchKafka(id);
    // With thousands of partitions, the log is too long to read it again and again.
    let end = statSync(this.#logFile(id)).size;
    const first = end;
    const hasStarted = async (): Promise<boolean> => {
      const start = Math.max(first, end - KAFKA_STARTED.length);
      const added = await buffer(createReadStream(this.#logFile(id), { start }));
      end = start + added.length;
      return added.includes(KAFKA_STARTED);
    };
    await until(() => !this.isRunning(id) || hasStarted(), `Kafka to start on node ${id}`, STEP_MS);
    if (!this.isRunning(id)) throw new Error(`Kafka has ended on node ${id}:\n${this.logTail(id)}`);
  }

  launchKafka(id: number): void {
    this.#spawn(id, this.#startScript, [this.file(id)]);
  }

  launchQuorate(id: number, variables: NodeJS.ProcessEnv = {}): void {
    this.#spawn(id, this.#shape.program ?? QUORATE, ['server', '-c', this.file(id)], variables);
  }

  pid(id: number): number {
    return this.#processes.pid(id);
  }

  isRunning(id: number): boolean {
    return this.#processes.isRunning(id);
  }

  signal(id: number, signal: NodeJS.Signals): void {
    this.#processes.signal(id, signal);
  }

  /** Sends the signal, and waits until the process has ended. */
  async stop(id: number, signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    await this.#processes.stop(id, signal);
  }

  /** Kills only the node's own process, so that its broker is an orphan. */
  async orphanBroker(id: number): Promise<void> {
    await this.#processes.stopParent(id, 'SIGKILL');
  }

  /** The output of all processes that have run on a node. */
  log(id: number): string {
    return readFileSync(this.#logFile(id), 'utf8');
  }

  /** The last lines, without Kafka's lines at the level INFO. */
  logTail(id: number): string {
    if (!existsSync(this.#logFile(id))) return 'It has not run.';
    return this.log(id)
      .split('\n')
      .filter((line) => !/\] INFO |"level":(30|"info").*"kafka-log"/.test(line))
      .slice(-30)
      .map((line) => line.slice(0, 400))
      .join('\n');
  }

  /** Kills all nodes, and removes their files unless KEEP_CLUSTER_FILES is set. */
  async destroy(): Promise<void> {
    await Promise.all(this.ids.map((id) => this.stop(id, 'SIGKILL')));
    if (process.env.KEEP_CLUSTER_FILES) console.error(`the files of the cluster are in ${this.dir}`);
    else rmSync(this.dir, { recursive: true, force: true, maxRetries: 10, retryDelay: 200 });
  }

  get #startScript(): string {
    return startScriptIn(this.#home);
  }

  #logFile(id: number): string {
    return join(this.dir, `node-${id}.log`);
  }

  async #writeFiles(): Promise<void> {
    const ports = [...(await freePorts(4 * this.ids.length))];
    for (const id of this.ids) {
      const [broker = 0, controller = 0, http = 0, internal = 0] = ports.splice(0, 4);
      this.#ports.set(id, { broker, controller, http, internal });
    }
    const { version = KAFKA_VERSION, heap = '256m' } = this.#shape;
    await installKafka(this.#home, version, [`-Xmx${heap}`, ...SERVER_JVM, '$KAFKA_JMX_OPTS', '$KAFKA_OPTS']);
    if (this.#shape.isSecured === true) this.#secured = await SecuredListener.create(this.dir);
    for (const id of this.ids) writeFileSync(this.file(id), `${this.#linesOf(id).join('\n')}\n`);
  }

  async #prepare(): Promise<void> {
    await this.#writeFiles();
    const voters = this.voterIds.map((id) => {
      return `${id}@${this.address(id, 'controller')}:${randomBytes(16).toString('base64url').replace(/^-/, 'a')}`;
    });
    const format = (id: number): Promise<string> => {
      const isFirstVoter = this.#shape.quorum === 'dynamic' && this.voterIds.includes(id);
      const flags = isFirstVoter ? ['--initial-controllers', voters.join()] : [];
      if (this.#shape.releaseVersion !== undefined) flags.push('--release-version', this.#shape.releaseVersion);
      return this.tool('kafka.tools.StorageTool', 'format', '-t', CLUSTER_ID, '-c', this.file(id), ...flags);
    };
    await Promise.all(this.ids.map(format));
  }

  #linesOf(id: number): readonly string[] {
    const roles = [
      ...(this.brokerIds.includes(id) ? (['broker'] as const) : []),
      ...(this.voterIds.includes(id) ? (['controller'] as const) : []),
    ];
    const names = { broker: 'PLAINTEXT', controller: 'CONTROLLER', internal: 'INTERNAL' };
    const { hasInternalListener = false } = this.#shape;
    const listeners = hasInternalListener && roles.includes('broker') ? ([...roles, 'internal'] as const) : roles;
    const voters = this.voterIds.map((voter) => `${voter}@${this.address(voter, 'controller')}`);
    const replicas = Math.min(3, Math.max(1, this.brokerIds.length));
    return [
      `process.roles=${roles.join()}`,
      `node.id=${id}`,
      this.#shape.quorum === 'static'
        ? `controller.quorum.voters=${voters.join()}`
        : `controller.quorum.bootstrap.servers=${this.controllers}`,
      `listeners=${listeners.map((each) => `${names[each]}://${this.address(id, each)}`).join()}`,
      ...(hasInternalListener ? ['inter.broker.listener.name=INTERNAL'] : []),
      'controller.listener.names=CONTROLLER',
      `log.dirs=${this.logDir(id)}`,
      `quorate.http.listener=${this.address(id, 'http')}`,
      `offsets.topic.replication.factor=${replicas}`,
      `transaction.state.log.replication.factor=${replicas}`,
      `transaction.state.log.min.isr=${Math.min(2, replicas)}`,
      'offsets.topic.num.partitions=3',
      'transaction.state.log.num.partitions=3',
      'log.cleaner.dedupe.buffer.size=2097152',
      'group.initial.rebalance.delay.ms=0',
      // Even a young cluster then has snapshots, at other offsets on each node.
      `metadata.log.max.record.bytes.between.snapshots=${6_000 + 1_000 * (id % 10)}`,
      ...(this.#secured?.nodeLines ?? []),
      ...(this.#shape.lines ?? []),
    ];
  }

  #spawn(id: number, command: string, args: readonly string[], variables: NodeJS.ProcessEnv = {}): void {
    if (this.isRunning(id)) throw new Error(`node ${id} is still running`);
    const env = { ...this.environment, ...this.#shape.variablesOf?.(id), ...variables };
    this.#processes.start(id, command, args, { env });
  }
}
