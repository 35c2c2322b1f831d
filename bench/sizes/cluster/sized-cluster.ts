/** Controllers, mock brokers and clients for one shape at one size. */
import { setTimeout as sleep } from 'node:timers/promises';
import { must } from '../../../src/base/assert.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { BURST_MS } from '../../../src/engine/driver/snapshots/log-burst.ts';
import type { KnownApiName, RequestFields, ResponseBody } from '../../../src/net/kafka/wire/apis.ts';
import { until } from '../../../test/e2e/until.ts';
import { processorMs } from '../../fixture.ts';
import { requireNoErrors } from '../results.ts';
import type { Content } from '../shapes.ts';
import type { MockBroker } from './broker-responses.ts';
import { type ControllerOptions, Controllers } from './controllers.ts';
import { DESCRIBE_QUORUM, findLeader, type Leader, loginOf } from './leader.ts';
import { LogReader } from './log-reader.ts';
import { MetadataCopy } from './metadata-copy.ts';
import { FIRST_BROKER_ID, heartbeatOf, MockBrokers, registrationOf } from './mock-brokers.ts';

/** The controllers are idle if together they use less than this much of a processor for this long. */
const IDLE = { share: 0.25, forMs: 100, timeoutMs: 20_000 };
/** Fewer records are hardly a megabyte. */
const BURST_OFFSETS = 5_000;

export interface ClusterOptions extends ControllerOptions {
  /** How many records one request may cause. */
  readonly maxRecords: number;
}

export class SizedCluster {
  readonly controllers: Controllers;
  readonly brokers: MockBrokers;
  readonly copy: MetadataCopy = new MetadataCopy();
  readonly maxRecords: number;
  content: Content;
  readonly #log = new LogReader(this.copy);
  readonly #clients = new Map<string, AdminClient>();
  readonly #onExit = (): void => this.controllers.destroy();
  #leader: Leader | null = null;
  #count = 0;
  #idleAtOffset = 0;

  /** The brokers are registered. The other content is not there yet. */
  static async start(options: ClusterOptions, content: Content): Promise<SizedCluster> {
    const cluster = new SizedCluster(await Controllers.format(options), options.maxRecords, content);
    try {
      for (const id of cluster.controllers.ids) cluster.controllers.start(id);
      await cluster.findLeader();
      for (let n = 0; n < content.brokers.count; n++) await cluster.addBroker(`rack-${n % content.brokers.racks}`);
      return cluster;
    } catch (thrown) {
      await cluster.destroy();
      throw thrown;
    }
  }

  private constructor(controllers: Controllers, maxRecords: number, content: Content) {
    this.controllers = controllers;
    this.brokers = new MockBrokers(controllers, this.copy);
    this.maxRecords = maxRecords;
    this.content = content;
    process.on('exit', this.#onExit);
  }

  /** As it was last found. */
  get leader(): Leader {
    return must(this.#leader, 'the cluster has started');
  }

  /** The broker that is fenced, demoted or emptied. */
  get broker(): MockBroker {
    return this.brokers.get(FIRST_BROKER_ID);
  }

  /** A broker in the same rack that has joined after the topics were created. */
  get newBroker(): MockBroker {
    return this.brokers.get(FIRST_BROKER_ID + this.content.brokers.count);
  }

  /** The topic for operations on a single one. */
  get topic(): string {
    return must(this.content.topics[0], 'each shape has a topic').name;
  }

  /** A number that is larger at each call, so that a new value always changes something. */
  nextValue(): number {
    return 1_000_000_000 + ++this.#count;
  }

  client(user: string): AdminClient {
    const { addresses: bootstrap, isSecure } = this.controllers;
    return this.#clients.getOrInsertComputed(user, () =>
      AdminClient.connect({ bootstrap, ...(isSecure && { sasl: loginOf(user) }) }),
    );
  }

  async findLeader(): Promise<Leader> {
    this.#leader = await findLeader(this.controllers, this.#leader);
    return this.#leader;
  }

  /** Throws if the response has an error. */
  async request<A extends KnownApiName>(api: A, body: RequestFields<A>): Promise<ResponseBody<A>> {
    return requireNoErrors(await this.leader.connection.request(api, body));
  }

  async addBroker(rack: string): Promise<void> {
    const broker = await this.brokers.add(rack, this.content.brokers.disks);
    const registration = registrationOf(broker, this.controllers.clusterId, this.leader.connection);
    // Kafka's leader accepts registrations only some time after its election.
    await this.#untilAccepted(async () => {
      broker.epoch = (await this.request('BrokerRegistration', registration)).brokerEpoch;
      await this.request('BrokerHeartbeat', heartbeatOf(broker));
    });
    await this.brokers.startHeartbeats(broker);
  }

  /** Waits until a controller commits a change. */
  untilWritable(): Promise<void> {
    const { id: brokerId, epoch: brokerEpoch } = this.newBroker;
    return this.#untilAccepted(() => this.request('AllocateProducerIds', { brokerId, brokerEpoch }));
  }

  /** Waits until every controller has what is committed now. */
  async untilCaughtUp(): Promise<void> {
    const { highWatermark } = await this.findLeader();
    const haveAll = async (): Promise<boolean> => {
      await this.findLeader();
      const log = (await this.request('DescribeQuorum', DESCRIBE_QUORUM)).topics[0]?.partitions[0];
      return log?.currentVoters.every(({ logEndOffset }) => logEndOffset >= highWatermark) ?? false;
    };
    await until(haveAll, 'all controllers to catch up');
  }

  async updateCopy(): Promise<void> {
    await this.#log.catchUp(await this.findLeader());
  }

  /** Waits for the work that an operation leaves behind, such as that of followers, or a snapshot. */
  async untilIdle(): Promise<void> {
    const before = this.#idleAtOffset;
    this.#idleAtOffset = this.#leader?.highWatermark ?? 0;
    // A snapshot begins only some time after a burst of changes.
    if (this.#idleAtOffset - before > BURST_OFFSETS) await sleep(BURST_MS);
    const deadlineMs = performance.now() + IDLE.timeoutMs;
    for (let isIdle = false; !isIdle && performance.now() < deadlineMs;) {
      const { pids } = this.controllers;
      const beforeMs = processorMs(pids);
      await sleep(IDLE.forMs);
      isIdle = processorMs(pids) - beforeMs < IDLE.share * IDLE.forMs;
    }
  }

  async closeClients(): Promise<void> {
    await Promise.all(this.#clients.values().map((client) => client.close()));
    this.#clients.clear();
  }

  async destroy(): Promise<void> {
    process.off('exit', this.#onExit);
    this.#leader?.connection.close();
    await Promise.all([this.brokers.destroy(), this.closeClients()]);
    await Promise.all(this.controllers.ids.map((id) => this.controllers.kill(id)));
    this.controllers.destroy();
  }

  #untilAccepted(send: () => Promise<unknown>): Promise<void> {
    const attempt = async (): Promise<boolean> => {
      await this.findLeader();
      await send();
      return true;
    };
    return until(attempt, 'the active controller to accept a change');
  }
}
