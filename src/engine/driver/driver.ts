/**
 * The imperative shell of one controller: events come in through its ports, raft and the controller decide, and their
 * effects go to the disk, the transport and the clients. The simulator runs this same class with a simulated disk,
 * network and clock.
 *
 * The driver works in turns. Each event is posted to raft at once. The turn that follows does the bulk: it applies
 * committed batches, runs commands, answers parked fetches with everything that was appended, starts one flush for it,
 * and sends replies. So commands that arrive together share one flush and one response to each follower.
 *
 * Invariants:
 * 1. Effects are carried out in the order that raft gave them, before the next event is posted.
 * 2. A turn works for at most about STEP_MS, then other work gets its turn.
 * 3. After `fatal` nothing is sent any more.
 */

import type { BrokerEvidence, FetchEvidence } from '../../base/brokers/broker-evidence.ts';
import { type Offset, offset } from '../../base/ids.ts';
import { type BoundUse, Limiter } from '../../base/limiter.ts';
import type { ProvedUser } from '../../base/sasl-login.ts';
import type { Uuid } from '../../base/uuid.ts';
import type { Lag } from '../../controller/access/client.ts';
import { CrashDetector } from '../../controller/brokers/crash-detector.ts';
import type { StopCheck, StopRequest } from '../../controller/effects.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { MetadataState } from '../../metadata/metadata-state.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import type { EpochSeen, RaftEffect, RaftEvent } from '../../raft/events.ts';
import { Raft } from '../../raft/raft.ts';
import { because, type RoleChangeReason } from '../../raft/role-change-reason.ts';
import type { RaftStatus, ReplicaDescription } from '../../raft/status.ts';
import type { RaftInbox } from '../../raft/transport.ts';
import type { Command, Sickness } from '../../schema/commands/commands.ts';
import type { DiskSpace } from '../../schema/commands/disk-space.ts';
import type { ListenerVerdict } from '../../schema/commands/listener-checks.ts';
import type { FinalizedFeatures, LeaderAddress, NodeStatus } from '../../schema/descriptions.ts';
import type { MetadataLog } from '../storage/log/log.ts';
import { anotherProcess } from './another-process.ts';
import { CatchUp } from './catch-up.ts';
import { CommandRouter, STOPPING } from './command-router.ts';
import type { DriverContext } from './context.ts';
import { ControllerEffects } from './controller-effects.ts';
import { DiskHealth } from './disk-health.ts';
import { FollowStreams } from './follow-streams.ts';
import { LossGuard } from './forgetting/loss-guard.ts';
import { StateWatch } from './hashes/state-watch.ts';
import { type DriverInspection, type DriverLoad, nodeStatus } from './inspection.ts';
import { buildMachine, type Machine } from './machine.ts';
import type { DriverOptions, DriverPorts } from './options.ts';
import { type Done, failed } from './pending-replies.ts';
import type { ControllerService, FollowHandle, FollowSink, LocalFollowRequest, ReplyParts, Sender } from './ports.ts';
import { QuorumService } from './quorum-service.ts';
import { QuorumWarnings } from './quorum-warnings.ts';
import { raftInbox } from './raft-inbox.ts';
import { RaftResponses } from './raft-responses.ts';
import { StateReads } from './reads/state-reads.ts';
import { recoverNode } from './recover-node.ts';
import { RoleChangeWatch } from './role-changes.ts';
import { Snapshots } from './snapshots/snapshots.ts';
import { Turns } from './turns.ts';

/** How long one turn may work before other work gets its turn. */
const STEP_MS = 3;

/** Satisfies the dependencies of every part. */
interface Wiring extends DriverContext {
  readonly raft: Raft;
  readonly machine: () => Machine;
}

export class Driver implements ControllerService {
  readonly #ports: DriverPorts;
  readonly #context: Wiring;
  readonly #turns: Turns;
  readonly #raft: Raft;
  readonly #log: MetadataLog;
  #machine: Machine;
  readonly #catchUp: CatchUp;
  readonly #router: CommandRouter;
  readonly #controllerEffects: ControllerEffects;
  readonly #stateReads: StateReads;
  readonly #follow: FollowStreams;
  readonly #snapshots: Snapshots;
  readonly #raftResponses: RaftResponses;
  readonly #quorum: QuorumService;
  readonly #diskHealth: DiskHealth;
  readonly #stateWatch: StateWatch;
  readonly #warnings: QuorumWarnings;
  readonly #roleChanges = new RoleChangeWatch();
  readonly losses: LossGuard;
  readonly inbox: RaftInbox;

  #highWatermark: Offset | null = null;
  #role: RaftStatus['role'] = 'unattached';
  /** Why to resign, once the command that noticed the reason is finished. */
  #resignReason: RoleChangeReason | null = null;
  #stopping = false;
  /** The observer was notified that the driver has ended. */
  #ended = false;

  /**
   * Recovers the node from its directory and starts it. Throws QuorateError when the directory is not formatted,
   * belongs to another node or cluster, or is corrupt.
   */
  static start(ports: DriverPorts, options: DriverOptions): Driver {
    return new Driver(ports, options);
  }

  private constructor(ports: DriverPorts, options: DriverOptions) {
    this.#ports = ports;
    this.#turns = new Turns(
      ports.scheduler,
      () => this.#turn(),
      (error) => this.#fatal(error),
    );
    const state = new MetadataState();
    const node = recoverNode(ports, options, state, {
      onPersisted: (generation, endOffset) => {
        this.#diskHealth.flushProgressed();
        this.#post({ kind: 'persisted', generation, endOffset });
      },
      onSaved: (version) => this.#post({ kind: 'statePersisted', version }),
      onError: (error) => this.#fatal(new Error(`the disk failed: ${error.message}`)),
      onNoSpace: () =>
        this.#turns.guard(() => {
          this.#diskHealth.noSpace();
          this.#post({ kind: 'resign', reason: because('no-space', 'the disk has no space left') });
        }),
    });
    const { disk, transport, clock, random, observer } = ports;
    const { maxWaitingCommands, maxUncommittedBytes } = options.limits;
    this.#log = node.log;
    this.#raft = new Raft(node.raftOptions, node.restored, random, clock.monotonicMs());
    this.#catchUp = new CatchUp(this.#raft);
    const context: Wiring = {
      ...node,
      disk,
      transport,
      clock,
      random,
      observer,
      replicaLogs: ports.replicaLogs,
      fileMinimums: ports.fileMinimums,
      fileDefaults: ports.fileDefaults,
      configChecks: ports.configChecks,
      options,
      raft: this.#raft,
      limiters: {
        commands: new Limiter('waiting_commands', maxWaitingCommands),
        heartbeats: new Limiter('waiting_heartbeats', maxWaitingCommands),
        uncommittedBytes: new Limiter('uncommitted_bytes', maxUncommittedBytes),
      },
      crashes: new CrashDetector(node.controllerOptions),
      report: (level, event, detail) => observer.log(level, event, detail),
      now: () => ({ monotonicMs: clock.monotonicMs(), wallMs: clock.wallMs() }),
      machine: () => this.#machine,
      replaceState: (loaded) => this.#replaceState(loaded),
      stableOffset: () => this.#stableOffset(),
      lag: () => this.#catchUp.lag,
      leader: () => this.#leader(),
      runEffects: () => this.#runEffects(),
      resign: (reason) => this.#wantResigned(reason),
      wake: this.#turns.request,
      withinTurn: (work, stopping) => this.#turns.addCallback(work, () => stopping(STOPPING)),
      guard: (work) => this.#turns.guard(work),
      isStopped: () => this.#turns.isStopped,
      fatal: (error) => this.#fatal(error),
    };
    this.#context = context;
    this.#controllerEffects = new ControllerEffects(context);
    this.#warnings = new QuorumWarnings(context.report);
    this.#diskHealth = new DiskHealth(context);
    this.#stateWatch = new StateWatch(context);
    this.#machine = buildMachine(context, state, this.#stateWatch);
    this.#stateReads = new StateReads(context);
    this.#router = new CommandRouter(
      { ...context, role: () => this.#role, isStopping: () => this.#stopping },
      this.#stateReads,
    );
    this.#snapshots = new Snapshots(context);
    this.#raftResponses = new RaftResponses(context, this.#snapshots.store);
    this.#quorum = new QuorumService(context, this.#stateWatch);
    this.losses = new LossGuard(context, this.#snapshots.store);
    this.#follow = new FollowStreams(context, this.#snapshots, this.losses);
    this.inbox = this.#stateWatch.watched(raftInbox((event) => this.#post(event)));
    this.#turns.request();
  }

  // --- the service ---------------------------------------------------------------------------------------------------

  submit(command: Command, done: Done, sender?: Sender, parts: ReplyParts | null = null): void {
    this.#turns.enter(() => this.#router.submit({ command, client: sender?.client ?? null, done, parts }));
  }

  describeQuorum(...args: Parameters<ControllerService['describeQuorum']>): void {
    this.#quorum.describe(...args);
  }

  changeVoters(...args: Parameters<ControllerService['changeVoters']>): void {
    this.#quorum.changeVoters(...args);
  }

  transferLeadership(...args: Parameters<ControllerService['transferLeadership']>): void {
    this.#quorum.transferLeadership(...args);
  }

  /** The newest state. It changes between turns, and a snapshot replaces it. */
  get state(): ReadonlyState {
    return this.#machine.state;
  }

  /** Why this node has not caught up since its start; null: it has. */
  get lag(): Lag | null {
    return this.#catchUp.lag;
  }

  /** Whether a registered broker has logged in as this user before the password changed. */
  needsOldPassword(user: string, mechanism: string): boolean {
    return this.#machine.controller.brokerClients.needsOldPassword(user, mechanism);
  }

  /** Whose password this broker has proved. null: nobody's. undefined: it has not been at this controller yet. */
  userOf(broker: BrokerRegistration): ProvedUser | null | undefined {
    return this.#machine.controller.brokerClients.userOf(broker);
  }

  follow(request: LocalFollowRequest, sink: FollowSink): FollowHandle {
    if (this.#turns.isStopped) {
      this.#ports.scheduler.defer(() => sink.failed(STOPPING));
      return { resume: () => {}, cancel: () => {} };
    }
    const handle = this.#follow.add(request, sink);
    this.#turns.addCallback(() => this.#follow.start());
    return handle;
  }

  noteEvidence(evidence: BrokerEvidence | FetchEvidence): void {
    // A controller that stops closes the connections itself.
    if (this.#stopping) return;
    this.#turns.guard(() => {
      const { crashes, clock } = this.#context;
      if (evidence.kind === 'fetched') {
        this.#machine.controller.noteFetch(evidence.brokerId, clock.monotonicMs());
        return;
      }
      const { dueMs } = crashes;
      crashes.note(evidence, this.#machine.state.brokers, this.#raft.logEndOffset, clock.monotonicMs());
      if (crashes.dueMs < dueMs) this.#turns.request();
    });
  }

  /** The check that a rolling restart needs now, or null. The caller passes its result to {@link noteStopCheck}. */
  takeStopRequest(): StopRequest | null {
    return this.#controllerEffects.takeStopRequest();
  }

  noteStopCheck(request: StopRequest, check: StopCheck): void {
    this.#machine.controller.noteStopCheck(request, check);
  }

  noteLoginOutage(): void {
    this.#turns.guard(() => this.#machine.controller.noteLoginOutage(this.#context.clock.monotonicMs()));
  }

  noteFailedLogin(host: string): void {
    this.#turns.guard(() => this.#machine.controller.noteFailedLogin(host, this.#context.clock.monotonicMs()));
  }

  /** Notes which topics get the most messages on this node, the busiest first. */
  noteBusyTopics(names: readonly string[]): void {
    this.#machine.controller.noteBusyTopics(names);
  }

  /** Notes that a Kafka controller or broker is in a higher epoch. `raft/elections/isolated-replicas.ts` decides. */
  noteEpoch(seen: Omit<EpochSeen, 'kind'>): void {
    this.#post({ kind: 'epochSeen', ...seen });
  }

  status(): NodeStatus {
    return Object.assign(nodeStatus(this.#context, this.#diskHealth.isFull), this.losses.status());
  }

  finalizedFeatures(): FinalizedFeatures {
    const { features, appliedEndOffset } = this.#machine.state;
    return { levels: features.all(), endOffset: offset(appliedEndOffset) };
  }

  /** Stops gracefully: hands leadership over and closes the log, then calls `observer.shutdownComplete`. */
  shutdown(): void {
    if (this.#stopping || this.#turns.isStopped) return;
    this.#stopping = true;
    this.#post({ kind: 'shutdown' });
  }

  /** A read-only view of this node, for the server and the simulator's checks. */
  inspect(): DriverInspection {
    return {
      raft: this.#raft.status(),
      state: this.#machine.state,
      log: this.#log,
      stableOffset: this.#stableOffset(),
      active: this.#machine.active.active,
      msSinceLeader: this.#raft.msSinceLeader(this.#ports.clock.monotonicMs()),
      snapshot: this.#snapshots.store.latest,
    };
  }

  /** What the nodes have reported about their brokers. Only the active controller has it. */
  brokerReports(): {
    readonly sickBrokers: readonly Sickness[];
    readonly diskSpaces: ReadonlyMap<number, DiskSpace>;
    readonly keptBytes: ReadonlyMap<number, number>;
  } {
    const [{ controller }, { clock }] = [this.#machine, this.#ports];
    const diskSpaces = controller.diskSpaces({ monotonicMs: clock.monotonicMs(), wallMs: clock.wallMs() });
    return { sickBrokers: controller.sickBrokers(), diskSpaces, keptBytes: controller.keptBytes() };
  }

  topicName(topicId: Uuid): string | null {
    return this.#machine.controller.topicName(topicId);
  }

  listeners(): readonly ListenerVerdict[] {
    return this.#machine.controller.listeners(this.#ports.clock.monotonicMs());
  }

  lastContactMs(brokerId: number): number | null {
    return this.#machine.controller.lastContactMs(brokerId);
  }

  observerIds(): readonly number[] {
    return this.#raft.describe(this.#ports.clock.monotonicMs()).observers.map(({ id }) => id);
  }

  /** Empty unless this node leads. */
  followingVoters(): readonly ReplicaDescription[] {
    const { voters, leaderId } = this.#raft.describe(this.#ports.clock.monotonicMs());
    return this.#raft.status().role === 'leader' ? voters.filter(({ id }) => id !== leaderId) : [];
  }

  load(): DriverLoad {
    const { active, state } = this.#machine;
    return {
      ...this.#raft.load(),
      commands: active.waitingCommands,
      replies: active.waitingReplies,
      reads: this.#stateReads.size,
      streams: this.#follow.size,
      undoEntries: state.undo.size,
    };
  }

  /** What is limited in this node, how much of it is in use, and how much was refused. Cheap: for metrics. */
  bounds(): readonly BoundUse[] {
    return [
      ...this.#machine.active.bounds(),
      this.#context.limiters.uncommittedBytes.use(this.#raft.load().uncommittedBytes),
      this.#stateReads.limitUse(),
      this.#follow.limitUse(),
      this.#raftResponses.limitUse(),
      ...this.#raft.bounds(this.#ports.clock.monotonicMs()),
    ];
  }

  // --- events --------------------------------------------------------------------------------------------------------

  #post(event: RaftEvent): void {
    this.#turns.guard(() => {
      const before = this.#highWatermark;
      this.#raft.step(this.losses.checked(event), this.#ports.clock.monotonicMs());
      this.#runEffects();
      this.#turns.request();
      // A follower flushes fetched records at once: its next fetch, which acknowledges them, waits only for that.
      if (event.kind === 'response') this.#flush();
      // Replies that waited for a commit need not wait for the turn as well.
      if (this.#highWatermark !== before) this.#releaseReplies();
    });
  }

  #flush(): void {
    this.#log.flush();
    this.#diskHealth.flushRequested();
  }

  #releaseReplies(): void {
    this.#machine.active.release(this.#ports.clock.monotonicMs());
    this.#stateReads.release();
    this.#turns.runCallbacks();
  }

  #turn(): void {
    const { clock } = this.#ports;
    const now = clock.monotonicMs();
    if (this.#raft.nextDeadlineMs <= now) this.#raft.step({ kind: 'tick' }, now);
    this.#runEffects();
    this.#diskHealth.run();
    this.losses.run(now);
    let more = this.#machine.active.active ? false : this.#machine.standby.applySome(now + STEP_MS);
    this.#activateIfReady();
    this.#catchUp.update(this.#machine.active.active, this.#machine.standby.appliedThrough);
    this.#router.releaseCommands();
    if (this.#machine.active.run(now + STEP_MS)) more = true;
    this.#controllerEffects.run(this.#machine.controller);
    this.#router.releaseElections();
    this.#resignIfRequested();
    if (this.#stateReads.run(now + STEP_MS)) more = true;
    if (this.#snapshots.run(now + STEP_MS, this.#stableOffset())) more = true;
    if (this.#stateWatch.run(clock.monotonicMs() + STEP_MS, this.#stableOffset())) more = true;
    this.#quorum.release();
    this.#raft.step({ kind: 'turnEnd', partitions: this.#machine.state.partitions.liveRows }, clock.monotonicMs());
    this.#runEffects();
    this.#flush();
    this.#releaseReplies();
    if (this.#highWatermark !== null) this.#follow.stableTo(this.#stableOffset());
    if (more || this.#turns.hasCallbacks) this.#turns.request();
    if (!this.#turns.isStopped) this.#armTimer();
  }

  #armTimer(): void {
    const atMs = Math.min(
      this.#raft.nextDeadlineMs,
      this.#machine.active.nextDeadlineMs,
      this.#router.nextDeadlineMs,
      this.#diskHealth.nextDeadlineMs,
      this.losses.nextDeadlineMs,
      this.#snapshots.nextDeadlineMs,
      this.#quorum.nextDeadlineMs,
      this.#stateReads.nextDeadlineMs,
    );
    this.#turns.requestAt(atMs);
  }

  // --- effects -------------------------------------------------------------------------------------------------------

  #runEffects(): void {
    for (let effects = this.#raft.takeEffects(); effects.length > 0; effects = this.#raft.takeEffects()) {
      for (const effect of effects) this.#runEffect(effect);
    }
  }

  #runEffect(effect: RaftEffect): void {
    const { clock } = this.#ports;
    switch (effect.kind) {
      case 'persistState':
        this.#context.quorumState.save(effect.version, effect.state);
        return;
      case 'append':
        this.#log.append(effect.batch, clock.wallMs(), this.#machine.state.features.metadataVersion);
        // The metadata has nothing to apply from the control batches of consensus.
        if (effect.batch.kind === 'control') this.#machine.active.passOver(effect.batch.endOffset);
        return;
      case 'truncate':
        this.losses.cuts.save(effect.endOffset, this.#raft.status().epoch);
        this.#log.truncate(effect.endOffset, effect.generation);
        return;
      case 'request':
        this.#stateWatch.send(effect);
        return;
      case 'respond':
        this.#raftResponses.respond(effect.replyTo, effect.response);
        return;
      case 'roleChanged':
        this.#roleChanged(effect);
        return;
      case 'highWatermark':
        this.#advanceHighWatermark(effect.offset);
        return;
      case 'readsConfirmed':
        this.#machine.active.confirmReads(effect.round);
        this.#quorum.confirmReads(effect.round);
        return;
      case 'readOffset':
        this.#stateReads.onReadOffset(effect.offset);
        return;
      case 'receiveSnapshot':
        this.#snapshots.receiving.begin(effect.snapshotId);
        return;
      case 'snapshotBytes':
        this.#snapshots.receiving.take(effect.snapshotId, effect.position, effect.sizeBytes, effect.bytes);
        return;
      case 'heldBack':
        this.losses.noteHeldBack(effect.lost);
        return;
      case 'anotherProcess':
        throw anotherProcess(this.status(), effect);
      case 'shutdownComplete':
        this.#close();
        return;
      default:
        this.#warnings.log(effect, this.#context.clusterId, clock.monotonicMs());
    }
  }

  /** Replaces the state by that of a snapshot; the log continues from its offset. */
  #replaceState(state: MetadataState): void {
    this.#stateWatch.hashes.abandon();
    // Commands that were sent to this node as the new leader are refused for now.
    this.#machine.active.deactivate(this.#leader());
    this.#stateReads.rolledBack();
    this.#follow.rolledBack();
    this.#machine = buildMachine(this.#context, state, this.#stateWatch);
    this.#machine.standby.committedTo(this.#highWatermark ?? offset(state.appliedEndOffset));
  }

  #roleChanged(change: Extract<RaftEffect, { kind: 'roleChanged' }>): void {
    this.#role = change.to;
    this.#roleChanges.report(this.#ports, change);
    if (change.from === 'follower') this.#context.crashes.noteLeaderLost(this.#ports.clock.monotonicMs());
    if (change.to === 'leader') return;
    this.#quorum.leadershipEnded();
    const wasActive = this.#machine.active.active;
    this.#machine.active.deactivate(this.#leader());
    if (!wasActive) return;
    this.#stateReads.rolledBack();
    this.#follow.rolledBack();
    this.#snapshots.generator.rolledBack(this.#machine.active.stableOffset);
    this.#stateWatch.hashes.rolledBack(this.#machine.active.stableOffset);
    this.#machine.standby.restart(this.#machine.active.stableOffset);
  }

  #advanceHighWatermark(highWatermark: Offset): void {
    this.#highWatermark = highWatermark;
    this.#snapshots.receiving.overtaken(highWatermark);
    this.#quorum.committedTo(highWatermark);
    this.#machine.standby.committedTo(highWatermark);
    if (this.#machine.active.active) this.#machine.active.committedTo(highWatermark);
  }

  /**
   * Makes this node the active controller once it leads, a record of its own epoch is committed, and everything before
   * it is applied.
   */
  #activateIfReady(): void {
    if (this.#machine.active.active || this.#role !== 'leader' || this.#stopping) return;
    const { epochStartOffset, highWatermark, logEndOffset } = this.#raft.status();
    if (epochStartOffset === null || highWatermark === null || highWatermark <= epochStartOffset) return;
    if (highWatermark < logEndOffset || !this.#machine.standby.caughtUp) return;
    this.#machine.state.advanceTo(logEndOffset);
    this.#ports.observer.log('info', 'active-controller', { epochStartOffset, highWatermark });
    this.#machine.standby.pause();
    const { inTransaction, stableOffset } = this.#machine.standby;
    this.#machine.active.activate(inTransaction, inTransaction ? stableOffset : highWatermark);
  }

  #wantResigned(reason: RoleChangeReason): void {
    this.#resignReason ??= reason;
  }

  #resignIfRequested(): void {
    const reason = this.#resignReason;
    if (reason === null) return;
    this.#resignReason = null;
    this.#raft.step({ kind: 'resign', reason }, this.#ports.clock.monotonicMs());
    this.#runEffects();
  }

  #stableOffset(): Offset {
    const { active, standby } = this.#machine;
    return active.active ? active.stableOffset : standby.stableOffset;
  }

  #leader(): LeaderAddress | null {
    const { leader, epoch } = this.#raft.status();
    return leader === null ? null : { id: leader.id, epoch, endpoints: leader.endpoints };
  }

  // --- errors and shutdown -------------------------------------------------------------------------------------------

  #close(): void {
    this.#router.releaseAll();
    this.#machine.active.deactivate(this.#leader());
    this.#stateReads.failAll(failed(STOPPING, this.#leader()));
    // From here on a result waits for no turn, so requests that one of the last answers causes are answered too.
    this.#turns.stop();
    this.#turns.runCallbacks();
    this.#follow.failAll(STOPPING);
    const closed = (): void => {
      if (this.#ended) return;
      this.#ended = true;
      this.#ports.observer.shutdownComplete();
    };
    this.#log.close(() => this.losses.close(closed));
  }

  /** May also be called while the log is being closed: the host waits for either a clean stop or a failure. */
  #fatal(error: Error): void {
    if (this.#ended) return;
    this.#turns.stop();
    this.#ended = true;
    this.#follow.dropAll();
    this.#ports.observer.fatal(error);
  }
}
