/** Names of the files in a node's directory, the same as in Kafka. Paths are relative to that directory. */
import type { Offset, OffsetAndEpoch } from '../../base/ids.ts';
import type { DiskOp } from './disk.ts';

/** Contains the log, the snapshots and the quorum state. */
export const LOG_DIRECTORY = '__cluster_metadata-0';
/** The identity of the directory's node. Format writes it last: without it a directory is not formatted. */
export const META_PROPERTIES = 'meta.properties';
/** The initial metadata of a cluster, in the format of a snapshot. */
export const BOOTSTRAP_CHECKPOINT = 'bootstrap.checkpoint';
/** Locked by the process that uses the directory. */
export const LOCK_FILE = '.lock';
/** The elections that this node has seen, for operators: consensus does not need it. */
export const ELECTION_HISTORY = 'election-history';
/** The epoch and vote that a voter must remember. */
export const QUORUM_STATE: string = `${LOG_DIRECTORY}/quorum-state`;
/** Exists from a graceful stop to the first write after it. */
export const CLEAN_MARKER: string = `${LOG_DIRECTORY}/clean-shutdown`;
/** How much of the log is committed, at least. */
export const COMMITTED_MARK: string = `${LOG_DIRECTORY}/committed-offset`;
/** Exists while the controller is held back. */
export const LOST_RECORDS: string = `${LOG_DIRECTORY}/lost-records.json`;

/** Makes new, renamed and removed files of the log durable. */
export const FLUSH_LOG_DIRECTORY: DiskOp = { kind: 'flushDirectory', path: LOG_DIRECTORY };

/** Suffix of a snapshot that is being written or fetched. */
export const PART_SUFFIX = '.part';
/** Suffix of a file that could not be read and was set aside. */
export const CORRUPT_SUFFIX = '.corrupt';
/** Suffix of any other file that is being written. */
export const TEMPORARY_SUFFIX = '.tmp';

const SEGMENT_NAME = /^(\d{20})\.log$/;
const CUT_NAME = /^(\d{20})-\d{10}\.cut$/;
const SNAPSHOT_NAME = /^(\d{20})-(\d{10})\.checkpoint$/;

/** The two files of the audit log, which take turns. Consensus does not need them. */
export function auditPath(sequence: number): string {
  return `audit-${sequence % 2}.jsonl`;
}

/** The same for the changes of delegation tokens. */
export function tokenAuditPath(sequence: number): string {
  return `audit-tokens-${sequence % 2}.jsonl`;
}

export function segmentPath(baseOffset: Offset): string {
  return `${LOG_DIRECTORY}/${String(baseOffset).padStart(20, '0')}.log`;
}

/** The base offset in a segment's file name; null: not a segment. */
export function segmentBaseOffset(name: string): Offset | null {
  const digits = SEGMENT_NAME.exec(name)?.[1];
  return digits !== undefined && Number.isSafeInteger(Number(digits)) ? (Number(digits) as Offset) : null;
}

/** The copy of the records from `baseOffset` on, which the leader of `epoch` did not have. */
export function cutPath(baseOffset: Offset, epoch: number): string {
  return `${LOG_DIRECTORY}/${String(baseOffset).padStart(20, '0')}-${String(epoch).padStart(10, '0')}.cut`;
}

/** The base offset in the file name of such a copy; null: it is another file. */
export function cutBaseOffset(name: string): Offset | null {
  return segmentBaseOffset(`${CUT_NAME.exec(name)?.[1]}.log`);
}

export function snapshotPath(id: OffsetAndEpoch): string {
  const name = `${String(id.offset).padStart(20, '0')}-${String(id.epoch).padStart(10, '0')}`;
  return `${LOG_DIRECTORY}/${name}.checkpoint`;
}

/** The id in a snapshot's file name; null: not a snapshot. */
export function snapshotIdOf(name: string): OffsetAndEpoch | null {
  const match = SNAPSHOT_NAME.exec(name);
  const [offset, epoch] = [Number(match?.[1]), Number(match?.[2])];
  return Number.isSafeInteger(offset) && Number.isSafeInteger(epoch) ? ({ offset, epoch } as OffsetAndEpoch) : null;
}
