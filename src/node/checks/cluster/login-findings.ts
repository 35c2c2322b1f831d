/** Checks that every listener is encrypted and needs a login, and that a login does not allow everything. */
import type { BrokerDescription } from '../../../schema/commands/commands.ts';
import type { NodeDescription, PortProtection } from '../../../schema/node-description.ts';
import { type Finding, problem, warning } from '../doctor-finding.ts';
import { type BrokerConfigs, type ClusterFacts, hasYaml, merged, onEach, valueIn } from './cluster-facts.ts';

/** The advice, in the words of each kind of file. */
const IN_KAFKA_FILE = {
  login: 'use SASL_SSL, or SSL with ssl.client.auth=required (docs/security.md)',
  encryption: 'use SASL_SSL (docs/security.md, "TLS")',
  authorizer: 'set authorizer.class.name (docs/security.md, "ACLs")',
  allowEveryone: 'allow.everyone.if.no.acl.found',
};
type Words = typeof IN_KAFKA_FILE;
const IN_YAML: Words = {
  login: 'in security.listeners, give it protocol: mtls, or protocol: tls and sasl (docs/roles.md)',
  encryption: 'in security.listeners, give it protocol: tls (docs/roles.md)',
  authorizer: 'replace User:* in security.superUsers and security.roles.admin by names (docs/roles.md)',
  allowEveryone: 'security.allowEveryoneIfNoAclFound',
};

export function loginFindings({ nodes, brokers, brokerConfigs }: ClusterFacts): readonly Finding[] {
  return merged([
    ...onEach(nodes, controllerFindings),
    ...onEach(brokerConfigs, (broker) => brokerFindings(broker, brokers)),
  ]);
}

function* controllerFindings({ ports, settings }: NodeDescription): Iterable<Finding> {
  const words = hasYaml({ settings }) ? IN_YAML : IN_KAFKA_FILE;
  for (const port of ports) yield* portFindings(port, words);
  if (valueIn(settings, 'security.authorizer') !== 'acls') {
    // This is what a Kafka file without an authorizer and without super users becomes.
    const grants = ['security.superUsers', 'security.roles.admin'].map((name) => valueIn(settings, name));
    if (grants.some((principals) => principals?.includes('"User:*"'))) yield noAuthorizer(words);
  } else if (valueIn(settings, 'security.allowEveryoneIfNoAclFound') === 'true') {
    const what = `${words.allowEveryone} opens each resource without an ACL to all users`;
    yield warning('acls', `${what}; add ACLs for your clients, then remove that key (docs/users.md, "ACLs")`);
  }
}

function* brokerFindings({ nodeId, configs }: BrokerConfigs, brokers: readonly BrokerDescription[]): Iterable<Finding> {
  for (const { name, securityProtocol } of brokers.find(({ brokerId }) => brokerId === nodeId)?.listeners ?? []) {
    const isEncrypted = securityProtocol.endsWith('SSL');
    const clientAuth =
      valueIn(configs, `listener.name.${name.toLowerCase()}.ssl.client.auth`) ?? valueIn(configs, 'ssl.client.auth');
    const needsLogin = securityProtocol.startsWith('SASL') || (isEncrypted && clientAuth === 'required');
    yield* portFindings({ listener: name, isEncrypted, needsLogin }, IN_KAFKA_FILE);
  }
  if (!valueIn(configs, 'authorizer.class.name')) yield noAuthorizer(IN_KAFKA_FILE);
}

function noAuthorizer(words: Words): Finding {
  return warning('acls', `every client that gets in may do everything; ${words.authorizer}`);
}

function* portFindings({ listener, isEncrypted, needsLogin }: PortProtection, words: Words): Iterable<Finding> {
  if (!needsLogin) yield problem('logins', `listener ${listener} requires no authentication; ${words.login}`);
  else if (!isEncrypted) yield warning('logins', `listener ${listener} is not encrypted; ${words.encryption}`);
}
