/**
 * Decides whether a controller's directory may be moved aside. Pure.
 *
 * Invariants:
 * 1. A majority of the voters has all committed data even without this one.
 * 2. A directory is not replaced before the quorum knows its id: an empty one would count as the same voter.
 */

import type { MetaProperties } from '../engine/storage/meta-properties.ts';
import { majorityOf } from '../raft/majority.ts';
import type { VoterSet } from '../raft/membership/voters.ts';
import type { QuorumDescription } from '../schema/descriptions.ts';

/** Whether the directory belongs to a voter of the quorum. */
export function roleOf({ nodeId, directoryId }: MetaProperties, quorum: QuorumDescription): 'voter' | 'no-voter' {
  return quorum.voters.some((voter) => voter.id === nodeId && voter.directoryId === directoryId) ? 'voter' : 'no-voter';
}

/**
 * Why it may not be repaired, and what to do instead; null: it may. `ownVoters`: the voters according to the directory.
 */
export function repairRefusal(
  identity: MetaProperties,
  quorum: QuorumDescription,
  ownVoters: () => VoterSet,
): string | null {
  const { nodeId, clusterId } = identity;
  const { leaderId, leaderEpoch, highWatermark, voters, stateAlarm } = quorum;
  if (quorum.clusterId !== clusterId)
    return `the leader belongs to cluster ${quorum.clusterId}, the directory to cluster ${clusterId}: check the addresses in the configuration`;
  if (leaderId === nodeId)
    return `controller ${nodeId} leads epoch ${leaderEpoch}, so it is running, with this directory or another one. Stop it first`;
  if (voters.some((voter) => voter.id === nodeId && voter.directoryId === null))
    return `the quorum does not know the directory id of controller ${nodeId} yet, so it would mistake a new directory for the old one: start the controller with this directory once, or remove it (quorum remove-controller)`;
  if (stateAlarm !== null && (!stateAlarm.hasMajority || stateAlarm.suspects.includes(leaderId)))
    return `the state of the leader, controller ${leaderId}, may itself be wrong: transfer leadership to a controller whose state is right (quorate quorum transfer-leader --to), or see docs/disaster.md, "A controller whose state differs"`;
  if (highWatermark === null)
    return `controller ${leaderId} has committed nothing in epoch ${leaderEpoch} yet: try again in a moment`;
  if (roleOf(identity, quorum) === 'no-voter') {
    const own = ownVoters();
    const isSole = own.length === 1 && own[0]?.id === nodeId;
    return isSole
      ? `according to its own files, controller ${nodeId} is the only voter, and the quorum does not know this directory: its data may exist nowhere else`
      : null;
  }
  const having = voters.filter(({ id, logEndOffset }) => id !== nodeId && (logEndOffset ?? -1) >= highWatermark);
  const needed = majorityOf(voters.length);
  if (having.length >= needed) return null;
  const names = having.map(({ id }) => id).join(', ') || 'none';
  return `without this controller, ${needed} of ${voters.length} voters must have all committed data (up to offset ${highWatermark}), but only these have it: ${names}. Start the others, or wait until they have caught up`;
}
