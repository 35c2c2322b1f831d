/** Checks that Kafka's own topics are protected, and that no refusal of the controller was left turned off. */
import { ACCEPTED_RISKS } from '../../../base/settings/accepted-risks.ts';
import {
  isProtected,
  PROTECTED_TOPICS,
  TOPICS_OF_BROKERS,
  UNPROTECTED_TOPICS,
} from '../../../base/settings/protected-topics.ts';
import { brokerKindOf } from '../../../metadata/brokers.ts';
import { type Finding, warning } from '../doctor-finding.ts';
import { type ClusterFacts, listed, merged, onEach, valueIn } from './cluster-facts.ts';

const ALTER = 'run quorate configs alter --broker-defaults';

export function* protectionFindings({ nodes, brokers, clusterConfigs }: ClusterFacts): Iterable<Finding> {
  if (clusterConfigs === null) return;
  for (const name of [ACCEPTED_RISKS, UNPROTECTED_TOPICS]) {
    const value = valueIn(clusterConfigs, name);
    if (value)
      yield warning('protection', `${name} is ${value}, so harmful requests pass; ${ALTER} --delete-config ${name}`);
  }
  if (!brokers.some((broker) => brokerKindOf(broker) === 'kafka')) return;
  const ofCluster = itemsIn(valueIn(clusterConfigs, PROTECTED_TOPICS));
  // Any controller may become the active one.
  const findings = onEach(nodes, ({ settings }) => {
    const patterns = [...itemsIn(valueIn(settings, 'policies.protectedTopics')), ...ofCluster];
    const open = TOPICS_OF_BROKERS.filter((topic) => !isProtected({ patterns, exceptions: [] }, topic));
    const cure = `${ALTER} --add-config '${PROTECTED_TOPICS}=[${[...ofCluster, ...open].join(',')}]'`;
    return open.length === 0 ? [] : [warning('protection', `one request can delete ${listed('topic', open)}; ${cure}`)];
  });
  yield* merged(findings);
}

function itemsIn(list: string | null): readonly string[] {
  return list?.match(/[\w.*-]+/g) ?? [];
}
