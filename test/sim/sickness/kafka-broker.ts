/**
 * A model of one process of a Kafka broker. It registers, recovers its logs, sends heartbeats, fetches the metadata,
 * and asks for other ISRs. As in Kafka, heartbeats touch no disk, and a leader whose disk hangs never shrinks an ISR.
 */
import { randomUuid } from '../../../src/base/uuid.ts';
import type { RequestedIsr } from '../../../src/schema/commands/commands.ts';
import { heartbeatCommand, registerCommand } from '../../fixtures/records.ts';
import type { SimNode } from '../world/node.ts';
import type { SimProcess } from '../world/process.ts';
import { RandomStreams, shuffled } from '../world/random-streams.ts';
import { Channel } from './channel.ts';
import { EMPTY_VIEW, type PartitionView, type View } from './committed.ts';
import { LeaderSearch } from './leader-search.ts';
import { rackOf } from './plan.ts';
import type { SicknessWorld } from './sickness-world.ts';
import { waitsForFollowers } from './topics.ts';

const TICK_MS = 100;
const HEARTBEAT_MS = 2_000;
/** Between the heartbeats of two brokers at a site. */
const PHASE_MS = 700;
const FETCH_MS = 500;
/** A follower is in sync after it has copied for this long. */
const CATCH_UP_MS = 500;
/** replica.lag.time.max.ms */
const MAX_LAG_MS = 30_000;
const FEATURES = [
  { name: 'metadata.version', minVersion: 7, maxVersion: 30 },
  { name: 'kraft.version', minVersion: 0, maxVersion: 1 },
  { name: 'eligible.leader.replicas.version', minVersion: 0, maxVersion: 1 },
];

export class KafkaBroker {
  readonly id: number;
  readonly process: SimProcess;
  /** null: it is not registered yet. */
  epoch: number | null = null;
  /** Its copy of the metadata. */
  view: View = EMPTY_VIEW;
  metadataEndOffset = 0;
  /** Whether its node resets all connections to it, also those of followers. */
  isLockedOut = false;
  lockOuts = 0;
  /** Kafka handles requests from the first time that it is unfenced. */
  hasOpened = false;
  /** When a controller last saw the signs of a crash. */
  lookedCrashedMs: number = Number.NEGATIVE_INFINITY;
  readonly #world: SicknessWorld;
  readonly #lifecycle: Channel;
  readonly #isrChanges: Channel;
  /** null: it finds the active controller at once, as the broker of a combined node does. */
  readonly #search: LeaderSearch | null;
  readonly #recoveredAtMs: number;
  readonly #identity: Pick<
    ReturnType<typeof registerCommand>,
    'incarnationId' | 'logDirs' | 'rack' | 'previousBrokerEpoch'
  >;
  /** The controllers' processes that have connections with it. */
  readonly #watchers = new Map<SimNode, SimProcess>();
  /** The controller from which it has last fetched. */
  #controller = 1;
  #nextHeartbeatMs = 0;
  #nextFetchMs = 0;
  /** Whether it could fetch the metadata at its last tick. */
  #hasFetched = false;
  /** null: it has not been asked to stop. */
  #onStopAllowed: (() => void) | null = null;
  /** For each follower of a partition that it leads: since when it has copied, or has not. */
  #followers = new Map<string, { readonly copies: boolean; readonly sinceMs: number }>();

  /** `previousBrokerEpoch`: that of the last process, if it has stopped cleanly. */
  constructor(world: SicknessWorld, process: SimProcess, recoveryMs: number, previousBrokerEpoch: number | null) {
    this.id = process.nodeId;
    this.process = process;
    this.#world = world;
    this.#lifecycle = new Channel(world, process);
    this.#isrChanges = new Channel(world, process);
    this.#search = world.plan.separateVoters === undefined ? null : new LeaderSearch(world, this.id);
    this.#recoveredAtMs = world.timeline.nowMs + recoveryMs;
    const logDirs = [randomUuid(new RandomStreams(this.id).stream('directory'))];
    const incarnationId = randomUuid(world.streams.stream('incarnations'));
    this.#identity = { incarnationId, logDirs, rack: rackOf(world.plan, this.id), previousBrokerEpoch };
    world.repeat(process, TICK_MS, () => this.#tick());
  }

  get logDirs(): ReturnType<typeof registerCommand>['logDirs'] {
    return this.#identity.logDirs;
  }

  /** Whether it responds to requests that need no disk. */
  get responds(): boolean {
    return this.hasOpened && this.process.alive && !this.process.paused;
  }

  get isStopping(): boolean {
    return this.#onStopAllowed !== null;
  }

  get canAppend(): boolean {
    return this.responds && !this.#world.truth.isDiskHung(this.id);
  }

  /** Whether this broker leads the partition, and `followerId` keeps up with it now. */
  isCopiedBy(followerId: number, { name, leaderEpoch, topic }: PartitionView): boolean {
    if (!waitsForFollowers(topic) && this.#world.truth.has(this.id, 'slowFollowers')) return false;
    const follower = this.#world.brokers.get(followerId);
    if (!this.canAppend || this.isLockedOut || follower?.canAppend !== true) return false;
    const known = follower.view.partitions.get(name);
    // A broker's fetch waits at the controller. So a follower leaves a replaced leader at once, not at its next tick.
    const latest = follower.#hasFetched ? this.#world.committed.view.partitions.get(name) : known;
    return (
      latest?.leader === this.id &&
      known?.leader === this.id &&
      known.leaderEpoch === leaderEpoch &&
      // A stopping broker no longer fetches a partition whose ISR it has left.
      (!follower.isStopping || known.isr.includes(followerId)) &&
      this.#world.truth.reachesPort(followerId, this.id) &&
      this.#world.connections.exists(followerId, this.id) &&
      this.#world.balancers.forwards(this.id, 'replicas')
    );
  }

  lockOut(): void {
    this.#world.invariants.noteLockOut(this);
    this.isLockedOut = true;
    this.lockOuts++;
    this.#world.connections.resetAllTo(this.id);
  }

  letIn(): void {
    if (this.isLockedOut) this.#world.invariants.checkLetIn(this);
    this.isLockedOut = false;
  }

  /** Its node has ended its connections to this controller. */
  leave(controllerId: number): void {
    this.#search?.noteReset(controllerId);
    for (const channel of [this.#lifecycle, this.#isrChanges]) channel.reset(controllerId);
  }

  /** Asks for a controlled shutdown. */
  stop(onAllowed: () => void): void {
    this.#onStopAllowed = onAllowed;
    this.#nextHeartbeatMs = 0;
  }

  /** Ends the process. Unless its machine is cut off, the controllers that watch its listener see that. */
  kill(): void {
    this.process.die();
    this.#world.connections.resetAllTo(this.id);
    this.resetConnections((controllerId) => this.#world.truth.reachesPort(controllerId, this.id));
  }

  /** These controllers see its connections close, and its listener refuse new ones. */
  resetConnections(isAffected: (controllerId: number) => boolean): void {
    const { id: brokerId, epoch: brokerEpoch } = this;
    const listener = { brokerId, brokerEpoch: brokerEpoch ?? 0, address: `node-${brokerId}:9092` };
    for (const [controller, process] of this.#watchers) {
      if (!isAffected(controller.id)) continue;
      this.#watchers.delete(controller);
      this.lookedCrashedMs = this.#world.timeline.nowMs;
      process.run(() => {
        controller.driver?.noteEvidence({ kind: 'disconnected', brokerId });
        for (const kind of ['listenerClosed', 'listenerRefused'] as const)
          controller.driver?.noteEvidence({ kind, ...listener });
      });
    }
  }

  /** In a third of the runs, no controller can reach the brokers' listeners, and so none sees a crash. */
  #connect(controller: SimNode, brokerEpoch: number): void {
    const { process, driver } = controller;
    if (process === null || this.#watchers.get(controller) === process || this.#world.plan.seed % 3 === 0) return;
    this.#watchers.set(controller, process);
    const { id: brokerId } = this;
    process.run(() => {
      driver?.noteEvidence({ kind: 'connected', brokerId });
      driver?.noteEvidence({ kind: 'listenerAccepted', brokerId, brokerEpoch, address: `node-${brokerId}:9092` });
    });
  }

  #tick(): void {
    const { nowMs } = this.#world.timeline;
    this.#hasFetched = false;
    this.#fetchMetadata(nowMs);
    if (!this.#lifecycle.isBusy && nowMs >= this.#nextHeartbeatMs) {
      if (this.epoch === null) this.#register();
      else this.#sendHeartbeat(this.epoch, nowMs < this.#recoveredAtMs);
    }
    if (this.epoch !== null && this.canAppend) this.#checkIsrs(this.epoch, nowMs);
  }

  #fetchMetadata(nowMs: number): void {
    const { truth, committed, active } = this.#world;
    if (this.#search?.step() === false || active === null) return;
    if (!truth.areLinked(this.id, active.id)) return;
    if (truth.has(this.id, 'hungDisks', 'lateFetch') || truth.isDeviceHung(this.id)) return;
    // Kafka flushes its quorum-state before it turns to another leader.
    if (this.#controller !== active.id && truth.has(this.id, 'writeback')) return;
    if (truth.isCongested(this.id, active.id)) return;
    this.#controller = active.id;
    this.#hasFetched = true;
    if (this.hasOpened && this.epoch !== null) this.#connect(active, this.epoch);
    if (nowMs < this.#nextFetchMs && this.view === committed.view) return;
    this.#nextFetchMs = nowMs + FETCH_MS;
    this.view = committed.view;
    this.metadataEndOffset = committed.state.appliedEndOffset;
    active.process?.run(() => active.driver?.noteEvidence({ kind: 'fetched', brokerId: this.id }));
  }

  #register(): void {
    const { id: brokerId } = this;
    const listeners = [
      { name: 'PLAINTEXT', host: `node-${brokerId}`, port: 9092, securityProtocol: 'PLAINTEXT' },
    ] as const;
    const fields = { brokerId, clusterId: this.#world.clusterId, listeners, features: FEATURES, ...this.#identity };
    this.#lifecycle.call(this.#controller, registerCommand({ brokerKind: 'kafka', ...fields }), (reply) => {
      this.epoch = reply?.brokerEpoch ?? null;
    });
  }

  #sendHeartbeat(brokerEpoch: number, wantFence: boolean): void {
    const fields = { brokerId: this.id, brokerEpoch, metadataEndOffset: this.metadataEndOffset, wantFence };
    this.#lifecycle.call(this.#controller, heartbeatCommand({ ...fields, wantShutDown: this.isStopping }), (reply) => {
      if (reply === null) return;
      if (reply.shouldShutDown) this.#onStopAllowed?.();
      this.hasOpened ||= !reply.isFenced;
      const { timeline, plan } = this.#world;
      // At a site, the times are fixed, so that a session ends at the same moment in both runs of a comparison.
      const lateMs = plan.site === undefined ? 0 : (timeline.nowMs + this.id * PHASE_MS) % HEARTBEAT_MS;
      this.#nextHeartbeatMs = timeline.nowMs + (this.hasOpened ? HEARTBEAT_MS - lateMs : FETCH_MS);
    });
  }

  #checkIsrs(brokerEpoch: number, nowMs: number): void {
    const before = this.#followers;
    this.#followers = new Map();
    const led = [...this.view.partitions.values()].filter(({ leader }) => leader === this.id);
    const topics = led.flatMap((partition) => {
      const isr = partition.replicas.filter((id) => {
        if (id === this.id) return true;
        const key = `${partition.name} ${partition.leaderEpoch} ${id}`;
        const [copies, known] = [this.isCopiedBy(id, partition), before.get(key)];
        const sinceMs = known?.copies === copies ? known.sinceMs : nowMs;
        this.#followers.set(key, { copies, sinceMs });
        if (partition.isr.includes(id)) return copies || nowMs - sinceMs < MAX_LAG_MS;
        return copies && nowMs - sinceMs >= CATCH_UP_MS && this.view.brokers.get(id)?.fenced === false;
      });
      // Kafka either shrinks an ISR, or adds one replica.
      const kept = isr.filter((id) => partition.isr.includes(id));
      const added = shuffled(
        this.#world.streams.stream('followers'),
        isr.filter((id) => !kept.includes(id)),
      ).slice(0, 1);
      if (kept.length === partition.isr.length && added.length === 0) return [];
      const wanted = kept.length < partition.isr.length ? kept : [...kept, ...added];
      return { topicId: partition.topicId, partitions: [this.#requested(partition, wanted)] };
    });
    if (topics.length === 0 || this.#isrChanges.isBusy) return;
    this.#isrChanges.call(
      this.#controller,
      { kind: 'AlterPartition', brokerId: this.id, brokerEpoch, topics },
      () => {},
    );
  }

  #requested({ partition, leaderEpoch, partitionEpoch }: PartitionView, isr: readonly number[]): RequestedIsr {
    const newIsr = isr.map((brokerId) => ({
      brokerId,
      brokerEpoch: this.view.brokers.get(brokerId)?.brokerEpoch ?? -1,
    }));
    return { partition, leaderEpoch, partitionEpoch, newIsr, leaderRecoveryState: 'RECOVERED' };
  }
}
