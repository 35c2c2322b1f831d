/**
 * Three nodes that are broker and controller in one, each with Kafka's server.properties, run by Quorate or by Kafka
 * alone.
 */
import { type ChildProcess, execFile, type SpawnOptions } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { KAFKA_VERSION, kafkaClassPath } from '../../../src/jvm/kafka-release.ts';
import { freePorts, quorate } from '../../e2e/cluster.ts';
import { ProcessTable } from './process-table.ts';

const run = promisify(execFile);
const QUORATE = join(process.cwd(), 'bin', 'quorate');
const JVM = ['-Xmx224m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1'];

interface NodeAddress {
  readonly host: string;
  readonly broker: number;
  readonly controller: number;
}

/** More lines for the file of a node. `dir`: a folder for that node. */
type MoreLines = (id: number, dir: string) => readonly string[];

export class CombinedNodes {
  readonly ids: readonly number[];
  readonly dir: string = mkdtempSync(join(tmpdir(), 'quorate-nodes-'));
  readonly #classPath: string;
  readonly #addresses: ReadonlyMap<number, NodeAddress>;
  readonly #processes = new ProcessTable<number>((id) => join(this.dir, `node-${id}.log`));

  /** Uses the files of Kafka's own release. Only addresses, replication and settings for small brokers differ. */
  static async create(more: MoreLines = () => [], count = 3): Promise<CombinedNodes> {
    const ports = await freePorts(2 * count);
    const addresses = Array.from({ length: count }, (_, index) => {
      const [broker = 0, controller = 0] = ports.slice(2 * index, 2 * index + 2);
      return { host: `127.0.0.${index + 1}`, broker, controller };
    });
    const nodes = new CombinedNodes(addresses, await kafkaClassPath(KAFKA_VERSION));
    nodes.#writeFiles(more);
    return nodes;
  }

  protected constructor(addresses: readonly NodeAddress[], classPath: string) {
    this.#addresses = new Map(addresses.map((address, index) => [index + 1, address]));
    this.ids = [...this.#addresses.keys()];
    this.#classPath = [process.env.CLASSPATH, classPath].filter(Boolean).join(':');
  }

  #writeFiles(more: MoreLines): void {
    const controllers = [...this.#addresses.values()].map(({ host, controller }) => `${host}:${controller}`);
    for (const [id, { host, broker, controller }] of this.#addresses) {
      const lines = [
        'process.roles=broker,controller',
        `node.id=${id}`,
        `controller.quorum.bootstrap.servers=${controllers.join(',')}`,
        `listeners=PLAINTEXT://${host}:${broker},CONTROLLER://${host}:${controller}`,
        'inter.broker.listener.name=PLAINTEXT',
        `advertised.listeners=PLAINTEXT://${host}:${broker},CONTROLLER://${host}:${controller}`,
        'controller.listener.names=CONTROLLER',
        'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL',
        `log.dirs=${join(this.dir, `node-${id}`, 'kraft-combined-logs')}`,
        'num.partitions=1',
        'offsets.topic.replication.factor=3',
        'log.retention.hours=168',
        'offsets.topic.num.partitions=3',
        'log.cleaner.dedupe.buffer.size=2097152',
        'group.initial.rebalance.delay.ms=0',
        ...more(id, join(this.dir, `node-${id}`)),
      ];
      writeFileSync(this.file(id), `${lines.join('\n')}\n`);
    }
  }

  get brokers(): string[] {
    return [...this.#addresses.values()].map(({ host, broker }) => `${host}:${broker}`);
  }

  controller(id: number): string {
    const address = this.#addresses.get(id);
    return `${address?.host}:${address?.controller}`;
  }

  file(id: number): string {
    return join(this.dir, `server-${id}.properties`);
  }

  /** Formats all nodes with Kafka's own tool. All three are first voters. */
  async formatByKafka(clusterId: string): Promise<void> {
    const voters = [...this.#addresses].map(([id, { host, controller }]) => {
      return `${id}@${host}:${controller}:${randomBytes(16).toString('base64url').replace(/^-/, 'a')}`;
    });
    const format = (id: number): Promise<unknown> => {
      const args = ['format', '-t', clusterId, '-c', this.file(id), '--initial-controllers', voters.join(',')];
      const tool = [...JVM, '-cp', this.#classPath, 'kafka.tools.StorageTool', ...args];
      return run('java', [...tool, '--release-version', '3.9-IV0']);
    };
    await Promise.all(this.ids.map(format));
  }

  startByKafka(id: number): void {
    const options = process.env.KAFKA_OPTS?.split(' ') ?? [];
    this.spawn(id, 'java', [...JVM, ...options, '-cp', this.#classPath, 'kafka.Kafka', this.file(id)]);
  }

  /** Starts Kafka as a service script does, with a format first. Returns the output of a Kafka that has failed. */
  async failToStartByKafka(id: number, clusterId: string): Promise<string> {
    const java = [...JVM, '-cp', this.#classPath];
    const format = ['format', '-t', clusterId, '-c', this.file(id), '--standalone', '--ignore-formatted'];
    await run('java', [...java, 'kafka.tools.StorageTool', ...format]);
    return run('java', [...java, 'kafka.Kafka', this.file(id)], { timeout: 120_000, killSignal: 'SIGKILL' }).then(
      () => 'Kafka has ended without an error',
      (failure: { readonly stdout: string; readonly stderr: string }) => failure.stdout + failure.stderr,
    );
  }

  startByQuorate(id: number, program: string = QUORATE, ...options: readonly string[]): void {
    this.spawn(id, program, ['server', '-c', this.file(id), ...options]);
  }

  adopt(id: number, ...flags: readonly string[]): Promise<string> {
    return quorate('adopt', ...flags, this.file(id));
  }

  /** Sends the signal, and returns the exit code after the end of the process; null: the signal has ended it. */
  stop(id: number, signal: NodeJS.Signals): Promise<number | null> {
    return this.#processes.stop(id, signal);
  }

  log(id: number): string {
    return readFileSync(join(this.dir, `node-${id}.log`), 'utf8');
  }

  async destroy(): Promise<void> {
    await Promise.all(this.ids.map((id) => this.stop(id, 'SIGKILL')));
    rmSync(this.dir, { recursive: true, force: true, maxRetries: 10, retryDelay: 200 });
  }

  protected spawn(id: number, command: string, args: readonly string[], options: SpawnOptions = {}): ChildProcess {
    const env = { ...process.env, KAFKA_HEAP_OPTS: JVM[0], KAFKA_JVM_PERFORMANCE_OPTS: JVM.slice(1).join(' ') };
    return this.#processes.start(id, command, args, { env, ...options });
  }
}
