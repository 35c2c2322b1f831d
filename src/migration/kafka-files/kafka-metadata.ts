/**
 * Reads the metadata in the directory of a Kafka controller into a state: its newest snapshot, and the log after it.
 * Records in the log count even if they are not committed, as they would for the next leader. A transaction that is
 * open at the end does not count.
 */

import { stateError } from '../../base/common-errors.ts';
import { QuorateError } from '../../base/error.ts';
import { epoch, offset } from '../../base/ids.ts';
import { sentence } from '../../base/text/sentences.ts';
import { loadKafkaIdentity } from '../../directories/kafka-identity.ts';
import type { DiskReader } from '../../engine/storage/disk.ts';
import { LOG_DIRECTORY, segmentBaseOffset, snapshotIdOf, snapshotPath } from '../../engine/storage/layout.ts';
import { isMadeHere } from '../../engine/storage/meta-properties.ts';
import { subReader } from '../../engine/storage/sub-disk.ts';
import { votersOf } from '../../net/kafka/log/checked-batch.ts';
import {
  BROKER_COPY_FOLDER,
  batchesOf,
  checkNoGap,
  kafkaLogFiles,
  logBatches,
  newestSnapshotId,
} from '../follower/kafka-log.ts';
import { KafkaReplayer, type ReplayedLog } from '../follower/kafka-replayer.ts';
import { levelObstacles } from '../verdict.ts';

export interface KafkaMetadata extends ReplayedLog {
  readonly clusterId: string;
  readonly nodeId: number;
}

/**
 * Reads the directory of a Kafka controller, or a broker's copy of the metadata. Throws STORAGE_STATE for another
 * directory, CORRUPT for bad bytes or an unusable record. `mayBeNew`: the directory need not have a log yet.
 */
export function readKafkaMetadata(directory: DiskReader, mayBeNew = false): KafkaMetadata {
  const found = readKafkaLog(directory, mayBeNew);
  rejectUnusable(found);
  return found;
}

/** Throws CORRUPT if the state lacks something that Kafka has. */
export function rejectUnusable({ unusable }: Pick<ReplayedLog, 'unusable'>): void {
  if (unusable === null) return;
  throw new QuorateError('CORRUPT', `${unusable.problem}. ${sentence(unusable.cure)}`);
}

/** Like {@link readKafkaMetadata}, but it only reports an unusable record. For callers that convert nothing. */
export function readKafkaLog(directory: DiskReader, mayBeNew = false): KafkaMetadata {
  const properties = loadKafkaIdentity(directory);
  if (properties === null) throw stateError('it has no meta.properties, so it is not formatted');
  if (isMadeHere(directory)) {
    const what = "it is the directory of one of Quorate's controllers, not of Kafka's";
    throw stateError(`${what}: to save its metadata, use quorate snapshot save`);
  }
  const disk = logDiskOf(directory);
  if (!mayBeNew && !kafkaLogFiles(disk).some((name) => (snapshotIdOf(name) ?? segmentBaseOffset(name)) !== null))
    throw stateError(`it has no metadata in ${LOG_DIRECTORY}: is it the directory of a controller?`);
  const replayer = replaySnapshot(disk, logBatches(disk).next().done === true);
  for (const batch of logBatches(disk)) replayer.batch(batch);
  const { clusterId, nodeId } = properties;
  return { clusterId, nodeId, ...replayer.end() };
}

/** The folder that has the log: the broker's copy beside Quorate's controller, or else the directory itself. */
export function logDiskOf(directory: DiskReader): DiskReader {
  const copy = subReader(directory, BROKER_COPY_FOLDER);
  return copy.list(LOG_DIRECTORY).length > 0 ? copy : directory;
}

/** Reads only what is known to be committed: the newest snapshot. Without one, the state is empty. Throws CORRUPT. */
export function readCommittedKafkaMetadata(disk: DiskReader): ReplayedLog {
  return replaySnapshot(disk, false).end();
}

/** The metadata of a Kafka controller as its conversion needs it. */
export interface KafkaLogParts {
  /** Committed records, which become the first snapshot. */
  readonly base: ReplayedLog;
  /** The whole log. Its state may be that of `base`, if that has the same feature levels. */
  readonly found: KafkaMetadata;
}

/**
 * Splits the log into what is known to be committed, and the rest. `committed`: what a follower has applied of this
 * log; null: only the newest snapshot is known. With it, no committed record is replayed again. Throws like
 * {@link readKafkaMetadata}.
 */
export function splitKafkaLog(disk: DiskReader, committed: ReplayedLog | null, mayBeNew: boolean): KafkaLogParts {
  const identity = loadKafkaIdentity(disk);
  if (identity === null || committed === null || !canBeBase(disk, committed))
    return { found: readKafkaMetadata(disk, mayBeNew), base: readCommittedKafkaMetadata(disk) };
  let { end, voters } = committed;
  for (const batch of logBatches(disk, end.offset)) {
    checkNoGap(end.offset, batch);
    end = { offset: offset(batch.endOffset), epoch: epoch(batch.epoch) };
    if (batch.control) voters = votersOf(batch.records) ?? voters;
    else if (batch.records.some(({ name }) => name === 'FeatureLevelRecord'))
      return { base: committed, found: readKafkaMetadata(disk, mayBeNew) };
  }
  const { clusterId, nodeId } = identity;
  return { base: committed, found: { ...committed, clusterId, nodeId, end, voters } };
}

/** A snapshot cannot end within a transaction. The follower may have stored a snapshot that it has not loaded yet. */
function canBeBase(disk: DiskReader, { state, end, inTransaction }: ReplayedLog): boolean {
  if (inTransaction || end.offset === 0 || state.features.metadataVersion === 0) return false;
  return end.offset >= (newestSnapshotId(disk)?.offset ?? 0);
}

/**
 * A snapshot at offset 0 holds the options of `kafka-storage format` on this node. The log does not continue its
 * metadata: the first leader writes its own. So only its voters count, unless `withFormatted` is set.
 */
function replaySnapshot(disk: DiskReader, withFormatted: boolean): KafkaReplayer {
  const id = newestSnapshotId(disk);
  const replayer = new KafkaReplayer();
  if (id === null) return replayer;
  const batches = batchesOf(disk, snapshotPath(id), false);
  replayer.snapshot(id, id.offset > 0 || withFormatted ? batches : [...batches].filter(({ control }) => control));
  return replayer;
}

/** Throws STORAGE_STATE if the metadata.version is too old, or the migration from ZooKeeper is not finished. */
export function checkLevel(found: KafkaMetadata): void {
  const [first] = levelObstacles(found, 'its');
  if (first !== undefined)
    throw stateError(`${first.problem}: start Kafka's controllers, ${first.cure}, and stop them`);
}

/** Reads a single Kafka snapshot. Throws CORRUPT. */
export function readKafkaSnapshot(disk: DiskReader, path: string): ReplayedLog {
  const replayer = new KafkaReplayer();
  const id = snapshotIdOf(path.slice(path.lastIndexOf('/') + 1));
  replayer.snapshot(id ?? { offset: offset(0), epoch: epoch(0) }, batchesOf(disk, path, false));
  rejectUnusable(replayer.end());
  return replayer.end();
}
