/**
 * Reads the metadata in the directory of a Kafka controller into a state: its newest snapshot, and the log after it.
 * Records in the log count even if they are not committed, as they would for the next leader. A transaction that is
 * open at the end does not count.
 */
import { epoch, offset } from '../../base/ids.ts';
import type { DiskReader } from '../../engine/storage/disk.ts';
import { LOG_DIRECTORY, segmentBaseOffset, snapshotIdOf, snapshotPath } from '../../engine/storage/layout.ts';
import { isMadeHere } from '../../engine/storage/meta-properties.ts';
import { subReader } from '../../engine/storage/sub-disk.ts';
import { BROKER_COPY_FOLDER, batchesOf, logBatches } from '../../server/join/follower/kafka-log.ts';
import { KafkaReplayer, type ReplayedLog } from '../../server/join/follower/kafka-replayer.ts';
import { stateError } from '../errors.ts';
import { loadKafkaIdentity } from '../storage/kafka-identity.ts';

/** The first metadata.version whose records have everything that Quorate stores. */
const MIN_METADATA_VERSION = 17;

export interface KafkaMetadata extends ReplayedLog {
  readonly clusterId: string;
  readonly nodeId: number;
}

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
