/**
 * Writes metadata for a controller of Apache Kafka: a snapshot, into a directory that Kafka's own tool has formatted
 * and no controller has used. Kafka's controllers begin their log after it.
 */

import { stateError } from '../../base/common-errors.ts';
import { type Epoch, epoch, type OffsetAndEpoch, offset } from '../../base/ids.ts';
import { replaceFileOps } from '../../engine/storage/atomic-file.ts';
import type { Disk } from '../../engine/storage/disk.ts';
import {
  LOG_DIRECTORY,
  PART_SUFFIX,
  QUORUM_STATE,
  segmentBaseOffset,
  segmentPath,
  snapshotIdOf,
  snapshotPath,
} from '../../engine/storage/layout.ts';
import { loadMetaProperties, type MetaProperties } from '../../engine/storage/meta-properties.ts';
import { loadQuorumState } from '../../engine/storage/quorum-state-file.ts';
import { splitLog } from '../../engine/storage/replayed-directory.ts';
import { QUORATE_VERSION } from '../../metadata/features.ts';
import { MetadataState } from '../../metadata/metadata-state.ts';
import { snapshotContent } from '../../metadata/snapshot-content.ts';
import { votersOf } from '../../net/kafka/log/checked-batch.ts';
import { SnapshotConversion } from '../../net/kafka/log/snapshot.ts';
import { convertWholeBatch } from '../../net/kafka/log/stored-batch.ts';
import type { Voter } from '../../raft/membership/voters.ts';
import { decodeBatch, readBatchHeader } from '../../schema/bytes/batch.ts';
import { SnapshotEncoder } from '../../schema/bytes/snapshot.ts';
import { batchesOf, kafkaLogFiles } from '../follower/kafka-log.ts';
import { MISSED_ELECTIONS } from './kafka-adoption.ts';

/** Id of the snapshot that `kafka-storage format` writes if the voters are in the log. */
const FORMATTED: OffsetAndEpoch = { offset: offset(0), epoch: epoch(0) };

const OWN_METADATA = `the feature ${QUORATE_VERSION} and its records, which Kafka does not have`;

export interface MetadataForKafka {
  /** Above every position that a broker can have. */
  readonly id: OffsetAndEpoch;
  readonly state: MetadataState;
  readonly lastContainedLogTimestampMs: number;
  /** null: controller.quorum.voters has them. Missing: those with which the directory was formatted. */
  readonly voters?: readonly Voter[] | null;
}

/** The cluster and node of the directory. Throws STORAGE_STATE if it is not formatted, or not new. */
export function newKafkaDirectory(disk: Disk): MetaProperties {
  const properties = loadMetaProperties(disk);
  if (properties === null) throw stateError('it has no meta.properties: format it with kafka-storage first');
  const used = kafkaLogFiles(disk).filter((name) => {
    const id = snapshotIdOf(name);
    return segmentBaseOffset(name) !== null || (id !== null && id.offset > 0);
  });
  if (used.length > 0) throw stateError(`a controller has used it (${used[0]}): format an empty directory`);
  return properties;
}

/**
 * Writes the snapshot, and gives it its name once it is complete and durable. Returns what Kafka's format cannot hold.
 */
export function writeForKafka(
  disk: Disk,
  { id, state, lastContainedLogTimestampMs, voters = votersIn(disk) }: MetadataForKafka,
): readonly string[] {
  const path = snapshotPath(id);
  const part = `${path}${PART_SUFFIX}`;
  const encoder = new SnapshotEncoder({
    epoch: id.epoch,
    endOffset: id.offset,
    metadataVersion: state.features.metadataVersion,
    lastContainedLogTimestampMs,
    kraftVersion: voters === null ? null : { kind: 'KRaftVersion', kraftVersion: 1 },
    voters: voters === null ? null : { kind: 'Voters', voters, removed: [] },
  });
  const conversion = new SnapshotConversion(id.epoch);
  disk.runSync([
    { kind: 'makeDirectory', path: LOG_DIRECTORY },
    { kind: 'remove', path: part },
  ]);
  let position = 0;
  const write = (bytes: Uint8Array): void => {
    disk.runSync([{ kind: 'write', path: part, position, chunks: [bytes] }]);
    position += bytes.length;
  };
  for (const stored of storedBytes(encoder, state)) for (const bytes of conversion.push(stored)) write(bytes);
  write(conversion.end());
  disk.runSync([
    { kind: 'flush', path: part },
    { kind: 'rename', from: part, to: path },
    ...(id.offset === 0 ? [] : [{ kind: 'remove', path: snapshotPath(FORMATTED) } as const]),
    { kind: 'flushDirectory', path: LOG_DIRECTORY },
    { kind: 'flushDirectory', path: '' },
  ]);
  return state.features.levelOf(QUORATE_VERSION) > 0 ? [...conversion.leftOut, OWN_METADATA] : conversion.leftOut;
}

/**
 * Converts the log of a stopped controller for Kafka: its newest snapshot, and the log after it with the same offsets.
 * Controllers that are handed back one by one then agree like any voters. `disk`: an empty directory. `voters`: the
 * voters for Kafka's log; null: it has none. `current`: the voters now. Returns what Kafka's format cannot hold.
 */
export function writeLogForKafka(
  disk: Disk,
  from: Disk,
  voters: readonly Voter[] | null,
  current: readonly Voter[],
): readonly string[] {
  const { start, state, lastAppendMs, batches } = splitLog(from);
  const leftOut: string[] = [];
  disk.runSync([{ kind: 'makeDirectory', path: '' }]);
  if (state !== null || voters !== null) {
    const head = { id: start, lastContainedLogTimestampMs: lastAppendMs, voters };
    leftOut.push(...writeForKafka(disk, { ...head, state: state ?? new MetadataState() }));
  }
  const path = segmentPath(start.offset);
  disk.runSync([{ kind: 'makeDirectory', path: LOG_DIRECTORY }]);
  let position = 0;
  for (const stored of batches) {
    // Control records become empty ones, because they name voters by other directory ids than Kafka's.
    const batch = convertWholeBatch(stored, readBatchHeader(stored).control);
    leftOut.push(...batch.leftOut);
    if (!leftOut.includes(OWN_METADATA) && raisesQuorateVersion(stored)) leftOut.push(OWN_METADATA);
    disk.runSync([{ kind: 'write', path, position, chunks: [batch.bytes] }]);
    position += batch.bytes.length;
  }
  if (position > 0) disk.runSync([{ kind: 'flush', path }]);
  writeKafkaQuorumState(disk, firstKafkaEpochOf(from), current);
  return leftOut;
}

function raisesQuorateVersion(stored: Uint8Array): boolean {
  const decoded = decodeBatch(stored);
  if (decoded.kind === 'control') return false;
  return decoded.batch.records.some((record) => record.kind === 'FeatureLevel' && record.name === QUORATE_VERSION);
}

/**
 * The epoch in which a controller goes on under Kafka. It is above all epochs in which this node may have voted, and
 * all that Quorate's other controllers may have reached. So a record of this epoch or a later one is Kafka's.
 */
export function firstKafkaEpochOf(quorate: Disk): Epoch {
  return epoch((loadQuorumState(quorate)?.leaderEpoch ?? 0) + MISSED_ELECTIONS);
}

/** Writes Kafka's quorum-state file, for a controller that has no leader and has not voted in this epoch. */
export function writeKafkaQuorumState(disk: Disk, leaderEpoch: Epoch, voters: readonly Voter[]): void {
  const quorumState = {
    clusterId: '',
    leaderId: -1,
    leaderEpoch,
    votedId: -1,
    appliedOffset: 0,
    currentVoters: voters.map(({ id }) => ({ voterId: id })),
    data_version: 0,
  };
  disk.runSync(replaceFileOps(QUORUM_STATE, JSON.stringify(quorumState)));
}

function* storedBytes(encoder: SnapshotEncoder, state: MetadataState): Generator<Uint8Array> {
  yield encoder.start();
  for (const records of snapshotContent(state)) if (records.length > 0) yield encoder.add(records);
  yield encoder.finish();
}

/** The voters that the directory was formatted with; null: controller.quorum.voters has them. */
function votersIn(disk: Disk): readonly Voter[] | null {
  const path = snapshotPath(FORMATTED);
  if (disk.size(path) === null) return null;
  return votersOf([...batchesOf(disk, path, false)].flatMap((batch) => (batch.control ? batch.records : [])));
}
