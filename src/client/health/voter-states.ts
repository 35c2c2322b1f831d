/** Classifies replicas by the leader's description. Pure. All times are on the leader's clock. */
import { addressText } from '../../config/address.ts';
import type { QuorumDescription, ReplicaDescription } from '../../schema/descriptions.ts';

/** A replica without a fetch for this long is silent: the leader answers waiting fetches several times a second. */
export const SILENT_MS = 2_000;
/** A voter that has not been caught up for this long is behind. */
export const BEHIND_MS = 5_000;

export type VoterState = 'leader' | 'in-step' | 'behind' | 'silent';

export interface VoterCondition {
  readonly id: number;
  readonly state: VoterState;
}

export function voterStates(quorum: QuorumDescription): VoterCondition[] {
  return quorum.voters.map((voter) => ({ id: voter.id, state: replicaState(voter, quorum) }));
}

/** The state of a replica in the leader's description. */
export function replicaState(replica: ReplicaDescription, quorum: QuorumDescription): VoterState {
  if (replica.id === quorum.leaderId) return 'leader';
  const silentMs = msSince(replica.lastFetchTimestampMs, quorum);
  if (silentMs === null || silentMs > SILENT_MS) return 'silent';
  const behindMs = msSince(replica.lastCaughtUpTimestampMs, quorum);
  return lagOf(replica, quorum) > 0 && (behindMs === null || behindMs > BEHIND_MS) ? 'behind' : 'in-step';
}

/** Time since then on the leader's clock, whose own times are "now"; null: it has not happened in this epoch. */
export function msSince(timestampMs: number | null, quorum: QuorumDescription): number | null {
  const nowMs = leaderOf(quorum)?.lastFetchTimestampMs ?? null;
  return timestampMs === null || nowMs === null ? null : Math.max(0, nowMs - timestampMs);
}

function leaderOf(quorum: QuorumDescription): ReplicaDescription | undefined {
  return quorum.voters.find(({ id }) => id === quorum.leaderId);
}

/** Number of records that this replica lacks. */
export function lagOf(replica: ReplicaDescription, quorum: QuorumDescription): number {
  return Math.max(0, (leaderOf(quorum)?.logEndOffset ?? 0) - (replica.logEndOffset ?? 0));
}

/**
 * One message for each address that several voters advertise: brokers and other controllers can reach at most one of
 * them there.
 */
export function sharedAddresses(voters: readonly Pick<ReplicaDescription, 'id' | 'endpoints'>[]): readonly string[] {
  const byAddress = new Map<string, Set<number>>();
  for (const { id, endpoints } of voters) {
    for (const endpoint of endpoints) {
      const address = addressText(endpoint);
      byAddress.set(address, (byAddress.get(address) ?? new Set()).add(id));
    }
  }
  return [...byAddress]
    .filter(([, ids]) => ids.size > 1)
    .map(([address, ids]) => {
      const what = `voters ${[...ids].join(', ')} all have the address ${address}, so brokers find at most one of them`;
      return `${what}: give each its own (advertised.listeners, or advertised in cluster.yaml), and restart it`;
    });
}
