/** The facts of a health check, as they are for a user who may not see all topics. */
import type { HealthFindings } from '../../../client/health/health-verdict.ts';
import type { BrokerDescription } from '../../../schema/commands/commands.ts';
import type { NameFilter } from '../../http/request-rights.ts';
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

/** Leaves out the risks and the stray folders of which the user may see no example. */
function withoutHiddenExamples(findings: HealthFindings, maySee: NameFilter): HealthFindings {
  const { proposal, brokers } = findings;
  const visible = (names: readonly string[]): readonly string[] =>
    names.filter((name) => maySee(name.slice(0, name.lastIndexOf('-'))));
  const withVisibleStrays = ({ strayPartitions: stray, ...broker }: BrokerDescription): BrokerDescription => {
    const names = visible(stray?.names ?? []);
    if (stray === undefined || names.length === 0) return broker;
    return { ...broker, strayPartitions: { names, count: stray.count - stray.names.length + names.length } };
  };
  const withBrokers = { ...findings, brokers: Array.isArray(brokers) ? brokers.map(withVisibleStrays) : brokers };
  if (proposal === null || 'failed' in proposal || proposal.counts.rackRisks === undefined) return withBrokers;
  const rackRisks = proposal.counts.rackRisks
    .map((risk) => ({ ...risk, examples: visible(risk.examples) }))
    .filter(({ examples }) => examples.length > 0);
  return { ...withBrokers, proposal: { ...proposal, counts: { ...proposal.counts, rackRisks } } };
}
