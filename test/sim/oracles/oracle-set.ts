/** Runs all oracles: passes events to them in a fixed order, and keeps the first violation. */

import { must } from '../../../src/base/assert.ts';
import type { BrokerEvidence, FetchEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import type { ErrorCode, Failure } from '../../../src/base/error.ts';
import type { NodeId, OffsetAndEpoch } from '../../../src/base/ids.ts';
import { MIN_DISCONNECT_TIMEOUT_MS } from '../../../src/engine/driver/options.ts';
import type { FollowSink } from '../../../src/engine/driver/ports.ts';
import type { DiskOp } from '../../../src/engine/storage/disk.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { VoterChange } from '../../../src/raft/membership/voter-changes.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import { violations } from '../../metadata/invariants.ts';
import type { Counters } from '../counters.ts';
import { firstVoters, type Scenario } from '../scenario.ts';
import type { NetworkTap } from '../world/connection.ts';
import type { RpcTap } from '../world/rpc.ts';
import type { SimDisk } from '../world/sim-disk.ts';
import type { Timeline } from '../world/timeline.ts';
import type { World } from '../world/world.ts';
import { CorrectHeartbeats } from './broker-invariants.ts';
import { ClientHistories } from './client-histories.ts';
import { ClientLedger } from './client-ledger.ts';
import { CommittedReplay, ControlRecordCheck, invariantViolation, MetadataInvariants } from './committed-replay.ts';
import { CrashEvidence } from './crash-evidence.ts';
import { EqualImages } from './equal-images.ts';
import { HeldFetches } from './held-fetches.ts';
import { History } from './history.ts';
import { KafkaBrokers } from './kafka-brokers.ts';
import {
  DurableEpochs,
  LeaderCompleteness,
  OneLeaderPerEpoch,
  OneVotePerEpoch,
  Succession,
} from './leader-invariants.ts';
import { LeaderRemovals } from './leader-removals.ts';
import {
  AcknowledgedOffsets,
  CommitLedger,
  DurableMajority,
  HighWatermarkRises,
  LogMatching,
  OwnEpochFirst,
} from './log-invariants.ts';
import { LogMirror } from './log-mirror.ts';
import {
  CodecRoundTrip,
  ForeignEpochs,
  ProcessedResponses,
  StaleResponses,
  UnknownSenders,
} from './message-invariants.ts';
import { NewerEpochs } from './newer-epochs.ts';
import {
  BoundedQueues,
  CutOffLeaders,
  LegalState,
  PendingResponses,
  RetryBackoff,
  SameInstant,
} from './node-invariants.ts';
import { ObserverStreams } from './observer-streams.ts';
import {
  type CompletedCommand,
  type DiskView,
  type NodeView,
  Oracle,
  type ReceivedCommand,
  Violation,
  type Witness,
} from './oracle.ts';
import { OutsiderLimit } from './outsider-limit.ts';
import { QuorumStateFiles } from './quorum-state-files.ts';
import { FreshReadOffsets, ProvenReads, StrongReads } from './read-invariants.ts';
import { recordOracles } from './record-oracles.ts';
import { ReplayedConsensus } from './replayed-consensus.ts';
import { ReplicaNotifications } from './replica-notifications.ts';
import { OneProcessServed, RefusedProcessStops } from './second-processes.ts';
import { SentSnapshots, SnapshotFiles, SnapshotReplay } from './snapshot-invariants.ts';
import { longestUnawareMs, maxStalenessMs } from './staleness.ts';
import { ChangesInTurn, RemovedVoters, VoterChanges } from './voter-invariants.ts';

type Hook = Exclude<keyof Oracle, 'id' | 'invariant' | 'counters'>;

export class OracleSet implements Witness, NetworkTap, RpcTap {
  readonly history: History = new History();
  readonly clientLedger: ClientLedger = new ClientLedger();
  readonly clientHistories: ClientHistories;
  readonly voterChanges: VoterChanges;
  readonly strongReads: StrongReads;
  readonly equalImages: EqualImages = new EqualImages(this.history);
  readonly replay: CommittedReplay;
  readonly kafkaBrokers: KafkaBrokers;
  readonly #timeline: Timeline;
  readonly #counters: Counters;
  readonly #view: (id: NodeId) => NodeView | null;
  readonly #logMatching = new LogMatching(this.history);
  readonly #streams = new ObserverStreams(this);
  readonly #codec = new CodecRoundTrip();
  readonly #consensus = new ReplayedConsensus(this.history);
  readonly #snapshotFiles = new SnapshotFiles({ witness: this, images: this.equalImages, consensus: this.#consensus });
  readonly #quorumStateFiles: QuorumStateFiles;
  readonly #provenReads: ProvenReads;
  readonly #snapshotReplay = new SnapshotReplay();
  readonly #sentSnapshots: SentSnapshots;
  readonly #pendingResponses: PendingResponses;
  readonly #unknownSenders: UnknownSenders;
  readonly #staleResponses: StaleResponses;
  readonly #refusedProcesses: RefusedProcessStops;
  readonly #removedVoters: RemovedVoters;
  readonly #foreignEpochs: ForeignEpochs;
  readonly #processedResponses: ProcessedResponses;
  readonly #disks = new Map<NodeId, DiskView>();
  readonly #oracles: readonly Oracle<unknown>[];
  /** Grouped by hook, because most oracles use few hooks. */
  readonly #by: Partial<Record<Hook, readonly Oracle<unknown>[]>> = {};
  /** Nodes that have recovered. Messages from others wait until their log books are complete. */
  readonly #running = new Set<NodeId>();
  #waiting: { readonly from: NodeId; readonly look: () => void }[] = [];
  #commandCount = 0;
  /** Answers of the current event. */
  #responses: CompletedCommand[] = [];
  #checks = 0;
  #violation: Violation | null = null;
  #onViolation: ((violation: Violation) => void) | null = null;
  /** Oracles that have reported a violation, in a run that continues. */
  readonly #heard = new Set<Oracle<unknown>>();

  constructor(world: World, disks: ReadonlyMap<NodeId, SimDisk>) {
    const { scenario, timeline, counters, clusterId } = world;
    const { fetchTimeoutMs } = scenario.config.timers;
    const view = (id: NodeId): NodeView | null => world.nodes.get(id)?.view() ?? null;
    const now = (): number => timeline.nowMs;
    this.#timeline = timeline;
    this.#counters = counters;
    this.#view = view;
    this.#sentSnapshots = new SentSnapshots({ witness: this, now, fetchTimeoutMs });
    this.#pendingResponses = new PendingResponses({ now, readTimeoutMs: scenario.config.timers.commandTimeoutMs });
    this.strongReads = new StrongReads({ ledger: this.clientLedger, readsAreProven: scenario.config.readsAreProven });
    const hasCopies = scenario.faults.some(({ kind }) => kind === 'copyDirectory');
    this.#provenReads = new ProvenReads({ now, readsAreProven: scenario.config.readsAreProven, hasCopies });
    this.#quorumStateFiles = new QuorumStateFiles({ witness: this, view });
    const staleMs = maxStalenessMs(scenario);
    this.#unknownSenders = new UnknownSenders({ view, clusterId });
    this.#staleResponses = new StaleResponses({ view });
    this.#refusedProcesses = new RefusedProcessStops({ now, fetchTimeoutMs });
    for (const [id, disk] of disks) {
      const mirror = new LogMirror(
        (batch, before) => this.guard(() => this.#logMatching.written(id, batch, before), this.#logMatching),
        (end) => this.history.committedAt(end),
      );
      this.#disks.set(id, { names: disk.names, mirror });
    }
    const leaders = new OneLeaderPerEpoch({ now });
    const unawareMs = longestUnawareMs(scenario);
    const isReplaced = (node: NodeId): boolean => (view(node)?.raft.epoch ?? 0) < leaders.newestEpoch;
    this.clientHistories = new ClientHistories(staleMs, (controller) => (isReplaced(controller) ? unawareMs : 0));
    this.voterChanges = new VoterChanges(firstVoters(scenario.config), scenario.config.joiners > 0, this.history);
    this.#foreignEpochs = new ForeignEpochs({ view, now });
    this.#processedResponses = new ProcessedResponses({ view });
    this.#removedVoters = new RemovedVoters({ committed: () => this.voterChanges.committed });
    const leaderOf = (epoch: number): number | null => leaders.leaderOf(epoch);
    const sessionMs = scenario.config.timers.brokerSessionTimeoutMs;
    const ledSinceMs = (epoch: number): number => leaders.ledSinceMs(epoch);
    this.kafkaBrokers = new KafkaBrokers({ isPresent: scenario.config.kafkaObserver });
    const disconnectTimeoutMs = Math.max(MIN_DISCONNECT_TIMEOUT_MS, sessionMs / 3);
    const evidence = new CrashEvidence({ now, disconnectTimeoutMs });
    const isInTransaction = (id: NodeId): boolean => (view(id)?.state.openTransactionOffset ?? null) !== null;
    const checks = recordOracles({
      now,
      leaderOf,
      ledSinceMs,
      isInTransaction,
      evidence,
      sessionMs,
      maxStalenessMs: staleMs,
      clusterId,
      heals: scenario.config.moveJobs.healingDelayMs !== null,
    });
    const replayOracles = [...checks, this.kafkaBrokers];
    this.replay = new CommittedReplay(
      this.history,
      this.equalImages,
      replayOracles,
      new ControlRecordCheck(leaderOf, this.voterChanges),
    );
    const oracles: readonly Oracle<unknown>[] = [
      new SameInstant({ now }),
      leaders,
      evidence,
      new OneVotePerEpoch(this),
      new DurableEpochs(this),
      this.#logMatching,
      new LeaderCompleteness(this),
      new HighWatermarkRises(this),
      new OwnEpochFirst(),
      this.voterChanges,
      new ChangesInTurn({ now, fetchTimeoutMs }),
      new LegalState(),
      new DurableMajority(this),
      new CommitLedger(this),
      new AcknowledgedOffsets(this),
      new Succession(handedTo(scenario)),
      this.replay,
      this.#removedVoters,
      this.#foreignEpochs,
      this.#processedResponses,
      ...replayOracles,
      this.equalImages,
      new MetadataInvariants(),
      this.#snapshotFiles,
      this.#snapshotReplay,
      this.#sentSnapshots,
      new CutOffLeaders({ now, fetchTimeoutMs }),
      new BoundedQueues(scenario.config),
      this.#unknownSenders,
      this.#staleResponses,
      new OneProcessServed({ now, fetchTimeoutMs }),
      this.#refusedProcesses,
      this.#streams,
      new CorrectHeartbeats({ givenTo: (client) => this.#streams.givenTo(client) }),
      new ReplicaNotifications(),
      this.#pendingResponses,
      this.clientLedger,
      this.clientHistories,
      this.strongReads,
      this.#provenReads,
      new FreshReadOffsets({ committedEnd: () => this.history.committedEnd }),
      new RetryBackoff({ now }),
      this.#quorumStateFiles,
      this.#consensus,
      new NewerEpochs({ view, now, clusterId, mayHaveStopped: (id) => mayHaveStopped(world, id) }),
      new HeldFetches({ now, turnMs: longestTurnMs(scenario) }),
    ];
    for (const oracle of oracles) oracle.counters = counters;
    this.#oracles = oracles;
    for (const id of new Set([...oracles.map((oracle) => oracle.id), LeaderRemovals.ID, OutsiderLimit.ID]))
      counters.add(`oracle.${id}`);
  }

  /** The first violation. */
  get violation(): Violation | null {
    return this.#violation;
  }

  /** Number of checks by all oracles. */
  get checks(): number {
    return this.#checks;
  }

  disk(node: NodeId): DiskView {
    return must(this.#disks.get(node), `there is no controller ${node}`);
  }

  report(violation: Violation): void {
    if (this.#onViolation !== null) this.#onViolation(violation);
    else this.#violation ??= violation;
  }

  /** Continues after the first violation. Each oracle reports once, as if the others did not exist. */
  keepGoing(onViolation: (violation: Violation) => void): void {
    this.#onViolation = onViolation;
  }

  /** R13: an uncaught error. */
  crashed(what: string): void {
    this.report(new Violation('R13', 'no uncaught error, and no stop without an injected reason', what));
  }

  /** Runs a check that may find a violation. `oracle` is the one that it belongs to, if any. */
  guard(look: () => void, oracle: Oracle<unknown> | null = null): void {
    try {
      look();
    } catch (error) {
      this.#caught(error, oracle);
    }
  }

  /**
   * An error within an oracle means that the node did something invalid, for example wrote a snapshot that cannot be
   * decoded.
   */
  #caught(error: unknown, oracle: Oracle<unknown> | null): void {
    if (error instanceof Violation) this.report(error);
    // In a run that continues, an oracle may meet a state that another one has already rejected.
    else if (this.#onViolation !== null) return;
    else if (oracle === null) throw error;
    else this.report(new Violation(oracle.id, oracle.invariant, `it cannot be checked: ${stackOf(error)}`));
  }

  diskOp(node: NodeId, op: DiskOp): void {
    this.guard(() => this.#snapshotFiles.diskOp(node, op), this.#snapshotFiles);
    this.guard(() => this.#sentSnapshots.diskOp(node, op), this.#sentSnapshots);
    this.guard(() => this.#quorumStateFiles.diskOp(node, op), this.#quorumStateFiles);
    this.disk(node).mirror.note(op);
  }

  /** After a power loss, reads what is left on the disk. */
  powerLost(node: NodeId): void {
    const { names, mirror } = this.disk(node);
    mirror.rebuild(names, Number.POSITIVE_INFINITY);
  }

  /**
   * All controllers start again with the snapshot `base` of `state`. It contains everything up to the end `from` of
   * their newest log.
   */
  restored(from: OffsetAndEpoch, base: OffsetAndEpoch, state: MetadataState): void {
    this.guard(() => {
      if (!this.history.restart(from, base))
        throw new Violation(
          'R6',
          'the newest of all logs has whatever was committed',
          `it ends at ${from.offset}@${from.epoch}`,
        );
      this.replay.restarted(base, state);
    }, this.replay);
    for (const node of this.#disks.keys()) {
      this.powerLost(node);
      this.notify('formatted', node);
    }
  }

  request(from: NodeId, to: NodeId, request: RaftRequest): void {
    this.#said(from, () => this.notify('request', from, to, request));
  }

  response(from: NodeId, to: NodeId, response: RaftResponse, asked: RaftRequest): void {
    this.#said(from, () => this.notify('response', from, to, response, asked));
  }

  inTransit(at: NodeId, fetch: RaftRequest): void {
    this.notify('inTransit', at, fetch);
  }

  cancelled(at: NodeId, request: RaftRequest): void {
    this.notify('cancelled', at, request);
  }

  requestArrives(to: NodeId, request: RaftRequest, take: () => void): void {
    this.notify('arrived', to, request);
    this.#standBy(take, this.#unknownSenders, (taken) => {
      if (this.#unknownSenders.requestArrives(to, request, taken)) return true;
      return this.#foreignEpochs.requestArrives(to, request, taken);
    });
  }

  responseArrives(to: NodeId, asked: RaftRequest, response: RaftResponse, take: () => void): void {
    this.notify('responseArrived', to, asked, response);
    this.#foreignEpochs.onResponse(to, response);
    this.#standBy(take, this.#processedResponses, (taken) => {
      if (this.#staleResponses.responseArrives(to, asked, response, taken)) return true;
      return this.#processedResponses.responseArrives(to, asked, response, taken);
    });
  }

  submitted(client: number, controller: NodeId, command: Command): (result: CommandResult) => void {
    const number = ++this.#commandCount;
    this.#counters.add(`command.${command.kind}`);
    const received: ReceivedCommand = { number, client, controller, command, receivedMs: this.#timeline.nowMs };
    this.notify('asked', received);
    return (result) => this.#responses.push({ ...received, result, completedMs: this.#timeline.nowMs });
  }

  evidenceSeen(controller: NodeId, evidence: BrokerEvidence | FetchEvidence): void {
    const node = this.#view(controller);
    if (node !== null) this.notify('evidenceSeen', node, evidence);
  }

  carried(sent: unknown, received: unknown): void {
    this.guard(() => this.#codec.carried(sent, received), this.#codec);
  }

  quorumAsked(controller: NodeId, request: string): (error: ErrorCode | null) => void {
    const arrivedMs = this.#timeline.nowMs;
    return (error) => this.#provenReads.quorumResponded(controller, request, arrivedMs, error);
  }

  votersAsked(change: VoterChange): void {
    this.#removedVoters.changeAsked(change);
  }

  followed(client: number, position: OffsetAndEpoch | null, sink: FollowSink): FollowSink {
    return this.#streams.watch(client, position, sink);
  }

  started(node: NodeView): void {
    const { names, mirror } = this.disk(node.id);
    mirror.rebuild(names, node.raft.logEndOffset);
    this.#running.add(node.id);
    this.notify('started', node);
    const waiting = this.#waiting;
    this.#waiting = waiting.filter(({ from }) => from !== node.id);
    for (const { from, look } of waiting) if (from === node.id) look();
  }

  afterEvent(node: NodeView): void {
    this.notify('afterEvent', node);
    if (this.#responses.length === 0) return;
    const responses = this.#responses;
    this.#responses = [];
    for (const response of responses) this.notify('completed', response);
  }

  /** The network delivers frames completely or not at all, so a broker must never receive corrupt data. */
  brokerFailed(broker: NodeId, { code, message }: Failure): void {
    if (code === 'CORRUPT') this.crashed(`broker ${broker} has given up: ${message}`);
  }

  died(node: NodeId): void {
    this.#running.delete(node);
    this.#waiting = this.#waiting.filter(({ from }) => from !== node);
    this.notify('died', node);
  }

  /** A process has stopped because another one runs as its replica. */
  gaveUp(process: NodeId): void {
    this.guard(() => this.#refusedProcesses.gaveUp(process), this.#refusedProcesses);
  }

  /** Checks a healed node completely at the end of the run. Earlier checks only take samples. */
  checkFully(node: NodeView): void {
    const found = violations(node.state);
    if (found.length > 0) throw invariantViolation(found, `node ${node.id} at the end`);
    this.guard(() => this.#snapshotReplay.check(node), this.#snapshotReplay);
    this.guard(() => this.#pendingResponses.check(node), this.#pendingResponses);
  }

  #said(from: NodeId, look: () => void): void {
    if (!this.#disks.has(from)) return; // invariants do not apply to outside clients
    if (this.#running.has(from)) look();
    else this.#waiting.push({ from, look });
  }

  /** Calls `take` under the watch of an oracle. Violations must not be thrown into the code of the product. */
  #standBy(take: () => void, oracle: Oracle<unknown>, watch: (take: () => void) => boolean): void {
    let thrown: unknown = null;
    let isWatched = false;
    let isTaken = false;
    const taken = (): void => {
      isTaken = true;
      try {
        take();
      } catch (error) {
        thrown = error;
      }
    };
    this.guard(() => {
      isWatched = watch(taken);
    }, oracle);
    if (!isWatched && !isTaken && this.#violation === null) take();
    if (thrown !== null) throw thrown;
  }

  /** Calls a hook of all oracles that have it. */
  notify<H extends Hook>(hook: H, ...args: Parameters<Oracle[H]>): void {
    if (this.#violation !== null) return;
    const oracles = this.#by[hook] ?? this.#oracles.filter((oracle) => oracle[hook] !== Oracle.prototype[hook]);
    this.#by[hook] = oracles;
    this.#checks += oracles.length;
    for (const oracle of oracles) {
      if (this.#heard.has(oracle)) continue;
      try {
        Reflect.apply(oracle[hook], oracle, args);
      } catch (error) {
        this.#caught(error, oracle);
        if (this.#onViolation === null) return;
        this.#heard.add(oracle);
      }
    }
  }
}

function mayHaveStopped({ nodes, tolerance }: World, id: NodeId): boolean {
  const node = nodes.get(id);
  return node === undefined || node.isStopping || node.disk.hasFailed || tolerance.isDamaged(id);
}

function longestTurnMs({ config, faults }: Scenario): number {
  return Math.max(config.turnMs, ...faults.map((fault) => (fault.kind === 'slowCpu' ? fault.turnMs : 0)));
}

function stackOf(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

/** Nodes to which an operator wants to transfer leadership. */
function handedTo({ ops }: Scenario): ReadonlySet<NodeId> {
  return new Set(ops.flatMap((op) => (op.kind === 'transferLeader' && op.node !== null ? [op.node] : [])));
}
