/**
 * The role of a node that starts.
 *
 * Invariants:
 * 1. After a restart, no node continues as leader or candidate. Records that it had not flushed are lost, and appending
 *    again in the same epoch would put two records at one offset of one epoch.
 * 2. The vote and the leader of the stored epoch stay known, so that the node does not vote twice in it.
 */
import { sometimes } from '../base/coverage.ts';
import type { Core } from './core.ts';
import { voterWithId } from './membership/voters.ts';
import { because } from './role-change-reason.ts';
import { blankQuorumState, enterFollower } from './transitions.ts';

/** A new core is unattached. This makes it a follower if the leader is known. */
export function restoreRole(core: Core): void {
  const { leaderEpoch, leaderId } = core.quorumState;
  if (leaderEpoch < core.log.lastEpoch) {
    sometimes('raft: restored with a log newer than the quorum state');
    core.changeQuorumState(blankQuorumState(core.log.lastEpoch));
    return;
  }
  if (leaderId === core.options.self.id) sometimes('raft: restored where it led');
  if (leaderId === null || leaderId === core.options.self.id) return;
  const leader = voterWithId(core.voters, leaderId);
  if (leader !== undefined && leader.endpoints.length > 0) {
    enterFollower(core, leaderEpoch, leader, because('started', 'followed this leader before the restart'));
  }
}
