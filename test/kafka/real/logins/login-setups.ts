/** The servers and the files for logins by Kerberos and by OAuth. The nodes are `kafka`, and `carol` has no rights. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { KerberosRealm } from '../identity-providers.ts';
import type { MigratingCluster } from '../migrating-cluster.ts';
import { AUDIENCE, startOidcServer } from './oidc-server.ts';

export const OAUTH = 'org.apache.kafka.common.security.oauthbearer';
/** Of tickets and tokens. */
export const LIFETIME_MS = 30_000;
export const ACLS: readonly string[] = [
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users=User:kafka;User:ANONYMOUS',
];

export type Mechanism = 'GSSAPI' | 'OAUTHBEARER';

export interface LoginSetup {
  /** For the listeners CONTROLLER and INTERNAL. */
  readonly lines: readonly string[];
  readonly variables: NodeJS.ProcessEnv;
  clientLines(user: string): readonly string[];
}

interface Provider {
  readonly javaOption: string;
  readonly nodeUser: string;
  /** For nodes and clients. */
  readonly common: readonly string[];
  /** A node has these after the names of listener and mechanism. */
  login(user: string): readonly string[];
}

/** The server ends with the test. */
export async function startLogins(mechanism: Mechanism, dir: string): Promise<LoginSetup> {
  const { javaOption, nodeUser, common, login } = await (mechanism === 'GSSAPI' ? startKerberos(dir) : startOAuth());
  const ofListener = (name: string): readonly string[] =>
    login(nodeUser).map((line) => `listener.name.${name}.${mechanism.toLowerCase()}.${line}`);
  const keys = [
    'sasl.enabled.mechanisms',
    'sasl.mechanism.controller.protocol',
    'sasl.mechanism.inter.broker.protocol',
  ];
  return {
    lines: [
      'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT,PLAINTEXT:PLAINTEXT',
      ...keys.map((key) => `${key}=${mechanism}`),
      ...['controller', 'internal'].flatMap(ofListener),
      ...common,
      ...ACLS,
    ],
    variables: { JAVA_TOOL_OPTIONS: javaOption },
    clientLines: (user) => [
      'security.protocol=SASL_PLAINTEXT',
      `sasl.mechanism=${mechanism}`,
      ...common,
      ...login(user),
    ],
  };
}

async function startKerberos(dir: string): Promise<Provider> {
  const realm = await KerberosRealm.start(dir, ['kafka/localhost', 'carol'], LIFETIME_MS);
  onTestFinished(() => realm.stop());
  return {
    javaOption: realm.javaOption,
    nodeUser: 'kafka/localhost',
    common: [
      'sasl.kerberos.service.name=kafka',
      'sasl.kerberos.min.time.before.relogin=1000',
      'sasl.kerberos.ticket.renew.window.factor=0.6',
      'sasl.kerberos.principal.to.local.rules=RULE:[1:$1](.*)s/^/staff-/,DEFAULT',
    ],
    login: (user) => [`sasl.jaas.config=${realm.loginModule(user)}`],
  };
}

async function startOAuth(): Promise<Provider> {
  const { url, server } = await startOidcServer(['kafka', 'carol'], LIFETIME_MS);
  onTestFinished(() => server.close().closeAllConnections());
  return {
    javaOption: `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${url}/token,${url}/jwks`,
    nodeUser: 'kafka',
    common: [
      `sasl.oauthbearer.token.endpoint.url=${url}/token`,
      `sasl.oauthbearer.jwks.endpoint.url=${url}/jwks`,
      `sasl.oauthbearer.expected.issuer=${url}`,
      `sasl.oauthbearer.expected.audience=${AUDIENCE}`,
      'sasl.oauthbearer.clock.skew.seconds=1',
      'sasl.login.refresh.window.factor=0.5',
      'sasl.login.refresh.min.period.seconds=0',
      'sasl.login.refresh.buffer.seconds=0',
    ],
    login: (user) => [
      `sasl.jaas.config=${OAUTH}.OAuthBearerLoginModule required clientId="${user}" clientSecret="of-${user}";`,
      `sasl.login.callback.handler.class=${OAUTH}.OAuthBearerLoginCallbackHandler`,
      `sasl.server.callback.handler.class=${OAUTH}.OAuthBearerValidatorCallbackHandler`,
    ],
  };
}

/** The arguments with which a tool logs in at the controllers with these lines. */
export function asClient(cluster: MigratingCluster, lines: readonly string[]): readonly string[] {
  const file = join(cluster.dir, 'client.properties');
  writeFileSync(file, lines.join('\n'));
  return [...cluster.atControllers(), '--command-config', file];
}

export function eventCount(cluster: MigratingCluster, event: string, ids: readonly number[] = cluster.ids): number {
  return ids.reduce((sum, id) => sum + cluster.log(id).split(`"event":"${event}"`).length - 1, 0);
}

/** Sends a signal to the JVM that the node has started last for its logins. */
export function signalJvm(cluster: MigratingCluster, id: number, signal: NodeJS.Signals): void {
  const [, pid] = must([...cluster.log(id).matchAll(/"jvmPid":(\d+)/g)].at(-1), `node ${id} has started no JVM`);
  process.kill(Number(pid), signal);
}
