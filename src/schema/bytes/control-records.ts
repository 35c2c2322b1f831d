/**
 * Encodes and decodes the control records in a control batch: those of consensus in the log, and the first and last
 * record of a snapshot file.
 */
import { type Uuid, ZERO_UUID } from '../../base/uuid.ts';
import type { Endpoint, ReplicaKey, Voter } from '../../raft/membership/voters.ts';
import type { ControlRecord } from '../../raft/records.ts';
import { ByteWriter } from './byte-writer.ts';
import { int31, many, mapped, nested, optional, port, record, safe, text, uuid } from './record-fields.ts';
import { RecordsCodec, type RecordTable } from './records-codec.ts';

/** The first record of a snapshot file. */
export interface SnapshotHeaderRecord {
  readonly kind: 'SnapshotHeader';
  /** When the last batch in the snapshot was appended, wall clock, milliseconds. */
  readonly lastContainedLogTimestampMs: number;
  /** The end offset of the snapshot's content; 0: not given. */
  readonly endOffset: number;
  /** The cluster that the metadata belongs to. Only saved files have it; null in others. */
  readonly clusterId: string | null;
}

/** The last record of a snapshot file. */
export interface SnapshotFooterRecord {
  readonly kind: 'SnapshotFooter';
}

/** All records that a control batch can contain. Header and footer occur only in snapshot files, LeaderChange only in the log. */
export type AnyControlRecord = ControlRecord | SnapshotHeaderRecord | SnapshotFooterRecord;

/** Kafka writes "not known" as all zeros. Encoder and decoder both treat it as null, so that there is only one representation. */
const directoryId = mapped<Uuid | null, Uuid | null>(optional(uuid), known, known);

function known(id: Uuid | null): Uuid | null {
  return id === ZERO_UUID ? null : id;
}

const key = nested<ReplicaKey>({ id: [1, int31], directoryId: [2, directoryId] });

interface StoredVoter extends ReplicaKey {
  readonly endpoints: readonly Endpoint[];
  readonly min: number;
  readonly max: number;
}
const voter = mapped<StoredVoter, Voter>(
  nested<StoredVoter>({
    id: [1, int31],
    directoryId: [2, directoryId],
    endpoints: [3, many(nested<Endpoint>({ name: [1, text], host: [2, text], port: [3, port] }))],
    min: [4, int31],
    max: [5, int31],
  }),
  ({ min, max, ...rest }) => ({ ...rest, kraftVersion: { min, max } }),
  ({ kraftVersion, ...rest }) => ({ ...rest, ...kraftVersion }),
);

/** Each kind of record with its field number in `Record`, which must never change. */
const RECORDS: RecordTable<AnyControlRecord> = {
  LeaderChange: [50, record({ leaderId: [1, int31], voters: [2, many(key)], grantingVoters: [3, many(key)] })],
  SnapshotHeader: [
    51,
    record({ lastContainedLogTimestampMs: [1, safe], endOffset: [2, safe], clusterId: [3, optional(text)] }),
  ],
  SnapshotFooter: [52, record({})],
  KRaftVersion: [53, record({ kraftVersion: [1, int31] })],
  Voters: [54, record({ voters: [1, many(voter)], removed: [2, many(key)] })],
};
const CODEC = new RecordsCodec<AnyControlRecord>(RECORDS, 'control');

/** The payload of a control batch. */
export function encodeControlRecords(records: readonly AnyControlRecord[]): Uint8Array {
  return CODEC.encode(records, new ByteWriter());
}

/** The records of a control batch. Throws MALFORMED_MESSAGE, also for metadata records and unknown kinds. */
export function decodeControlRecords(payload: Uint8Array): AnyControlRecord[] {
  return CODEC.decode(payload);
}

/** Whether a record belongs to consensus, not to the format of a snapshot file. */
export function isLogControlRecord(one: AnyControlRecord): one is ControlRecord {
  return one.kind !== 'SnapshotHeader' && one.kind !== 'SnapshotFooter';
}
