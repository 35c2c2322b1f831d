/**
 * Writes the active controller's transactions, one at a time and batch by batch.
 *
 * Invariants:
 * 1. A transaction that has begun ends with one marker, unless the leadership ends first.
 * 2. Its caller gets one response.
 * 3. An administrator's transaction gives way to urgent work: it is aborted, and its command is decided again. It does
 *    so only in the first half of the command's time, so that it still ends in a cluster that never comes to rest.
 * 4. No step writes or rolls back more than one batch.
 */

import { sometimes } from '../../../base/coverage.ts';
import { type ErrorCode, type Failure, isFailure } from '../../../base/error.ts';
import type { Offset } from '../../../base/ids.ts';
import type { Steps, TransactionOutcome } from '../../../controller/outcome.ts';
import { mayGiveWay } from '../../../controller/urgent-work.ts';
import type { MetadataState } from '../../../metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../metadata/records.ts';
import type { Raft } from '../../../raft/raft.ts';
import type { Reply } from '../../../schema/commands/commands.ts';
import type { CommandResult, LeaderAddress } from '../../../schema/descriptions.ts';
import type { WaitingCommand } from '../command-queue.ts';
import type { DriverContext } from '../context.ts';
import { failed, lost, type PendingReplies } from '../pending-replies.ts';

export interface TransactionDependencies extends Pick<DriverContext, 'now' | 'options'> {
  readonly raft: Pick<Raft, 'logEndOffset'>;
  readonly state: Pick<MetadataState, 'rollbackTo'>;
  readonly pending: Pick<PendingReplies, 'add'>;
  /** Applies and appends a batch. Returns why it was refused, or null. */
  readonly write: (records: readonly MetadataRecord[], transactional: boolean) => Failure | null;
  /** Takes a command whose transaction has given way. No later command of an administrator may overtake it. */
  readonly putBack: (command: WaitingCommand) => void;
  readonly onPeriodicWorkRefused: (work: string, refusal: Failure) => void;
  readonly resign: (reason: string) => void;
}

/** The client that waits for a transaction. */
export interface Caller {
  readonly waiting: WaitingCommand;
  readonly reply: () => Reply | Failure;
}

interface RunningTransaction {
  readonly name: string;
  readonly steps: Steps;
  readonly startOffset: Offset;
  /** Where each of its batches begins, so that it can be rolled back in steps. */
  readonly batchOffsets: Offset[];
  readonly brokerIds: Set<number>;
  /** Its command may be decided again. */
  readonly isOfAdministrator: boolean;
  /** A batch that was refused because the uncommitted tail was full. It is retried when the tail has shrunk. */
  blocked: readonly MetadataRecord[] | null;
  /** Why the transaction is being aborted, until the abort is in the log. */
  aborting: Failure | typeof GIVES_WAY | null;
  /** Periodic work has no caller. */
  readonly caller: Caller | null;
  /** The command timed out, and the client got the error. */
  hasReplied: boolean;
}

const GIVES_WAY = 'it gave way to a fencing or an election';

/**
 * Refusals after which a transaction waits: for space in the uncommitted tail, or for the end of a leadership that is
 * handed over once everything before is committed.
 */
const WAITS: ReadonlySet<ErrorCode> = new Set<ErrorCode>(['UNCOMMITTED_TAIL_FULL', 'NOT_CONTROLLER']);

export class Transactions {
  readonly #context: TransactionDependencies;
  #running: RunningTransaction | null = null;

  constructor(context: TransactionDependencies) {
    this.#context = context;
  }

  get isOpen(): boolean {
    return this.#running !== null;
  }

  /** The state is being rolled back, and the abort is not in the log yet. */
  get isAborting(): boolean {
    return (this.#running?.aborting ?? null) !== null;
  }

  /** Where the open transaction begins. Without one, null. */
  get startOffset(): Offset | null {
    return this.#running?.startOffset ?? null;
  }

  /** Whether the open transaction's command, or one of its records so far, is about this broker. */
  concerns(brokerId: number): boolean {
    return this.#running?.brokerIds.has(brokerId) === true;
  }

  /** When the caller's command times out. */
  get nextDeadlineMs(): number {
    const running = this.#running;
    return running?.caller && !running.hasReplied ? running.caller.waiting.deadlineMs : Number.POSITIVE_INFINITY;
  }

  begin({ name, before = [], steps }: TransactionOutcome<unknown>, caller: Caller | null): void {
    const { write, raft } = this.#context;
    const command = caller?.waiting.command;
    const refusedBefore = write(before, false);
    const transaction: RunningTransaction = {
      name,
      steps,
      startOffset: raft.logEndOffset,
      batchOffsets: [],
      brokerIds: new Set(command !== undefined && 'brokerId' in command ? [command.brokerId] : []),
      isOfAdministrator: command !== undefined && mayGiveWay(command),
      blocked: null,
      aborting: null,
      caller,
      hasReplied: false,
    };
    const refusal = refusedBefore ?? write([{ kind: 'BeginTransaction', name }], true);
    if (refusal !== null) this.#finish(transaction, refusal);
    else this.#running = transaction;
  }

  /** Writes the next batch of the open transaction. Returns false if it must wait until more is committed. */
  step(hasUrgentWork: () => boolean): boolean {
    const transaction = this.#running;
    if (transaction === null) return false;
    if (transaction.aborting !== null) return this.#abort(transaction, transaction.aborting);
    if (this.#mayGiveWay(transaction) && hasUrgentWork()) return this.#abort(transaction, GIVES_WAY);
    let records = transaction.blocked;
    if (records === null) {
      const step = transaction.steps.next();
      // A finished generator reports `done` again if the end marker has to wait.
      if (step.done === true) return this.#end(transaction);
      records = step.value;
    }
    if (records.length === 0) return true;
    transaction.blocked = null;
    const baseOffset = this.#context.raft.logEndOffset;
    const refusal = this.#context.write(records, true);
    if (refusal === null) {
      transaction.batchOffsets.push(baseOffset);
      for (const record of records) if ('brokerId' in record) transaction.brokerIds.add(record.brokerId);
      return true;
    }
    if (refusal.code === 'UNCOMMITTED_TAIL_FULL') sometimes('driver: transaction waits for its tail to commit');
    if (WAITS.has(refusal.code)) {
      transaction.blocked = records;
      return false;
    }
    return this.#abort(transaction, refusal);
  }

  /** Fails the caller's command if it has timed out. The transaction goes on. */
  expire(nowMs: number): void {
    const running = this.#running;
    if (running === null || this.nextDeadlineMs > nowMs) return;
    sometimes('driver: transaction outlasts its command');
    running.hasReplied = true;
    running.caller?.waiting.done(lost(true, 'its transaction has not ended in time', null));
  }

  /** The leadership is lost. The next leader aborts a transaction that has no end. */
  abandon(leader: LeaderAddress | null): void {
    const running = this.#running;
    this.#running = null;
    if (running === null) return;
    sometimes('driver: leadership lost within a transaction');
    if (!running.hasReplied)
      running.caller?.waiting.done(lost(false, 'this controller lost its leadership within the transaction', leader));
  }

  /** Invariant 3. */
  #mayGiveWay({ isOfAdministrator }: RunningTransaction): boolean {
    const { now, options } = this.#context;
    const deadlineMs = this.nextDeadlineMs;
    return (
      isOfAdministrator &&
      Number.isFinite(deadlineMs) &&
      deadlineMs - now().monotonicMs > options.timers.commandTimeoutMs / 2
    );
  }

  /** Writes the end marker. Returns false if it must wait, like a batch. */
  #end(transaction: RunningTransaction): boolean {
    const refusal = this.#context.write([{ kind: 'EndTransaction' }], true);
    if (refusal !== null) return WAITS.has(refusal.code) ? false : this.#abort(transaction, refusal);
    this.#running = null;
    this.#finish(transaction, null);
    return true;
  }

  /**
   * Rolls back one batch of the transaction. After the last one it writes the abort marker. Returns false if the marker
   * must wait, like a batch. Then everything after it waits too.
   */
  #abort(transaction: RunningTransaction, why: Failure | typeof GIVES_WAY): boolean {
    const { state, write, resign, putBack } = this.#context;
    if (transaction.aborting === null)
      sometimes(why === GIVES_WAY ? 'driver: transaction gives way' : 'driver: own transaction aborted');
    transaction.aborting = why;
    const lastOffset = transaction.batchOffsets.pop();
    state.rollbackTo(lastOffset ?? transaction.startOffset);
    if (lastOffset !== undefined) return true;
    const refusal = write([{ kind: 'AbortTransaction', reason: why === GIVES_WAY ? why : why.message }], true);
    if (refusal?.code === 'UNCOMMITTED_TAIL_FULL') sometimes('driver: abort waits for the tail to commit');
    // A leader that hands over or stops does so once everything before is committed. The next leader then writes the
    // marker.
    if (refusal !== null && (WAITS.has(refusal.code) || refusal.code === 'SHUTTING_DOWN')) return false;
    this.#running = null;
    if (refusal !== null) resign(`a transaction could not be aborted: ${refusal.message}`);
    if (why !== GIVES_WAY) this.#finish(transaction, why);
    else if (transaction.caller !== null && !transaction.hasReplied) putBack(transaction.caller.waiting);
    return true;
  }

  /** Answers the client of a transaction that has ended. `refused`: nothing of the transaction was applied. */
  #finish({ name, caller, hasReplied }: RunningTransaction, refused: Failure | null): void {
    const { raft, pending, onPeriodicWorkRefused } = this.#context;
    if (caller === null) {
      if (refused !== null) onPeriodicWorkRefused(name, refused);
    } else if (!hasReplied) {
      const reply = refused ?? caller.reply();
      const result: CommandResult = isFailure(reply) ? failed(reply) : { kind: 'reply', reply };
      const { deadlineMs, done } = caller.waiting;
      // The commit of the end or abort marker proves the response.
      pending.add({ endOffset: raft.logEndOffset, readRound: 0, wrote: refused === null, deadlineMs }, result, done);
    }
  }
}
