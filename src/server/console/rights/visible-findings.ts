/** The facts of a health check, as they are for a user who may not see all topics. */
import type { HealthFindings } from '../../../client/health/health-verdict.ts';
import { brokerWithoutHidden, type Sight, withoutHidden } from '../../../controller/access/hidden-topics.ts';
import type { VisibleCounts } from './visible-counts.ts';
import { filtered, type Viewer, visibleReply } from './visible-topics.ts';

export async function visibleFindings(
  viewer: Viewer,
  findings: HealthFindings,
  { partitions }: VisibleCounts,
): Promise<HealthFindings> {
  const { proposal, brokers, jobs } = await filtered(viewer, findings, withoutHiddenExamples);
  const counts = {
    partitions: partitions.total,
    offlinePartitions: partitions.offline,
    underReplicatedPartitions: partitions.underReplicated,
    underMinIsrPartitions: partitions.underMinIsr,
  };
  return {
    ...findings,
    brokers,
    proposal:
      proposal === null || 'failed' in proposal ? proposal : { ...proposal, counts: { ...proposal.counts, ...counts } },
    ...(jobs !== undefined && { jobs: await visibleReply(viewer, jobs) }),
  };
}

function withoutHiddenExamples(findings: HealthFindings, sight: Sight): HealthFindings {
  const { proposal, brokers } = findings;
  return {
    ...findings,
    brokers: Array.isArray(brokers) ? brokers.map((broker) => brokerWithoutHidden(broker, sight)) : brokers,
    proposal:
      proposal === null || 'failed' in proposal
        ? proposal
        : { ...proposal, counts: withoutHidden(proposal.counts, sight) },
  };
}
