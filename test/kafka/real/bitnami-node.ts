/** What Bitnami's chart 32 does with its default values, for a release `kafka` in the namespace `default`. */
import type { Command } from '../../machines/command.ts';
import { ORDINALS, type PodNames } from './pods.ts';

export const BITNAMI_KAFKA = '4.0.0';
export const BITNAMI_USER = 1001;
export const BITNAMI_MOUNT = '/bitnami/kafka';
export const BITNAMI_NAMES: PodNames = {
  statefulSet: 'kafka-controller',
  domain: 'kafka-controller-headless.default.svc.cluster.local',
};
/** The selector of its StatefulSet, which Kubernetes does not let anyone change. */
export const BITNAMI_SELECTOR: Readonly<Record<string, string>> = {
  'app.kubernetes.io/instance': 'kafka',
  'app.kubernetes.io/name': 'kafka',
  'app.kubernetes.io/component': 'controller-eligible',
  'app.kubernetes.io/part-of': 'kafka',
};
/** The chart's ids are 22 random letters and digits, which is seldom the canonical text of a uuid. */
export const BITNAMI_CLUSTER_ID = 'k3Zt8QwLr5NvB1xYc7HsJd';

/** `static`: as with `kraftVersion: 0`. */
export type Quorum = 'dynamic' | 'static';
export type Mechanism = (typeof MECHANISMS)[number];

const MECHANISMS = ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;
const CLIENT = 'user1';
/** The user as which the nodes log in at each listener. */
const OWN_USERS = { CLIENT: null, INTERNAL: 'inter_broker_user', CONTROLLER: 'controller_user' } as const;

const hostOf = (ordinal: number): string => `${BITNAMI_NAMES.statefulSet}-${ordinal}.${BITNAMI_NAMES.domain}`;
const passwordOf = (user: string): string => `of-${user}`;

/** The file that the init container of a pod writes. */
export function bitnamiProperties(ordinal: number, quorum: Quorum): readonly string[] {
  const logins = Object.entries(OWN_USERS).flatMap(([listener, own]) =>
    MECHANISMS.map((mechanism) => {
      const users = mechanism === 'PLAIN' ? [...(own === null ? [] : [own]), CLIENT] : [];
      const key = `listener.name.${listener}.${mechanism}.sasl.jaas.config`.toLowerCase();
      return `${key}=${loginModule(mechanism, own, users)}`;
    }),
  );
  return [
    `node.id=${ordinal}`,
    'process.roles=controller,broker',
    'listeners=CLIENT://:9092,INTERNAL://:9094,CONTROLLER://:9093',
    `advertised.listeners=CLIENT://${hostOf(ordinal)}:9092,INTERNAL://${hostOf(ordinal)}:9094`,
    'listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT,CLIENT:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT',
    'inter.broker.listener.name=INTERNAL',
    'controller.listener.names=CONTROLLER',
    quorum === 'static'
      ? `controller.quorum.voters=${ORDINALS.map((id) => `${id}@${hostOf(id)}:9093`).join()}`
      : `controller.quorum.bootstrap.servers=${ORDINALS.map((id) => `${hostOf(id)}:9093`).join()}`,
    `log.dir=${BITNAMI_MOUNT}/data`,
    'logs.dir=/opt/bitnami/kafka/logs',
    `sasl.enabled.mechanisms=${MECHANISMS.join()}`,
    'sasl.mechanism.inter.broker.protocol=PLAIN',
    'sasl.mechanism.controller.protocol=PLAIN',
    ...logins,
  ];
}

/** The arguments with which the image calls Kafka's storage tool before each start. */
export function bitnamiFormat(file: string, quorum: Quorum): Command {
  const users = MECHANISMS.slice(1).map(
    (name) => `--add-scram=${name}=[name=${CLIENT},password=${passwordOf(CLIENT)}]`,
  );
  const voters = ORDINALS.map((id) => `${id}@${hostOf(id)}:9093:p${id}Wm4RzT9aKe2LuX6bVn8f`);
  const dynamic = ['--feature=kraft.version=1', `--initial-controllers=${voters.join()}`];
  const flags = ['--ignore-formatted', `--cluster-id=${BITNAMI_CLUSTER_ID}`, ...users];
  return ['format', '--config', file, ...flags, ...(quorum === 'dynamic' ? dynamic : [])];
}

/** The file of a client. */
export function bitnamiClient(mechanism: Mechanism): readonly string[] {
  const module = loginModule(mechanism, CLIENT, []);
  return ['security.protocol=SASL_PLAINTEXT', `sasl.mechanism=${mechanism}`, `sasl.jaas.config=${module}`];
}

function loginModule(mechanism: Mechanism, own: string | null, users: readonly string[]): string {
  const module = mechanism === 'PLAIN' ? 'plain.PlainLoginModule' : 'scram.ScramLoginModule';
  const options = [
    ...(own === null ? [] : [`username="${own}"`, `password="${passwordOf(own)}"`]),
    ...users.map((user) => `user_${user}="${passwordOf(user)}"`),
  ];
  return `${[`org.apache.kafka.common.security.${module}`, 'required', ...options].join(' ')};`;
}
