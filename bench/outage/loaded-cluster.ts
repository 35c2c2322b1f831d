/** Three controllers and three Kafka brokers under load, in which brokers fail one after the other. */
import { until } from '../../test/e2e/until.ts';
import { KafkaProcesses } from '../../test/kafka/real/kafka-processes.ts';
import type { Controllers } from '../options.ts';
import { LOAD_PARTITIONS, LoadProcess, type Waits } from './load-process.ts';

const BROKERS = [101, 102, 103];
const BROKER_OPTIONS = { heap: '768m' };
const RECOVERY_TIMEOUT_MS = 300_000;
const PARTITIONS_PER_TOPIC = 500;

export interface ClientOptions {
  readonly hasLibrdkafka: boolean;
  readonly producerSettings: readonly string[];
  readonly isVerbose: boolean;
}

export interface Fault {
  readonly signal: 'SIGKILL' | 'SIGTERM' | 'SIGSTOP';
  /** The active controller gets the signal too, as on a node that has both roles. */
  readonly hitsController?: boolean;
}

export interface Outage {
  readonly signalAtMs: number;
  /** The wall time at which a controller logged the committed change of leaders. Only Quorate's logs are read. */
  readonly fencedAtMs: number | null;
  /** One for each client. */
  readonly waits: readonly Waits[];
}

export class LoadedCluster {
  readonly clients: LoadProcess[] = [];
  readonly #cluster: KafkaProcesses;
  #partitions = 0;
  #faults = 0;

  static async run(kind: Controllers, options: ClientOptions, use: (cluster: LoadedCluster) => Promise<void>) {
    const loaded = new LoadedCluster(await KafkaProcesses.start(3, [], kind));
    try {
      await loaded.#start(options);
      await use(loaded);
    } finally {
      for (const client of loaded.clients) client.stop();
      await loaded.#cluster.destroy();
    }
  }

  private constructor(cluster: KafkaProcesses) {
    this.#cluster = cluster;
  }

  /** Adds idle topics until the cluster has this many partitions. */
  async growTo(partitions: number): Promise<void> {
    while (this.#partitions < partitions) {
      await this.#createTopic(
        `idle-${this.#partitions}`,
        Math.min(PARTITIONS_PER_TOPIC, partitions - this.#partitions),
      );
    }
    await until(
      () => BROKERS.every((id) => this.#cluster.replicaDirectories(id) >= this.#partitions),
      'the brokers to create their replicas',
      RECOVERY_TIMEOUT_MS,
    );
  }

  /** Waits for a steady cluster, lets the next broker fail, measures the outage, and brings the broker back. */
  async measure({ signal, hitsController = false }: Fault): Promise<Outage> {
    const cluster = this.#cluster;
    const brokerId = BROKERS[this.#faults++ % BROKERS.length] ?? 0;
    const controllerId = await this.#balance();
    await this.#settle();
    const names = [`broker-${brokerId}`, ...(hitsController ? [`controller-${controllerId}`] : [])];
    const signalAtMs = Date.now();
    if (signal === 'SIGSTOP') for (const name of names) cluster.signal(name, signal);
    else await Promise.all(names.map((name) => cluster.kill(name, signal)));
    const waits = await this.#settle();
    const fencedAtMs = this.#firstEvent(
      signal === 'SIGTERM' ? 'broker-stopping' : 'broker-fenced',
      brokerId,
      signalAtMs,
    );
    if (signal === 'SIGSTOP') for (const name of names) cluster.signal(name, 'SIGCONT');
    else {
      if (hitsController) cluster.startController(controllerId);
      await cluster.startBroker(brokerId, BROKER_OPTIONS);
    }
    return { signalAtMs, fencedAtMs, waits };
  }

  async #start({ hasLibrdkafka, producerSettings, isVerbose }: ClientOptions): Promise<void> {
    await Promise.all(BROKERS.map((id) => this.#cluster.startBroker(id, BROKER_OPTIONS)));
    const { bootstrap } = this.#cluster;
    this.clients.push(await LoadProcess.java(bootstrap, producerSettings, isVerbose));
    if (hasLibrdkafka) this.clients.push(LoadProcess.librdkafka(bootstrap, isVerbose));
    for (const { name } of this.clients) await this.#createTopic(name, LOAD_PARTITIONS);
    await this.#balance();
    for (const client of this.clients) await client.execute('start');
    const isReading = async (): Promise<boolean> => ((await this.#settle())[0]?.longestReadMs ?? 0) > 0;
    await until(isReading, 'the consumer to get messages');
  }

  get #admin(): LoadProcess {
    const [java] = this.clients;
    if (java === undefined) throw new Error('the Java client has not started');
    return java;
  }

  async #createTopic(name: string, partitions: number): Promise<void> {
    await this.#admin.execute('create', name, partitions);
    this.#partitions += partitions;
  }

  /** Waits until all replicas are in sync and the preferred ones lead. Returns the id of the active controller. */
  async #balance(): Promise<number> {
    let state = { isBalanced: false, activeController: 0 };
    const isBalanced = async (): Promise<boolean> => {
      state = await this.#admin.execute('balance');
      return state.isBalanced;
    };
    await until(isBalanced, 'full ISRs and preferred leaders', RECOVERY_TIMEOUT_MS);
    // The clients have to find the new leaders before the next outage.
    if (this.#faults > 0) await this.#settle();
    return state.activeController;
  }

  #settle(): Promise<readonly Waits[]> {
    return Promise.all(this.clients.map((client) => client.execute('settle')));
  }

  #firstEvent(event: string, brokerId: number, sinceMs: number): number | null {
    const times = this.#cluster
      .events(event)
      .map((line): { readonly brokerId: number; readonly time: string } => JSON.parse(line))
      .filter((line) => line.brokerId === brokerId)
      .map(({ time }) => new Date(time).getTime())
      .filter((atMs) => atMs >= sinceMs);
    return times.length === 0 ? null : Math.min(...times);
  }
}
