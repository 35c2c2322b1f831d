/** The clients of a run: producers, live consumers and a creator of topics, each with its own connections. */

import { LogClient } from '#log-broker/log-client.js';
import { SeededRandom } from '../../../src/base/random.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { until } from '../../e2e/until.ts';
import type { WorkloadPartition } from './cluster-view.ts';
import { keepReading } from './consumer.ts';
import { createTopic, keepCreating, keepSending } from './producer.ts';
import type { Recorder } from './recorder.ts';

const REQUEST_TIMEOUT_MS = 3_000;
/** Time limit before the faults. It is long enough for a busy machine. */
const START_MS = 60_000;
const CONSUMERS = ['consumer-1', 'consumer-2', 'consumer-3'];
/** They differ in min.insync.replicas: with 1, a leader may continue alone; with 2, it must not accept writes then. */
const TOPICS = [
  { name: 'loners', minIsr: 1 },
  { name: 'pairs', minIsr: 2 },
];
const PARTITIONS_PER_TOPIC = 3;
const PRODUCERS_PER_PARTITION = 2;

export const WORKLOAD_PARTITIONS: readonly WorkloadPartition[] = TOPICS.flatMap(({ name }) =>
  Array.from({ length: PARTITIONS_PER_TOPIC }, (_, partition) => ({ topic: name, partition })),
);
/** Numbers of the partitions whose leader may continue alone. */
export const LONERS: readonly number[] = WORKLOAD_PARTITIONS.flatMap(({ topic }, i) => (topic === 'loners' ? [i] : []));

export class Workload {
  readonly admin: AdminClient;
  readonly #bootstrap: readonly string[];
  readonly #recorder: Recorder;
  readonly #seed: number;
  readonly #clients: LogClient[] = [];
  readonly #stopSending = new AbortController();
  readonly #stopReading = new AbortController();
  readonly #sending: Promise<void>[] = [];
  readonly #reading: Promise<void>[] = [];

  constructor(bootstrap: readonly string[], seed: number, recorder: Recorder) {
    this.#bootstrap = bootstrap;
    this.#recorder = recorder;
    this.#seed = seed;
    this.admin = AdminClient.connect({ bootstrap, silenceTimeoutMs: 3_000 });
  }

  /** Creates the topics that producers write to during the whole run. */
  async createTopics(replicationFactor: number): Promise<void> {
    for (const { name, minIsr } of TOPICS) {
      const topic = {
        name,
        partitions: PARTITIONS_PER_TOPIC,
        replicationFactor,
        assignments: null,
        configs: [{ name: 'min.insync.replicas', value: `${minIsr}` }],
      };
      const created = await createTopic(this.admin, this.#recorder, topic, START_MS);
      if (!created) throw new Error(`could not create ${name}`);
    }
  }

  start(brokers: number): void {
    for (let i = 0; i < PRODUCERS_PER_PARTITION; i++) this.#addProducers(`producer-${i + 1}`, 'all');
    // Messages of this producer may be lost, but all other invariants apply to them.
    this.#addProducers('careless', 'leader');
    for (const name of CONSUMERS) {
      const client = this.#client();
      for (const place of WORKLOAD_PARTITIONS) {
        this.#reading.push(keepReading({ name, client, ...place }, this.#recorder, this.#stopReading.signal));
      }
    }
    const visitor = { client: this.#client(), random: this.#random('creator') };
    this.#sending.push(keepCreating(this.admin, visitor, brokers, this.#recorder, this.#stopSending.signal));
  }

  /** Rejects if a client fails in a way that no fault explains. */
  get failure(): Promise<never> {
    return Promise.all([...this.#sending, ...this.#reading]).then(() => new Promise<never>(() => undefined));
  }

  async stopSending(): Promise<void> {
    this.#stopSending.abort();
    await Promise.all(this.#sending);
  }

  /** Waits until live consumers have read up to these offsets. Returns the names of those that have not. */
  async catchUp(ends: ReadonlyMap<string, number>, timeoutMs: number): Promise<readonly string[]> {
    const live = this.#recorder.readings.filter(({ kind }) => kind === 'live');
    const behind = () => live.filter(({ position, partition }) => position < (ends.get(partition) ?? 0));
    await until(() => behind().length === 0, 'live consumers', timeoutMs).catch(() => undefined);
    return behind().map(
      (reading) =>
        `${reading.consumer} at ${reading.position} of ${reading.partition}, which ends at ` +
        `${ends.get(reading.partition)}; its last error: ${reading.lastError}`,
    );
  }

  async stopReading(): Promise<void> {
    this.#stopReading.abort();
    await Promise.all(this.#reading);
  }

  async close(): Promise<void> {
    for (const client of this.#clients) await client.close();
    await this.admin.close();
  }

  /** Names of consumers, each with a client for its final read. */
  get readers(): readonly { readonly name: string; readonly client: LogClient }[] {
    return CONSUMERS.map((name) => ({ name, client: this.#client() }));
  }

  #addProducers(name: string, acks: 'all' | 'leader'): void {
    const client = this.#client();
    for (const { topic, partition } of WORKLOAD_PARTITIONS) {
      const own = `${name}.${topic}.${partition}`;
      const options = { name: own, client, topic, partition, acks, random: this.#random(own) };
      this.#sending.push(keepSending(options, this.#recorder, this.#stopSending.signal));
    }
  }

  #client(): LogClient {
    const client = LogClient.connect({ bootstrap: this.#bootstrap, requestTimeoutMs: REQUEST_TIMEOUT_MS });
    this.#clients.push(client);
    return client;
  }

  #random(stream: string): SeededRandom {
    return new SeededRandom(this.#seed, stream);
  }
}
