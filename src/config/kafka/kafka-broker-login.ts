/** Reads from a Kafka server's .properties file how its broker connects to other brokers and to controllers. */
import { isSaslMechanism, SASL_MECHANISMS, type SaslUser } from '../../base/sasl.ts';
import type { CertificateFiles } from '../config.ts';
import { configError } from '../config-problem.ts';
import { ENVIRONMENT } from '../environment/environment-source.ts';
import { type HostEnvironment, thisMachine, workingDirectoryOf } from '../host-environment.ts';
import { withPaths } from '../listeners.ts';
import { isKafkaFile, readConfigFile } from '../load-config.ts';
import type { KafkaClient } from './kafka-client.ts';
import type { KafkaFile } from './kafka-file.ts';
import { openKafkaFile } from './kafka-input.ts';
import { mechanismText, readLogins, requireUser, serverSections } from './kafka-logins.ts';
import { readHostCheck, readStores } from './kafka-stores.ts';

const LISTENER_KEY = 'inter.broker.listener.name';
const PROTOCOL_KEY = 'security.inter.broker.protocol';
const MECHANISM_KEY = 'sasl.mechanism.inter.broker.protocol';

export interface InterBrokerLogin extends KafkaClient {
  /** The name of the listener that brokers use for each other. */
  readonly listener: string;
  /** False if the file turns off the check of host names in certificates. */
  readonly checksHostName: boolean;
}

/** `name`: the file of a configuration. null: it says nothing about brokers. Throws INVALID_ARGUMENT. */
export function loadInterBrokerLogin(name: string, host: HostEnvironment = thisMachine): InterBrokerLogin | null {
  if (name === ENVIRONMENT) return readInterBrokerLogin(name, null, host);
  const { text, bytes } = readConfigFile(name);
  return isKafkaFile(name, text) ? readInterBrokerLogin(name, text, host, bytes) : null;
}

/** `text` null: there is no file, but the variables of Kafka's container images. `bytes`: what it was decoded from. */
export function readInterBrokerLogin(
  name: string,
  text: string | null,
  host: HostEnvironment,
  bytes?: Uint8Array,
): InterBrokerLogin | null {
  const file = openKafkaFile({ name, text, bytes }, host);
  const listener = interBrokerListener(file);
  if (listener === null) return null;
  const login = { listener, ...readListenerLogin(file, listener, MECHANISM_KEY, workingDirectoryOf(host)) };
  if (file.problems.length > 0) throw configError(file.source(), file.problems);
  return login;
}

/** The listener that brokers use for each other. */
export interface ReplicaListener {
  readonly name: string;
  /** The stores with which they connect to it; null: it has no TLS, or only Java can read them. */
  readonly tls: CertificateFiles | null;
}

/** Like {@link loadInterBrokerLogin}, but also for a login that only Java has. */
export function loadReplicaListener(name: string, host: HostEnvironment): ReplicaListener | null {
  const input = { name, ...(name === ENVIRONMENT ? { text: null } : readConfigFile(name)) };
  if (input.text !== null && !isKafkaFile(name, input.text)) return null;
  return readReplicaListener(openKafkaFile(input, host), workingDirectoryOf(host));
}

/** null: the file says nothing about brokers. Relative paths start at `base`. */
export function readReplicaListener(file: KafkaFile, base: string): ReplicaListener | null {
  const name = interBrokerListener(file);
  if (name === null) return null;
  const problems = file.problems.length;
  const tls = readListenerStores(file, name, base);
  return { name, tls: file.problems.length > problems ? null : tls };
}

function interBrokerListener(file: KafkaFile): string | null {
  const named = file.value(LISTENER_KEY) ?? file.value(PROTOCOL_KEY);
  return named?.toUpperCase() ?? (file.isForBroker ? 'PLAINTEXT' : null);
}

/**
 * How the broker connects to a listener. `mechanismKey` names its SASL mechanism, and relative paths start at `base`.
 */
export function readListenerLogin(
  file: KafkaFile,
  listener: string,
  mechanismKey: string,
  base: string,
): Omit<InterBrokerLogin, 'listener'> {
  return {
    tls: readListenerStores(file, listener, base),
    sasl: protocolOf(file, listener).startsWith('SASL') ? readUser(file, listener, mechanismKey) : null,
    checksHostName: readHostCheck(file, prefixOf(listener)).checkHostName,
  };
}

/** null: the listener has no TLS. */
export function readListenerStores(file: KafkaFile, listener: string, base: string): CertificateFiles | null {
  if (!protocolOf(file, listener).endsWith('SSL')) return null;
  const prefix = prefixOf(listener);
  const { keys: _, ...stores } = readStores(file, (key) => (file.has(prefix + key) ? prefix + key : key));
  return withPaths(stores, base);
}

function protocolOf(file: KafkaFile, listener: string): string {
  const mappings = file.list('listener.security.protocol.map').map((mapping) => mapping.toUpperCase().split(':'));
  return mappings.find(([mapped]) => mapped?.trim() === listener)?.[1]?.trim() ?? listener;
}

function prefixOf(listener: string): string {
  return `listener.name.${listener.toLowerCase()}.`;
}

function readUser(file: KafkaFile, listener: string, mechanismKey: string): SaslUser | null {
  const mechanism = file.value(mechanismKey);
  if (mechanism === null || !isSaslMechanism(mechanism)) {
    file.refuse(mechanismKey, `${mechanismText(mechanism)}; Quorate can log in with ${SASL_MECHANISMS.join(', ')}`);
    return null;
  }
  const key = `${prefixOf(listener)}${mechanism.toLowerCase()}.sasl.jaas.config`;
  const logins = readLogins(file, key, serverSections(listener));
  const user = logins === null ? null : requireUser(file, key, logins);
  return user === null ? null : { mechanism, ...user };
}
