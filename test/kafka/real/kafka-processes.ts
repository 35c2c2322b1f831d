/**
 * Runs real Apache Kafka brokers and tools with a cluster of Quorate controllers, all as processes on this machine.
 * Controllers use Kafka's own controller.properties, like those of users.
 */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { readKafkaClient } from '../../../src/config/kafka/kafka-client.ts';
import { KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import type { TopicDescription } from '../../../src/schema/commands/commands.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { ProcessTable } from './process-table.ts';

const run = promisify(execFile);
const QUORATE = join(process.cwd(), 'bin', 'quorate');
/** For a quick start and little memory: a broker uses less than 200 MB. */
const JVM = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Xss512k', '-Dorg.slf4j.simpleLogger.showDateTime=true'];

/** The setting by which brokers find the controllers. */
export type Discovery = 'bootstrap.servers' | 'voters';

export interface BrokerOptions {
  readonly version?: string;
  readonly discovery?: Discovery;
  /** More listeners than the one for tools and other brokers, such as `SASL_PLAINTEXT://127.0.0.1:9093`. */
  readonly listeners?: readonly string[];
  /** Lines added to its file. */
  readonly properties?: readonly string[];
  /** Number of log directories (default 1). */
  readonly logDirs?: number;
  /** Heap size of its process (default 160m). */
  readonly heap?: string;
}

/** Options for special clusters. */
export interface ClusterOptions {
  readonly clusterId?: string;
  /** The file with which Kafka's tools can connect to the controllers. */
  readonly commandConfig?: string;
  /** The command through which each of Quorate's controllers is started. */
  readonly wrapperOf?: (id: number) => readonly string[];
}

/** Lines of each controller's file. */
export type ControllerLines = readonly string[] | ((id: number, port: number) => readonly string[]);

export class KafkaProcesses {
  readonly dir: string;
  readonly clusterId: string;
  #controllers: 'quorate' | 'kafka';
  /** Class path of the tools. */
  readonly #classPath: string;
  readonly #controllerPorts: readonly number[];
  readonly #processes = new ProcessTable<string>((name) => join(this.dir, 'logs', name));
  readonly #brokers = new Map<number, { readonly port: number; readonly version: string }>();

  /** One controller, configured by a cluster.yaml with this `security:`, in JSON or on one line. */
  static async startSecured(security: string): Promise<KafkaProcesses> {
    const clusterId = (await quorate('storage', 'random-uuid')).trim();
    const cluster = new KafkaProcesses(clusterId, await freePorts(1), await kafkaClassPath(KAFKA_VERSION));
    const listeners = `{QUORATE: "${cluster.controllers}", CONTROLLER: "${cluster.controllers}"}`;
    const lines = [`controllers: [{id: 1, dir: controller-1, listeners: ${listeners}}]`, `security: ${security}`];
    writeFileSync(cluster.#file('cluster.yaml'), `${lines.join('\n')}\n`);
    cluster.#configuration = ['-c', cluster.#file('cluster.yaml'), '--node-id', '1'];
    await quorate('storage', 'format', '-t', clusterId, ...cluster.#configuration);
    cluster.startController(1);
    return cluster;
  }

  /**
   * Formats `count` controllers and starts them: Quorate's, or (`kafka`) Kafka's own, for comparison. `flags`: of
   * `storage format`.
   */
  static async start(
    count: number,
    properties: ControllerLines = [],
    controllers: 'quorate' | 'kafka' = 'quorate',
    flags: readonly string[] = [],
    options: ClusterOptions = {},
  ): Promise<KafkaProcesses> {
    const clusterId = options.clusterId ?? (await quorate('storage', 'random-uuid')).trim();
    const classPath = await kafkaClassPath(KAFKA_VERSION);
    const cluster = new KafkaProcesses(clusterId, await freePorts(count), classPath, controllers);
    cluster.#commandConfig = options.commandConfig ?? null;
    cluster.#wrapperOf = options.wrapperOf;
    for (const id of cluster.controllerIds) {
      const file = cluster.#file(`controller-${id}.properties`);
      const port = cluster.#controllerPorts[id - 1] ?? 0;
      const lines = [
        'process.roles=controller',
        `node.id=${id}`,
        `listeners=CONTROLLER://127.0.0.1:${port}`,
        'controller.listener.names=CONTROLLER',
        `controller.quorum.voters=${cluster.#voters}`,
        `log.dirs=${join(cluster.dir, `controller-${id}`)}`,
        ...(typeof properties === 'function' ? properties(id, port) : properties),
      ];
      writeFileSync(file, `${lines.join('\n')}\n`);
      if (controllers === 'quorate') await quorate('storage', 'format', '-t', clusterId, '-c', file, ...flags);
      else await cluster.#formatKafka(id, flags);
    }
    for (const id of cluster.controllerIds) cluster.startController(id);
    return cluster;
  }

  /** Options that name the controllers' configuration; null: each controller has its own file. */
  #configuration: readonly string[] | null = null;
  #commandConfig: string | null = null;
  #wrapperOf: ClusterOptions['wrapperOf'];

  private constructor(
    clusterId: string,
    ports: readonly number[],
    classPath: string,
    controllers: 'quorate' | 'kafka' = 'quorate',
  ) {
    this.#controllers = controllers;
    this.#classPath = classPath;
    this.clusterId = clusterId;
    this.#controllerPorts = ports;
    this.dir = mkdtempSync(join(tmpdir(), 'quorate-kafka-'));
    mkdirSync(join(this.dir, 'logs'));
  }

  get controllerIds(): readonly number[] {
    return this.#controllerPorts.map((_, index) => index + 1);
  }

  /** Addresses of the controllers, for `quorate` and Kafka's `--bootstrap-controller`. */
  get controllers(): string {
    return this.#controllerPorts.map((port) => `127.0.0.1:${port}`).join(',');
  }

  /** Addresses of the brokers, for clients. */
  get brokers(): string[] {
    return [...this.#brokers.values()].map(({ port }) => `127.0.0.1:${port}`);
  }

  /** The same addresses as one argument, for Kafka's tools. */
  get bootstrap(): string {
    return this.brokers.join(',');
  }

  /** The name of the process that uses each port. */
  get ports(): ReadonlyMap<number, string> {
    const controllers = this.#controllerPorts.map((port, index) => [port, `controller-${index + 1}`] as const);
    return new Map([...controllers, ...[...this.#brokers].map(([id, { port }]) => [port, `broker-${id}`] as const)]);
  }

  get #voters(): string {
    return this.#controllerPorts.map((port, index) => `${index + 1}@127.0.0.1:${port}`).join(',');
  }

  async activeController(): Promise<number> {
    if (this.#controllers === 'quorate') return (await this.#ask((admin) => admin.describeQuorum())).leaderId;
    return Number(/LeaderId:\s+(\d+)/.exec(await this.#describeQuorum('--status'))?.[1] ?? Number.NaN);
  }

  /** Waits until every controller has the whole log, including restarted ones. */
  async untilVotersCaughtUp(): Promise<void> {
    await until(
      async () => {
        const lines = (await this.#describeQuorum('--replication'))
          .split('\n')
          .filter((line) => /Leader|Follower/.test(line));
        return lines.length === this.controllerIds.length && lines.every((line) => Number(line.split(/\s+/)[3]) < 10);
      },
      'the controllers to catch up',
      60_000,
    );
  }

  #describeQuorum(what: '--status' | '--replication'): Promise<string> {
    return this.tool('org.apache.kafka.tools.MetadataQuorumCommand', [...this.atControllers, 'describe', what]);
  }

  /** Arguments with which Kafka's tools connect to the controllers. */
  get atControllers(): readonly string[] {
    const config = this.#commandConfig === null ? [] : ['--command-config', this.#commandConfig];
    return ['--bootstrap-controller', this.controllers, ...config];
  }

  /** Creates a topic at the controllers, once they answer, with the cluster's replication factor. */
  async createTopic(name: string, partitions = 1): Promise<void> {
    await this.#ask((admin) => admin.createTopic({ name, partitions }));
  }

  /** Sends one request to create a topic, and ignores the outcome. */
  async createTopicOnce(name: string, partitions: number): Promise<void> {
    const admin = AdminClient.connect({ bootstrap: this.controllers.split(','), timeoutMs: 5_000 });
    await admin.createTopic({ name, partitions, replicationFactor: 1 }).catch(() => undefined);
    await admin.close();
  }

  async hasTopic(name: string): Promise<boolean> {
    return (await this.#ask((admin) => admin.listTopics())).topics.some((topic) => topic.name === name);
  }

  async deleteTopic(name: string): Promise<void> {
    await this.#ask((admin) => admin.deleteTopics([{ name }]));
  }

  /** The output of `quorate log dump` for a controller's log. */
  logOf(id: number): Promise<string> {
    return quorate('log', 'dump', '--dir', join(this.dir, `controller-${id}`));
  }

  /** The topics that Kafka's tool lists, sorted. */
  async topicsAt(broker: number): Promise<readonly string[]> {
    const args = ['--bootstrap-server', `127.0.0.1:${this.#brokers.get(broker)?.port}`, '--list'];
    return (await this.tool('org.apache.kafka.tools.TopicCommand', args)).trim().split('\n').sort();
  }

  async describeTopics(names: readonly string[]): Promise<readonly TopicDescription[]> {
    const { topics } = await this.#ask((admin) => admin.describeTopics(names.map((name) => ({ name }))));
    return topics.filter((topic): topic is TopicDescription => 'partitions' in topic);
  }

  /** Repeats a request until a controller answers. */
  async #ask<T>(query: (admin: AdminClient) => Promise<T>): Promise<T> {
    const responses: T[] = [];
    await until(
      async () => {
        const { tls = null } = this.#commandConfig === null ? {} : readKafkaClient(this.#commandConfig, {});
        const admin = AdminClient.connect({ bootstrap: this.controllers.split(','), ...(tls === null ? {} : { tls }) });
        try {
          responses.push(await query(admin));
        } finally {
          await admin.close();
        }
        return true;
      },
      'an answer of the controllers',
      60_000,
    );
    return responses[0] as T;
  }

  /**
   * Replaces Kafka's own controllers by Quorate's with the same metadata, while the brokers run. Returns the output of
   * the commands. `by`: each node adopts its own metadata, or all import the same file.
   */
  async takeOver(by: 'adopt' | 'import'): Promise<string> {
    for (const id of this.controllerIds) await this.kill(`controller-${id}`, 'SIGTERM');
    if (by === 'adopt') {
      const said = await Promise.all(
        this.controllerIds.map((id) => quorate('adopt', this.#file(`controller-${id}.properties`))),
      );
      this.#controllers = 'quorate';
      for (const id of this.controllerIds) this.startController(id);
      return said.join('');
    }
    const directory = (id: number): string => join(this.dir, `controller-${id}`);
    // The longest log wins, as in an election.
    const ends = await Promise.all(
      this.controllerIds.map(async (id) => {
        const dry = await quorate('snapshot', 'import', '--dry-run', '--json', directory(id), this.#file('none'));
        return { id, ...(JSON.parse(dry) as { readonly epoch: number; readonly endOffset: number }) };
      }),
    );
    const [newest] = ends.sort((a, b) => b.epoch - a.epoch || b.endOffset - a.endOffset);
    const file = this.#file('taken-over');
    const said = await quorate('snapshot', 'import', directory(newest?.id ?? 1), file);
    this.#controllers = 'quorate';
    for (const id of this.controllerIds) {
      renameSync(directory(id), `${directory(id)}-of-kafka`);
      await quorate('snapshot', 'restore', file, '-t', this.clusterId, '-c', this.#file(`controller-${id}.properties`));
    }
    for (const id of this.controllerIds) this.startController(id);
    return said;
  }

  /** The way back: replaces Quorate's controllers by Kafka's. */
  async giveBack(): Promise<void> {
    const leader = await this.activeController();
    for (const id of this.controllerIds) await this.kill(`controller-${id}`, 'SIGTERM');
    this.#controllers = 'kafka';
    const directory = (id: number): string => join(this.dir, `controller-${id}`);
    for (const id of this.controllerIds) renameSync(directory(id), `${directory(id)}-of-quorate`);
    for (const id of this.controllerIds) {
      await this.#formatKafka(id);
      await quorate('snapshot', 'export', `${directory(leader)}-of-quorate`, directory(id));
    }
    for (const id of this.controllerIds) this.startController(id);
    await until(async () => (await this.activeController()) > 0, "one of Kafka's controllers to lead", 120_000);
  }

  async #formatKafka(id: number, flags: readonly string[] = []): Promise<void> {
    const args = ['format', '-t', this.clusterId, '-c', this.#file(`controller-${id}.properties`), ...flags];
    await this.tool('kafka.tools.StorageTool', [...args, '--release-version', '3.9-IV0']);
  }

  startController(id: number): void {
    const configuration = this.#configuration ?? ['-c', this.#file(`controller-${id}.properties`)];
    const name = `controller-${id}`;
    const [program = QUORATE, ...args] = [...(this.#wrapperOf?.(id) ?? []), QUORATE, 'controller', ...configuration];
    if (this.#controllers === 'quorate') this.#spawn(name, program, args);
    else
      this.#spawn(name, 'java', [...JVM, '-Xmx256m', '-cp', this.#classPath, 'kafka.Kafka', ...configuration.slice(1)]);
  }

  /** Starts a broker with a new directory, or its old one, and waits until it serves clients. */
  async startBroker(id: number, options: BrokerOptions = {}): Promise<void> {
    const name = `broker-${id}`;
    const already = this.log(name).split('Kafka Server started').length;
    await this.launchBroker(id, options);
    await until(
      () => {
        if (!this.isRunning(name)) throw new Error(`${name} has ended:\n${this.logTail(name)}`);
        return this.log(name).split('Kafka Server started').length > already;
      },
      `${name} to start`,
      90_000,
    );
  }

  /** Starts a broker without waiting for it. */
  async launchBroker(id: number, options: BrokerOptions = {}): Promise<void> {
    const version = options.version ?? this.#brokers.get(id)?.version ?? KAFKA_VERSION;
    const name = `broker-${id}`;
    if (!this.#brokers.has(id)) {
      const [port = 0] = await freePorts(1);
      this.#brokers.set(id, { port, version });
      this.#writeBroker(id, port, options);
    }
    const classPath = await kafkaClassPath(version);
    const args = [
      ...JVM,
      `-Xmx${options.heap ?? '160m'}`,
      '-Dorg.slf4j.simpleLogger.defaultLogLevel=info',
      '-cp',
      classPath,
      'kafka.Kafka',
    ];
    this.#spawn(name, 'java', [...args, this.#file(`${name}.properties`)]);
  }

  #writeBroker(
    id: number,
    port: number,
    { discovery, listeners = [], properties = [], logDirs = 1 }: BrokerOptions,
  ): void {
    const dirs = Array.from({ length: logDirs }, (_, index) => join(this.dir, `broker-${id}`, `${index}`));
    for (const dir of dirs) {
      mkdirSync(dir, { recursive: true });
      const directoryId = randomBytes(16).toString('base64url');
      const meta = ['version=1', `cluster.id=${this.clusterId}`, `node.id=${id}`, `directory.id=${directoryId}`];
      writeFileSync(join(dir, 'meta.properties'), `${meta.join('\n')}\n`);
    }
    const lines = [
      'process.roles=broker',
      `node.id=${id}`,
      `listeners=${[`PLAINTEXT://127.0.0.1:${port}`, ...listeners].join(',')}`,
      'controller.listener.names=CONTROLLER',
      // Here, Kafka's own controllers are a static quorum, which brokers can find only by this setting.
      discovery === 'voters' || this.#controllers === 'kafka'
        ? `controller.quorum.voters=${this.#voters}`
        : `controller.quorum.bootstrap.servers=${this.controllers}`,
      `log.dirs=${dirs.join(',')}`,
      'log.cleaner.dedupe.buffer.size=2097152',
      'group.initial.rebalance.delay.ms=0',
      'offsets.topic.num.partitions=3',
      'transaction.state.log.num.partitions=3',
      ...properties,
    ];
    writeFileSync(this.#file(`broker-${id}.properties`), `${lines.join('\n')}\n`);
  }

  /** Starts a main class of Kafka's tools that runs until it is stopped. `log(name)` has its output. */
  startTool(name: string, mainClass: string, args: readonly string[], classPath: string = this.#classPath): void {
    const flags = [...JVM, '-Xmx128m', '-Dorg.slf4j.simpleLogger.defaultLogLevel=error', '-cp', classPath];
    this.#spawn(name, 'java', [...flags, mainClass, ...args]);
  }

  /** Runs a main class of Kafka's tools and returns its output. Rejects with the output if it fails. */
  async tool(mainClass: string, args: readonly string[], input = '', timeoutMs = 120_000): Promise<string> {
    const flags = [...JVM, '-Xmx128m', '-Dorg.slf4j.simpleLogger.defaultLogLevel=error', '-cp', this.#classPath];
    const running = run('java', [...flags, mainClass, ...args], { timeout: timeoutMs, maxBuffer: 64 * 1024 * 1024 });
    running.child.stdin?.end(input);
    return (await running).stdout;
  }

  /** Sends the signal and waits until the process (`controller-1`, `broker-101`) has ended. */
  async kill(name: string, signal: NodeJS.Signals = 'SIGKILL'): Promise<void> {
    await this.#processes.stopParent(name, signal);
  }

  /** The number of partitions in the first log directory of a broker, with the metadata log. */
  replicaDirectories(id: number): number {
    return readdirSync(join(this.dir, `broker-${id}`, '0')).filter((name) => /-\d+$/.test(name)).length;
  }

  /** Resident memory of a running process. */
  residentBytes(name: string): number {
    const status = readFileSync(`/proc/${this.#processes.pid(name)}/status`, 'utf8');
    return Number(/VmRSS:\s+(\d+) kB/.exec(status)?.[1] ?? Number.NaN) * 1024;
  }

  signal(name: string, signal: NodeJS.Signals): void {
    this.#processes.signal(name, signal);
  }

  isRunning(name: string): boolean {
    return this.#processes.isRunning(name);
  }

  /** Writes a file to the cluster's directory, and returns its path. */
  writeFile(name: string, text: string): string {
    writeFileSync(this.#file(name), text);
    return this.#file(name);
  }

  /** The log lines of all controllers with this event. */
  events(event: string): readonly string[] {
    const lines = this.controllerIds.flatMap((id) => this.log(`controller-${id}`).split('\n'));
    return lines.filter((line) => line.includes(`"event":"${event}"`));
  }

  /** How often a controller has become the active one. */
  elections(): number {
    return this.events('active-controller').length;
  }

  /** Waits until every broker knows the topic. */
  async untilBrokersHave(topic: string): Promise<void> {
    for (const { port } of this.#brokers.values()) {
      const args = ['--bootstrap-server', `127.0.0.1:${port}`, '--list'];
      await until(
        async () => (await this.tool('org.apache.kafka.tools.TopicCommand', args)).split('\n').includes(topic),
        `${topic} at 127.0.0.1:${port}`,
        120_000,
      );
    }
  }

  /** The output of a process, including that before restarts. */
  log(name: string): string {
    try {
      return readFileSync(join(this.dir, 'logs', name), 'utf8');
    } catch {
      return '';
    }
  }

  logTail(name: string, lines = 30): string {
    return this.log(name).trimEnd().split('\n').slice(-lines).join('\n');
  }

  async destroy(): Promise<void> {
    await Promise.all(this.#processes.nodes.map((name) => this.kill(name)));
    rmSync(this.dir, { recursive: true, force: true, maxRetries: 5 });
  }

  #spawn(name: string, command: string, args: readonly string[]): void {
    this.#processes.start(name, command, args, { cwd: this.dir });
  }

  #file(name: string): string {
    return join(this.dir, name);
  }
}
