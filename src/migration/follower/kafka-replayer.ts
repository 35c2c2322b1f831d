/** Turns the snapshot and the log of a Kafka controller into a state. */
import { type Epoch, epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import { MetadataState } from '../../metadata/metadata-state.ts';
import { votersOf } from '../../net/kafka/log/checked-batch.ts';
import type { FollowedBatch, UnreadableRecord } from '../../net/kafka/log/read-batches.ts';
import type { KafkaControlRecord, KafkaRecord } from '../../net/kafka/wire/records.ts';
import type { Voter } from '../../raft/membership/voters.ts';
import { checkNoGap } from './kafka-log.ts';
import { RecordTranslator } from './record-translator.ts';
import type { RecordPlace, UnusableRecord } from './unusable-records.ts';

/** Values of Kafka's ZkMigrationState: MIGRATION and PRE_MIGRATION. */
const MIGRATING_STATES: readonly number[] = [1, 2];

export interface ReplayedLog {
  readonly state: MetadataState;
  /** It applies further records of Kafka to `state`. */
  readonly translator: RecordTranslator;
  /** A record that keeps the state from being Kafka's; null: there is none. */
  readonly unusable: UnusableRecord | null;
  /** The end of the log, exclusive, and the epoch of its last record. */
  readonly end: OffsetAndEpoch;
  /** When that record was appended, wall clock, milliseconds. */
  readonly lastAppendMs: number;
  /** Brokers may still use ZooKeeper, so Kafka's controllers write to it too. */
  readonly isMigrating: boolean;
  /** The newest voters in snapshot and log; null: controller.quorum.voters has them. */
  readonly voters: readonly Voter[] | null;
  /** The log ends within a transaction. */
  readonly inTransaction: boolean;
}

interface PlacedRecord {
  readonly record: KafkaRecord | UnreadableRecord;
  readonly place: RecordPlace;
}

/** Applies Kafka's batches to a state. A transaction is applied when it ends. */
export class KafkaReplayer {
  readonly #state = new MetadataState();
  readonly #translator = new RecordTranslator(this.#state);
  /** The records of the open transaction; null: none is open. */
  #transaction: PlacedRecord[] | null = null;
  #endOffset = 0;
  #epoch: Epoch = epoch(0);
  #lastAppendMs = 0;
  #isMigrating = false;
  #voters: readonly Voter[] | null = null;

  snapshot(id: OffsetAndEpoch, batches: Iterable<FollowedBatch>): void {
    this.snapshotPart(id, batches);
    this.snapshotEnd(id);
  }

  /** For a snapshot that is applied in steps: call this any number of times, then `snapshotEnd`. */
  snapshotPart(id: OffsetAndEpoch, batches: Iterable<FollowedBatch>): void {
    const place = { offset: id.offset, isInSnapshot: true };
    for (const batch of batches) {
      this.#lastAppendMs = batch.appendTimeMs;
      if (batch.control) for (const record of batch.records) this.#control(record, place);
      else for (const record of batch.records) this.#apply(record, place);
    }
  }

  snapshotEnd(id: OffsetAndEpoch): void {
    this.#advanceTo(id.offset);
    this.#endOffset = id.offset;
    this.#epoch = id.epoch;
  }

  /** Applies the next batch of the log. Batches that the snapshot covers are ignored. */
  batch(batch: FollowedBatch): void {
    if (batch.endOffset <= this.#endOffset) return;
    checkNoGap(this.#endOffset, batch);
    this.#endOffset = batch.endOffset;
    this.#epoch = epoch(batch.epoch);
    this.#lastAppendMs = batch.appendTimeMs;
    const placeOf = (index: number): RecordPlace => ({ offset: batch.baseOffset + index, isInSnapshot: false });
    if (batch.control) for (const [index, record] of batch.records.entries()) this.#control(record, placeOf(index));
    else for (const [index, record] of batch.records.entries()) this.#take(record, placeOf(index));
  }

  end(): ReplayedLog {
    return {
      state: this.#state,
      translator: this.#translator,
      unusable: this.#translator.unusable,
      end: { offset: offset(this.#endOffset), epoch: this.#epoch },
      lastAppendMs: this.#lastAppendMs,
      isMigrating: this.#isMigrating,
      voters: this.#voters,
      inTransaction: this.#transaction !== null,
    };
  }

  #control(record: KafkaControlRecord | UnreadableRecord, place: RecordPlace): void {
    if (record.name === 'Unreadable') this.#translator.noteUnusable(place, record.problem);
    else this.#voters = votersOf([record]) ?? this.#voters;
  }

  /** Kafka puts the marks of a transaction anywhere in a batch. The state rejects a mark that is out of place. */
  #take(record: PlacedRecord['record'], place: RecordPlace): void {
    const open = this.#transaction ?? (record.name === 'BeginTransactionRecord' ? [] : null);
    if (open === null) this.#apply(record, place);
    else if (record.name === 'EndTransactionRecord') {
      for (const held of open) this.#apply(held.record, held.place);
      this.#apply(record, place);
    } else if (record.name !== 'AbortTransactionRecord') {
      open.push({ record, place });
      this.#transaction = open;
      return;
    }
    this.#transaction = null;
    this.#advanceTo(place.offset + 1);
  }

  #apply(record: PlacedRecord['record'], place: RecordPlace): void {
    if (record.name === 'ZkMigrationStateRecord')
      this.#isMigrating = MIGRATING_STATES.includes(record.fields.zkMigrationState);
    this.#translator.apply(record, place);
  }

  #advanceTo(stableOffset: number): void {
    this.#state.advanceTo(stableOffset);
    this.#state.releaseStable(stableOffset);
  }
}
