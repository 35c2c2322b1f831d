/**
 * Reads the metadata in the directory of a Kafka controller into a state: its newest snapshot, and the log after it.
 * Records in the log count even if they are not committed, as they would for the next leader. A transaction that is
 * open at the end does not count.
 */
import { QuorateError } from '../../base/error.ts';
import { type Epoch, epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import type { DiskReader } from '../../engine/storage/disk.ts';
import { LOG_DIRECTORY, segmentBaseOffset, snapshotIdOf, snapshotPath } from '../../engine/storage/layout.ts';
import { isMadeHere } from '../../engine/storage/meta-properties.ts';
import { subReader } from '../../engine/storage/sub-disk.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import type { SingleRecord } from '../../metadata/records.ts';
import { StateReplayer } from '../../metadata/state-replayer.ts';
import { metadataRecordOf } from '../../net/kafka/log/convert-records.ts';
import type { DecodedKafkaBatch } from '../../net/kafka/log/read-batches.ts';
import type { KafkaControlRecord, KafkaRecord } from '../../net/kafka/wire/records.ts';
import type { Voter } from '../../raft/membership/voters.ts';
import { stateError } from '../errors.ts';
import { loadKafkaIdentity } from '../storage/kafka-identity.ts';
import { BROKER_COPY_FOLDER, batchesOf, logBatches, votersOf } from './kafka-log.ts';

/** The first metadata.version whose records have everything that Quorate stores. */
const MIN_METADATA_VERSION = 17;
/** Values of Kafka's ZkMigrationState: MIGRATION and PRE_MIGRATION. */
const MIGRATING_STATES: readonly number[] = [1, 2];

export interface KafkaMetadata {
  readonly clusterId: string;
  readonly nodeId: number;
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

type ReplayedLog = Omit<KafkaMetadata, 'clusterId' | 'nodeId'>;

/**
 * Reads the directory of a Kafka controller, or a broker's copy of the metadata. Throws STORAGE_STATE for another
 * directory, CORRUPT for bad bytes. `mayBeNew`: the directory need not have a log yet.
 */
export function readKafkaMetadata(directory: DiskReader, mayBeNew = false): KafkaMetadata {
  const properties = loadKafkaIdentity(directory);
  if (properties === null) throw stateError('it has no meta.properties, so it is not formatted');
  if (isMadeHere(directory)) {
    const what = "it is the directory of one of Quorate's controllers, not of Kafka's";
    throw stateError(`${what}: to save its metadata, use quorate snapshot save`);
  }
  const copy = subReader(directory, BROKER_COPY_FOLDER);
  const disk = copy.list(LOG_DIRECTORY).length > 0 ? copy : directory;
  if (!mayBeNew && !disk.list(LOG_DIRECTORY).some((name) => (snapshotIdOf(name) ?? segmentBaseOffset(name)) !== null))
    throw stateError(`it has no metadata in ${LOG_DIRECTORY}: is it the directory of a controller?`);
  const replayer = replaySnapshot(disk, logBatches(disk).next().done === true);
  for (const batch of logBatches(disk)) replayer.batch(batch);
  const { clusterId, nodeId } = properties;
  return { clusterId, nodeId, ...replayer.end() };
}

/** Reads only what is known to be committed: the newest snapshot. Without one, the state is empty. Throws CORRUPT. */
export function readCommittedKafkaMetadata(disk: DiskReader): ReplayedLog {
  return replaySnapshot(disk, false).end();
}

/**
 * A snapshot at offset 0 holds the options of `kafka-storage format` on this node. The log does not continue its
 * metadata: the first leader writes its own. So only its voters count, unless `withFormatted` is set.
 */
function replaySnapshot(disk: DiskReader, withFormatted: boolean): KafkaReplayer {
  const snapshots = disk.list(LOG_DIRECTORY).flatMap((name) => snapshotIdOf(name) ?? []);
  const id = snapshots.sort((a, b) => a.offset - b.offset).at(-1);
  const replayer = new KafkaReplayer();
  if (id === undefined) return replayer;
  const batches = batchesOf(disk, snapshotPath(id), false);
  replayer.snapshot(id, id.offset > 0 || withFormatted ? batches : [...batches].filter(({ control }) => control));
  return replayer;
}

/** Throws STORAGE_STATE if the metadata.version is too old, or the move from ZooKeeper is not finished. */
export function checkLevel({ state, isMigrating }: KafkaMetadata): void {
  if (isMigrating) {
    const what = 'its migration from ZooKeeper is not finished, and Quorate writes nothing to ZooKeeper';
    throw stateError(`${what}: start Kafka's controllers, finish the migration, and stop them`);
  }
  const { metadataVersion } = state.features;
  if (metadataVersion >= MIN_METADATA_VERSION) return;
  const what = `its metadata.version is ${metadataVersion}, and at least ${MIN_METADATA_VERSION} is needed`;
  throw stateError(`${what}: start Kafka's controllers, raise it with kafka-features, and stop them`);
}

/** Reads a single Kafka snapshot. Throws CORRUPT. */
export function readKafkaSnapshot(disk: DiskReader, path: string): ReplayedLog {
  const replayer = new KafkaReplayer();
  const id = snapshotIdOf(path.slice(path.lastIndexOf('/') + 1));
  replayer.snapshot(id ?? { offset: offset(0), epoch: epoch(0) }, batchesOf(disk, path, false));
  return replayer.end();
}

/** Applies Kafka's batches to a state. */
class KafkaReplayer {
  readonly #replayer = new StateReplayer();
  #endOffset = 0;
  #epoch: Epoch = epoch(0);
  #lastAppendMs = 0;
  #isMigrating = false;
  #voters: readonly Voter[] | null = null;

  snapshot(id: OffsetAndEpoch, batches: Iterable<DecodedKafkaBatch>): void {
    for (const batch of batches) {
      this.#lastAppendMs = batch.appendTimeMs;
      if (batch.control) this.#control(batch.records);
      else this.#replayer.snapshotRecords(this.#converted(batch.records), id.offset);
    }
    this.#replayer.snapshotEnd(id.offset);
    this.#endOffset = id.offset;
    this.#epoch = id.epoch;
  }

  /** Applies the next batch of the log. Batches that the snapshot covers are ignored. */
  batch(batch: DecodedKafkaBatch): void {
    if (batch.endOffset <= this.#endOffset) return;
    if (batch.baseOffset !== this.#endOffset) {
      const gap = `offsets ${this.#endOffset} to ${batch.baseOffset - 1} are missing`;
      throw new QuorateError('CORRUPT', `the log has a gap: ${gap}`);
    }
    this.#endOffset = batch.endOffset;
    this.#epoch = epoch(batch.epoch);
    this.#lastAppendMs = batch.appendTimeMs;
    if (batch.control) {
      this.#control(batch.records);
      return;
    }
    // Here, marks of transactions need a batch of their own. Kafka puts them beside other records.
    const head = { epoch: batch.epoch, appendTimeMs: batch.appendTimeMs, metadataVersion: 0 };
    for (const [index, record] of this.#converted(batch.records).entries()) {
      const at = batch.baseOffset + index;
      this.#replayer.batch({ ...head, baseOffset: offset(at), endOffset: offset(at + 1), records: [record] });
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
