/** Checks that every listener is encrypted and needs a login, and that a login does not allow everything. */
import type { BrokerDescription } from '../../../schema/commands/commands.ts';
import type { NodeDescription, PortProtection } from '../../../schema/node-description.ts';
import { type Finding, problem, warning } from '../doctor-finding.ts';
import { type BrokerConfigs, type ClusterFacts, merged, onEach, valueIn } from './cluster-facts.ts';

export function loginFindings({ nodes, brokers, brokerConfigs }: ClusterFacts): readonly Finding[] {
  return merged([
    ...onEach(nodes, controllerFindings),
    ...onEach(brokerConfigs, (broker) => brokerFindings(broker, brokers)),
  ]);
}

function* controllerFindings({ ports, settings }: NodeDescription): Iterable<Finding> {
  for (const port of ports) yield* portFindings(port);
  if (valueIn(settings, 'security.authorizer') !== 'acls') {
    // This is what a Kafka file without an authorizer and without super users becomes.
    const grants = ['security.superUsers', 'security.roles.admin'].map((name) => valueIn(settings, name));
    if (grants.some((principals) => principals?.includes('"User:*"'))) yield noAuthorizer();
  } else if (valueIn(settings, 'security.allowEveryoneIfNoAclFound') === 'true') {
    const what = 'allow.everyone.if.no.acl.found opens each resource without an ACL to all users';
    yield warning('acls', `${what}; add ACLs for your clients, then remove that key (docs/users.md, "ACLs")`);
  }
}

function* brokerFindings({ nodeId, configs }: BrokerConfigs, brokers: readonly BrokerDescription[]): Iterable<Finding> {
  for (const { name, securityProtocol } of brokers.find(({ brokerId }) => brokerId === nodeId)?.listeners ?? []) {
    const isEncrypted = securityProtocol.endsWith('SSL');
    const clientAuth =
      valueIn(configs, `listener.name.${name.toLowerCase()}.ssl.client.auth`) ?? valueIn(configs, 'ssl.client.auth');
    const needsLogin = securityProtocol.startsWith('SASL') || (isEncrypted && clientAuth === 'required');
    yield* portFindings({ listener: name, isEncrypted, needsLogin });
  }
  if (!valueIn(configs, 'authorizer.class.name')) yield noAuthorizer();
}

function noAuthorizer(): Finding {
  return warning(
    'acls',
    'every client that gets in may do everything; set authorizer.class.name (docs/security.md, "ACLs")',
  );
}

function* portFindings({ listener, isEncrypted, needsLogin }: PortProtection): Iterable<Finding> {
  if (!needsLogin) {
    const cure = 'use SASL_SSL, or SSL with ssl.client.auth=required (docs/security.md)';
    yield problem('logins', `listener ${listener} needs no login; ${cure}`);
  } else if (!isEncrypted)
    yield warning('logins', `listener ${listener} is not encrypted; use SASL_SSL (docs/security.md, "TLS")`);
}
