/**
 * The controller: commands and time in, records and replies out. It reads the newest metadata state and never changes
 * it. Its caller applies and appends the records, and sends the reply once they are stable.
 *
 * It has the soft state of one active controller: sessions and timers.
 *
 * Invariants:
 * 1. The same state, options, random stream and calls give the same records.
 * 2. A failed or validate-only command has no records.
 * 3. The records of a decision are valid, in their order, for the state that it was based on.
 */

import { assertNever, must } from '../base/assert.ts';
import { type Failure, isFailure } from '../base/error.ts';
import type { Random } from '../base/random.ts';
import type { BrokerRegistration } from '../metadata/brokers.ts';
import { ELR_FEATURE } from '../metadata/features.ts';
import type { ReadonlyState } from '../metadata/readonly-state.ts';
import type { MetadataRecord } from '../metadata/records.ts';
import { newestRestart } from '../metadata/restart-job.ts';
import type { StateView } from '../metadata/state-view.ts';
import {
  type Command,
  type HealingStatus,
  isRead,
  type ReadCommand,
  type Sickness,
  type WriteCommand,
} from '../schema/commands/commands.ts';
import type { DiskSpace } from '../schema/commands/disk-space.ts';
import { allocateProducerIds } from './brokers/allocate-producer-ids.ts';
import { assignReplicasToDirs } from './brokers/assign-replicas-to-dirs.ts';
import { brokerHeartbeat } from './brokers/broker-heartbeat.ts';
import { BrokerReturns } from './brokers/broker-returns.ts';
import { BrokerSessions, type FencingDecision } from './brokers/broker-sessions.ts';
import { CrashDetector } from './brokers/crash-detector.ts';
import { describeBrokers } from './brokers/describe-brokers.ts';
import type { Grace } from './brokers/failover-grace.ts';
import { OpenDepartures } from './brokers/open-departures.ts';
import { registerBroker } from './brokers/register-broker.ts';
import { unregisterBroker } from './brokers/unregister-broker.ts';
import { checkHealth } from './check-health.ts';
import { alterConfigs, mayAllowUncleanElections } from './configs/alter-configs.ts';
import { describeConfigs, listConfigResources } from './configs/describe-configs.ts';
import { canRequestLogEnds } from './configs/replication-rules.ts';
import type { ControllerContext, Decision, QueryContext } from './context.ts';
import { demoteBrokers, promoteBrokers } from './demotion/demote-brokers.ts';
import { describeLeaderships } from './demotion/describe-leaderships.ts';
import { explain } from './explain.ts';
import { commonMinimum, describeFeatures, updateFeatures } from './features/update-features.ts';
import { isPaused } from './healing/healing-obstacles.ts';
import { healingOverride, isHealingOn } from './healing/healing-switch.ts';
import { OtherMovers } from './healing/other-movers.ts';
import { cancelMoveJob, recommissionBroker } from './moves/cancel-move-job.ts';
import { describeMoveJobs } from './moves/describe-move-jobs.ts';
import { DiskReports, type DiskRequest, type DiskResult } from './moves/disk-reports.ts';
import { startMoveJob } from './moves/start-move-job.ts';
import { throttleMoveJob } from './moves/throttle-move-job.ts';
import type { ControllerOptions } from './options.ts';
import { failed, type Now, type Outcome, replyOnly, type TickOutcome } from './outcome.ts';
import { alterPartition } from './partitions/alter-partition.ts';
import { alterPartitionReassignments } from './partitions/alter-partition-reassignments.ts';
import { BusyTopics } from './partitions/busy-topics.ts';
import { describeStopImpact } from './partitions/describe-stop-impact.ts';
import { electLeaders } from './partitions/elect-leaders.ts';
import { listPartitionReassignments } from './partitions/list-partition-reassignments.ts';
import { LogEndElections } from './partitions/log-end-elections.ts';
import { LogEndReports, type LogEndRequest, type LogEndResult } from './partitions/log-end-reports.ts';
import { PeriodicWork } from './periodic-work.ts';
import { inOnePart, type QuerySteps, type ReadReply, runToEnd } from './query-steps.ts';
import { NodeRuns } from './restart/node-runs.ts';
import type { RestartTurn } from './restart/restart-turn.ts';
import { cancelRestart, startRestart } from './restart/start-restart.ts';
import { createAcls, deleteAcls, describeAcls } from './security/acls.ts';
import { alterClientQuotas } from './security/alter-client-quotas.ts';
import { alterScramCredentials } from './security/alter-scram-credentials.ts';
import {
  createDelegationToken,
  describeDelegationTokens,
  expireDelegationToken,
  renewDelegationToken,
} from './security/delegation-tokens.ts';
import { describeClientQuotas, describeScramCredentials } from './security/describe-users.ts';
import { TokenHmacs } from './security/token-hmacs.ts';
import { type BetterLeader, findBetterLeader } from './sickness/better-leader.ts';
import { reportNode } from './sickness/report-node.ts';
import { SickBrokers } from './sickness/sick-brokers.ts';
import { type SicknessNotice, SicknessNotices } from './sickness/sickness-notices.ts';
import { describeSpace } from './space/describe-space.ts';
import { MachineReports } from './space/machine-reports.ts';
import { SpaceReports, type SpaceResult } from './space/space-reports.ts';
import { createPartitions } from './topics/create-partitions.ts';
import { createTopics } from './topics/create-topics.ts';
import { deleteTopics } from './topics/delete-topics.ts';
import { describeTopics, listTopics } from './topics/describe-topics.ts';
import { MutationQuotas } from './topics/mutation-quotas.ts';

type Decide<C> = (decision: Decision, command: C) => Outcome;

/** The function for each command that may write. */
const DECIDERS: { readonly [C in WriteCommand as C['kind']]: Decide<C> } = {
  AllocateProducerIds: allocateProducerIds,
  AlterClientQuotas: alterClientQuotas,
  AlterConfigs: alterConfigs,
  AlterPartition: alterPartition,
  AlterPartitionReassignments: alterPartitionReassignments,
  AlterUserScramCredentials: alterScramCredentials,
  AssignReplicasToDirs: assignReplicasToDirs,
  BrokerHeartbeat: brokerHeartbeat,
  CancelMoveJob: cancelMoveJob,
  CancelRestart: cancelRestart,
  CheckHealth: checkHealth,
  CreateAcls: createAcls,
  CreateDelegationToken: createDelegationToken,
  CreatePartitions: createPartitions,
  CreateTopics: createTopics,
  DeleteAcls: deleteAcls,
  DeleteTopics: deleteTopics,
  DemoteBrokers: demoteBrokers,
  ElectLeaders: electLeaders,
  ExpireDelegationToken: expireDelegationToken,
  IncrementalAlterConfigs: alterConfigs,
  PromoteBrokers: promoteBrokers,
  RecommissionBroker: recommissionBroker,
  RegisterBroker: registerBroker,
  RenewDelegationToken: renewDelegationToken,
  ReportNode: reportNode,
  StartMoveJob: startMoveJob,
  StartRestart: startRestart,
  ThrottleMoveJob: throttleMoveJob,
  UnregisterBroker: unregisterBroker,
  UpdateFeatures: updateFeatures,
};

/** Decides what the active controller writes and replies. */
export class ControllerCore {
  readonly #context: ControllerContext;
  /** Has every field of a decision already: in Node 20, a spread that adds a field creates a hidden class each time. */
  readonly #decisionTemplate: Decision;
  /** null while another node is the active controller. */
  #periodic: PeriodicWork | null = null;
  #logEndElections: LogEndElections | null = null;
  readonly #sicknessNotices = new SicknessNotices();

  constructor(
    state: ReadonlyState,
    options: ControllerOptions,
    random: Random,
    otherControllers: ControllerContext['otherControllers'] = () => [],
    isController: ControllerContext['isController'] = () => false,
    crashes: CrashDetector = new CrashDetector(options),
    fileMinimums: ControllerContext['fileMinimums'] = null,
    fileDefaults: ControllerContext['fileDefaults'] = null,
  ) {
    const sessions = new BrokerSessions(options.brokerSessionTimeoutMs);
    const mutations = new MutationQuotas(options.quotaBurstSeconds);
    const returns = new BrokerReturns(options);
    const parts = {
      sessions,
      crashes,
      returns,
      sickness: new SickBrokers({ state, options, sessions, crashes, returns }),
      departures: new OpenDepartures(),
      busyTopics: new BusyTopics(state, options),
      mutations,
      tokenHmacs: new TokenHmacs(),
      logEnds: new LogEndReports(),
      disks: new DiskReports(),
      space: new SpaceReports(state),
      machines: new MachineReports(),
      runs: new NodeRuns(state),
      otherMovers: new OtherMovers(options.healing.delayMs),
      fileMinimums,
      fileDefaults,
    };
    this.#context = { state, options, random, ...parts, otherControllers, isController };
    this.#decisionTemplate = { ...this.#context, now: { monotonicMs: 0, wallMs: 0 }, nextOffset: 0 };
  }

  /**
   * Makes this node the active controller, and starts a full session for every unfenced broker. Returns the batches to
   * write first: the end of a transaction that the previous controller left open, and the bootstrap records if the log
   * is empty.
   */
  activate(now: Now, openTransaction: boolean): readonly (readonly MetadataRecord[])[] {
    const { state, sessions, options } = this.#context;
    // A fenced broker that is alive will send a heartbeat. A session for a cleanly stopped one would block its
    // successor.
    const alive = state.brokers.all().filter((broker) => !broker.fenced);
    sessions.restart(
      alive.map((broker) => broker.brokerId),
      now.monotonicMs,
    );
    this.#context.crashes.activate(state.brokers, now.monotonicMs);
    this.#context.sickness.activate(now.monotonicMs);
    this.#context.departures.clear();
    this.#context.runs.activate(now.monotonicMs);
    // Brokers may have been replaced under another active controller.
    this.#context.otherMovers.forgetBrokers(() => true);
    this.#periodic = new PeriodicWork(this.#context, now.monotonicMs);
    this.#logEndElections = new LogEndElections(this.#context, now.monotonicMs);
    const batches: (readonly MetadataRecord[])[] = [];
    if (openTransaction) {
      batches.push([{ kind: 'AbortTransaction', reason: 'the controller that began it lost the leadership' }]);
    }
    if (state.features.metadataVersion === 0) {
      batches.push([{ kind: 'BeginTransaction', name: 'bootstrap records' }]);
      const hasElr = options.bootstrapRecords.some(
        (first) => first.kind === 'FeatureLevel' && first.name === ELR_FEATURE,
      );
      batches.push([...options.bootstrapRecords, ...(hasElr ? commonMinimum(this.#context) : [])]);
      batches.push([{ kind: 'EndTransaction' }]);
    }
    return batches;
  }

  /** Why this controller has just fenced a broker. */
  whyFenced(brokerId: number): FencingDecision | null {
    return this.#context.sessions.get(brokerId)?.fencing ?? null;
  }

  /** Why healing waits, if the last {@link tick} has found a new reason. The caller logs it. */
  takeHealingNotice(): string | null {
    return this.#periodic?.takeHealingNotice() ?? null;
  }

  /** Why {@link tick} has begun to wait longer for brokers. The caller logs it. */
  takeGraces(): readonly Grace[] {
    return this.#periodic?.failover.takeNotices() ?? [];
  }

  /** The turn of a rolling restart. The caller answers its requests. */
  get restartTurn(): Pick<RestartTurn, 'takeRequest' | 'noteResult'> | null {
    return this.#periodic?.restart.current?.turn ?? null;
  }

  sickBrokers(): readonly Sickness[] {
    const { sickness } = this.#context;
    return [...sickness.cases.keys()].flatMap((brokerId) => sickness.of(brokerId) ?? []);
  }

  /** What is new about sick brokers after a {@link tick}. The caller logs it. */
  takeSicknessNotices(): readonly SicknessNotice[] {
    return this.#sicknessNotices.take(this.#context);
  }

  /** The controller to which the caller should transfer the leadership after a {@link tick}; null: none. */
  betterLeader(nowMs: number): BetterLeader | null {
    return findBetterLeader(this.#context, nowMs);
  }

  /** Another node is the active controller: discards what was known from heartbeats. */
  deactivate(): void {
    this.#periodic = null;
    this.#context.sessions.clear();
    this.#context.crashes.deactivate();
    this.#context.returns.clear();
    this.#context.sickness.deactivate();
    this.#context.mutations.clear();
    this.#logEndElections = null;
    this.#context.logEnds.clear();
    this.#context.disks.clear();
    this.#context.space.clear();
  }

  /**
   * Decides one command with the newest state. `nextOffset` is the offset of its first record, which is the begin
   * marker if the outcome is a transaction. It does no harm if the result is not written.
   */
  execute(command: Command, now: Now, nextOffset: number): Outcome {
    if (isRead(command)) {
      const reply = this.read(command, now);
      return isFailure(reply) ? failed(reply) : replyOnly(reply);
    }
    if (mayAllowUncleanElections(command)) this.#periodic?.electUncleanlySoon(now.monotonicMs);
    if (command.kind === 'AlterPartition') this.#context.returns.noteIsrChange(now.monotonicMs);
    if (command.kind === 'DemoteBrokers' && !command.validateOnly) this.#periodic?.handOverSoon(now.monotonicMs);
    if (command.kind === 'RegisterBroker') this.#periodic?.failover.noteRegistration(command);
    const decide = DECIDERS[command.kind] as Decide<WriteCommand>;
    return decide(this.#decision(now, nextOffset), command);
  }

  /** Answers a query from the current state in one step, on any controller. */
  read(command: ReadCommand, now: Now): ReadReply | Failure {
    return runToEnd(this.ask(command, now));
  }

  /**
   * Answers a query in steps, on any controller. `state`: the newest one, or a later frozen one. Queries that have
   * short responses and need more than the state are answered in one step.
   */
  ask(command: ReadCommand, now: Now, state: StateView = this.#context.state): QuerySteps {
    const context = { ...this.#context, state };
    switch (command.kind) {
      case 'ListTopics':
        return listTopics(context);
      case 'DescribeTopics':
        return describeTopics(context, command);
      case 'DescribeBrokers':
        return inOnePart(describeBrokers(this.#queryContext(now), command));
      case 'DescribeConfigs':
        return describeConfigs(context, command);
      case 'ListConfigResources':
        return listConfigResources(context, command);
      case 'ListPartitionReassignments':
        return listPartitionReassignments(context, command);
      case 'DescribeMoveJobs':
        return inOnePart(describeMoveJobs(state, this.#healingStatus()));
      case 'DescribeRestart': {
        const activity = this.#periodic?.restart.current?.activity ?? null;
        return inOnePart({ kind: 'DescribeRestart', job: newestRestart(state), activity });
      }
      case 'DescribeStopImpact':
        return describeStopImpact(context, command);
      case 'DescribeLeaderships':
        return describeLeaderships(context, command);
      case 'DescribeClientQuotas':
        return describeClientQuotas(context, command);
      case 'DescribeUserScramCredentials':
        return describeScramCredentials(context, command);
      case 'DescribeDelegationToken':
        return describeDelegationTokens(context, command);
      case 'DescribeAcls':
        return describeAcls(context, command);
      case 'Explain':
        return inOnePart(explain(this.#queryContext(now), command));
      case 'DescribeFeatures':
        return inOnePart(describeFeatures(this.#context));
      default:
        return assertNever(command);
    }
  }

  /** Notes a sign of life from a broker whose heartbeat has to wait, so that it is not fenced because of the wait. */
  noteContact(brokerId: number, nowMs: number): void {
    if (this.#context.state.brokers.get(brokerId) !== undefined) this.#context.sessions.touch(brokerId, nowMs);
  }

  /** Notes that a broker has asked for metadata. */
  noteFetch(brokerId: number, nowMs: number): void {
    const { state, sessions } = this.#context;
    if (this.#periodic !== null && state.brokers.get(brokerId) !== undefined) sessions.noteFetch(brokerId, nowMs);
  }

  /** Notes which topics get the most messages on this node, the busiest first. */
  noteBusyTopics(names: readonly string[]): void {
    this.#context.busyTopics.note(names);
  }

  /** Notes that records were appended, so no no-op record is due for a while. */
  noteAppend(now: Now): void {
    this.#periodic?.noteAppend(now.monotonicMs);
    this.#logEndElections?.noteChange(now.monotonicMs);
  }

  /** The requests for log ends that the caller must send. It passes each result to {@link noteLogEnds}. */
  takeLogEndRequests(): readonly LogEndRequest[] {
    return this.#context.logEnds.takeRequests();
  }

  /** `results`: one for each partition of the request. */
  noteLogEnds(request: LogEndRequest, results: readonly LogEndResult[], nowMs: number): void {
    this.#context.logEnds.complete(request, results, nowMs);
    this.#logEndElections?.noteChange(nowMs);
  }

  /** The requests for disk reports that the caller must send. It passes each result to {@link noteDisks}. */
  takeDiskRequests(nowMs: number): readonly DiskRequest[] {
    return this.#context.disks.takeRequests(nowMs);
  }

  noteDisks(request: DiskRequest, result: DiskResult, nowMs: number): void {
    this.#context.disks.complete(request, result, nowMs);
  }

  /** The broker that the caller must ask for its free space, or null. It passes the result to {@link noteSpace}. */
  takeSpaceRequest(nowMs: number): BrokerRegistration | null {
    return this.#periodic === null ? null : this.#context.space.takeRequest(nowMs);
  }

  noteSpace(broker: BrokerRegistration, result: SpaceResult, nowMs: number): void {
    this.#context.space.complete(broker, result, nowMs);
  }

  /** The free space of Kafka's brokers, by id. Empty while this controller is not active. */
  diskSpaces(now: Now): ReadonlyMap<number, DiskSpace> {
    const context = this.#queryContext(now);
    const spaces = new Map<number, DiskSpace>();
    for (const broker of context.isActive ? context.state.brokers.all() : []) {
      const space = describeSpace(context, broker);
      if (space !== null) spaces.set(broker.brokerId, space);
    }
    return spaces;
  }

  /**
   * Requests the log ends that an unclean election needs. The result reports when they have arrived; null: no log end
   * is needed.
   */
  refreshLogEnds(nowMs: number): (() => boolean) | null {
    if (this.#context.state.partitions.leaderless === 0 || !canRequestLogEnds(this.#context)) return null;
    return this.#logEndElections?.refresh(nowMs) ?? null;
  }

  /** When {@link tick} has something to do, on the monotonic clock; Infinity while not active. */
  nextDeadlineMs(): number {
    const never = Number.POSITIVE_INFINITY;
    return Math.min(this.#periodic?.nextDeadlineMs() ?? never, this.#logEndElections?.nextDeadlineMs ?? never);
  }

  /**
   * Does one unit of periodic work that is due, or returns null. Call it again until the next deadline is in the
   * future.
   */
  tick(now: Now, nextOffset: number): TickOutcome | null {
    const periodic = must(this.#periodic, 'only the active controller runs periodic work');
    const decision = this.#decision(now, nextOffset);
    const elections = this.#logEndElections;
    const isDue = elections !== null && elections.nextDeadlineMs <= now.monotonicMs;
    return periodic.tick(decision) ?? (isDue ? elections.tick(decision) : null);
  }

  #healingStatus(): HealingStatus | null {
    if (this.#periodic === null) return null;
    const { state, options } = this.#context;
    return {
      enabled: isHealingOn(this.#context),
      paused: isPaused(state),
      waitReason: this.#periodic.healingWaitReason,
      setting: options.healing.enabled,
      override: healingOverride(state),
    };
  }

  #queryContext(now: Now): QueryContext {
    return { ...this.#context, now, isActive: this.#periodic !== null };
  }

  #decision(now: Now, nextOffset: number): Decision {
    return { ...this.#decisionTemplate, now, nextOffset };
  }
}
