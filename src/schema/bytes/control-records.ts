/**
 * Encodes and decodes the control records in a control batch: those of consensus in the log, and the first and last
 * record of a snapshot file.
 */
import { ZERO_UUID } from '../../base/uuid.ts';
import type { Endpoint, ReplicaKey, Voter } from '../../raft/membership/voters.ts';
import type { ControlRecord } from '../../raft/records.ts';
import { mapped, nodeId, nonNegativeInt32, optional, port, repeated, string, uint64, uuid } from '../fields.ts';
import { type Message, message } from '../message.ts';
import { ByteWriter } from './byte-writer.ts';
import { RecordsCodec } from './records-codec.ts';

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

/**
 * All records that a control batch can contain. Header and footer occur only in snapshot files, LeaderChange only in
 * the log.
 */
export type AnyControlRecord = ControlRecord | SnapshotHeaderRecord | SnapshotFooterRecord;

/**
 * Kafka writes an unknown directory as all zeros. Encoder and decoder both treat that as null, so that there is only
 * one representation.
 */
function normalized({ id, directoryId }: ReplicaKey): ReplicaKey {
  return { id, directoryId: directoryId === ZERO_UUID ? null : directoryId };
}

const key = mapped(message<ReplicaKey>({ id: [1, nodeId], directoryId: [2, optional(uuid)] }), normalized, normalized);

interface StoredVoter extends ReplicaKey {
  readonly endpoints: readonly Endpoint[];
  readonly minKraftVersion: number;
  readonly maxKraftVersion: number;
}

const voter = mapped<StoredVoter, Voter>(
  message<StoredVoter>({
    id: [1, nodeId],
    directoryId: [2, optional(uuid)],
    endpoints: [3, repeated(message<Endpoint>({ name: [1, string], host: [2, string], port: [3, port] }))],
    minKraftVersion: [4, nonNegativeInt32],
    maxKraftVersion: [5, nonNegativeInt32],
  }),
  ({ endpoints, minKraftVersion: min, maxKraftVersion: max, ...replica }) => {
    return { ...normalized(replica), endpoints, kraftVersion: { min, max } };
  },
  ({ endpoints, kraftVersion: { min, max }, ...replica }) => {
    return { ...normalized(replica), endpoints, minKraftVersion: min, maxKraftVersion: max };
  },
);

type ControlKind = AnyControlRecord['kind'];
type Content<Kind extends ControlKind> = Omit<Extract<AnyControlRecord, { readonly kind: Kind }>, 'kind'>;

/** Each kind of record with its field number in the message `Record`, which must never change. */
export const CONTROL_RECORDS: {
  readonly [Kind in ControlKind]: readonly [field: number, content: Message<Content<Kind>>];
} = {
  LeaderChange: [
    50,
    message<Content<'LeaderChange'>>({
      leaderId: [1, nodeId],
      voters: [2, repeated(key)],
      grantingVoters: [3, repeated(key)],
    }),
  ],
  SnapshotHeader: [
    51,
    message<Content<'SnapshotHeader'>>({
      lastContainedLogTimestampMs: [1, uint64],
      endOffset: [2, uint64],
      clusterId: [3, optional(string)],
    }),
  ],
  SnapshotFooter: [52, message<Content<'SnapshotFooter'>>({})],
  KRaftVersion: [53, message<Content<'KRaftVersion'>>({ kraftVersion: [1, nonNegativeInt32] })],
  Voters: [54, message<Content<'Voters'>>({ voters: [1, repeated(voter)], removed: [2, repeated(key)] })],
};
const CODEC = new RecordsCodec<AnyControlRecord>(CONTROL_RECORDS, 'control');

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
