/**
 * Reads the metadata in the directory of a Kafka controller into a state: its newest snapshot, and the log after it. Records in the
 * log count even if they are not committed, as they would for the next leader. A transaction that is open at the end does not count.
 */
import { QuorateError } from '../../base/error.ts';
import { type Epoch, epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import type { DiskReader } from '../../engine/storage/disk.ts';
import { LOG_DIRECTORY, segmentBaseOffset, snapshotIdOf, snapshotPath } from '../../engine/storage/layout.ts';
import type { TailRecord } from '../../engine/storage/log-tail.ts';
import { isMadeHere, loadMetaProperties } from '../../engine/storage/meta-properties.ts';
import { METADATA_VERSION } from '../../metadata/features.ts';
import type { MetadataState } from '../../metadata/metadata-state.ts';
import type { PartitionChangeRecord } from '../../metadata/records.ts';
import { StateFold } from '../../metadata/state-fold.ts';
import { rowOf } from '../../metadata/topics.ts';
import { transactionMarkOf } from '../../metadata/transaction-filter.ts';
import type { SingleRecord } from '../../metadata/unfold-record.ts';
import { metadataRecordOf } from '../../net/kafka/log/convert-records.ts';
import type { DecodedKafkaBatch } from '../../net/kafka/log/read-batches.ts';
import type { KafkaControlRecord, KafkaRecord } from '../../net/kafka/wire/records.ts';
import type { Voter } from '../../raft/voters.ts';
import { stateError } from '../errors.ts';
import { batchesOf, votersOf } from './kafka-log.ts';

/** The first metadata.version whose records have everything that Quorate stores. */
const LEAST_METADATA_VERSION = 17;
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
  /** From this offset on, each record in the log corresponds to exactly one of Quorate's. */
  readonly tailStart: number;
}

/**
 * Throws STORAGE_STATE for a directory that is not a Kafka controller's, CORRUPT for bad bytes. `end`: the log is
 * ignored from there on.
 */
export function readKafkaMetadata(disk: DiskReader, end: number = Number.POSITIVE_INFINITY): KafkaMetadata {
  const properties = loadMetaProperties(disk);
  if (properties === null) throw stateError('it has no meta.properties, so it is not formatted');
  if (isMadeHere(disk)) {
    const what = "it is the directory of one of Quorate's controllers, not of Kafka's";
    throw stateError(`${what}: to save its metadata, use quorate snapshot save`);
  }
  const names = disk.list(LOG_DIRECTORY);
  const snapshots = names.map(snapshotIdOf).filter((id) => id !== null);
  const snapshotId = snapshots.sort((a, b) => a.offset - b.offset).at(-1) ?? null;
  const segments = names.filter((name) => segmentBaseOffset(name) !== null);
  if (snapshotId === null && segments.length === 0)
    throw stateError(`it has no metadata in ${LOG_DIRECTORY}: is it the directory of a controller?`);
  const fold = new KafkaFold();
  if (snapshotId !== null) fold.snapshot(snapshotId, batchesOf(disk, snapshotPath(snapshotId), false));
  for (const batch of logBatches(disk)) if (batch.endOffset <= end) fold.batch(batch);
  const { clusterId, nodeId } = properties;
  return { clusterId, nodeId, ...fold.end() };
}

function* logBatches(disk: DiskReader): Generator<DecodedKafkaBatch> {
  const segments = disk.list(LOG_DIRECTORY).filter((name) => segmentBaseOffset(name) !== null);
  for (const name of segments) yield* batchesOf(disk, `${LOG_DIRECTORY}/${name}`, name === segments.at(-1));
}

/** The records from `tailStart` on, with their offsets in Kafka's log. `metadataVersion`: the level at `tailStart`. */
export function* readKafkaTail(
  disk: DiskReader,
  { tailStart, metadataVersion: first }: { readonly tailStart: number; readonly metadataVersion: number },
): Generator<TailRecord> {
  let [metadataVersion, isOpen] = [first, false];
  for (const { baseOffset, endOffset, epoch, appendTimeMs, ...batch } of logBatches(disk)) {
    if (endOffset <= tailStart) continue;
    for (const [index, known] of batch.records.entries()) {
      // Kafka's control records mean nothing here, but an empty record must take their offset.
      const record = batch.control ? NO_OP : metadataRecordOf(known as KafkaRecord);
      if (!('kind' in record)) throw new QuorateError('CORRUPT', `offset ${baseOffset + index}: ${record.name}`);
      const mark = transactionMarkOf([record]);
      isOpen ||= mark === 'begin';
      yield { offset: baseOffset + index, epoch, appendTimeMs, metadataVersion, transactional: isOpen, record };
      isOpen &&= mark === 'none' || mark === 'begin';
      if (record.kind === 'FeatureLevel' && record.name === METADATA_VERSION) metadataVersion = record.level;
    }
  }
}

const NO_OP = { kind: 'NoOp' } as const;

/** Throws STORAGE_STATE if the metadata.version is too old, or the move from ZooKeeper is not finished. */
export function checkLevel({ state, isMigrating }: KafkaMetadata): void {
  if (isMigrating) {
    const what = 'its move from ZooKeeper is not finished, and Quorate writes nothing to ZooKeeper';
    throw stateError(`${what}: start Kafka's controllers, finish the move, and stop them`);
  }
  const { metadataVersion } = state.features;
  if (metadataVersion >= LEAST_METADATA_VERSION) return;
  const what = `its metadata.version is ${metadataVersion}, and at least ${LEAST_METADATA_VERSION} is needed`;
  throw stateError(`${what}: start Kafka's controllers, raise it with kafka-features, and stop them`);
}

/** Reads a single Kafka snapshot. Throws CORRUPT. */
export function readKafkaSnapshot(disk: DiskReader, path: string): Omit<KafkaMetadata, 'clusterId' | 'nodeId'> {
  const fold = new KafkaFold();
  const id = snapshotIdOf(path.slice(path.lastIndexOf('/') + 1));
  fold.snapshot(id ?? { offset: offset(0), epoch: epoch(0) }, batchesOf(disk, path, false));
  return fold.end();
}

/** Applies Kafka's batches to a state. Offsets in the state differ from Kafka's, because one of Kafka's records may become several. */
class KafkaFold {
  readonly #fold = new StateFold();
  #endOffset = 0;
  #epoch: Epoch = epoch(0);
  #lastAppendMs = 0;
  #stateEnd = 0;
  #isMigrating = false;
  #voters: readonly Voter[] | null = null;
  #tailStart = 0;
  /** A record since `#tailStart` does not correspond to exactly one of Quorate's, or the metadata.version is not known yet. */
  #hasForeign = true;

  snapshot(id: OffsetAndEpoch, batches: Iterable<DecodedKafkaBatch>): void {
    for (const batch of batches) {
      this.#lastAppendMs = batch.appendTimeMs;
      if (batch.control) this.#control(batch.records);
      else
        this.#fold.snapshotRecords(
          batch.records.flatMap((record) => this.#recordsOf(record)),
          id.offset,
        );
    }
    this.#fold.snapshotEnd(id.offset);
    this.#endOffset = id.offset;
    this.#stateEnd = id.offset;
    this.#epoch = id.epoch;
    this.#hasForeign = true;
    this.#settle();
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
      this.#settle();
      return;
    }
    // Here, marks of transactions need a batch of their own. Kafka puts them beside other records.
    for (const record of batch.records)
      for (const single of this.#recordsOf(record)) {
        const [baseOffset, endOffset] = [offset(this.#stateEnd), offset(++this.#stateEnd)];
        const { appendTimeMs } = batch;
        this.#fold.batch({
          baseOffset,
          endOffset,
          epoch: batch.epoch,
          appendTimeMs,
          metadataVersion: 0,
          records: [single],
        });
      }
    this.#settle();
  }

  #control(records: readonly KafkaControlRecord[]): void {
    const voters = votersOf(records);
    if (voters === null) return;
    this.#voters = voters;
    this.#hasForeign = true;
  }

  /** A tail can begin here if no transaction is open, and the metadata.version is known. */
  #settle(): void {
    if (!this.#hasForeign || this.#fold.inTransaction) return;
    this.#tailStart = this.#endOffset;
    this.#hasForeign = this.#fold.state.features.levelOf(METADATA_VERSION) === 0;
  }

  end(): Omit<KafkaMetadata, 'clusterId' | 'nodeId'> {
    const { state } = this.#fold;
    return {
      state,
      end: { offset: offset(this.#endOffset), epoch: this.#epoch },
      lastAppendMs: this.#lastAppendMs,
      isMigrating: this.#isMigrating,
      voters: this.#voters,
      tailStart: this.#tailStart,
    };
  }

  #recordsOf(record: KafkaRecord): readonly SingleRecord[] {
    if (record.name === 'ZkMigrationStateRecord')
      this.#isMigrating = MIGRATING_STATES.includes(record.fields.zkMigrationState);
    const known = metadataRecordOf(record);
    if ('kind' in known) return [known];
    this.#hasForeign = true;
    return clearedElrs(this.#fold.state, known.fields.topicName);
  }
}

/** Changes that clear the eligible leader replicas of partitions. `topicName`: only of this topic; empty: of all topics. */
function clearedElrs(state: MetadataState, topicName: string): PartitionChangeRecord[] {
  const named = state.topics.byName(topicName);
  const topics = topicName === '' ? state.topics.all() : named === undefined ? [] : [named];
  const unchanged = { isr: null, leader: null, replicas: null, removingReplicas: null, addingReplicas: null };
  const changes: PartitionChangeRecord[] = [];
  for (const topic of topics) {
    for (let partition = 0; partition < topic.partitionCount; partition++) {
      const row = rowOf(topic, partition);
      if (state.partitions.elrOf(row).length + state.partitions.lastKnownElrOf(row).length === 0) continue;
      const more = { leaderRecoveryState: null, directories: null, elr: [], lastKnownElr: [] };
      changes.push({ kind: 'PartitionChange', topicId: topic.id, partition, ...unchanged, ...more });
    }
  }
  return changes;
}
