/** GET /api/overview: the data of the console's first page. */
import type { Overview, Verdict } from './api.ts';
import { withCommandLine } from './command-line.ts';
import { type ConsoleNode, leaderOf } from './console-node.ts';

const MAX_FENCED_IDS = 10;

/** Like the metrics, its numbers include the topics that the user may not describe. */
export function overviewOf(node: ConsoleNode, verdict: Verdict | null): Overview {
  const { state, raft } = node.driver.inspect();
  const brokers = state.brokers.all();
  const fencedIds = brokers.flatMap(({ brokerId, fenced }) => (fenced ? [brokerId] : [])).sort((a, b) => a - b);
  return {
    clusterId: node.service.status().clusterId,
    verdict,
    leader: currentLeadership(node),
    voters: raft.voters.length,
    topics: state.topics.size,
    partitions: node.metrics.survey.counts(),
    brokers: {
      registered: brokers.length,
      fenced: fencedIds.length,
      fencedIds: fencedIds.slice(0, MAX_FENCED_IDS),
      kind: state.brokers.clusterKind(),
    },
    samples: node.metrics.samples(),
    ...withCommandLine(node, 'cluster', 'health'),
  };
}

/** `sinceMs` is when this node learned of the leader. */
function currentLeadership(node: ConsoleNode): Overview['leader'] {
  const { epoch } = node.driver.inspect().raft;
  const leader = leaderOf(node);
  if (leader === null) return null;
  const first = node.history.changes.find((change) => change.epoch === epoch && change.leaderId === leader.id);
  return { id: leader.id, epoch, sinceMs: first?.wallMs ?? null };
}
