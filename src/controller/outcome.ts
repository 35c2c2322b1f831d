/**
 * The result of a decision. The records of a unit are atomic: they are one batch, or a metadata transaction if they do
 * not fit into one batch or finding them takes longer than one step.
 */

import { assert } from '../base/assert.ts';
import type { Pausing } from '../base/collections/steps.ts';
import { type Failure, isFailure } from '../base/error.ts';
import type { MetadataRecord } from '../metadata/records.ts';
import type { Reply } from '../schema/commands/commands.ts';
import { BatchBuilder, type BatchLimits } from './batch-builder.ts';

/** The present time on both clocks. */
export interface Now {
  /** For timers. */
  readonly monotonicMs: number;
  /** For texts and timestamps that people read. */
  readonly wallMs: number;
}

/**
 * Yields one batch at a time. Each must be applied and appended before the next is requested. An empty array is a
 * pause. A step takes about 5 ms at most.
 */
export type Steps = Generator<readonly MetadataRecord[], void, void>;

/** A single batch, which is atomic. It may be empty. */
export interface RecordsOutcome<R> {
  readonly kind: 'records';
  readonly records: readonly MetadataRecord[];
  readonly reply: R;
}
/** The whole command failed, and nothing is written. */
export interface FailedOutcome {
  readonly kind: 'failed';
  readonly failure: Failure;
}
/** The driver writes BeginTransaction, each batch of `steps` and EndTransaction, and only then requests the reply. */
export interface TransactionOutcome<R> {
  readonly kind: 'transaction';
  readonly name: string;
  /** A batch that is written before the transaction begins, and that stays if it is aborted. */
  readonly before?: readonly MetadataRecord[];
  readonly steps: Steps;
  readonly reply: () => R;
}

/** The result of a command. */
export type Outcome = RecordsOutcome<Reply> | FailedOutcome | TransactionOutcome<Reply | Failure>;
/** A unit of periodic work, without a reply. */
export type TickOutcome = RecordsOutcome<null> | TransactionOutcome<null>;

/** The result of a command that writes nothing. */
export function replyOnly<R>(reply: R): RecordsOutcome<R> {
  return { kind: 'records', records: [], reply };
}

/** The result of a command that fails as a whole. */
export function failed(failure: Failure): FailedOutcome {
  return { kind: 'failed', failure };
}

/**
 * How many steps a unit may take before it becomes a transaction: a pause, a batch, and the check whether there is
 * more.
 */
const FIRST_STEPS = 3;

/**
 * Takes the first steps. If the unit is then complete and has at most one batch, it is that batch. Otherwise it becomes
 * a transaction that continues from there. So `steps` must not depend on its own earlier records being applied.
 */
export function unit<R>(name: string, steps: Steps, reply: () => R): RecordsOutcome<R> | TransactionOutcome<R> {
  const batches: (readonly MetadataRecord[])[] = [];
  for (let taken = 0; taken < FIRST_STEPS && batches.length < 2; taken++) {
    const step = steps.next();
    if (step.done === true) return { kind: 'records', records: batches[0] ?? [], reply: reply() };
    if (step.value.length > 0) batches.push(step.value);
  }
  return { kind: 'transaction', name, steps: goOn(batches, steps), reply };
}

/** Like {@link Steps}, with the result of a command in the end. If that is a failure, there must be no records. */
export type Deciding = Generator<readonly MetadataRecord[], Reply | Failure, void>;

/** A unit that needs several steps to find out whether it fails as a whole, or to put its reply together. */
export function checkedUnit(name: string, deciding: Deciding): Outcome {
  const { steps, reply: resultOf } = withResult(deciding);
  const outcome = unit(name, steps, resultOf);
  if (outcome.kind === 'transaction') return outcome;
  const { records, reply } = outcome;
  return isFailure(reply) ? failed(reply) : { kind: 'records', records, reply };
}

/**
 * Decides once some work that only reads is done. If that takes more than one step, all becomes a transaction, so the
 * state does not change in between. The outcome of `decide` must then have nothing `before`.
 */
export function prepared<T>(name: string, work: Pausing<T>, decide: (result: T) => Outcome): Outcome {
  const first = work.next();
  if (first.done === true) return decide(first.value);
  return { kind: 'transaction', name, ...withResult(decidingAfter(work, decide)) };
}

function* decidingAfter<T>(work: Pausing<T>, decide: (result: T) => Outcome): Deciding {
  const outcome = decide(yield* work);
  assert(outcome.kind !== 'transaction' || outcome.before === undefined, 'the transaction has begun already');
  return yield* stepsOf(outcome);
}

function withResult(deciding: Deciding): Pick<TransactionOutcome<Reply | Failure>, 'steps' | 'reply'> {
  let result: Reply | Failure;
  const steps = passingResult(deciding, (found) => {
    result = found;
  });
  return { steps, reply: () => result };
}

/** Not nested in its caller: V8 builds a prototype for each generator function, which takes longer than a command. */
function* passingResult(deciding: Deciding, done: (result: Reply | Failure) => void): Steps {
  done(yield* deciding);
}

/** The batches and the result of an outcome, as a part of another unit. */
export function* stepsOf(outcome: Outcome): Deciding {
  if (outcome.kind === 'failed') return outcome.failure;
  if (outcome.kind === 'transaction') {
    yield* outcome.steps;
    return outcome.reply();
  }
  if (outcome.records.length > 0) yield outcome.records;
  return outcome.reply;
}

function* goOn(begun: readonly (readonly MetadataRecord[])[], rest: Steps): Steps {
  yield* begun;
  yield* rest;
}

/** The records of a unit, one at a time; null: a pause. */
export type Records = Iterable<MetadataRecord | null>;

/** Collects the records into batches. */
export function* inBatches(limits: BatchLimits, records: Records): Steps {
  const builder = new BatchBuilder(limits);
  for (const record of records) {
    if (record === null) yield [];
    else {
      if (builder.isFull) yield builder.take();
      builder.add(record);
    }
  }
  if (!builder.isEmpty) yield builder.take();
}
