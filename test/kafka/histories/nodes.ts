/** The processes and disks of a cluster on loopback. Both engines get the same server.properties. */
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { must } from '../../../src/base/assert.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { systemRandom } from '../../../src/client/system-random.ts';
import { javaProgram } from '../../../src/jvm/kafka-release.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { childrenOf } from '../../e2e/crash.ts';
import { ProcessTable } from '../real/process-table.ts';
import { type Engine, type Layout, nodesOf } from './history.ts';

const run = promisify(execFile);

export const CLUSTER_ID = 'AAAAAAAAQACAAAAAAAAAAQ';
/** The id of the other cluster's broker. */
export const FOREIGN_BROKER = 7;
export const SESSION_MS = 3_000;
/** As a service manager does, the run kills a node that takes longer to stop. Without a quorum, that takes minutes. */
const STOP_TIMEOUT_MS = 12_000;
export const HEAP = ['-Xms96m', '-Xmx256m'];
export const SHOW_TIME = '-Dorg.slf4j.simpleLogger.showDateTime=true';
/** For a quick start. */
export const JVM = [
  '-XX:+UseSerialGC',
  '-XX:TieredStopAtLevel=1',
  '-XX:+UnlockDiagnosticVMOptions',
  '-XX:-BytecodeVerificationRemote',
];

/** Short intervals, so that seconds stand for days. */
const BROKER_LINES = [
  'broker.heartbeat.interval.ms=300',
  'replica.fetch.backoff.ms=200',
  'log.retention.ms=-1',
  'log.initial.task.delay.ms=0',
  'log.retention.check.interval.ms=500',
  'log.flush.start.offset.checkpoint.interval.ms=500',
  'log.cleaner.backoff.ms=500',
  'log.cleaner.min.cleanable.ratio=0',
  'log.cleaner.dedupe.buffer.size=2097152',
  'log.index.size.max.bytes=4096',
  'auto.create.topics.enable=false',
  'num.network.threads=1',
  'num.io.threads=2',
];

export type Settings = Readonly<Record<string, string>>;

export interface Programs {
  /** The `quorate` under test. */
  readonly quorate: string;
  /** Kafka's version. */
  readonly release: string;
  /** null: Quorate runs the release that it has fetched. */
  readonly kafkaHome: string | null;
  readonly classPath: string;
  /** Options by which Java reads or writes a class archive. */
  readonly archiveOptions: readonly string[];
}

export class Nodes {
  readonly layout: Layout;
  readonly engine: Engine;
  readonly #programs: Programs;
  readonly #dir: string;
  readonly #ports: readonly number[];
  /** By node, what replaces or adds to the usual lines of its file. */
  readonly #settings = new Map<number, Settings>();
  readonly #processes = new ProcessTable<number>((id) => this.logFile(id));

  /** Empties `dir`, and formats the nodes in it. */
  static async create(dir: string, layout: Layout, engine: Engine, programs: Programs): Promise<Nodes> {
    rmSync(dir, { recursive: true, force: true });
    mkdirSync(dir, { recursive: true });
    const ports = await freePorts(layout.controllers.length + layout.brokers.length + 1);
    const nodes = new Nodes(dir, layout, engine, programs, ports);
    nodes.#writeJavaScript();
    for (const id of [...nodesOf(layout), FOREIGN_BROKER]) nodes.configure(id, {});
    await Promise.all(nodesOf(layout).map((id) => nodes.format(id, 'first')));
    return nodes;
  }

  private constructor(dir: string, layout: Layout, engine: Engine, programs: Programs, ports: readonly number[]) {
    this.#dir = dir;
    this.layout = layout;
    this.engine = engine;
    this.#programs = programs;
    this.#ports = ports;
  }

  controllerPort(id: number): number {
    return must(this.#ports[this.layout.controllers.indexOf(id)], `node ${id} has no controller`);
  }

  brokerPort(id: number): number {
    const ports = this.#ports.slice(this.layout.controllers.length);
    return must(ports[[...this.layout.brokers, FOREIGN_BROKER].indexOf(id)], `node ${id} has no broker`);
  }

  disk(id: number): string {
    return join(this.#dir, `disk-${id}`);
  }

  logFile(id: number): string {
    return join(this.#dir, `node-${id}.log`);
  }

  file(id: number): string {
    return join(this.#dir, `node-${id}.properties`);
  }

  /** Changes the node's file. */
  configure(id: number, settings: Settings): void {
    this.#settings.set(id, { ...this.#settings.get(id), ...settings });
    writeFileSync(this.file(id), this.#properties(id));
  }

  isRunning(id: number): boolean {
    return this.#processes.isRunning(id);
  }

  /** The other cluster's broker is always Kafka's own program. */
  start(id: number): void {
    const options = { cwd: this.#dir, env: this.environment };
    if (this.engine === 'quorate' && id !== FOREIGN_BROKER)
      this.#processes.start(id, this.#programs.quorate, ['server', '-c', this.file(id)], options);
    else this.#processes.start(id, this.#java, [...this.#javaOptions, 'kafka.Kafka', this.file(id)], options);
  }

  async kill(id: number): Promise<void> {
    await this.#processes.stop(id, 'SIGKILL');
  }

  /** Returns whether the node has stopped in time. */
  async stop(id: number, timeoutMs: number = STOP_TIMEOUT_MS): Promise<boolean> {
    let isLate = false;
    const timer = setTimeout(() => {
      isLate = true;
      void this.kill(id);
    }, timeoutMs);
    await this.#processes.stop(id, 'SIGTERM');
    clearTimeout(timer);
    return !isLate;
  }

  /** Reaches only the process that the operator has started. */
  signal(id: number, signal: NodeJS.Signals): void {
    this.#processes.signal(id, signal);
  }

  /** All processes of these nodes stand still during the action. */
  async whilePaused(ids: readonly number[], action: () => Promise<void>): Promise<void> {
    const pids = ids
      .filter((id) => this.isRunning(id))
      .flatMap((id) => {
        const pid = this.#processes.pid(id);
        // A paused parent reaps no child, so all these pids stay valid.
        process.kill(pid, 'SIGSTOP');
        return [...childrenOf(pid), pid];
      });
    for (const pid of pids) process.kill(pid, 'SIGSTOP');
    try {
      await action();
    } finally {
      for (const pid of pids) process.kill(pid, 'SIGCONT');
    }
  }

  /** Gives the node a new disk. On Quorate, a controller with a later one begins as an observer, as the manual says. */
  async format(id: number, disk: 'first' | 'later'): Promise<void> {
    rmSync(this.disk(id), { recursive: true, force: true });
    if (!this.layout.controllers.includes(id)) this.label(id, CLUSTER_ID);
    else if (this.engine === 'quorate') await this.#formatByQuorate(id, disk);
    else await run(this.#java, [...this.#javaOptions, 'kafka.tools.StorageTool', ...this.#formatArguments(id)]);
  }

  /** What the manual says for a lost controller of Quorate: the broker keeps its files. false: the node has none. */
  async tryFormatController(id: number): Promise<boolean> {
    if (this.engine !== 'quorate' || !this.layout.controllers.includes(id)) return false;
    rmSync(join(this.disk(id), this.layout.brokers.includes(id) ? '__cluster_metadata-1' : ''), {
      recursive: true,
      force: true,
    });
    await this.#formatByQuorate(id, 'later');
    return true;
  }

  /** Writes the one file that a broker's disk needs. */
  label(id: number, clusterId: string, dir: string = this.disk(id)): void {
    const lines = ['version=1', `cluster.id=${clusterId}`, `node.id=${id}`, `directory.id=${randomUuid(systemRandom)}`];
    mkdirSync(dir, { recursive: true });
    writeFileSync(join(dir, 'meta.properties'), `${lines.join('\n')}\n`);
  }

  /** Deletes all but meta.properties, so that the disk keeps its identity. */
  empty(id: number): void {
    for (const name of readdirSync(this.disk(id)))
      if (name !== 'meta.properties') rmSync(join(this.disk(id), name), { recursive: true });
  }

  /** Copies the disk at one instant, as a snapshot of a volume does. */
  copyDisk(id: number, to: string): Promise<void> {
    return this.whilePaused([id], () => copyFolder(this.disk(id), to));
  }

  /** Gives node `to` a copy of another node's disk, in which the operator replaces the ids of node and directories. */
  async clone(from: number, to: number): Promise<void> {
    await this.copyDisk(from, this.disk(to));
    const dirs = ['', ...readdirSync(this.disk(to))].map((name) => join(this.disk(to), name));
    for (const dir of dirs) if (existsSync(join(dir, 'meta.properties'))) this.label(to, CLUSTER_ID, dir);
  }

  /** Leaves an empty mount point during the action, as `umount -l` does. Open files stay on the volume. */
  async withoutVolume(id: number, action: () => Promise<void>): Promise<void> {
    const volume = `${this.disk(id)}-away`;
    renameSync(this.disk(id), volume);
    mkdirSync(this.disk(id), { recursive: true });
    await action();
    await this.kill(id);
    rmSync(this.disk(id), { recursive: true });
    renameSync(volume, this.disk(id));
  }

  async killAll(): Promise<void> {
    await Promise.all(this.#processes.nodes.map((id) => this.kill(id)));
  }

  async #formatByQuorate(id: number, disk: 'first' | 'later'): Promise<void> {
    const flags = disk === 'later' ? ['--no-initial-controllers', '--ignore-formatted'] : [];
    // Kafka's own tool formats for its own release.
    const level = this.#programs.release.replace(/\.\d+$/, '');
    const args = ['storage', ...this.#formatArguments(id), '--release-version', level, ...flags];
    await run(this.#programs.quorate, args, { env: this.environment });
  }

  #formatArguments(id: number): readonly string[] {
    return ['format', '-t', CLUSTER_ID, '-c', this.file(id)];
  }

  /** Every start of Java goes through this script, also those with which Quorate checks a node's file. */
  #writeJavaScript(): void {
    const options = [...JVM, ...this.#programs.archiveOptions].map((option) => `'${option}'`).join(' ');
    mkdirSync(dirname(this.#java));
    writeFileSync(this.#java, `#!/bin/sh\nexec '${javaProgram()}' ${options} "$@"\n`, { mode: 0o755 });
  }

  get #java(): string {
    return join(this.#dir, 'bin', 'java');
  }

  get #javaOptions(): readonly string[] {
    return [...HEAP, SHOW_TIME, '-cp', this.#programs.classPath];
  }

  get environment(): NodeJS.ProcessEnv {
    return {
      ...process.env,
      ...(this.#programs.kafkaHome !== null && { KAFKA_HOME: this.#programs.kafkaHome }),
      JAVA_HOME: this.#dir,
      KAFKA_HEAP_OPTS: HEAP.join(' '),
      // In place of the defaults, which choose another collector and start the JMX agent.
      KAFKA_JVM_PERFORMANCE_OPTS: SHOW_TIME,
      KAFKA_JMX_OPTS: SHOW_TIME,
    };
  }

  #properties(id: number): string {
    const { brokers, controllers } = this.layout;
    const isController = controllers.includes(id);
    const isBroker = brokers.includes(id) || !isController;
    const listeners = [
      ...(isBroker ? [`PLAINTEXT://127.0.0.1:${this.brokerPort(id)}`] : []),
      ...(isController ? [`CONTROLLER://127.0.0.1:${this.controllerPort(id)}`] : []),
    ];
    const lines = [
      `node.id=${id}`,
      `process.roles=${[...(isBroker ? ['broker'] : []), ...(isController ? ['controller'] : [])]}`,
      `listeners=${listeners}`,
      'controller.listener.names=CONTROLLER',
      `controller.quorum.voters=${controllers.map((voter) => `${voter}@127.0.0.1:${this.controllerPort(voter)}`)}`,
      `log.dirs=${this.disk(id)}`,
      `broker.session.timeout.ms=${SESSION_MS}`,
      ...(isController ? ['controller.quorum.auto.join.enable=true'] : []),
      ...(isBroker ? BROKER_LINES : []),
    ];
    const own = this.#settings.get(id) ?? {};
    const usual = lines.filter((line) => !(line.slice(0, line.indexOf('=')) in own));
    return `${[...usual, ...Object.entries(own).map((setting) => setting.join('='))].join('\n')}\n`;
  }
}

/** Replaces `to`. Unlike Node's own copy, `cp` keeps hard links, and the holes in Kafka's index files. */
export async function copyFolder(from: string, to: string): Promise<void> {
  rmSync(to, { recursive: true, force: true });
  await run('cp', ['-a', from, to]);
}
