/** Names the nodes that run with an outdated file or release. Pure. */
import { nodesText } from '../../metadata/restart-job.ts';
import { majorityOf } from '../../raft/majority.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';
import type { OutdatedNode } from '../../schema/commands/node-run.ts';
import type { SurveyedController } from './survey.ts';

const MAY_FOLLOW = 'if you have just changed other nodes too, check again in a few seconds, when they have reported it';

/** A release of Quorate, and the nodes that run it. */
export interface RunningRelease {
  readonly release: string;
  readonly nodeIds: readonly number[];
}

/** Leaves out the controllers that do not respond, and the brokers that do not run under Quorate. */
export function runningReleases(
  controllers: readonly SurveyedController[],
  brokers: readonly BrokerDescription[],
): readonly RunningRelease[] {
  const byNode = new Map<number, string>();
  for (const { brokerId, setup, fenced } of brokers)
    if (setup !== undefined && !fenced) byNode.set(brokerId, setup.release);
  for (const { status } of controllers)
    if (typeof status !== 'string' && !status.followsKafka)
      byNode.set(status.nodeId, status.release ?? '0.9.0 or older');
  const sorted = [...byNode].sort(([a], [b]) => a - b);
  return Array.from(
    Map.groupBy(sorted, ([, release]) => release),
    ([release, nodes]) => ({ release, nodeIds: nodes.map(([id]) => id) }),
  );
}

/** If they differ, the text names the way out. */
export function releasesText(releases: readonly RunningRelease[]): string {
  const what = `Quorate ${releases.map(({ release, nodeIds }) => `${release} runs on ${nodesText(nodeIds)}`).join(', and ')}`;
  const todo = 'to finish the upgrade, check which release the service of each node starts, and restart the older ones';
  return releases.length > 1 ? `${what}; ${todo}` : what;
}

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
