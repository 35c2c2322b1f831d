/**
 * Reads from a Kafka file what is needed to check and to watch its broker. Values that cannot be read are left to
 * Kafka.
 */
import { ACCEPTED_LOSSES } from '../../base/settings/accepted-risks.ts';
import { type Address, parseAddress } from '../address.ts';
import type { CertificateFiles } from '../config.ts';
import { configError, problem, problemLines } from '../config-problem.ts';
import { ENVIRONMENT } from '../environment/environment-source.ts';
import { type HostEnvironment, workingDirectoryOf } from '../host-environment.ts';
import { readConfigFile } from '../load-config.ts';
import { CONTROLLER_MECHANISM_KEY, interBrokerListener } from './inter-broker-keys.ts';
import {
  missingLoginWarning,
  type ReplicaListener,
  readListenerLogin,
  readListenerStores,
  readReplicaListener,
} from './kafka-broker-login.ts';
import type { KafkaClient } from './kafka-client.ts';
import { readDirectories } from './kafka-directories.ts';
import type { KafkaFile } from './kafka-file.ts';
import { openKafkaFile } from './kafka-input.ts';
import { HTTP_KEY } from './kafka-keys.ts';
import { brokerItems, listenerName } from './kafka-listeners.ts';

/** Kafka's default of initial.broker.registration.timeout.ms. */
const REGISTRATION_TIMEOUT_MS = 60_000;

export interface ListenerStores {
  readonly listener: string;
  readonly files: CertificateFiles;
  /** The broker connects to other brokers or to the controllers with them. */
  readonly isForNodes: boolean;
}

export interface BrokerDetails {
  /** The directories in log.dirs. */
  readonly logDirs: readonly string[];
  /** What the operator has accepted to lose at a start. */
  readonly acceptedLosses: readonly string[];
  /** The addresses at which it looks for the controllers. */
  readonly controllers: readonly Address[];
  /** The name of the listener at which it connects to them. */
  readonly controllerListener: string;
  /** How long it waits for the controllers at its start. */
  readonly registrationTimeoutMs: number;
  /** The address for probes; null: none. */
  readonly http: Address | null;
  /** The stores of its listeners with TLS. Some may have a type that only Java can read. */
  readonly stores: readonly ListenerStores[];
  /** The listener that brokers use for each other. */
  readonly replicaListener: ReplicaListener | null;
  /** Why Quorate cannot log in to the brokers with this file; null: it can, or the brokers use passwords. */
  readonly loginWarning: string | null;
  /** How it connects to the controllers. Throws INVALID_ARGUMENT if Quorate cannot do the same. */
  controllerLogin(): KafkaClient;
  /** A message with the place of a key in the configuration; `key` null: with the name of the file. */
  problemLine(key: string | null, message: string): string;
}

/** `name`: a file that has a broker, or ENVIRONMENT. */
export function loadBrokerDetails(name: string, nodeId: number, host: HostEnvironment): BrokerDetails {
  const input = { name, ...(name === ENVIRONMENT ? { text: null } : readConfigFile(name)) };
  const file = openKafkaFile(input, host);
  const base = workingDirectoryOf(host);
  const servers = file.list('controller.quorum.bootstrap.servers');
  const controllers = servers.length > 0 ? servers : file.list('controller.quorum.voters');
  return {
    logDirs: readDirectories(file, nodeId, host).logDirs,
    acceptedLosses: file.list(ACCEPTED_LOSSES),
    controllers: controllers.flatMap((item) => parseAddress(item.replace(/^(\+?\d+@)?([\w.-]*:\/\/)?/, '')) ?? []),
    controllerListener: file.controllerListeners[0] ?? '',
    registrationTimeoutMs: Number(file.value('initial.broker.registration.timeout.ms')) || REGISTRATION_TIMEOUT_MS,
    http: parseAddress(file.value(HTTP_KEY) ?? ''),
    stores: readAllStores(file, base),
    replicaListener: readReplicaListener(openKafkaFile(input, host), base),
    loginWarning: missingLoginWarning(openKafkaFile(input, host)),
    controllerLogin() {
      const own = openKafkaFile(input, host);
      const [listener = ''] = own.controllerListeners;
      const { tls, sasl, checksHostName } = readListenerLogin(own, listener, CONTROLLER_MECHANISM_KEY, base);
      if (own.problems.length > 0) throw configError(own.source(), own.problems);
      return { tls: tls && { ...tls, checkHostName: checksHostName }, sasl };
    },
    problemLine(key, message) {
      if (key === null || !file.has(key)) return `${name}: ${message}`;
      return problemLines(file.source(), [problem([key], message)]).join('');
    },
  };
}

function readAllStores(file: KafkaFile, base: string): BrokerDetails['stores'] {
  if (file.keys().some((key) => key.endsWith('ssl.engine.factory.class'))) return [];
  const own = brokerItems(file, 'listeners').map(listenerName);
  const forControllers = file.controllerListeners.slice(0, 1);
  const forNodes = [interBrokerListener(file), ...forControllers];
  return [...own, ...forControllers].flatMap((listener) => {
    const files = readListenerStores(file, listener, base);
    return files === null ? [] : [{ listener, files, isForNodes: forNodes.includes(listener) }];
  });
}
