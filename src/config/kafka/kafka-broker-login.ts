/** Reads from a Kafka server's .properties file how its broker connects to other brokers and to controllers. */

import { type ClientLogin, isSaslMechanism, type SaslUser } from '../../base/sasl.ts';
import type { CertificateFiles } from '../config.ts';
import { configError, problem, problemLines } from '../config-problem.ts';
import { ENVIRONMENT } from '../environment/environment-source.ts';
import { type HostEnvironment, thisMachine, workingDirectoryOf } from '../host-environment.ts';
import { withPaths } from '../listeners.ts';
import { isKafkaFile, readConfigFile } from '../load-config.ts';
import {
  CONTROLLER_MECHANISM_KEY,
  interBrokerListener,
  MECHANISM_KEY,
  prefixOf,
  protocolOf,
} from './inter-broker-keys.ts';
import type { KafkaClient } from './kafka-client.ts';
import type { KafkaFile } from './kafka-file.ts';
import { openKafkaFile } from './kafka-input.ts';
import {
  jaasKey,
  loginUser,
  mechanismsKey,
  mechanismText,
  readLogins,
  requireUser,
  serverSections,
  tryLogins,
} from './kafka-logins.ts';
import { readHostCheck, readStores } from './kafka-stores.ts';
import { hasJavaModule, javaLoginIn, KERBEROS, logsInByJava, missingModuleText } from './login-classes.ts';

export interface InterBrokerLogin extends KafkaClient {
  /** The listener that brokers use for each other. */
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
  if (listener === null || hasOnlyVotersLogin(file, listener)) return null;
  const base = workingDirectoryOf(host);
  const login = needsJava(file, listener)
    ? otherLogin(file, listener, base)
    : { listener, ...readListenerLogin(file, listener, MECHANISM_KEY, base) };
  if (file.problems.length > 0) throw configError(file.source(), file.problems);
  return login;
}

/** Why the file has no login for Quorate, if brokers use OAuth or Kerberos among each other; null: it has one. */
export function missingLoginWarning(file: KafkaFile): string | null {
  const listener = interBrokerListener(file);
  if (listener === null || !needsJava(file, listener) || findLogin(file, listener) !== null) return null;
  const effect = "The controller may not learn the brokers' disk space, log ends and min.insync.replicas";
  return problemLines(file.source(), [problem([MECHANISM_KEY], `${noLoginText(file, listener)}. ${effect}`)]).join('');
}

/**
 * Whether the file of a controller without a broker takes the credentials for this listener from where it takes those
 * for the quorum, such as the section KafkaServer of a JAAS file. Then nothing says that the brokers have them.
 */
function hasOnlyVotersLogin(file: KafkaFile, listener: string): boolean {
  const [ofVoters] = file.controllerListeners;
  const hasSasl = (name: string): boolean => protocolOf(file, name).startsWith('SASL');
  if (file.isForBroker || ofVoters === undefined || !hasSasl(listener) || !hasSasl(ofVoters)) return false;
  const mechanism = file.value(MECHANISM_KEY) ?? KERBEROS;
  const login = isSaslMechanism(mechanism) ? { mechanism } : (findLogin(file, listener)?.sasl ?? { mechanism });
  if (login.mechanism === KERBEROS) return false;
  const { section } = tryLogins(file, listener, login.mechanism);
  const own = tryLogins(file, ofVoters, file.value(CONTROLLER_MECHANISM_KEY) ?? KERBEROS);
  return listener === ofVoters || (section !== null && section === own.section);
}

/** Whether brokers log in to each other by a mechanism that only Java has. */
function needsJava(file: KafkaFile, listener: string): boolean {
  return protocolOf(file, listener).startsWith('SASL') && !isSaslMechanism(file.value(MECHANISM_KEY) ?? '');
}

function noLoginText(file: KafkaFile, listener: string): string {
  const mechanism = file.value(MECHANISM_KEY);
  const lacks = `${jaasKey(listener, mechanism ?? KERBEROS)} ${missingModuleText(mechanism ?? KERBEROS)}`;
  return `${mechanismText(mechanism)}, but ${lacks}`;
}

/** Returns null after reporting a problem. */
function otherLogin(file: KafkaFile, first: string, base: string): InterBrokerLogin | null {
  const found = findLogin(file, first);
  if (found !== null) return { ...found, ...readTransport(file, found.listener, base) };
  file.refuse(MECHANISM_KEY, noLoginText(file, first));
  return null;
}

/**
 * A node with a broker sends only what that broker sends to the others too. For a controller alone, a password comes
 * first, because it needs no JVM.
 */
function findLogin(
  file: KafkaFile,
  listener: string,
): { readonly listener: string; readonly sasl: ClientLogin } | null {
  const mechanism = file.value(MECHANISM_KEY) ?? KERBEROS;
  const hasModule = hasJavaModule(tryLogins(file, listener, mechanism));
  const inJava = hasModule ? { listener, sasl: javaLoginIn(file, listener, mechanism) } : null;
  return file.isForBroker ? inJava : (findUser(file, listener) ?? inJava);
}

/** The first user with a password in the login modules of the listener. */
function findUser(file: KafkaFile, listener: string): { readonly listener: string; readonly sasl: SaslUser } | null {
  for (const mechanism of file.list(mechanismsKey(file, listener)).filter(isSaslMechanism)) {
    const user = loginUser(tryLogins(file, listener, mechanism));
    if (user !== null) return { listener, sasl: { mechanism, ...user } };
  }
  return null;
}

/** The listener that brokers use for each other. */
export interface ReplicaListener {
  readonly name: string;
  /** The stores with which they connect to it; null: it has no TLS, or only Java can read them. */
  readonly tls: CertificateFiles | null;
}

/** Like {@link loadInterBrokerLogin}, but also for a file without a usable login. */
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
    ...readTransport(file, listener, base),
    sasl: protocolOf(file, listener).startsWith('SASL') ? readLogin(file, listener, mechanismKey) : null,
  };
}

function readTransport(
  file: KafkaFile,
  listener: string,
  base: string,
): Pick<InterBrokerLogin, 'tls' | 'checksHostName'> {
  return {
    tls: readListenerStores(file, listener, base),
    checksHostName: readHostCheck(file, prefixOf(listener)).checkHostName,
  };
}

/** null: the listener has no TLS. */
export function readListenerStores(file: KafkaFile, listener: string, base: string): CertificateFiles | null {
  if (!protocolOf(file, listener).endsWith('SSL')) return null;
  const prefix = prefixOf(listener);
  const stores = readStores(file, (key) => (file.has(prefix + key) ? prefix + key : key));
  return withPaths(stores, base);
}

function readLogin(file: KafkaFile, listener: string, mechanismKey: string): ClientLogin | null {
  const mechanism = file.value(mechanismKey) ?? KERBEROS;
  const key = jaasKey(listener, mechanism);
  const logins = readLogins(file, key, serverSections(listener));
  if (logins === null) return null;
  if (logsInByJava(file, listener, mechanism, logins)) return javaLoginIn(file, listener, mechanism);
  if (!isSaslMechanism(mechanism)) {
    file.refuse(mechanismKey, `${mechanismText(file.value(mechanismKey))}, but ${key} ${missingModuleText(mechanism)}`);
    return null;
  }
  const user = requireUser(file, key, logins);
  return user === null ? null : { mechanism, ...user };
}
