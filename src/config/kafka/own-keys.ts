/**
 * Reads the keys of a Kafka file that begin with `quorate.`. Kafka ignores them. `quorate.PATH` sets what PATH sets in
 * cluster.yaml, except the controllers and their security, for which a Kafka file has Kafka's keys.
 */

import { EARLY_FAILOVER_TOPICS } from '../../base/brokers/early-gate.ts';
import { DISK_RESERVE } from '../../base/disk-reserve.ts';
import { LOSSLESS_TOPICS } from '../../base/lossless-topics.ts';
import { ACCEPTED_LOSSES, ACCEPTED_RISKS } from '../../base/settings/accepted-risks.ts';
import { KEEP_DELETED_TOPICS, MAX_KEPT_TOPICS } from '../../base/settings/kept-topics.ts';
import { LEADER_RACKS } from '../../base/settings/leader-racks.ts';
import { PROTECTED_TOPICS, UNPROTECTED_TOPICS } from '../../base/settings/protected-topics.ts';
import { closestName } from '../../base/text/closest-name.ts';
import { UNCHECKED_LISTENERS } from '../../base/unchecked-listeners.ts';
import { variableName } from '../environment/environment-names.ts';
import { readVariable } from '../environment/environment-value.ts';
import { put } from '../plain-data.ts';
import { checkNumber } from '../schema.ts';
import { SETTINGS } from '../settings.ts';
import type { KafkaFile } from './kafka-file.ts';
import { HTTP_KEY, IGNORED_KEYS_KEY, OWN_PREFIX, OWN_SETTINGS } from './kafka-keys.ts';

const KNOWN_KEYS = [HTTP_KEY, IGNORED_KEYS_KEY, ACCEPTED_LOSSES, ...OWN_SETTINGS.keys()];

const STOP_TIMEOUT_KEY = `${OWN_PREFIX}timers.brokerStopTimeoutMs`;
/** A config of the cluster, which is easily taken for a key of the file. */
const HEALING_PAUSED = 'quorate.healing.paused';

export function isOwnKey(key: string): boolean {
  return key.toLowerCase().startsWith(OWN_PREFIX);
}

/**
 * Adds the file's settings to `sections`, which have the shape of cluster.yaml. They replace values from Kafka's keys.
 * The schema checks them later.
 */
export function addOwnSettings(file: KafkaFile, sections: object): void {
  for (const [key, kind] of OWN_SETTINGS) {
    const text = file.value(key);
    if (text === null) continue;
    const path = key.slice(OWN_PREFIX.length);
    const [section = '', name = ''] = path.split('.');
    // As in Kafka's switches, the case of the letters does not matter.
    const read = readVariable(section, kind, /^(true|false)$/i.test(text) ? text.toLowerCase() : text);
    if ('problem' in read) file.refuse(key, read.problem);
    else put(sections, [section, name], read.value);
    file.setBy(path, key);
  }
}

/** How long the broker may take to stop. A node without a controller has this setting too. */
export function readStopTimeout(file: KafkaFile): number {
  const setting = SETTINGS.timers.brokerStopTimeoutMs;
  const text = file.value(STOP_TIMEOUT_KEY);
  const read = text === null ? setting.default : checkNumber(setting, text);
  if (typeof read === 'number') return read;
  file.refuse(STOP_TIMEOUT_KEY, read.problem);
  return setting.default;
}

/** Warns of each key with the prefix that has no effect on this node. */
export function warnOfUnusedOwnKeys(file: KafkaFile, hasController: boolean): void {
  for (const { key, variable } of file.written()) {
    if (!isOwnKey(key) || !file.has(key)) continue;
    const warn = (message: string): void => void file.warnings.push({ path: [key], atKey: true, message });
    if (!KNOWN_KEYS.includes(key)) warn(`is not a setting, and is ignored${hintFor(key, variable)}`);
    // All nodes may share their variables.
    else if (!hasController && variable === null && OWN_SETTINGS.has(key) && key !== STOP_TIMEOUT_KEY)
      warn('is ignored, because this node has no controller; set it on the controllers');
  }
}

function hintFor(key: string, variable: string | null): string {
  if (key === HEALING_PAUSED) return '; run `quorate healing off`';
  if (key === DISK_RESERVE) return `; run \`quorate configs alter --broker-defaults --add-config ${key}=PERCENT\``;
  if ([EARLY_FAILOVER_TOPICS, LOSSLESS_TOPICS, PROTECTED_TOPICS, UNPROTECTED_TOPICS].includes(key))
    return `; run \`quorate configs alter --broker-defaults --add-config ${key}=TOPIC\``;
  if (key === UNCHECKED_LISTENERS) return `; run \`quorate configs alter --broker-defaults --add-config ${key}=NAME\``;
  if (key === LEADER_RACKS) return `; run \`quorate configs alter --broker-defaults --add-config ${key}=RACK\``;
  if (key === KEEP_DELETED_TOPICS) return `; run \`quorate configs alter --broker-defaults --add-config ${key}=MS\``;
  if (key === MAX_KEPT_TOPICS) return `; run \`quorate configs alter --broker-defaults --add-config ${key}=NUMBER\``;
  if (key === ACCEPTED_RISKS) return `; run \`quorate configs alter --broker-defaults --add-config ${key}=RISK\``;
  const typed = key.slice(OWN_PREFIX.length);
  const paths = KNOWN_KEYS.map((known) => known.slice(OWN_PREFIX.length));
  const path = closestName(typed, paths) ?? paths.find((each) => each.endsWith(`.${typed.split('.').at(-1)}`));
  if (path === undefined) return '';
  // The variables of Kafka's images cannot spell a key with capital letters.
  return ` (did you mean ${variable?.startsWith('KAFKA_') ? variableName(path) : OWN_PREFIX + path}?)`;
}
