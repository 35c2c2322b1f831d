/**
 * Formats a node's directory, and reads the files that format has written. `meta.properties` is written last: a crash
 * before it leaves a directory that is not formatted and can be formatted again.
 */

import { concatenated } from '../../base/bytes.ts';
import { QuorateError } from '../../base/error.ts';
import type { Epoch, OffsetAndEpoch } from '../../base/ids.ts';
import type { MetadataRecord } from '../../metadata/records.ts';
import type { VoterSet } from '../../raft/membership/voters.ts';
import { encodeSnapshot, type SnapshotHeadToWrite } from '../../schema/bytes/snapshot.ts';
import { replaceFileOps } from './atomic-file.ts';
import { type BaseSnapshot, firstVoters, writeBaseSnapshot } from './base-snapshot.ts';
import type { Disk } from './disk.ts';
import {
  BOOTSTRAP_CHECKPOINT,
  FLUSH_LOG_DIRECTORY,
  LOG_DIRECTORY,
  META_PROPERTIES,
  QUORUM_STATE,
  segmentBaseOffset,
  snapshotPath,
} from './layout.ts';
import { formatMetaProperties, isMadeHere, loadMetaProperties, type MetaProperties } from './meta-properties.ts';
import { formatQuorumState, INITIAL_QUORUM_STATE, isInitialQuorumState } from './quorum-state-file.ts';
import { listSnapshots, readSnapshotFile } from './snapshot-files.ts';
import { markUnfinished, unfinishedCommand } from './unfinished-directory.ts';

/** Names the first voters. */
export const BOOTSTRAP_SNAPSHOT: string = snapshotPath({ offset: 0, epoch: 0 } as OffsetAndEpoch);

/** What to write into a new directory. */
export interface FormatRequest {
  readonly properties: MetaProperties;
  /** The initial metadata: FeatureLevel records, metadata.version first. */
  readonly bootstrapRecords: readonly MetadataRecord[];
  readonly metadataVersion: number;
  /**
   * The first voters, ascending by id; a null directory id matches any directory until the first leader records it.
   * null: this node joins an existing quorum later.
   */
  readonly voters: VoterSet | null;
  readonly wallMs: number;
  /** The initial metadata, from a saved snapshot. If left out, there are only the bootstrap records. */
  readonly base?: Omit<BaseSnapshot, 'voters'>;
  /**
   * All of `base` is of this epoch or earlier ones, and the node takes part in later ones only: it may have voted in
   * this one.
   */
  readonly lastEpoch?: Epoch;
}

/** The content of a formatted directory. */
export interface FormattedDirectory {
  readonly metaProperties: MetaProperties;
  readonly bootstrapRecords: readonly MetadataRecord[];
  /** null: formatted without first voters. */
  readonly bootstrapVoters: VoterSet | null;
  /** The last epoch of a log that other controllers began; 0: this is a log of its own. */
  readonly adoptedEpoch: Epoch;
}

/**
 * Formats the directory, which may exist but must contain no log. Throws STORAGE_STATE if it is formatted already or
 * contains other files than those of an earlier format.
 */
export function formatDirectory(disk: Disk, request: FormatRequest): void {
  if (disk.size(META_PROPERTIES) !== null) {
    throw new QuorateError('STORAGE_STATE', `the directory is formatted already: it holds ${META_PROPERTIES}`);
  }
  const foreign = disk.list(LOG_DIRECTORY).find((name) => segmentBaseOffset(name) !== null);
  const snapshot = listSnapshots(disk).find((id) => id.offset > 0);
  const hasVoted = disk.size(QUORUM_STATE) !== null && !isInitialQuorumState(disk);
  if (foreign !== undefined || snapshot !== undefined || hasVoted) {
    const what = `${LOG_DIRECTORY} holds a log, but ${META_PROPERTIES} is missing`;
    throw new QuorateError(
      'STORAGE_STATE',
      `${what}: restore that file, or empty the directory if you do not need its data`,
    );
  }
  writeFiles(disk, request);
}

/**
 * Formats an empty directory with the metadata of a lost quorum. Until that is done, no program starts on the directory
 * or formats it for a new cluster. After an interruption, this function starts over.
 */
export function restoreDirectory(disk: Disk, request: FormatRequest & Required<Pick<FormatRequest, 'base'>>): void {
  if (unfinishedCommand(disk) !== 'restore') {
    if (disk.size(META_PROPERTIES) !== null || disk.list(LOG_DIRECTORY).length > 0)
      throw new QuorateError('STORAGE_STATE', 'the directory is not empty');
    disk.runSync([{ kind: 'makeDirectory', path: '' }]);
    markUnfinished(disk, 'restore');
  }
  disk.runSync(disk.list(LOG_DIRECTORY).map((name) => ({ kind: 'remove', path: `${LOG_DIRECTORY}/${name}` })));
  writeFiles(disk, request);
}

function writeFiles(disk: Disk, request: FormatRequest): void {
  const properties = formatMetaProperties(request.properties);
  disk.runSync([
    { kind: 'makeDirectory', path: '' },
    { kind: 'makeDirectory', path: LOG_DIRECTORY },
    { kind: 'flushDirectory', path: '' },
  ]);
  const { metadataVersion, wallMs, voters, bootstrapRecords } = request;
  const bootstrap = {
    epoch: request.lastEpoch ?? 0,
    metadataVersion,
    lastContainedLogTimestampMs: 0,
    endOffset: 0,
    kraftVersion: null,
    voters: null,
  };
  disk.runSync(replaceFileOps(BOOTSTRAP_CHECKPOINT, snapshotBytes(bootstrap, bootstrapRecords)));
  if (voters !== null) {
    const head = {
      epoch: 0,
      metadataVersion,
      lastContainedLogTimestampMs: wallMs,
      endOffset: 0,
      ...firstVoters(voters),
    };
    disk.runSync(replaceFileOps(BOOTSTRAP_SNAPSHOT, snapshotBytes(head, [])));
  } else if (disk.size(BOOTSTRAP_SNAPSHOT) !== null) {
    // An earlier, interrupted format had voters; this one has none.
    disk.runSync([{ kind: 'remove', path: BOOTSTRAP_SNAPSHOT }, FLUSH_LOG_DIRECTORY]);
  }
  const quorumState = { ...INITIAL_QUORUM_STATE, leaderEpoch: request.lastEpoch ?? INITIAL_QUORUM_STATE.leaderEpoch };
  disk.runSync(replaceFileOps(QUORUM_STATE, formatQuorumState(quorumState)));
  if (request.base !== undefined) writeBaseSnapshot(disk, { ...request.base, voters: voters ?? [] });
  disk.runSync(replaceFileOps(META_PROPERTIES, properties));
}

function readBootstrap(disk: Disk): ReturnType<typeof readSnapshotFile> {
  try {
    return readSnapshotFile(disk, BOOTSTRAP_CHECKPOINT);
  } catch (thrown) {
    // Kafka's file of this name has another format.
    throw thrown instanceof QuorateError && !isMadeHere(disk) ? notOurs(thrown.message, thrown.code) : thrown;
  }
}

function notOurs(what: string, code: QuorateError['code'] = 'STORAGE_STATE'): QuorateError {
  const hint =
    'If a Kafka controller has used it, run quorate adopt to take over its metadata, with --rolling while the other controllers run';
  return new QuorateError(code, `${what}. ${hint}`);
}

const OR_EMPTIED = 'or it has been emptied (docs/disaster.md#one-controller-is-lost)';

/** Reads the files of a formatted directory. Throws STORAGE_STATE if it is not formatted, CORRUPT for bad files. */
export function readFormatted(disk: Disk): FormattedDirectory {
  const metaProperties = loadMetaProperties(disk);
  if (metaProperties === null) {
    const how = 'run `quorate storage format` for it first';
    throw new QuorateError('STORAGE_STATE', `the directory is not formatted (it has no ${META_PROPERTIES}): ${how}`);
  }
  if (disk.size(BOOTSTRAP_CHECKPOINT) === null)
    throw notOurs(`the directory has no ${BOOTSTRAP_CHECKPOINT}: it was not formatted by this program, ${OR_EMPTIED}`);
  const { head, records } = readBootstrap(disk);
  const hasVoters = disk.size(BOOTSTRAP_SNAPSHOT) !== null;
  const voters = hasVoters ? readSnapshotFile(disk, BOOTSTRAP_SNAPSHOT).head.voters : null;
  const bootstrapVoters = voters?.voters ?? null;
  return { metaProperties, bootstrapRecords: records, bootstrapVoters, adoptedEpoch: head.epoch };
}

function snapshotBytes(head: SnapshotHeadToWrite, records: readonly MetadataRecord[]): Uint8Array {
  return concatenated([...encodeSnapshot(head, [records])]);
}
