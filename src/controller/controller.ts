/**
 * The controller: commands and time in, records and replies out. It reads the newest metadata state and never changes
 * it. Its caller applies and appends the records, and sends the reply once they are stable.
 *
 * While it is active, it has a term of office (`term.ts`), with sessions and timers.
 *
 * Invariants:
 * 1. The same state, options, random stream and calls give the same records.
 * 2. A failed or validate-only command has no records.
 * 3. The records of a decision are valid, in their order, for the state that it was based on.
 */

import { assertNever, must } from '../base/assert.ts';
import { type Failure, isFailure } from '../base/error.ts';
import type { Random } from '../base/random.ts';
import type { Uuid } from '../base/uuid.ts';
import type { BrokerRegistration } from '../metadata/brokers.ts';
import { ELR_FEATURE } from '../metadata/features.ts';
import type { LogEndResult } from '../metadata/partitions/log-end.ts';
import { offlineCount } from '../metadata/partitions/offline-partitions.ts';
import type { ReadonlyState } from '../metadata/readonly-state.ts';
import type { MetadataRecord } from '../metadata/records.ts';
import { newestRestart } from '../metadata/restart-job.ts';
import type { StateView } from '../metadata/state-view.ts';
import {
  type BrokerHeartbeatCommand,
  type Command,
  type HealingStatus,
  isRead,
  type ReadCommand,
  type RegisterBrokerCommand,
  type ReportNodeCommand,
  type ReportNodeReply,
  type Sickness,
  type WriteCommand,
} from '../schema/commands/commands.ts';
import type { DiskSpace } from '../schema/commands/disk-space.ts';
import type { ListenerVerdict } from '../schema/commands/listener-checks.ts';
import type { Client } from './access/client.ts';
import { allocateProducerIds } from './brokers/allocate-producer-ids.ts';
import { assignReplicasToDirs } from './brokers/assign-replicas-to-dirs.ts';
import { BrokerClients } from './brokers/broker-clients.ts';
import { brokerHeartbeat } from './brokers/broker-heartbeat.ts';
import type { FencingDecision } from './brokers/broker-sessions.ts';
import { CrashDetector } from './brokers/crash-detector.ts';
import { describeBrokers } from './brokers/describe-brokers.ts';
import { describeSpace } from './brokers/describe-space.ts';
import { registerBroker } from './brokers/register-broker.ts';
import { SLOW_COMMIT_SHARE } from './brokers/slow-controller.ts';
import { unregisterBroker } from './brokers/unregister-broker.ts';
import { checkHealth } from './check-health.ts';
import { alterConfigs } from './configs/alter-configs.ts';
import { describeConfigs, listConfigResources } from './configs/describe-configs.ts';
import { canRequestLogEnds } from './configs/replication-rules.ts';
import type { QueryContext } from './context.ts';
import { demoteBrokers, promoteBrokers } from './demotion/demote-brokers.ts';
import { describeLeaderships } from './demotion/describe-leaderships.ts';
import type { ControllerEffect } from './effects.ts';
import { explain } from './explain.ts';
import { commonMinimum, describeFeatures, updateFeatures } from './features/update-features.ts';
import { previewChange } from './losses/preview-change.ts';
import { isWatched } from './losses/value-changes.ts';
import type { ControllerContext, Decision, LastingContext } from './operations/context.ts';
import { isPaused } from './operations/healing/healing-obstacles.ts';
import { healingOverride, isHealingOn } from './operations/healing/healing-switch.ts';
import { OtherMovers } from './operations/healing/other-movers.ts';
import { listKeptTopics, purgeTopic } from './operations/kept/kept-commands.ts';
import { RecentDeletions } from './operations/kept/recent-deletions.ts';
import { restoreTopic } from './operations/kept/restore-topic.ts';
import { listenerVerdicts } from './operations/listeners/listener-verdicts.ts';
import { VoterPaths } from './operations/listeners/voter-paths.ts';
import { cancelMoveJob, recommissionBroker } from './operations/moves/cancel-move-job.ts';
import { describeMoveJobs } from './operations/moves/describe-move-jobs.ts';
import type { DiskRequest, DiskResult } from './operations/moves/disk-reports.ts';
import { startMoveJob } from './operations/moves/start-move-job.ts';
import { throttleMoveJob } from './operations/moves/throttle-move-job.ts';
import { reportNode } from './operations/reports/report-node.ts';
import type { StopCheck, StopRequest } from './operations/restart/restart-turn.ts';
import { cancelRestart, startRestart } from './operations/restart/start-restart.ts';
import { standbyReply } from './operations/sickness/network/standby-reply.ts';
import type { SpaceResult } from './operations/space/space-reports.ts';
import type { ControllerOptions } from './options.ts';
import { failed, type Now, type Outcome, replyOnly, type TickOutcome } from './outcome.ts';
import { alterPartition } from './partitions/alter-partition.ts';
import { alterPartitionReassignments } from './partitions/alter-partition-reassignments.ts';
import { BusyTopics } from './partitions/busy-topics.ts';
import { describeStopImpact } from './partitions/describe-stop-impact.ts';
import { electLeaders } from './partitions/elect-leaders.ts';
import { listPartitionReassignments } from './partitions/list-partition-reassignments.ts';
import type { LogEndRequest } from './partitions/log-end-reports.ts';
import { inOnePart, type QuerySteps, type ReadReply, runToEnd } from './query-steps.ts';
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
import { newContext, Term } from './term.ts';
import { createPartitions } from './topics/create-partitions.ts';
import { createTopics } from './topics/create-topics.ts';
import { deleteTopics } from './topics/delete-topics.ts';
import { DeletedNames } from './topics/deleted-names.ts';
import { describeTopics, listTopics } from './topics/describe-topics.ts';

type Decide<C> = (decision: Decision, command: C) => Outcome;

/** A client whose command for a broker is accepted is that broker. */
function notingClient<C extends RegisterBrokerCommand | BrokerHeartbeatCommand>(handle: Decide<C>): Decide<C> {
  return (decision, command) => {
    const outcome = handle(decision, command);
    if (outcome.kind === 'failed') return outcome;
    const sent: RegisterBrokerCommand | BrokerHeartbeatCommand = command;
    const broker = sent.kind === 'RegisterBroker' ? sent : decision.state.brokers.get(sent.brokerId);
    if (broker !== undefined) decision.brokerClients.note(broker, decision.author);
    return outcome;
  };
}

/** The function for each command that may write. */
const DECIDERS: { readonly [C in WriteCommand as C['kind']]: Decide<C> } = {
  AllocateProducerIds: allocateProducerIds,
  AlterClientQuotas: alterClientQuotas,
  AlterConfigs: alterConfigs,
  AlterPartition: alterPartition,
  AlterPartitionReassignments: alterPartitionReassignments,
  AlterUserScramCredentials: alterScramCredentials,
  AssignReplicasToDirs: assignReplicasToDirs,
  BrokerHeartbeat: notingClient(brokerHeartbeat),
  CancelMoveJob: cancelMoveJob,
  CancelRestart: cancelRestart,
  CheckHealth: (decision) => checkHealth(decision, new VoterPaths(decision).unreachable()),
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
  ListKeptTopics: listKeptTopics,
  PreviewChange: (decision, command) => previewChange(decision, command, (change) => decide(decision, change)),
  PromoteBrokers: promoteBrokers,
  PurgeTopic: purgeTopic,
  RecommissionBroker: recommissionBroker,
  RegisterBroker: notingClient(registerBroker),
  RenewDelegationToken: renewDelegationToken,
  ReportNode: reportNode,
  RestoreTopic: restoreTopic,
  StartMoveJob: startMoveJob,
  StartRestart: startRestart,
  ThrottleMoveJob: throttleMoveJob,
  UnregisterBroker: unregisterBroker,
  UpdateFeatures: updateFeatures,
};

function decide(decision: Decision, command: WriteCommand): Outcome {
  return (DECIDERS[command.kind] as Decide<WriteCommand>)(decision, command);
}

/** Decides what the active controller writes and replies. */
export class ControllerCore {
  readonly #lasting: LastingContext;
  readonly #standbyContext: ControllerContext;
  /** null while another node is the active controller. */
  readonly #deletedNames = new DeletedNames();
  #term: Term | null = null;

  constructor(
    state: ReadonlyState,
    options: ControllerOptions,
    random: Random,
    otherControllers: ControllerContext['otherControllers'] = () => [],
    isController: ControllerContext['isController'] = () => false,
    crashes: CrashDetector = new CrashDetector(options),
    fileMinimums: ControllerContext['fileMinimums'] = null,
    fileDefaults: ControllerContext['fileDefaults'] = null,
    configChecks: ControllerContext['configChecks'] = undefined,
  ) {
    this.#lasting = {
      state,
      options,
      random,
      crashes,
      busyTopics: new BusyTopics(state, options),
      brokerClients: new BrokerClients(state),
      deletions: new RecentDeletions(state),
      tokenHmacs: new TokenHmacs(),
      otherMovers: new OtherMovers(options.healing.delayMs),
      fileMinimums,
      fileDefaults,
      configChecks,
      otherControllers,
      isController,
    };
    this.#standbyContext = newContext(this.#lasting, 0);
  }

  get brokerClients(): Pick<BrokerClients, 'needsOldPassword' | 'userOf'> {
    return this.#lasting.brokerClients;
  }

  /**
   * Call it just before each record of the log is applied, whether or not this controller is active. The wall clock in
   * `now` is that of the record's batch.
   */
  beforeApplying(record: MetadataRecord, offset: number, now: Now): void {
    if (record.kind !== 'RemoveTopic') return;
    const topic = this.#lasting.state.topics.byId(record.topicId);
    if (topic !== undefined) this.#deletedNames.note(topic);
    this.#lasting.deletions.note(record.topicId, offset, now);
  }

  /** Also of a topic that was deleted lately. */
  topicName(topicId: Uuid): string | null {
    return this.#lasting.state.topics.byId(topicId)?.name ?? this.#deletedNames.get(topicId);
  }

  /** By broker id. Empty while this controller is not active. */
  keptBytes(): ReadonlyMap<number, number> {
    return this.#context.kept.bytesByBroker();
  }

  keptNames(): readonly string[] {
    return this.#context.kept.names();
  }

  get #context(): ControllerContext {
    return this.#term?.context ?? this.#standbyContext;
  }

  /**
   * Makes this node the active controller, and starts a full session for every unfenced broker. Returns the batches to
   * write first: the end of a transaction that the previous controller left open, and the bootstrap records if the log
   * is empty.
   */
  activate(now: Now, openTransaction: boolean): readonly (readonly MetadataRecord[])[] {
    const { state, options, crashes, otherMovers } = this.#lasting;
    crashes.activate(state.brokers, now.monotonicMs);
    // Brokers may have been replaced under another active controller.
    otherMovers.forgetBrokers(() => true);
    this.#term = new Term(this.#lasting, now);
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

  /** When the broker last sent a heartbeat, or its session began here; null: it has no session. */
  lastContactMs(brokerId: number): number | null {
    return this.#context.sessions.get(brokerId)?.lastContactMs ?? null;
  }

  /** Why this controller has just fenced a broker. */
  whyFenced(brokerId: number): FencingDecision | null {
    return this.#context.sessions.get(brokerId)?.fencing ?? null;
  }

  /** What the caller must do now. Call it in each turn, after the records of that turn are applied. */
  takeEffects(nowMs: number): readonly ControllerEffect[] {
    return this.#term?.takeEffects(nowMs) ?? [];
  }

  /** Empty while this controller is not active. */
  listeners(nowMs: number): readonly ListenerVerdict[] {
    return this.#term === null ? [] : listenerVerdicts(this.#term.context, nowMs);
  }

  sickBrokers(): readonly Sickness[] {
    const { sickness } = this.#context;
    return [...sickness.cases.keys()].flatMap((brokerId) => sickness.of(brokerId) ?? []);
  }

  /** Another node is the active controller: ends the term. */
  deactivate(): void {
    this.#term = null;
    this.#lasting.crashes.deactivate();
  }

  /**
   * Decides one command with the newest state. `nextOffset` is the offset of its first record, which is the begin
   * marker if the outcome is a transaction. It does no harm if the result is not written.
   */
  execute(command: Command, now: Now, nextOffset: number, author: Client | null = null): Outcome {
    if (isRead(command)) {
      const reply = this.read(command, now);
      return isFailure(reply) ? failed(reply) : replyOnly(reply);
    }
    const term = must(this.#term, 'only the active controller decides commands');
    term.work.noteCommand(command, now.monotonicMs);
    const decision = term.decision(now, nextOffset, author);
    const outcome = decide(decision, command);
    return isWatched(command) ? command.valueChanges.watch(decision, command, outcome) : outcome;
  }

  /** The reply of a standby controller to a node's report; null: the node must ask the active one. */
  replyAsStandby(report: ReportNodeCommand): ReportNodeReply | null {
    const { state, options } = this.#lasting;
    return standbyReply(state, options.clusterId, report);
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
        return listTopics(context, command);
      case 'DescribeTopics':
        return describeTopics(context, command);
      case 'DescribeBrokers':
        return inOnePart(describeBrokers(this.#queryContext(now), command));
      case 'DescribeListeners':
        return inOnePart({ kind: 'DescribeListeners', listeners: this.listeners(now.monotonicMs) });
      case 'DescribeConfigs':
        return describeConfigs(context, command);
      case 'ListConfigResources':
        return listConfigResources(context, command);
      case 'ListPartitionReassignments':
        return listPartitionReassignments(context, command);
      case 'DescribeMoveJobs':
        return inOnePart(describeMoveJobs(state, this.#healingStatus()));
      case 'DescribeRestart': {
        const activity = this.#term?.work.restart.current?.activity ?? null;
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
    if (this.#context.state.brokers.get(brokerId) !== undefined) this.#term?.context.sessions.touch(brokerId, nowMs);
  }

  /** Notes that a broker has asked for metadata. */
  noteFetch(brokerId: number, nowMs: number): void {
    const { state, sessions } = this.#context;
    if (this.#term !== null && state.brokers.get(brokerId) !== undefined) sessions.noteFetch(brokerId, nowMs);
  }

  /** Notes that records have waited for their commit from `sinceMs` until now. */
  noteCommitWait(sinceMs: number, nowMs: number): void {
    const { sessions, options } = this.#context;
    if (nowMs - sinceMs >= SLOW_COMMIT_SHARE * options.brokerSessionTimeoutMs) sessions.slowCommitMs = nowMs;
  }

  /** Notes that this controller cannot check a login, which may be a broker's. */
  noteLoginOutage(nowMs: number): void {
    this.#context.sessions.loginOutageMs = nowMs;
  }

  /** Notes that a client at this address has failed to log in. It may be a broker. */
  noteFailedLogin(host: string, nowMs: number): void {
    this.#context.sessions.failedLogins.note(host, nowMs);
  }

  /** Notes which topics get the most messages on this node, the busiest first. */
  noteBusyTopics(names: readonly string[]): void {
    this.#context.busyTopics.note(names);
  }

  /** Notes that records were appended, so no no-op record is due for a while. */
  noteAppend(now: Now): void {
    this.#term?.work.noteAppend(now.monotonicMs);
  }

  /** `results`: one for each partition of the request. */
  noteLogEnds(request: LogEndRequest, results: readonly LogEndResult[], nowMs: number): void {
    this.#context.logEnds.complete(request, results, nowMs);
    this.#term?.work.logEndElections.noteChange(nowMs);
  }

  noteDisks(request: DiskRequest, result: DiskResult, nowMs: number): void {
    this.#context.disks.complete(request, result, nowMs);
  }

  noteStopCheck(request: StopRequest, check: StopCheck): void {
    this.#term?.work.restart.current?.turn.noteCheck(request, check);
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
    if (offlineCount(this.#context.state) === 0 || !canRequestLogEnds(this.#context)) return null;
    return this.#term?.work.logEndElections.refresh(nowMs) ?? null;
  }

  /** When {@link tick} has something to do, on the monotonic clock; Infinity while not active. */
  nextDeadlineMs(): number {
    return this.#term?.work.dueMs ?? Number.POSITIVE_INFINITY;
  }

  /**
   * Does one unit of periodic work that is due, or returns null. Call it again until the next deadline is in the
   * future.
   */
  tick(now: Now, nextOffset: number): TickOutcome | null {
    return must(this.#term, 'only the active controller runs periodic work').tick(now, nextOffset);
  }

  /** Whether a fencing or an election is due, which a transaction would hold up. Call it while one is open. */
  hasUrgentWork(now: Now, nextOffset: number): boolean {
    const term = must(this.#term, 'only the active controller runs periodic work');
    return term.work.isUrgent(term.decision(now, nextOffset));
  }

  #healingStatus(): HealingStatus | null {
    if (this.#term === null) return null;
    const { state, options } = this.#context;
    return {
      enabled: isHealingOn(this.#context),
      paused: isPaused(state),
      waitReason: this.#term.work.healing.healer.waitReason,
      setting: options.healing.enabled,
      override: healingOverride(state),
    };
  }

  #queryContext(now: Now): QueryContext {
    return { ...this.#context, now, isActive: this.#term !== null };
  }
}
