/** Finds what makes a cluster unfit for production. A sound cluster has no findings. */
import { counted } from '../../../base/text/sentences.ts';
import { evaluateHealth } from '../../../client/health/health-verdict.ts';
import { knownListeners, uncheckedRemarks } from '../../../client/health/listener-health.ts';
import { rackRemarks } from '../../../client/health/rack-remarks.ts';
import { listenerWarnings } from '../../../client/health/remarks.ts';
import { unsupervisedRemarks } from '../../../client/health/unused-remarks.ts';
import { QUORATE } from '../../../config/config.ts';
import { type Finding, problem, warning } from '../doctor-finding.ts';
import { type ClusterFacts, groupedBy, listed } from './cluster-facts.ts';
import { differingFiles } from './differing-files.ts';
import { loginFindings } from './login-findings.ts';
import { machineFindings } from './machine-findings.ts';
import { protectionFindings } from './protection-findings.ts';
import { replicaFindings } from './replica-findings.ts';
import { superUserFindings } from './super-user-findings.ts';

const MIN_VOTERS = 3;
const ADD_NODE = 'docs/change-the-quorum.md, "Add a node"';

/** Problems come first. */
export function examineCluster(facts: ClusterFacts): readonly Finding[] {
  const { problems } = evaluateHealth(facts.health);
  const worst = problems.find(({ code }) => code !== 'listener-failing');
  const findings = [
    ...(worst === undefined ? [] : [problem('health', `${worst.message}; see quorate cluster health`)]),
    ...problems.flatMap(({ code, message }) => (code === 'listener-failing' ? [problem('listeners', message)] : [])),
    ...listenerWarnings(facts.health).map((remark) => warning('listeners', remark)),
    ...facts.gaps.map((gap) => problem('unchecked', gap)),
    ...quorumFindings(facts),
    ...lackFindings(facts),
    ...unsupervisedFindings(facts),
    ...replicaFindings(facts),
    ...loginFindings(facts),
    ...superUserFindings(facts),
    ...protectionFindings(facts),
    ...machineFindings(facts),
    ...differingFiles(facts),
  ];
  return findings.sort((a, b) => Number(b.status === 'problem') - Number(a.status === 'problem'));
}

/** What the command cannot see, even in a sound cluster. */
export function notesOn({ brokers, nodes, gaps, health }: ClusterFacts): readonly string[] {
  const unchecked = uncheckedRemarks(knownListeners(health.listeners));
  const described = nodes.flatMap(({ nodeId, brokerSettings }) => (brokerSettings.length > 0 ? nodeId : []));
  const others = brokers.flatMap(({ brokerId, setup }) =>
    setup !== undefined || described.includes(brokerId) ? [] : brokerId,
  );
  if (others.length === 0 || gaps.length > 0) return unchecked;
  return [...unchecked, `nothing is known about the machine of ${listed('broker', others)}; run quorate doctor there`];
}

function unsupervisedFindings({ health: { proposal }, brokers }: ClusterFacts): readonly Finding[] {
  if (proposal === null || !('counts' in proposal)) return [];
  return unsupervisedRemarks(proposal.counts, brokers).map((remark) => warning('brokers', remark));
}

/** Brokers that run the same program lack the same, and share one finding. */
function* lackFindings({ brokers }: ClusterFacts): Iterable<Finding> {
  const found = brokers.flatMap(({ brokerId, lacks = [] }) =>
    lacks.map((lack) => ({ brokerId, text: `${lack.problem}; ${lack.remedy}` })),
  );
  for (const group of groupedBy(found, ({ text }) => text)) {
    const ids = group.map(({ brokerId }) => brokerId);
    yield warning('native-brokers', `${listed('broker', ids)}: ${group[0].text}`);
  }
}

function* quorumFindings({ health: { quorum, proposal }, brokers }: ClusterFacts): Iterable<Finding> {
  if (typeof quorum === 'string') return;
  const ids = quorum.voters.map(({ id }) => id);
  if (ids.length < MIN_VOTERS) {
    const what = `a quorum of ${counted(ids.length, 'voter')} stops with the first failure`;
    yield problem('voters', `${what}; add ${MIN_VOTERS - ids.length} more (${ADD_NODE})`);
  } else if (ids.length % 2 === 0) {
    const what = `${ids.length} voters survive no more failures than ${ids.length - 1}`;
    yield warning('voters', `${what}; add one, or run quorate quorum remove-controller`);
  }
  const hosts = quorum.voters.flatMap(({ id, endpoints }) =>
    endpoints.flatMap(({ name, host }) => (name === QUORATE ? { id, host } : [])),
  );
  for (const group of groupedBy(hosts, ({ host }) => host).filter(({ length }) => length > 1)) {
    const sharing = group.map(({ id }) => id);
    const what = `${listed('voter', sharing)} share the host ${group[0].host}, and fail with it`;
    yield problem('voters', `${what}; give each a machine (${ADD_NODE})`);
  }
  const counts = proposal !== null && 'counts' in proposal ? proposal.counts : {};
  for (const remark of rackRemarks(brokers, ids, counts)) yield warning('racks', remark);
}
