/** The users of these tests, and their clients in each protocol. */
import { must } from '../../../../src/base/assert.ts';
import type { SaslUser } from '../../../../src/base/sasl.ts';
import { AdminClient } from '../../../../src/client/admin-client.ts';
import { ChannelTls } from '../../../../src/net/channel/channel-tls.ts';
import { OutgoingConnection } from '../../../../src/net/kafka/outgoing-connection.ts';
import { CONSOLE_HEADER } from '../../../../src/server/http/same-site.ts';
import { withClient } from '../kafka-client.ts';
import type { MigratingCluster } from '../migrating-cluster.ts';

export const USERS = ['node', 'operator', 'alice', 'bob', 'eve'] as const;
export type User = (typeof USERS)[number];

const PASSWORDS = USERS.map((user) => `user_${user}="${user}"`).join(' ');

/** The line with all passwords of a listener, by which a node logs in as `user`. */
export function jaasLine(listener: string, user: User): string {
  const login = `org.apache.kafka.common.security.plain.PlainLoginModule required username="${user}" password="${user}"`;
  return `listener.name.${listener}.plain.sasl.jaas.config=${login} ${PASSWORDS};`;
}

export const LOGIN_LINES: readonly string[] = [
  'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,PLAINTEXT:SASL_PLAINTEXT',
  'inter.broker.listener.name=PLAINTEXT',
  'sasl.enabled.mechanisms=PLAIN',
  'sasl.mechanism.controller.protocol=PLAIN',
  'sasl.mechanism.inter.broker.protocol=PLAIN',
  jaasLine('controller', 'node'),
  jaasLine('plaintext', 'node'),
];
export const BUILDER_LINE = 'principal.builder.class=TestPlugins$Builder';

export function loginOf(name: User): SaslUser {
  return { mechanism: 'PLAIN', name, password: name };
}

/** Runs `work` on a new connection in Kafka's protocol. `user` null: without a login. */
export async function asKafkaClient<T>(
  user: User | null,
  address: string,
  work: (connection: OutgoingConnection) => Promise<T>,
  clientId = 'test',
): Promise<T> {
  const end = new AbortController();
  const channel = new ChannelTls(null, user && loginOf(user));
  return OutgoingConnection.open(channel, address, clientId, end.signal)
    .then(work)
    .finally(() => end.abort());
}

export function asAdmin<T>(user: User, addresses: string, work: (admin: AdminClient) => Promise<T>): Promise<T> {
  const options = { bootstrap: addresses.split(','), sasl: loginOf(user), timeoutMs: 60_000 };
  return withClient(AdminClient.connect(options), work);
}

/** A GET of the console, or with `change` a POST. */
export function atConsole(user: User, address: string, path: string, change?: object): Promise<Response> {
  const headers = {
    authorization: `Basic ${btoa(`${user}:${user}`)}`,
    'content-type': 'application/json',
    [CONSOLE_HEADER]: '1',
  };
  return fetch(`http://${address}${path}`, {
    headers,
    ...(change && { method: 'POST', body: JSON.stringify(change) }),
  });
}

/** The process id of the newest JVM that a node has started for its plug-ins. */
export function pluginJvmOf(cluster: MigratingCluster, id: number): number {
  return Number(must([...cluster.log(id).matchAll(/"jvmPid":(\d+)/g)].at(-1), `node ${id} has no such JVM`)[1]);
}
