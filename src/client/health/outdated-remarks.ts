/** Names the nodes that run with an outdated file or release. Pure. */
import { nodesText } from '../../metadata/restart-job.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { OutdatedNode } from '../../schema/commands/node-run.ts';

const MAY_FOLLOW = 'if you have just changed other nodes too, check again in a few seconds, when they have reported it';

/** Nodes with the same changes share a remark. */
export function outdatedRemarks(
  nodes: readonly OutdatedNode[],
  voterIds: readonly number[],
  brokers: readonly { readonly brokerId: number }[],
): readonly string[] {
  const listed = new Set(nodes.map(({ nodeId }) => nodeId));
  const isEveryNode = [...voterIds, ...brokers.map(({ brokerId }) => brokerId)].every((id) => listed.has(id));
  const byChanges = new Map<string, readonly number[]>();
  for (const { nodeId, changes } of nodes) {
    const text = changes.join(', and ');
    byChanges.set(text, [...(byChanges.get(text) ?? []), nodeId]);
  }
  return [...byChanges].map(([text, ids]) => {
    const what = `${nodesText(ids)} ${ids.length === 1 ? 'is' : 'are'} outdated: ${text}${isEveryNode ? '' : ` (${MAY_FOLLOW})`}`;
    if (majorityOf(voterIds.length) === voterIds.length && ids.some((id) => voterIds.includes(id)))
      return `${what}; the quorum cannot spare a voter, so apply that with a restart by hand (systemctl restart quorate)`;
    return `${what}; to apply that, run: quorate cluster restart --id ${ids.join()}`;
  });
}
