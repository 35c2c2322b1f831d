/**
 * A simulated broker. It runs the client library's own state machine on simulated connections. Its data plane only
 * requests ISR changes: a leader adds every active replica after a while, and sometimes drops one.
 */

import { assertNever } from '../../../src/base/assert.ts';
import { isFailure } from '../../../src/base/error.ts';
import { type Random, SeededRandom } from '../../../src/base/random.ts';
import { randomUuid, type Uuid } from '../../../src/base/uuid.ts';
import { BrokerCore } from '../../../src/client/core/broker-core.ts';
import type {
  BrokerEffect,
  BrokerEvent,
  LeadershipEffect,
  LocalPartition,
  StreamNumber,
} from '../../../src/client/core/broker-events.ts';
import type { LinkNumber } from '../../../src/client/core/controller-link.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import type { BrokerRegistration } from '../../../src/metadata/brokers.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import { DIRECTORY_UNASSIGNED } from '../../../src/metadata/partitions/directory-table.ts';
import type { RecordBatch } from '../../../src/metadata/records.ts';
import { decodeBatch } from '../../../src/schema/bytes/batch.ts';
import { SnapshotDecoder } from '../../../src/schema/bytes/snapshot.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { allPartitions } from '../oracles/oracle.ts';
import { isOnline } from '../oracles/placement-invariants.ts';
import { Actor } from './actor.ts';
import { SimClock } from './clock.ts';
import { addressOf } from './network.ts';
import type { SimProcess } from './process.ts';
import { chance, pick, uniform } from './random-streams.ts';
import type { RpcConnection } from './rpc.ts';
import { SimScheduler } from './scheduler.ts';
import type { World } from './world.ts';

export interface BrokerParts {
  readonly process: SimProcess;
  readonly logDirs: readonly Uuid[];
  /** The epoch at which the previous incarnation stopped cleanly; null: it did not. */
  readonly previousBrokerEpoch: number | null;
  readonly onRegistered: () => void;
  /** It has stopped by itself. `cleanEpoch` is its epoch after a clean stop. */
  readonly onStopped: (cleanEpoch: number | null) => void;
}

/** Decodes a stored batch for the core. Of a control batch, only its position matters. */
function recordsOf(bytes: Uint8Array): RecordBatch {
  const decoded = decodeBatch(bytes);
  return decoded.kind === 'records' ? decoded.batch : { ...decoded.header, records: [] };
}

function isLeadership(effect: BrokerEffect): effect is LeadershipEffect {
  return 'topicId' in effect;
}

/** How long a leader takes to notice that a replica has caught up. */
const CATCH_UP_MS = 400;
const SHRINK_PROBABILITY = 0.1;
/** Probability that a broker requests to be unfenced before it is ready, so that the controller must check. */
const EAGER_PROBABILITY = 0.3;

export class SimBroker extends Actor {
  readonly core: BrokerCore;
  readonly process: SimProcess;
  readonly #parts: BrokerParts;
  readonly #clock: SimClock;
  readonly #scheduler: SimScheduler;
  readonly #random: SeededRandom;
  readonly #links = new Map<LinkNumber, RpcConnection>();
  readonly #streams = new Map<StreamNumber, () => void>();
  readonly #led = new Map<string, LocalPartition>();
  /** Led partitions with a missing replica. They are checked again when a broker returns. */
  readonly #parked = new Set<string>();
  /** The active brokers when the last of these was added. */
  #activeBrokers = '';
  /** Partitions by the number of the ISR request for them. */
  readonly #requested = new Map<number, string>();
  #requestNumber = 0;
  readonly #offline = new Set<Uuid>();
  #isCalm = false;
  readonly #isEager: boolean;
  readonly #requestRandom: SeededRandom;

  constructor(world: World, parts: BrokerParts) {
    super(world);
    this.#parts = parts;
    this.process = parts.process;
    const { nodeId, incarnation } = parts.process;
    this.#random = new SeededRandom(world.seed, `broker ${nodeId}/${incarnation}`);
    this.#isEager = chance(new SeededRandom(world.seed, `eager ${nodeId}/${incarnation}`), EAGER_PROBABILITY);
    this.#requestRandom = new SeededRandom(world.seed, `errands ${nodeId}/${incarnation}`);
    this.#clock = new SimClock(world.timeline, 1, 0, 0);
    this.#scheduler = new SimScheduler(world.timeline, parts.process, this.#clock, this.#random, () => 0);
    this.core = new BrokerCore(
      {
        brokerId: nodeId,
        clusterId: world.clusterId,
        incarnationId: randomUuid(this.#random),
        listeners: [{ name: 'PLAINTEXT', host: `broker-${nodeId}`, port: 9092, securityProtocol: 'PLAINTEXT' }],
        rack: `rack-${nodeId % 2}`,
        logDirs: parts.logDirs,
        previousBrokerEpoch: parts.previousBrokerEpoch,
        bootstrap: world.controllers.map(addressOf),
        requestTimeoutMs: world.scenario.config.timers.brokerSessionTimeoutMs,
      },
      this.#random,
    );
  }

  start(): void {
    this.world.oracles.notify('brokerStarted', this.process.nodeId);
    this.#step({ kind: 'start' });
    this.#step({ kind: 'ready' });
  }

  shutdown(): void {
    this.#step({ kind: 'shutdown' });
  }

  /** Makes its first or second directory unreadable. Returns false if it was lost already. */
  loseDirectory(index: number): boolean {
    const { logDirs } = this.#parts;
    const lost = logDirs[index] ?? logDirs[0];
    if (lost === undefined || this.#offline.has(lost)) return false;
    this.#offline.add(lost);
    const { metadata } = this.core;
    const replicas =
      metadata && allPartitions(metadata).filter(({ row }) => metadata.partitions.directoriesOf(row).includes(lost));
    this.world.counters.add('broker.lostReplicas', replicas?.length ?? 0);
    return true;
  }

  get hasLostDirectory(): boolean {
    return this.#offline.size > 0;
  }

  /** From now on, no replica falls behind. */
  calmDown(): void {
    this.#isCalm = true;
  }

  #step(event: BrokerEvent): void {
    for (const effect of this.core.step(event, this.#clock.monotonicMs())) this.#run(effect);
    this.#scheduler.wakeAt(this.core.nextDeadlineMs, () => this.#step({ kind: 'tick' }));
  }

  #run(effect: BrokerEffect): void {
    const { counters, oracles } = this.world;
    if (isLeadership(effect)) oracles.notify('brokerNotified', this.process.nodeId, effect);
    switch (effect.kind) {
      case 'openLink':
        this.#openLink(effect.link, effect.address);
        break;
      case 'closeLink':
        this.#links.get(effect.link)?.close();
        this.#links.delete(effect.link);
        break;
      case 'send': {
        const { link, correlationId } = effect;
        const isBeat = effect.command.kind === 'BrokerHeartbeat';
        const eager = isBeat && this.#isEager ? { ...effect.command, wantFence: false } : effect.command;
        const command = eager.kind === 'BrokerHeartbeat' ? { ...eager, offlineLogDirs: [...this.#offline] } : eager;
        oracles.notify('brokerSent', this.process.nodeId, command);
        this.#links.get(link)?.call(command, (result) => this.#step({ kind: 'reply', link, correlationId, result }));
        if (isBeat && this.world.scenario.config.errands) this.#sendBrokerRequest(link);
        break;
      }
      case 'follow': {
        const connection = this.#links.get(effect.link);
        if (connection === undefined) break;
        const { nodeId } = this.process;
        const stop = connection.follow(effect.position, `broker ${nodeId}`, this.#sink(effect.stream), nodeId);
        this.#streams.set(effect.stream, stop);
        break;
      }
      case 'stopFollow':
        this.#streams.get(effect.stream)?.();
        this.#streams.delete(effect.stream);
        break;
      case 'becomeLeader':
      case 'leaderUpdated':
        counters.add(`broker.${effect.kind}`);
        this.#led.set(`${effect.topicId}/${effect.partition}`, effect);
        this.#scheduleIsrRequest(effect);
        break;
      case 'becomeFollower':
      case 'stopReplica':
        this.#led.delete(`${effect.topicId}/${effect.partition}`);
        break;
      case 'isrAltered':
        counters.add(isFailure(effect.result) ? `broker.isrRefused.${effect.result.code}` : 'broker.isrAltered');
        this.#retryIsrRequest(effect.requestNumber, isFailure(effect.result));
        break;
      case 'registered':
      case 'fenced':
        counters.add(effect.kind === 'fenced' ? `broker.fenced.${effect.fenced}` : 'broker.registered');
        if (effect.kind === 'registered') this.#parts.onRegistered();
        break;
      case 'metadataChanged':
        if (this.#parked.size > 0) this.#unpark();
        break;
      case 'trouble':
        break;
      case 'stopped':
        this.#parts.onStopped(effect.clean ? this.core.brokerEpoch : null);
        break;
      case 'fatal':
        counters.add(`broker.fatal.${effect.failure.code}`);
        this.world.oracles.brokerFailed(this.process.nodeId, effect.failure);
        this.#parts.onStopped(null);
        break;
      default:
        assertNever(effect);
    }
  }

  /** Ignores the result, because another request follows with a later heartbeat. */
  #sendBrokerRequest(link: LinkNumber): void {
    const { brokerEpoch, metadata } = this.core;
    if (brokerEpoch === null || metadata === null) return;
    const { logDirs } = this.#parts;
    const done = ({ kind }: CommandResult): void => this.world.counters.add(`broker.errand.${kind}`);
    const command = nextBrokerRequest(this.process.nodeId, brokerEpoch, logDirs, metadata, this.#requestRandom);
    if (command !== null) this.#links.get(link)?.call(command, done);
  }

  #openLink(link: LinkNumber, address: string): void {
    const controller = this.world.controllers.find((id) => address === addressOf(id));
    const connection = this.world.rpc.connect(this.process, controller ?? 0, (reason) => {
      this.#links.delete(link);
      this.#step({ kind: 'linkLost', link, reason });
    });
    this.#links.set(link, connection);
  }

  #sink(stream: StreamNumber): FollowSink {
    let snapshot: SnapshotDecoder | null = null;
    return {
      snapshotBegin: (id) => {
        snapshot = new SnapshotDecoder(id.epoch);
        this.world.counters.add('broker.snapshot');
        this.#step({ kind: 'snapshotBegin', stream, id });
        return true;
      },
      snapshotChunk: (bytes) => {
        for (const part of snapshot?.push(bytes) ?? []) {
          if (part.kind === 'records') this.#step({ kind: 'snapshotRecords', stream, records: part.records });
        }
        return true;
      },
      snapshotEnd: () => {
        snapshot?.end();
        snapshot = null;
        this.#step({ kind: 'snapshotEnd', stream });
        return true;
      },
      batches: (stored, stableEndOffset) => {
        this.#step({ kind: 'batches', stream, batches: stored.map(recordsOf), stableEndOffset });
        return true;
      },
      failed: (failure) => this.#step({ kind: 'followFailed', stream, failure }),
    };
  }

  /** Schedules a possible request for another ISR. */
  #scheduleIsrRequest(partition: LocalPartition): void {
    if (partition.leaderRecoveryState === 'RECOVERING') this.world.recovering();
    const shrink = !this.#isCalm && partition.isr.length > 1 && chance(this.#random, SHRINK_PROBABILITY);
    if (!shrink && partition.isr.length === partition.replicas.length) return;
    const delay = uniform(this.#random, 0.2, 1) * CATCH_UP_MS;
    this.world.timeline.after(delay, 'broker.wish', this.process.nodeId, () =>
      this.process.run(() => this.#requestIsr(partition, shrink)),
    );
  }

  /** A broker may have returned or left, so partitions that wait for one are checked again. */
  #unpark(): void {
    if (this.#listActive() === this.#activeBrokers) return;
    const parked = [...this.#parked];
    this.#parked.clear();
    for (const key of parked) {
      const partition = this.#led.get(key);
      if (partition !== undefined) this.#scheduleIsrRequest(partition);
    }
  }

  #listActive(): string {
    const active = [...(this.core.metadata?.brokers.all() ?? [])].filter((broker) => !broker.fenced);
    return active.map(({ brokerId, brokerEpoch }) => `${brokerId}@${brokerEpoch}`).join();
  }

  /** A rejected request may succeed later, when a member is active again, without a change of the partition itself. */
  #retryIsrRequest(requestNumber: number, wasRefused: boolean): void {
    const key = this.#requested.get(requestNumber);
    this.#requested.delete(requestNumber);
    const partition = key === undefined ? undefined : this.#led.get(key);
    if (wasRefused && partition !== undefined) this.#scheduleIsrRequest(partition);
  }

  /** A replica whose directory is lost does not fetch. */
  #isFollowedBy({ brokerId, logDirs }: BrokerRegistration, { topicId, partition, replicas }: LocalPartition): boolean {
    const place = replicas.indexOf(brokerId);
    if (place < 0) return false;
    const { metadata } = this.core;
    const topic = metadata?.topics.byId(topicId);
    if (metadata === null || topic === undefined) return false;
    return isOnline(metadata.partitions.directoryAt(topic.rowOf(partition), place), logDirs);
  }

  #requestIsr(partition: LocalPartition, shrink: boolean): void {
    const { topicId, partition: number } = partition;
    if (this.#led.get(`${topicId}/${number}`) !== partition) return;
    const brokers = [...(this.core.metadata?.brokers.all() ?? [])];
    const wanted = brokers.filter(
      (broker) =>
        broker.brokerId === this.process.nodeId || (!shrink && !broker.fenced && this.#isFollowedBy(broker, partition)),
    );
    if (wanted.length === partition.isr.length) {
      // A missing replica may return later.
      if (wanted.length < partition.replicas.length) {
        this.#parked.add(`${topicId}/${number}`);
        this.#activeBrokers = this.#listActive();
      }
      return;
    }
    this.#requested.set(++this.#requestNumber, `${topicId}/${number}`);
    this.#step({
      kind: 'alterIsr',
      requestNumber: this.#requestNumber,
      topicId,
      partition: number,
      isr: wanted.map(({ brokerId, brokerEpoch }) => ({ brokerId, brokerEpoch })),
      leaderRecoveryState: shrink ? null : 'RECOVERED',
    });
  }
}

const TAKES_IDS = 0.3;
/** Maximum number of replicas in a request. */
const MAX_REPLICAS = 50;

/** An optional request, for producer ids or about directories of replicas; null: nothing to request now. */
function nextBrokerRequest(
  brokerId: number,
  brokerEpoch: number,
  logDirs: readonly Uuid[],
  metadata: MetadataState,
  random: Random,
): Command | null {
  if (chance(random, TAKES_IDS)) return { kind: 'AllocateProducerIds', brokerId, brokerEpoch };
  if (logDirs.length < 2) return null;
  const topics: { topicId: Uuid; partitions: number[] }[] = [];
  let left = MAX_REPLICAS;
  for (const topic of metadata.topics.all()) {
    const partitions: number[] = [];
    for (let partition = 0; partition < topic.partitionCount && left > 0; partition++) {
      const row = topic.rowOf(partition);
      const place = metadata.partitions.replicasOf(row).indexOf(brokerId);
      if (place < 0 || metadata.partitions.directoryAt(row, place) !== DIRECTORY_UNASSIGNED) continue;
      partitions.push(partition);
      left--;
    }
    if (partitions.length > 0) topics.push({ topicId: topic.id, partitions });
  }
  if (topics.length === 0) return null;
  const directories = [{ directoryId: pick(random, logDirs), topics }];
  return { kind: 'AssignReplicasToDirs', brokerId, brokerEpoch, directories };
}
