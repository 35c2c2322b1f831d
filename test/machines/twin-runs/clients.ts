/** Runs Clients.java and clients.py on the clients' machine. */
import { join } from 'node:path';
import { ClientProcess } from '../../../bench/outage/client-process.ts';
import { PYTHON } from '../../../bench/outage/load-process.ts';
import { KAFKA_VERSION, kafkaClassPath } from '../../../src/node/broker/kafka-release.ts';
import type { NodeId } from '../addresses.ts';
import type { KafkaNodes } from '../kafka-nodes.ts';
import { brokersOf, type Layout, replicasFrom } from '../node-properties.ts';
import type { Sent } from './figures.ts';
import type { Load } from './loads.ts';

const SOURCES = join(process.cwd(), 'test', 'machines', 'twin-runs');
const JVM = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.defaultLogLevel=error'];

/** The first argument of each command is a topic. Python knows only `start` and `take`. */
interface Responses {
  /** Takes the replicas, as in `1:2,2:1`, and configs. */
  readonly create: unknown;
  /** Takes the key and the value of a config. */
  readonly configure: unknown;
  readonly delete: unknown;
  readonly start: unknown;
  readonly stop: unknown;
  /** Waits for the results of all messages so far. Returns those since the last `take`. */
  readonly take: readonly Sent[];
  /** Takes any number of topics. Returns for each the numbers of its messages since the last `read`. */
  readonly read: readonly (readonly number[])[];
  /** Takes a number of messages and their size, and writes them. */
  readonly store: unknown;
  /** Reads all messages from the start. */
  readonly count: number;
  /** Takes no topic, but a number of partitions. Creates them in one request, and waits until all take reads. */
  readonly grow: unknown;
  /** Takes no topic. Deletes what `grow` has created, in one request. */
  readonly shrink: unknown;
  /** Takes no topic. With `elect`, it elects the preferred leaders once all replicas are in sync. */
  readonly balance: { readonly isBalanced: boolean; readonly activeController: number };
}

export class Clients {
  readonly java: ClientProcess<Responses>;
  readonly #layout: Layout;
  readonly #startPython: () => ClientProcess<Responses>;
  #python: ClientProcess<Responses> | null = null;
  /** By topic. A read runs ahead of the results, so a case also needs what the last one has read. */
  readonly #read = new Map<string, Set<number>>();

  /** The processes end with the machines. */
  static async start(nodes: KafkaNodes): Promise<Clients> {
    return new Clients(nodes, await kafkaClassPath(KAFKA_VERSION));
  }

  private constructor({ machines, bootstrap, layout }: KafkaNodes, classPath: string) {
    this.#layout = layout;
    const start = (name: string, ...command: readonly string[]): ClientProcess<Responses> =>
      new ClientProcess(name, [...machines.wrapper('clients'), ...command, bootstrap], false);
    this.java = start('java', 'java', ...JVM, '-cp', classPath, join(SOURCES, 'Clients.java'));
    this.#startPython = () => start('librdkafka', PYTHON, join(SOURCES, 'clients.py'));
  }

  /** The end of what the clients have logged. */
  get errors(): string {
    return `${this.java.errors}${this.#python?.errors ?? ''}`;
  }

  /** `node`: the leader, if the load has only one. */
  async createTopic(load: Load, node: NodeId): Promise<void> {
    const leaders = load.leaders === 'all' ? brokersOf(this.#layout) : [node];
    const replicas = leaders.map((leader) => replicasFrom(leader, this.#layout).join(':'));
    await this.java.execute('create', load.name, replicas.join(), ...load.topicConfigs);
    this.#read.delete(load.name);
  }

  async startLoad(load: Load): Promise<void> {
    const { name, mode, leaders, producers, bytes, intervalMs, settings } = load;
    const partitions = leaders === 'all' ? brokersOf(this.#layout).length : 1;
    await this.#processOf(load).execute('start', name, mode, partitions, producers, bytes, intervalMs, ...settings);
  }

  take(load: Load): Promise<readonly Sent[]> {
    return this.#processOf(load).execute('take', load.name);
  }

  /** Reads the topics to their ends. Returns for each the numbers of all messages that it has had. */
  async read(loads: readonly Load[]): Promise<readonly ReadonlySet<number>[]> {
    const lists = await this.java.execute('read', ...loads.map(({ name }) => name));
    return loads.map(({ name }, index) => {
      const numbers = this.#read.get(name) ?? new Set();
      for (const number of lists[index] ?? []) numbers.add(number);
      this.#read.set(name, numbers);
      return numbers;
    });
  }

  #processOf({ client }: Load): ClientProcess<Responses> {
    if (client === 'java') return this.java;
    this.#python ??= this.#startPython();
    return this.#python;
  }
}
