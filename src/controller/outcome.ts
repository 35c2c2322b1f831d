/**
 * The result of a decision. The records of a unit are atomic: they are one batch, or a metadata transaction if they do
 * not fit into one batch or finding them takes longer than one step.
 */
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

/** A unit that needs several steps to find out whether it fails as a whole. If it does, it must have no records. */
export function checkedUnit(name: string, steps: Steps, result: () => Reply | Failure): Outcome {
  const outcome = unit(name, steps, result);
  if (outcome.kind === 'transaction') return outcome;
  const { records, reply } = outcome;
  return isFailure(reply) ? failed(reply) : { kind: 'records', records, reply };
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
