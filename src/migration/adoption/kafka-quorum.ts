/**
 * Finds out whether Kafka's quorum goes on without this node. An adopted node takes no part in that quorum, and has no
 * other one until a majority is adopted too.
 */

import { sentence } from '../../base/text/sentences.ts';
import { TOO_EARLY, undoEarlyAdoption } from '../../client/health/early-adoption.ts';
import type { NodeConfig } from '../../config/config.ts';
import { readIdentity } from '../../directories/format-node.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { VoterAccess, VoterResponse } from '../stand-in/ask-voters.ts';
import { askOtherVoters, VOTERS_TIMEOUT_MS } from './adopted-target.ts';
import { adoptCommand } from './kafka-guard.ts';
import { hasKeptKafkaLog, type NodeLayout } from './node-layout.ts';

/** What shows that Kafka's quorum goes on, as a clause; null: nothing does. `responses`: of the other voters. */
export function signOfKafkaQuorum(responses: readonly VoterResponse[], nodeId: number): string | null {
  const majority = majorityOf(responses.length + 1);
  // A controller of Kafka that is left over after the take-over still names its last leader.
  if (responses.filter(({ kind }) => kind === 'quorate').length + 1 >= majority) return null;
  const members = responses.filter((response) => response.kind === 'accepted');
  const leaderId = members.find((each) => each.leaderId !== null && each.leaderId !== nodeId)?.leaderId ?? null;
  if (leaderId !== null) return `Kafka's quorum has a leader (node ${leaderId})`;
  const canElect = members.length >= majority && members.some(({ isStandIn }) => isStandIn !== true);
  return canElect ? "enough of Kafka's controllers run to elect a leader" : null;
}

/** What is wrong with an adopted node and what to do, as sentences without the last full stop; null: nothing is. */
export async function earlyAdoptionProblem(
  io: VoterAccess,
  node: NodeConfig,
  layout: NodeLayout,
): Promise<string | null> {
  const identity = hasKeptKafkaLog(layout) ? readIdentity(layout.dir) : null;
  if (identity === null) return null;
  const responses = await askOtherVoters(io, node, { clusterId: identity.clusterId, voters: null }, VOTERS_TIMEOUT_MS);
  return signOfKafkaQuorum(responses, node.nodeId) === null ? null : earlyAdoptionText(node);
}

export function earlyAdoptionText({ nodeId, file }: Pick<NodeConfig, 'nodeId' | 'file'>): string {
  const cure = sentence(undoEarlyAdoption((flag) => adoptCommand(file, flag)));
  return `node ${nodeId} ${TOO_EARLY}. ${cure.slice(0, -1)}`;
}
