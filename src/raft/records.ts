/** Control records, which consensus itself writes to the log. Their types and meaning are KRaft's. */
import type { NodeId } from '../base/ids.ts';
import type { ReplicaKey, VoterSet } from './membership/voters.ts';

export type ControlRecord = LeaderChangeRecord | KRaftVersionRecord | VotersRecord;

/** The most records that a leader writes before one of its epoch is committed: LeaderChange, KRaftVersion, Voters. */
export const MAX_FIRST_RECORDS = 3;

/**
 * The first record of every epoch. Older records are committed only together with this one, never by counting replicas.
 */
export interface LeaderChangeRecord {
  readonly kind: 'LeaderChange';
  readonly leaderId: NodeId;
  readonly voters: readonly ReplicaKey[];
  /** The voters that voted for the leader, including itself. */
  readonly grantingVoters: readonly ReplicaKey[];
}

export interface KRaftVersionRecord {
  readonly kind: 'KRaftVersion';
  readonly kraftVersion: number;
}

/** The whole voter set. In effect when appended; truncation undoes it. */
export interface VotersRecord {
  readonly kind: 'Voters';
  readonly voters: VoterSet;
  /**
   * Voters that an operator removed, oldest first. They cannot rejoin by themselves. Without a directory: any with that
   * id.
   */
  readonly removed: readonly ReplicaKey[];
}
