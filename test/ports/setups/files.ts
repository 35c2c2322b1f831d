/** The certificates, settings and metadata that the set-ups share. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SecurityOptions } from '../../../src/client/client-tls.ts';
import { writeKafkaNode } from '../../cli/migration/kafka-node.ts';
import { topic } from '../../migration/kafka-files/kafka-files.ts';
import { type Entry, LEVEL } from '../../migration/kafka-files/kafka-log-files.ts';
import { USER } from '../clients/sasl.ts';
import { CLUSTER_ID, HIDDEN, KNOWN_TOPIC, LOOPBACK } from '../generate/values.ts';
import type { Place } from '../subject.ts';
import { ROOT_CERTIFICATE, validPem } from '../tls/chains.ts';
import { runToSuccess } from './node-process.ts';

export const ADMIN_LOGIN = { mechanism: 'PLAIN', name: 'admin', password: `${HIDDEN}-admin` } as const;
export const NODE_PASSWORD = `${HIDDEN}-node`;
export const KAFKA_LOG: readonly Entry[] = [LEVEL, topic(KNOWN_TOPIC), topic(`${HIDDEN}-topic`)].map((record) => ({
  epoch: 4,
  record,
}));

/** Writes the files that `quorate certs init` would, and returns the credentials of the super user. */
export function writeCertificates(dir: string): Required<Pick<SecurityOptions, 'tls'>> {
  const path = (name: string): string => join(dir, 'certs', name);
  mkdirSync(path(''));
  writeFileSync(path('ca.crt'), ROOT_CERTIFICATE.toString());
  for (const name of ['controller-1', 'admin']) {
    const { certificate, key } = validPem(name);
    writeFileSync(path(`${name}.crt`), certificate);
    writeFileSync(path(`${name}.key`), key, { mode: 0o600 });
    writeFileSync(path(`${name}.pem`), key + certificate, { mode: 0o600 });
  }
  return { tls: { caFile: path('ca.crt'), certificateFile: path('admin.crt'), keyFile: path('admin.key') } };
}

export const ACL_LINE = 'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer';

export function sslLines(dir: string): readonly string[] {
  return [
    'listener.security.protocol.map=CONTROLLER:SSL',
    'ssl.client.auth=required',
    'ssl.keystore.type=PEM',
    `ssl.keystore.location=${join(dir, 'certs', 'controller-1.pem')}`,
    'ssl.truststore.type=PEM',
    `ssl.truststore.location=${join(dir, 'certs', 'ca.crt')}`,
  ];
}

export function saslLines(mechanisms: readonly string[]): readonly string[] {
  const users = `user_node="${NODE_PASSWORD}" user_admin="${ADMIN_LOGIN.password}" user_${USER.name}="${USER.password}"`;
  const entryOf = (mechanism: string): string =>
    mechanism === 'PLAIN'
      ? `plain.PlainLoginModule required username="node" password="${NODE_PASSWORD}" ${users};`
      : 'scram.ScramLoginModule required;';
  const key = (mechanism: string): string => `listener.name.controller.${mechanism.toLowerCase()}.sasl.jaas.config`;
  return [
    'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT',
    `sasl.enabled.mechanisms=${mechanisms.join()}`,
    'sasl.mechanism.controller.protocol=PLAIN',
    ...mechanisms.map((mechanism) => `${key(mechanism)}=org.apache.kafka.common.security.${entryOf(mechanism)}`),
  ];
}

/** Passwords within TLS, and ACLs. The listener asks for a certificate, which does not decide who a client is. */
export function saslSslLines(dir: string, mechanisms: readonly string[]): readonly string[] {
  return [
    ...[...sslLines(dir), ...saslLines(mechanisms)].filter((line) => !/^(listener\.security|ssl\.client)/.test(line)),
    'listener.security.protocol.map=CONTROLLER:SASL_SSL',
    'listener.name.controller.ssl.client.auth=requested',
    ACL_LINE,
    'super.users=User:node;User:admin',
  ];
}

/** The file of a Kafka client that logs in as the user without permissions. */
export function scramClientLines(): readonly string[] {
  const module = 'org.apache.kafka.common.security.scram.ScramLoginModule';
  return [
    'security.protocol=SASL_PLAINTEXT',
    'sasl.mechanism=SCRAM-SHA-256',
    `sasl.jaas.config=${module} required username="${USER.name}" password="${USER.password}";`,
  ];
}

/**
 * Writes the files of Kafka's voter 1 with two topics, adopts it, and returns the arguments that start it. As the only
 * voter it becomes a controller, and otherwise a stand-in.
 */
export async function adoptedNode(
  place: Place,
  ports: readonly number[],
  httpPort: number,
  settings: readonly string[],
): Promise<readonly string[]> {
  const lines = [...settings, `quorate.http.listener=${LOOPBACK}:${httpPort}`];
  const { file } = writeKafkaNode(place.dir, { id: 1, ports, log: KAFKA_LOG, clusterId: CLUSTER_ID, lines });
  await runToSuccess(place, ['adopt', '--rolling', file]);
  return ['server', '-c', file];
}

/** Writes a cluster.yaml whose controllers have these ports, and returns its path. */
export function writeYaml(dir: string, ports: readonly number[], httpPort: number, more: string): string {
  const controllers = ports.map(
    (port, index) =>
      `  - { id: ${index + 1}, dir: data-${index + 1}, listeners: { QUORATE: "${LOOPBACK}:${port}" }` +
      `${index === 0 ? `, http: "${LOOPBACK}:${httpPort}"` : ''} }\n`,
  );
  const file = join(dir, 'cluster.yaml');
  writeFileSync(file, `controllers:\n${controllers.join('')}${more}`);
  return file;
}

/** Formats controller 1 of a cluster.yaml, and returns the arguments that start it. */
export async function formattedNode(place: Place, file: string): Promise<readonly string[]> {
  const node = ['-c', file, '--node-id', '1'];
  await runToSuccess(place, ['storage', 'format', '-t', CLUSTER_ID, ...node]);
  return ['controller', ...node];
}
