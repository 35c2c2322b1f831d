/**
 * The rules about what works with release 0.9.0, and ends with this one although the files stay the same. They apply
 * only while the node runs that release, so none of them refuses a later restart.
 */
import { caught, QuorateError } from '../../../../base/error.ts';
import { isJavaLogin, isSaslMechanism } from '../../../../base/sasl.ts';
import { controllerLogin, GIVE_CREDENTIALS, loginWith, passwordOf } from '../../../../brokers/choose-login.ts';
import { whyClosed } from '../../../../brokers/probe/closed-listener.ts';
import { addressText, isLoopbackHost } from '../../../../config/address.ts';
import { asksForCertificate, type NodeConfig } from '../../../../config/config.ts';
import { LISTENER_KEY, MECHANISM_KEY } from '../../../../config/kafka/inter-broker-keys.ts';
import { AUTHORIZER_KEY } from '../../../../config/kafka/kafka-keys.ts';
import { jaasKey } from '../../../../config/kafka/kafka-logins.ts';
import { ownLogin } from '../../../../config/node-config.ts';
import { brokerKindOf } from '../../../../metadata/brokers.ts';
import { operatorsWithoutTopics } from '../../../../metadata/security/operators-without-topics.ts';
import type { Acl } from '../../../../metadata/security/security-records.ts';
import { hasOnlyRsaKeyExchange } from '../../../../net/tls/java/cipher-suites.ts';
import type { BrokerDescription } from '../../../../schema/commands/commands.ts';
import { type NodeSetup, type Objection, risky } from './node-setup.ts';

const OPEN_CONSOLE = 'quorate.console.allowAnonymous';
const MAX_NAMES = 10;

/** What the controllers know. It is requested only for a setup that may be affected. */
export interface RunningCluster {
  brokers(): Promise<readonly BrokerDescription[]>;
  acls(): Promise<readonly Acl[]>;
}

export async function upgradeObjections(
  old: NodeSetup,
  next: NodeSetup,
  controller: NodeConfig | null,
  cluster: RunningCluster,
): Promise<readonly Objection[]> {
  if (old.isClosedByDefault === true) return [];
  if (controller === null) return [...cipherObjections(next)];
  return [
    ...cipherObjections(next),
    ...javaLoginObjections(next),
    ...(await Array.fromAsync(consoleObjections(old, controller, cluster))),
    ...(await Array.fromAsync(loginObjections(controller, cluster))),
    ...(await Array.fromAsync(operatorObjections(controller, cluster))),
  ];
}

function* cipherObjections({ listeners }: NodeSetup): Iterable<Objection> {
  for (const { name, serves, tls } of listeners) {
    const java = tls?.files.java;
    if (serves === 'clients' || java === undefined || !hasOnlyRsaKeyExchange(java)) continue;
    const what = `${name} has only suites with key exchange by RSA, which a controller no longer uses unless its own file names them`;
    yield risky('ssl.cipher.suites', what, `Add TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384 to ${java.keys.cipherSuites}`);
  }
}

/** Only Java knows the brokers' principal. On a combined node, it is nearly always a super user. */
function* javaLoginObjections({ listeners, values }: NodeSetup): Iterable<Objection> {
  const mechanism = listeners.find(({ serves }) => serves === 'brokers')?.login?.mechanism;
  if (mechanism === undefined || isSaslMechanism(mechanism)) return;
  const hasPassword = listeners.some(
    ({ name, serves, mechanisms }) =>
      serves !== 'controllers' &&
      mechanisms.filter(isSaslMechanism).some((one) => values[jaasKey(name, one)]?.includes('username') ?? true),
  );
  if (!hasPassword) return;
  const what = `the controller would authenticate to the brokers only by ${mechanism}, in a JVM, and not with a password`;
  const text = `${what}. The brokers' principal needs the permissions in docs/security.md#how-the-brokers-are-asked`;
  yield { kind: 'warning', key: MECHANISM_KEY, text };
}

async function* operatorObjections({ security }: NodeConfig, cluster: RunningCluster): AsyncIterable<Objection> {
  if (security.authorizer !== 'acls' || security.plugins?.authorizer || security.allowEveryoneIfNoAclFound) return;
  const operators = operatorsWithoutTopics(await cluster.acls(), security.superUsers);
  if (operators.length === 0) return;
  const what = `${someOf(operators)} would no longer see the topics, because a permission on the cluster no longer counts for them`;
  const command =
    "quorate acls add --allow-principal NAME --operation Describe --operation DescribeConfigs --topic '*'";
  yield risky(AUTHORIZER_KEY, what, `For each of them, run ${command}`);
}

async function* consoleObjections(old: NodeSetup, next: NodeConfig, cluster: RunningCluster): AsyncIterable<Objection> {
  const security = next.security.listeners.QUORATE;
  if (old.http === null || next.http === null || security.sasl !== null || asksForCertificate(security)) return;
  const isReachable = [old.http, next.http].every(({ host }) => !isLoopbackHost(host));
  if (isReachable && !next.console.allowAnonymous) {
    const what = `other machines would get only metrics and probes at ${addressText(next.http)}, and no console`;
    yield risky(OPEN_CONSOLE, what, 'To keep it open to everybody, set this to true');
  }
  const brokers = await activeKafkaBrokers(cluster);
  const protocols = brokers.flatMap(({ listeners }) => listeners.map(({ securityProtocol }) => securityProtocol));
  // Otherwise the console shows no messages now.
  const readsMessages = protocols.includes('PLAINTEXT') && !protocols.some((one) => one.startsWith('SASL'));
  const closed = readsMessages ? await whyClosed(brokers) : null;
  if (closed === null) return;
  const what = `the console would no longer show messages, groups and sizes, because ${closed}`;
  yield risky('ssl.client.auth', what, 'To see them again, require certificates at the controller listener');
}

/** Release 0.9.0 does not say as whom the brokers authenticate. So this considers everybody who may be a broker. */
async function* loginObjections(config: NodeConfig, cluster: RunningCluster): AsyncIterable<Objection> {
  const sasl = ownLogin(config);
  if (sasl === null) return;
  const own = config.security.listeners.QUORATE;
  const credentials = { tls: own.protocol === 'plaintext' ? null : own, sasl };
  const losesBroker = (await activeKafkaBrokers(cluster)).some(
    (broker) =>
      broker.diskSpace?.requestFailed !== true &&
      loginWith(broker, credentials) !== null &&
      caught(() => controllerLogin(broker, config)) instanceof QuorateError,
  );
  if (!losesBroker) return;
  const what = 'the controller would no longer send its own credentials to the brokers';
  const doubt = isJavaLogin(sasl) ? 'it has no others' : await doubtAboutUsers(config, sasl.mechanism, cluster);
  if (doubt === null) {
    const text = `${what}, but the user with which each of them authenticates to it. That broker must accept that user too`;
    yield { kind: 'warning', key: LISTENER_KEY, text };
  } else {
    const effect = 'It might not learn their log ends for an election, their disk space and their configs';
    yield risky(LISTENER_KEY, `${what}, and ${doubt}. ${effect}`, GIVE_CREDENTIALS);
  }
}

/** null: the controller has the password of each user who may be a broker, and that user has all permissions. */
async function doubtAboutUsers(config: NodeConfig, mechanism: string, cluster: RunningCluster): Promise<string | null> {
  const { authorizer, superUsers } = config.security;
  if (authorizer !== 'acls' && superUsers.length === 0)
    return mechanism === 'PLAIN' ? null : "it does not have other users' passwords";
  const allowed = (authorizer === 'acls' ? await cluster.acls() : []).filter(allowsBroker).map((acl) => acl.principal);
  const isUsable = (principal: string): boolean =>
    superUsers.includes(principal) &&
    [mechanism, 'PLAIN'].some((one) => passwordOf({ name: principal.replace(/^User:/, ''), mechanism: one }, config));
  const doubtful = [...new Set([...allowed, ...superUsers])].filter((principal) => !isUsable(principal));
  if (doubtful.length === 0) return null;
  return `a broker may authenticate as ${someOf(doubtful)}, which is no super user with a password in this file`;
}

function allowsBroker({ resourceType, permissionType, operation }: Acl): boolean {
  return resourceType === 'CLUSTER' && permissionType === 'ALLOW' && ['CLUSTER_ACTION', 'ALL'].includes(operation);
}

function someOf(names: readonly string[]): string {
  const more = names.length > MAX_NAMES ? ` and ${names.length - MAX_NAMES} more` : '';
  return names.slice(0, MAX_NAMES).join(', ') + more;
}

async function activeKafkaBrokers(cluster: RunningCluster): Promise<readonly BrokerDescription[]> {
  return (await cluster.brokers()).filter((broker) => !broker.fenced && brokerKindOf(broker) === 'kafka');
}
