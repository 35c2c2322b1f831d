/** Brokers log in to each other with SCRAM, so that a test can change their password while they run. */
import { LISTENERS } from './node-properties.ts';

const MECHANISM = 'SCRAM-SHA-256';
const MODULE = 'org.apache.kafka.common.security.scram.ScramLoginModule';
export const REPLICA_USER = 'replicas';
export const REPLICA_PASSWORD = 'replica-secret';

/** For each server.properties. The other listeners stay open. */
export const REPLICA_LOGIN_LINES: readonly string[] = [
  `listener.security.protocol.map=${LISTENERS.map((name) => `${name}:${name === 'REPLICAS' ? 'SASL_' : ''}PLAINTEXT`).join()}`,
  `sasl.enabled.mechanisms=${MECHANISM}`,
  `sasl.mechanism.inter.broker.protocol=${MECHANISM}`,
  `listener.name.replicas.${MECHANISM.toLowerCase()}.sasl.jaas.config=${MODULE} required username="${REPLICA_USER}" password="${REPLICA_PASSWORD}";`,
];

/** For the command that formats a node. */
export const REPLICA_LOGIN_FLAGS: readonly string[] = [
  '--add-scram',
  `${MECHANISM}=[name=${REPLICA_USER},password=${REPLICA_PASSWORD}]`,
];
