/**
 * The leader's half of a node: takes commands, lets the controller decide them, applies the records, appends them, and
 * sends the reply once they are stable.
 *
 * Invariants:
 * 1. Records are applied and encoded before they are appended; if that fails, nothing is appended and the node resigns.
 * 2. No other records are written between those of a transaction.
 * 3. `stableOffset` never goes back while active; the state can always be rolled back to it.
 * 4. A heartbeat that changes nothing waits for no open transaction, unless that concerns its broker.
 */

import { assert, assertNever } from '../../base/assert.ts';
import { sometimes } from '../../base/coverage.ts';
import { type Failure, failure, isFailure, messageOf } from '../../base/error.ts';
import { type Offset, offset } from '../../base/ids.ts';
import type { BoundUse } from '../../base/limiter.ts';
import type { ControllerWithoutHandlers, GuardedController } from '../../controller/access/guarded-controller.ts';
import type { Now, Outcome, TickOutcome } from '../../controller/outcome.ts';
import { isOfNode } from '../../controller/urgent-work.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import { requiredLevelProblem } from '../../metadata/record-levels.ts';
import { type MetadataRecord, offsetSpan, totalOffsetSpan } from '../../metadata/records.ts';
import { transactionMarkOf } from '../../metadata/transaction-filter.ts';
import type { Raft } from '../../raft/raft.ts';
import { because } from '../../raft/role-change-reason.ts';
import { encodeRecords } from '../../schema/bytes/records.ts';
import { isRead, type ReadCommand, type Reply } from '../../schema/commands/commands.ts';
import type { LeaderAddress } from '../../schema/descriptions.ts';
import { CommandQueue, type Submitted, type WaitingCommand } from './command-queue.ts';
import type { DriverContext } from './context.ts';
import { DecisionLog } from './decision-log.ts';
import type { StateHashes } from './hashes/state-hashes.ts';
import type { Measured } from './options.ts';
import { type Done, failed, PendingReplies } from './pending-replies.ts';
import { LongQueries } from './reads/long-queries.ts';
import { RunningQuery, runShortQuery } from './reads/running-query.ts';
import { Transactions } from './transactions/transactions.ts';
import { UncommittedUnits } from './transactions/uncommitted-units.ts';

export interface ActiveControllerDependencies
  extends Pick<
    DriverContext,
    'limiters' | 'clock' | 'now' | 'observer' | 'options' | 'report' | 'resign' | 'runEffects'
  > {
  readonly raft: Pick<Raft, 'append' | 'beginRead' | 'logEndOffset'>;
}

export class ActiveController {
  readonly #context: ActiveControllerDependencies;
  readonly #state: MetadataState;
  readonly #controller: ControllerWithoutHandlers;
  readonly #guarded: GuardedController;
  readonly #hashes: StateHashes;
  readonly #pending: PendingReplies;
  readonly #commands: CommandQueue;
  /** A queue of their own, so that heartbeats are answered between the steps of a transaction. */
  readonly #heartbeats: CommandQueue;
  /** Heartbeats that wait for the end of a transaction. */
  readonly #heldHeartbeats: CommandQueue;
  /** One of those would write records. */
  #hasHeldChange = false;
  readonly #queries: LongQueries;
  /** Queries and other commands alternate, so that neither delays the other. */
  #queriesFirst = false;
  /** Commands without a response yet: in a queue, or decided and not committed. */
  readonly #pendingCount = { commands: 0, heartbeats: 0 };
  readonly #units = new UncommittedUnits();
  readonly #decisions: DecisionLog;
  readonly #transactions: Transactions;
  #active = false;
  /** This node still leads until the turn ends, but decides nothing more. */
  #resigned = false;
  #stableOffset: Offset;
  /** The end of the log whose commit is being timed; null: none. */
  #timedCommit: { readonly endOffset: Offset; readonly sinceMs: number } | null = null;

  constructor(
    context: ActiveControllerDependencies,
    state: MetadataState,
    controller: ControllerWithoutHandlers,
    guarded: GuardedController,
    hashes: StateHashes,
  ) {
    this.#context = context;
    this.#state = state;
    this.#controller = controller;
    this.#guarded = guarded;
    this.#hashes = hashes;
    const { maxWaitingCommands } = context.options.limits;
    this.#pending = new PendingReplies((deadlineMs, nowMs) => this.#measured('commit', deadlineMs, nowMs));
    this.#commands = new CommandQueue(maxWaitingCommands);
    this.#heartbeats = new CommandQueue(maxWaitingCommands);
    this.#heldHeartbeats = new CommandQueue(maxWaitingCommands);
    this.#queries = new LongQueries(
      maxWaitingCommands,
      (query) => new RunningQuery(guarded, state, query, context.now()),
    );
    this.#transactions = new Transactions({
      now: () => context.now(),
      options: context.options,
      get raft() {
        return context.raft;
      },
      state,
      pending: this.#pending,
      write: (records, transactional) => this.#write(records, transactional),
      putBack: (command) => this.#commands.putBack(command, isOfNode),
      onPeriodicWorkRefused: (work, refusal) => this.#periodicWorkRefused(work, refusal),
      resign: (reason) => this.#resign(reason),
    });
    this.#stableOffset = offset(state.appliedEndOffset);
    this.#decisions = new DecisionLog(
      context.report,
      (brokerId) => controller.whyFenced(brokerId),
      () => context.now().monotonicMs,
      (topicId, partition) => {
        const row = state.topics.byId(topicId)?.rowOf(partition) ?? -1;
        return row >= 0 && state.partitions.replicaCountOf(row) === 1;
      },
    );
  }

  get active(): boolean {
    return this.#active;
  }

  get stableOffset(): Offset {
    return this.#stableOffset;
  }

  /** Commands that wait in a queue. */
  get waitingCommands(): number {
    return this.#commands.size + this.#queries.size + this.#heartbeats.size + this.#heldHeartbeats.size;
  }

  /** How much of each limit is in use, except for bytes. */
  bounds(): readonly BoundUse[] {
    const { commands, heartbeats } = this.#context.limiters;
    return [commands.use(this.#pendingCount.commands), heartbeats.use(this.#pendingCount.heartbeats)];
  }

  /** Replies that wait for the commit of their records. */
  get waitingReplies(): number {
    return this.#pending.size;
  }

  /** When to run next if nothing else happens. */
  get nextDeadlineMs(): number {
    const controller =
      this.#active && !this.#transactions.isOpen ? this.#controller.nextDeadlineMs() : Number.POSITIVE_INFINITY;
    return Math.min(
      controller,
      this.#pending.nextDeadlineMs,
      this.#transactions.nextDeadlineMs,
      this.#commands.nextDeadlineMs,
      this.#queries.nextDeadlineMs,
      this.#heartbeats.nextDeadlineMs,
      this.#heldHeartbeats.nextDeadlineMs,
    );
  }

  /** Queues a command. It is answered at once only if too many are waiting, in a queue or for their commit. */
  submit({ command, client, done: onResult, parts }: Submitted): void {
    const lane = command.kind === 'BrokerHeartbeat' ? 'heartbeats' : 'commands';
    const queue = lane === 'heartbeats' ? this.#heartbeats : this.#commands;
    const waiting = this.#pendingCount[lane];
    this.#pendingCount[lane]++;
    const done: Done = (result) => {
      this.#pendingCount[lane]--;
      if (result.kind === 'failed' && result.failure.code === 'REQUEST_TIMED_OUT')
        this.#context.observer.timedOut?.(lane);
      onResult(result);
    };
    const { now, options, limiters } = this.#context;
    const { limit } = limiters[lane];
    const deadlineMs = now().monotonicMs + options.timers.commandTimeoutMs;
    // Clients without rights get only half of the places, so that they cannot keep out a broker's heartbeat.
    const ownLimit = waiting < limit / 2 || this.#guarded.mightRun(client, command) ? limit : Math.ceil(limit / 2);
    if (waiting < ownLimit && queue.offer({ command, client, deadlineMs, done, parts })) return;
    done(failed(failure('OVERLOADED', `${ownLimit} commands are waiting already; try again in a moment`)));
    limiters[lane].noteRefused();
  }

  /**
   * Starts deciding commands, as the leader, with every stable record applied. A transaction that the previous leader
   * left open begins at the stable offset, and is aborted.
   */
  activate(openTransaction: boolean, stableOffset: Offset): void {
    assert(!this.#active, 'the controller is active already');
    this.#active = true;
    this.#resigned = false;
    this.#timedCommit = null;
    this.#stableOffset = stableOffset;
    if (openTransaction) this.#units.note('begin', stableOffset, stableOffset);
    this.#state.enableUndo();
    if (openTransaction) sometimes('driver: transaction of another leader aborted');
    let inTransaction = openTransaction;
    for (const records of this.#controller.activate(this.#context.now(), openTransaction)) {
      const mark = transactionMarkOf(records);
      inTransaction ||= mark === 'begin';
      const refusal = this.#write(records, inTransaction);
      if (mark === 'end' || mark === 'abort') inTransaction = false;
      if (refusal !== null) {
        this.#resign(`the activation records could not be written: ${refusal.message}`);
        return;
      }
    }
  }

  /** Stops deciding: rolls the state back to the stable offset, and answers everything that waits. */
  deactivate(leader: LeaderAddress | null): void {
    if (this.#active) {
      // Commands that were committed by the event that ended the leadership are answered as committed.
      this.#pending.release(this.#stableOffset, this.#context.now().monotonicMs);
      this.#active = false;
      this.#transactions.abandon(leader);
      this.#units.clear();
      this.#decisions.clear();
      this.#controller.deactivate();
      if (this.#state.appliedEndOffset > this.#stableOffset) sometimes('driver: state undone with the leadership');
      this.#state.rollbackTo(this.#stableOffset);
      this.#state.disableUndo();
    }
    this.#pending.failAll(leader);
    this.#heldHeartbeats.failAll(leader);
    this.#commands.failAll(leader);
    this.#queries.failAll(leader);
    this.#heartbeats.failAll(leader);
  }

  /**
   * Consensus has appended a control batch, which ends at `endOffset`. A state that was rolled back to the start of a
   * transaction stays there until the abort is in the log: a reader that started in between would see the abort of a
   * transaction that never began.
   */
  passOver(endOffset: Offset): void {
    if (this.#active && !this.#transactions.isAborting) this.#state.advanceTo(endOffset);
  }

  committedTo(highWatermark: Offset): void {
    const stable = this.#units.stableAt(highWatermark);
    if (stable <= this.#stableOffset) return;
    this.#stableOffset = stable;
    this.#state.releaseStable(stable);
    this.#decisions.stableTo(stable);
  }

  confirmReads(round: number): void {
    this.#pending.confirmReads(round);
  }

  /** Sends the replies that have become stable, and answers everything that has timed out. */
  release(nowMs: number): void {
    this.#pending.release(this.#stableOffset, nowMs);
    this.#pending.expire(nowMs);
    this.#transactions.expire(nowMs);
    this.#commands.expire(nowMs);
    this.#queries.expire(nowMs);
    this.#heartbeats.expire(nowMs);
    this.#heldHeartbeats.expire(nowMs);
    if (this.#active) this.#timeCommit(nowMs);
  }

  /** Replies to heartbeats wait for commits, so slow ones can cost a broker its session (`slow-controller.ts`). */
  #timeCommit(nowMs: number): void {
    const timed = this.#timedCommit;
    if (timed !== null) this.#controller.noteCommitWait(timed.sinceMs, nowMs);
    if (timed !== null && timed.endOffset > this.#stableOffset) return;
    const endOffset = this.#awaitedOffset;
    this.#timedCommit = endOffset > this.#stableOffset ? { endOffset, sinceMs: nowMs } : null;
  }

  /** Works until `untilMs`, at least one step. Returns whether there is more to do at once. */
  run(untilMs: number): boolean {
    const { observer, clock } = this.#context;
    let startMs = this.#active && observer.measured !== undefined ? clock.monotonicMs() : 0;
    while (this.#active && !this.#resigned) {
      if (!this.#step()) return false;
      const endMs = this.#context.now().monotonicMs;
      observer.measured?.('processing', endMs - startMs);
      startMs = endMs;
      if (endMs >= untilMs) return this.#active && this.#hasWork();
    }
    return false;
  }

  #hasWork(): boolean {
    return this.waitingCommands > 0 || this.#transactions.isOpen;
  }

  /** Does one piece of work; false: there is none that can be done now. */
  #step(): boolean {
    if (this.#heartbeatStep()) return true;
    this.#queriesFirst = !this.#queriesFirst;
    return this.#queriesFirst ? this.#queryStep() || this.#commandStep() : this.#commandStep() || this.#queryStep();
  }

  #queryStep(): boolean {
    return this.#queries.step(!this.#transactions.isOpen, (query, result) => this.#respond(query, result));
  }

  readonly #hasUrgentWork = (): boolean =>
    this.#hasHeldChange || this.#controller.hasUrgentWork(this.#context.now(), this.#context.raft.logEndOffset);

  #commandStep(): boolean {
    if (this.#transactions.isOpen) return this.#transactions.step(this.#hasUrgentWork);
    const now = this.#context.now();
    if (this.#controller.nextDeadlineMs() <= now.monotonicMs) {
      const outcome = this.#controller.tick(now, this.#context.raft.logEndOffset);
      if (outcome !== null) this.#performPeriodic(outcome);
      return true;
    }
    const next = this.#commands.take();
    if (next === undefined) return false;
    this.#measured('queue', next.deadlineMs, now.monotonicMs);
    if (isRead(next.command)) this.#read({ ...next, command: next.command }, now);
    else this.#perform(this.#execute(next, now), next);
    return true;
  }

  #execute({ client, command }: WaitingCommand, now: Now): Outcome {
    return this.#guarded.execute(client, command, now, this.#context.raft.logEndOffset);
  }

  #read(query: WaitingCommand<ReadCommand>, now: Now): void {
    const result = runShortQuery(this.#guarded, query, now);
    // This cannot overflow: all waiting commands share one limit.
    if (result === null) this.#queries.offer(query);
    else this.#respond(query, result);
  }

  /**
   * Responses wait until the log is committed up to here. An open transaction is left out: the only
   * responses within it are to queries that began before it, and to heartbeats that it does not concern.
   */
  get #awaitedOffset(): Offset {
    return this.#transactions.startOffset ?? this.#context.raft.logEndOffset;
  }

  /** Answers a command once the log that it is based on is committed, and this node's leadership is confirmed. */
  #respond({ command, deadlineMs, done }: WaitingCommand, reply: Reply | Failure, wrote = false): void {
    const { raft, clock } = this.#context;
    // The commit proves what was written. A broker that gets an outdated response to a heartbeat soon sends the next
    // one.
    const readRound = wrote || command.kind === 'BrokerHeartbeat' ? 0 : raft.beginRead(clock.monotonicMs());
    const waits = { endOffset: this.#awaitedOffset, readRound, wrote, deadlineMs };
    this.#pending.add(waits, isFailure(reply) ? failed(reply) : { kind: 'reply', reply }, done);
  }

  /**
   * Heartbeats that change nothing are answered even between the steps of a transaction. The others wait for its end.
   * So do those whose reply may rest on its records: of a broker that it concerns, or refused by a part of its ACLs.
   */
  #heartbeatStep(): boolean {
    const { isOpen } = this.#transactions;
    if (!isOpen) this.#hasHeldChange = false;
    const next = (isOpen ? undefined : this.#heldHeartbeats.take()) ?? this.#heartbeats.take();
    if (next === undefined) return false;
    const outcome = this.#execute(next, this.#context.now());
    const writes = outcome.kind === 'transaction' || (outcome.kind === 'records' && outcome.records.length > 0);
    const brokerId = next.command.kind === 'BrokerHeartbeat' ? next.command.brokerId : -1;
    if (!isOpen || (!writes && outcome.kind !== 'failed' && !this.#transactions.concerns(brokerId))) {
      this.#perform(outcome, next);
      return true;
    }
    sometimes('driver: heartbeat held by a transaction');
    this.#heldHeartbeats.offer(next);
    this.#hasHeldChange ||= writes;
    if (writes) this.#controller.noteContact(brokerId, this.#context.now().monotonicMs);
    return true;
  }

  #perform(outcome: Outcome, waiting: WaitingCommand): void {
    switch (outcome.kind) {
      case 'failed':
        this.#respond(waiting, outcome.failure);
        return;
      case 'records': {
        const refusal = this.#write(outcome.records, false);
        if (refusal !== null) this.#respond(waiting, refusal);
        else this.#respond(waiting, outcome.reply, outcome.records.length > 0);
        return;
      }
      case 'transaction':
        this.#transactions.begin(outcome, { waiting, reply: outcome.reply });
        return;
      default:
        assertNever(outcome);
    }
  }

  /** Reports the time since the command arrived, which follows from its deadline. */
  #measured(what: Measured, deadlineMs: number, nowMs: number): void {
    this.#context.observer.measured?.(what, nowMs - deadlineMs + this.#context.options.timers.commandTimeoutMs);
  }

  #performPeriodic(outcome: TickOutcome): void {
    if (outcome.kind === 'transaction') {
      this.#transactions.begin(outcome, null);
      return;
    }
    const refusal = this.#write(outcome.records, false);
    if (refusal !== null) this.#periodicWorkRefused(outcome.records[0]?.kind ?? 'none', refusal);
  }

  #periodicWorkRefused(work: string, { code, message: reason }: Failure): void {
    this.#context.report('warn', 'periodic-work-refused', { work, code, reason });
  }

  /** Unfinished work is left to the next leader. */
  #resign(reason: string): void {
    this.#resigned = true;
    this.#context.resign(because('not-writable', reason));
  }

  /**
   * Invariant 1: applies and encodes, then appends; all of the records or none. Returns why they were refused; null:
   * they were written.
   */
  #write(records: readonly MetadataRecord[], transactional: boolean): Failure | null {
    const baseOffset = this.#context.raft.logEndOffset;
    if (records.length === 0) return null;
    const { raft, clock, limiters, runEffects } = this.#context;
    const state = this.#state;
    const unsupported = requiredLevelProblem(state.features, records);
    if (unsupported !== null) return unsupported;
    const startOffset = state.openTransactionOffset ?? baseOffset;
    // An aborted transaction was rolled back, or never applied. The marker is only for readers of the log.
    const applies = records[0]?.kind !== 'AbortTransaction';
    let payload: Uint8Array;
    try {
      let at = baseOffset as number;
      const now = { monotonicMs: clock.monotonicMs(), wallMs: clock.wallMs() };
      for (const record of applies ? records : []) {
        this.#controller.beforeApplying(record, at, now);
        state.apply(record, at);
        at += offsetSpan(record);
      }
      payload = encodeRecords(records);
    } catch (error) {
      state.rollbackTo(baseOffset);
      const reason = messageOf(error);
      this.#context.report('error', 'record-not-applicable', { baseOffset, reason });
      this.#resign(`the controller could not apply or encode one of its own records: ${reason}`);
      return failure('UNKNOWN_SERVER_ERROR', `nothing was written because of a bug in the controller: ${reason}`);
    }
    const draft = { payload, offsetSpan: totalOffsetSpan(records), recordCount: records.length, transactional };
    const result = raft.append(draft, clock.monotonicMs());
    runEffects();
    if (result.kind === 'refused') {
      state.rollbackTo(baseOffset);
      // Within a transaction this does not count as a refusal: the batch waits for space.
      const isNew = !transactional || records[0]?.kind === 'BeginTransaction';
      if (isNew && result.failure.code === 'UNCOMMITTED_TAIL_FULL') limiters.uncommittedBytes.noteRefused();
      return result.failure;
    }
    this.#units.note(transactionMarkOf(records), result.baseOffset, result.endOffset);
    if (applies) this.#hashes.applied(state, startOffset);
    else state.advanceTo(result.endOffset);
    this.#controller.noteAppend(this.#context.now());
    this.#decisions.wrote(records, result.endOffset);
    return null;
  }
}
