/** Turns the snapshot and the log of a Kafka controller into a state. */
import { type Epoch, epoch, type OffsetAndEpoch, offset } from '../../../base/ids.ts';
import type { MetadataState } from '../../../metadata/metadata-state.ts';
import type { SingleRecord } from '../../../metadata/records.ts';
import { StateReplayer } from '../../../metadata/state-replayer.ts';
import { votersOf } from '../../../net/kafka/log/checked-batch.ts';
import { metadataRecordOf } from '../../../net/kafka/log/convert-records.ts';
import type { DecodedKafkaBatch } from '../../../net/kafka/log/read-batches.ts';
import type { KafkaControlRecord, KafkaRecord } from '../../../net/kafka/wire/records.ts';
import type { Voter } from '../../../raft/membership/voters.ts';
import { checkNoGap } from './kafka-log.ts';

/** Values of Kafka's ZkMigrationState: MIGRATION and PRE_MIGRATION. */
const MIGRATING_STATES: readonly number[] = [1, 2];

export interface ReplayedLog {
  readonly state: MetadataState;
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

/** Applies Kafka's batches to a state. */
export class KafkaReplayer {
  readonly #replayer = new StateReplayer();
  #endOffset = 0;
  #epoch: Epoch = epoch(0);
  #lastAppendMs = 0;
  #isMigrating = false;
  #voters: readonly Voter[] | null = null;

  snapshot(id: OffsetAndEpoch, batches: Iterable<DecodedKafkaBatch>): void {
    this.snapshotPart(id, batches);
    this.snapshotEnd(id);
  }

  /** For a snapshot that is applied in steps: call this any number of times, then `snapshotEnd`. */
  snapshotPart(id: OffsetAndEpoch, batches: Iterable<DecodedKafkaBatch>): void {
    for (const batch of batches) {
      this.#lastAppendMs = batch.appendTimeMs;
      if (batch.control) this.#control(batch.records);
      else this.#replayer.snapshotRecords(this.#converted(batch.records), id.offset);
    }
  }

  snapshotEnd(id: OffsetAndEpoch): void {
    this.#replayer.snapshotEnd(id.offset);
    this.#endOffset = id.offset;
    this.#epoch = id.epoch;
  }

  /** Applies the next batch of the log. Batches that the snapshot covers are ignored. */
  batch(batch: DecodedKafkaBatch): void {
    if (batch.endOffset <= this.#endOffset) return;
    checkNoGap(this.#endOffset, batch);
    this.#endOffset = batch.endOffset;
    this.#epoch = epoch(batch.epoch);
    this.#lastAppendMs = batch.appendTimeMs;
    if (batch.control) {
      this.#control(batch.records);
      return;
    }
    // Here, marks of transactions need a batch of their own. Kafka puts them beside other records.
    for (const [index, record] of this.#converted(batch.records).entries()) {
      const at = batch.baseOffset + index;
      this.#replayer.batch({
        epoch: batch.epoch,
        appendTimeMs: batch.appendTimeMs,
        metadataVersion: 0,
        baseOffset: offset(at),
        endOffset: offset(at + 1),
        records: [record],
      });
    }
  }

  end(): ReplayedLog {
    const { state, inTransaction } = this.#replayer;
    return {
      state,
      end: { offset: offset(this.#endOffset), epoch: this.#epoch },
      lastAppendMs: this.#lastAppendMs,
      isMigrating: this.#isMigrating,
      voters: this.#voters,
      inTransaction,
    };
  }

  #control(records: readonly KafkaControlRecord[]): void {
    this.#voters = votersOf(records) ?? this.#voters;
  }

  #converted(records: readonly KafkaRecord[]): SingleRecord[] {
    const migration = records.findLast((record) => record.name === 'ZkMigrationStateRecord');
    if (migration !== undefined) this.#isMigrating = MIGRATING_STATES.includes(migration.fields.zkMigrationState);
    return records.map(metadataRecordOf);
  }
}
