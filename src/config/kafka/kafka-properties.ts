/**
 * Converts a Kafka server's .properties file to the configuration of one Quorate controller. One warning lists the keys
 * that are not used.
 */

import { KEYS_OF_KAFKA } from '../../base/settings/kafka/find-setting.ts';
import { isLikeKey, shownKey } from '../../base/settings/key-names.ts';
import { closestName } from '../../base/text/closest-name.ts';
import type { Address } from '../address.ts';
import type { UnobeyedSettings } from '../config.ts';
import { type ConfigProblem, shown, type WrittenConfig } from '../config-problem.ts';
import { connectionKeysOf } from '../connection-limits.ts';
import type { HostEnvironment } from '../host-environment.ts';
import { REPORTER_KEYS } from '../metrics-reporters.ts';
import { hasPrefixOfKafka } from './described-configs.ts';
import { CLUSTER_ID_KEY } from './image-variables.ts';
import { isInterBrokerKey } from './inter-broker-keys.ts';
import { readKafkaControllers } from './kafka-controllers.ts';
import type { KafkaFile } from './kafka-file.ts';
import {
  isOnlyForController,
  isSecurityKey,
  POLICY_KEYS,
  TOKEN_MASTER_KEY,
  TOKEN_SECRET_KEY,
  USED_KEYS,
  ZOOKEEPER_MIGRATION_KEY,
} from './kafka-keys.ts';
import { readKafkaSecurity, readProtocols } from './kafka-security.ts';
import { readKafkaSettings } from './kafka-settings.ts';
import { addOwnSettings, isOwnKey, warnOfUnusedOwnKeys } from './own-keys.ts';
import { unobeyedSettings } from './refusals/unobeyed-settings.ts';

/** The content of a Kafka file, in the shape of cluster.yaml. */
export interface KafkaConfig extends WrittenConfig {
  readonly warnings: readonly ConfigProblem[];
  readonly nodeId: number | null;
  readonly bootstrapServers: readonly Address[];
  readonly unobeyedSettings?: UnobeyedSettings;
}

export function readKafkaConfig(file: KafkaFile, host: HostEnvironment): KafkaConfig {
  const { problems, warnings } = file;
  if (!checkRoles(file)) {
    return { data: null, source: file.source(), problems, warnings, nodeId: null, bootstrapServers: [] };
  }
  const nodeId = readNodeId(file);
  const clusterId = readClusterId(file);
  file.setBy('quorum.autoJoin', 'controller.quorum.auto.join.enable');
  const { controllers, bootstrapServers, listenerNames } = readKafkaControllers(file, nodeId, host);
  const protocols = readProtocols(file, listenerNames);
  const security = readKafkaSecurity(file, protocols);
  const tokenKey = file.isSet(TOKEN_SECRET_KEY) ? TOKEN_SECRET_KEY : TOKEN_MASTER_KEY;
  const tokenSecretKey = file.value(tokenKey);
  file.setBy('security.tokenSecretKey', tokenKey);
  if (file.switch(ZOOKEEPER_MIGRATION_KEY) === true) {
    const first = "if brokers still run with ZooKeeper, finish the migration with Kafka's controllers first";
    file.warn(
      ZOOKEEPER_MIGRATION_KEY,
      `is true, but Quorate reads nothing from ZooKeeper: ${first}; then remove this key`,
    );
  }
  sortKeys(file, security, [...USED_KEYS, ...connectionKeysOf(file), ...(clusterId === null ? [] : [CLUSTER_ID_KEY])]);
  warnOfUnusedOwnKeys(file, true);
  const settings = readKafkaSettings(file);
  addOwnSettings(file, settings);
  return {
    data: {
      clusterId,
      controllers,
      quorum: { autoJoin: file.switch('controller.quorum.auto.join.enable') ?? false },
      ...settings,
      ...(security === null && tokenSecretKey === null ? {} : { security: { ...security, tokenSecretKey } }),
    },
    source: file.source(),
    problems,
    warnings,
    nodeId,
    bootstrapServers,
    unobeyedSettings: (javaOptions) => unobeyedSettings(file, protocols, javaOptions),
  };
}

/** The cluster id from the variables of a container image; null: they have none. In a file, Kafka ignores the key. */
export function readClusterId(file: KafkaFile): string | null {
  if (!file.written().some(({ key, variable }) => key === CLUSTER_ID_KEY && variable !== null)) return null;
  file.setBy('clusterId', CLUSTER_ID_KEY);
  return file.value(CLUSTER_ID_KEY);
}

/**
 * Reports invalid roles, and returns whether the file has a controller. If it has only a broker, no other problems are
 * reported.
 */
function checkRoles(file: KafkaFile): boolean {
  const key = 'process.roles';
  const roles = file.list(key);
  if (roles.length === 0) {
    file.refuse(key, 'is missing or empty (a legacy cluster with ZooKeeper?); allowed: controller, broker, or both');
    return true;
  }
  if (roles.some((role) => role !== 'controller' && role !== 'broker')) {
    file.refuse(key, `is ${shown(roles.join(','))}; allowed: controller, broker, or both`);
    return false;
  }
  if (roles.includes('controller')) return true;
  const what = 'is broker, so this file has no controller; quorate server starts the broker';
  file.refuse(key, `${what}; allowed here: process.roles=controller, or broker,controller`);
  return false;
}

/** Reads `node.id`, or `broker.id`, its older name. */
export function readNodeId(file: KafkaFile): number | null {
  const key = file.value('node.id') === null && file.has('broker.id') ? 'broker.id' : 'node.id';
  const text = file.value(key);
  const id = /^\+?\d{1,10}$/.test(text ?? '') ? Number(text) : Number.NaN;
  if (!(id <= 2_147_483_647)) {
    const what = text === null ? 'is missing' : `is ${shown(text)}`;
    file.refuse(key, `${what}; allowed: a whole number from 0 to 2147483647`);
    return null;
  }
  const older = file.value('broker.id');
  if (older !== null && Number(older) !== id) {
    file.refuse('broker.id', `is ${shown(older)}, but node.id is ${id}; allowed: one of the two`);
  }
  return id;
}

/**
 * Warns about unused keys. They are not errors, as in Kafka, because many files have keys of plug-ins and
 * distributions.
 */
function sortKeys(file: KafkaFile, security: object | null, used: readonly string[]): void {
  const isSecured = security !== null;
  const hasPlugins =
    (isSecured && 'plugins' in security) ||
    [...Object.values(POLICY_KEYS), ...REPORTER_KEYS].some((key) => file.isSet(key)) ||
    file.keys().some((key) => /sasl\.[a-z.]+\.class$/.test(key) && file.isSet(key));
  const ignored: string[] = [];
  for (const key of file.keys()) {
    if (isOwnKey(key) || isInterBrokerKey(file, key) || REPORTER_KEYS.includes(key)) continue;
    if (used.includes(key) || (isSecured && isSecurityKey(key)) || key.startsWith('config.providers')) continue;
    const intended = KEYS_OF_KAFKA.has(key)
      ? null
      : closestName(key, USED_KEYS, Math.min(3, Math.floor(key.length / 4)));
    if (intended === null) ignored.push(key);
    else file.warnings.push({ path: [key], atKey: true, message: `is not known (did you mean ${intended}?)` });
  }
  const fromVariables = file.written().flatMap(({ key, variable }) => (variable === null ? [] : [key]));
  const [first, ...others] = ignored
    .filter((key) => isLikeKey(key) || fromVariables.includes(key))
    // Plug-ins get the whole file, and nobody knows which keys they read.
    .filter((key) => !hasPlugins || hasPrefixOfKafka(key) || /^listener\.name\.[^.]+\.(ssl|max)\./.test(key))
    .filter((key) => !file.isForBroker || isOnlyForController(key, file.controllerListeners));
  if (first !== undefined) {
    const more = others.length === 0 ? '' : `, nor are ${others.map(shownKey).join(', ')}`;
    const message = `is not used here${more}${hasPlugins ? ', unless by a plug-in' : ''}`;
    file.warnings.push({ path: [first], atKey: true, message });
  }
  // These can be lines of a private key: they are not shown.
  const odd = ignored.find((key) => !isLikeKey(key) && !fromVariables.includes(key));
  if (odd === undefined) return;
  const { line } = file.source().placeOf([odd], true);
  const message = `line ${line} does not begin with a Kafka key: does the line before it lack a backslash at its end?`;
  file.warnings.push({ path: [], atKey: true, message });
}
