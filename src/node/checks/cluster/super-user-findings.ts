/**
 * Finds brokers without a controller that are super users by their certificates. Such a broker may vote, and no ACL can
 * shut it out. One that shares its name with a controller is left alone, because that name must stay a super user.
 */
import { knownListeners } from '../../../client/health/listener-health.ts';
import type { PrincipalRule } from '../../../config/config.ts';
import { kafkaMapper } from '../../../config/kafka/mapping-rules/kafka-rule.ts';
import type { ListenerVerdict } from '../../../schema/commands/listener-checks.ts';
import type { NodeDescription } from '../../../schema/node-description.ts';
import { type Finding, warning } from '../doctor-finding.ts';
import { type ClusterFacts, hasYaml, listed, merged, onEach, valueIn } from './cluster-facts.ts';

/** Up to 0.8.0, install.sh mapped the certificates of all brokers to this super user, by a rule for this subject. */
const SHARED = { user: 'User:CN=broker', subject: '^CN=broker-[0-9]+$' } as const;
const PAGE = 'docs/security.md, "Take brokers out of super.users"';

export function superUserFindings({ nodes, health }: ClusterFacts): readonly Finding[] {
  return merged(onEach(nodes, (node) => findingsOn(node, knownListeners(health.listeners))));
}

function* findingsOn({ settings }: NodeDescription, listeners: readonly ListenerVerdict[]): Iterable<Finding> {
  const hasAcls = valueIn(settings, 'security.authorizer') === 'acls';
  if (hasYaml({ settings }) || !hasAcls || valueIn(settings, 'security.listeners.QUORATE.protocol') !== 'mtls') return;
  const superUsers: readonly string[] = JSON.parse(valueIn(settings, 'security.superUsers') ?? '[]');
  const rules: readonly PrincipalRule[] = JSON.parse(valueIn(settings, 'security.principalRules') ?? '[]');
  if (superUsers.includes(SHARED.user) && rules.some(({ subject }) => subject === SHARED.subject)) {
    const what = `every certificate with a name like broker-4 is the super user ${SHARED.user}`;
    yield finding(what, 'that user from super.users and its rule from ssl.principal.mapping.rules');
    return;
  }
  const names = namesOfBrokersAlone(listeners, rules).filter((name) => superUsers.includes(name));
  if (names.length > 0) yield finding(`super.users has the ${listed('broker', names)}`, 'them from super.users');
}

function finding(what: string, removed: string): Finding {
  const first = 'first run quorate acls add --broker for each node that has only a broker';
  const then = `then remove ${removed} on all nodes, and restart them in turn`;
  return warning(
    'super-users',
    `${what}, so a broker may vote, and no ACL can shut it out; ${first}, ${then} (${PAGE})`,
  );
}

/** Empty until the certificates of all controllers have been seen. */
function namesOfBrokersAlone(
  listeners: readonly ListenerVerdict[],
  rules: readonly PrincipalRule[],
): readonly string[] {
  const map = kafkaMapper(rules);
  const namesOf = ({ certificate }: ListenerVerdict): readonly string[] => {
    const mapped = certificate && map(certificate.subject);
    return mapped?.kind === 'named' ? [`User:${mapped.name}`] : [];
  };
  const ofControllers = listeners.filter(({ role }) => role === 'CONTROLLER');
  if (ofControllers.length === 0 || ofControllers.some(({ certificate }) => certificate === null)) return [];
  const isOfController = ({ nodeId }: ListenerVerdict): boolean => ofControllers.some((each) => each.nodeId === nodeId);
  const needed = listeners.filter(isOfController).flatMap(namesOf);
  return [...new Set(listeners.flatMap(namesOf))].filter((name) => !needed.includes(name));
}
