/** The facts of a health check for a user who may not see all topics: those are counted, but not named. */
import type { HealthFindings } from '../../../client/health/health-verdict.ts';
import { brokerWithoutHidden, type Sight, withoutHidden } from '../../../controller/access/hidden-topics.ts';
import { filtered, type Viewer } from './visible-topics.ts';

export function visibleFindings(viewer: Viewer, findings: HealthFindings): Promise<HealthFindings> {
  return filtered(viewer, findings, withoutHiddenExamples);
}

function withoutHiddenExamples(findings: HealthFindings, sight: Sight): HealthFindings {
  const { proposal, brokers, jobs } = findings;
  return {
    ...findings,
    brokers: Array.isArray(brokers) ? brokers.map((broker) => brokerWithoutHidden(broker, sight)) : brokers,
    proposal:
      proposal === null || 'failed' in proposal
        ? proposal
        : { ...proposal, counts: withoutHidden(proposal.counts, sight) },
    ...(jobs !== undefined && { jobs: withoutHidden(jobs, sight) }),
  };
}
