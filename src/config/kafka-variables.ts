/**
 * Environment variables for the keys of a Kafka file: `QUORATE_` and the key in capital letters, with `_` for dots. `log.dirs` is
 * QUORATE_LOG_DIRS.
 */
import { isForOthers, NODE_ID, PREFIX, variableName } from './environment-names.ts';
import { ourVariables } from './environment-settings.ts';
import { DEFAULT_DIRECTORY } from './environment-value.ts';
import { KAFKA_KEYS, LISTENER_KEYS } from './kafka-keys.ts';
import type { Environment } from './placeholders.ts';
import type { Property } from './properties-text.ts';

/** Quorate's own keys begin with `quorate.`, which is not repeated in the variable. */
const KEYS: ReadonlyMap<string, string> = new Map(
  KAFKA_KEYS.map((key) => [variableName(key.replace(/^quorate\./, '')), key]),
);
const OF_LISTENER = LISTENER_KEYS.map((key) => [variableName(key).slice(PREFIX.length), key] as const);

/** A property from a variable, or from the file; then `variable` is null. */
export interface SaidProperty extends Property {
  readonly variable: string | null;
}
type ByVariable = SaidProperty & { readonly variable: string };

const NOWHERE = { line: 0, column: 0 };

export function saidByVariable(variable: string, key: string, value: string): ByVariable {
  return { key, value, variable, keyPlace: NOWHERE, valuePlace: NOWHERE };
}

/** All variables that can be set. Those for single listeners are included only if they are set. */
export function kafkaVariables(environment: Environment): readonly string[] {
  return [...KEYS.keys(), ...kafkaProperties(environment).map(({ variable }) => variable)];
}

/** The properties in the environment. They override those of the file. */
export function kafkaProperties(environment: Environment): readonly ByVariable[] {
  return ourVariables(environment).flatMap(([name, value]) => {
    // own-id.ts reads the id of this node, for both kinds of files.
    const key = name === NODE_ID ? undefined : (KEYS.get(name) ?? ofListener(name));
    return key === undefined ? [] : [saidByVariable(name, key, value)];
  });
}

/** The key for a variable such as `QUORATE_LISTENER_NAME_CONTROLLER_SSL_KEYSTORE_LOCATION`. */
function ofListener(variable: string): string | undefined {
  const rest = /^QUORATE_LISTENER_NAME_(.+)$/.exec(variable)?.[1] ?? '';
  for (const [name, key] of OF_LISTENER) {
    if (rest.length > name.length + 1 && rest.endsWith(`_${name}`))
      return `listener.name.${rest.slice(0, -name.length - 1).toLowerCase()}.${key}`;
  }
  return undefined;
}

// Reads the environment variables of Kafka's container images: `KAFKA_LOG_DIRS` for `log.dirs`, or `KAFKA_CFG_LOG_DIRS` in
// Bitnami's. They are used if they describe a controller and there is no other configuration.

const IMAGE_PREFIX = /^KAFKA_(?:CFG_)?/;
/** Variables for the Java process, and for the scripts of the images. */
const FOR_THE_IMAGE = /_OPTS$|^KAFKA_(VERSION|HOME|ENABLE_KRAFT|KRAFT_CLUSTER_ID|(TOOLS_)?LOG4J_.*|JMX_.*)$/;
const CLUSTER_IDS = ['KAFKA_KRAFT_CLUSTER_ID', 'CLUSTER_ID'];
/** The images format their volume with this id. Kafka's files do not have this key. */
export const CLUSTER_ID_KEY = 'cluster.id';
const SEPARATORS = ['.', '_', '-'];

/** The properties, sorted by variable; empty if the variables do not describe a controller. */
export function imageProperties(environment: Environment): readonly SaidProperty[] {
  const properties = Object.entries(environment)
    .filter((entry): entry is [string, string] => IMAGE_PREFIX.test(entry[0]) && (entry[1] ?? '') !== '')
    .filter(([name]) => !FOR_THE_IMAGE.test(name) && !isForOthers(name))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => saidByVariable(name, keyOf(name), value));
  if (!properties.some(({ key, value }) => key === 'process.roles' && value.includes('controller'))) return [];
  // Kafka's images have a volume for the log, and so does Quorate's.
  const hasDir = properties.some(({ key }) => ['log.dirs', 'log.dir', 'metadata.log.dir'].includes(key));
  const ids = CLUSTER_IDS.map((name) => saidByVariable(name, CLUSTER_ID_KEY, environment[name] ?? ''));
  return [
    ...properties,
    ...(hasDir ? [] : [saidByVariable('KAFKA_LOG_DIRS', 'log.dirs', DEFAULT_DIRECTORY)]),
    ...ids.filter(({ value }) => value !== ''),
  ];
}

/** `_` stands for a dot, `__` for `_`, `___` for `-`. */
function keyOf(variable: string): string {
  return variable
    .replace(IMAGE_PREFIX, '')
    .toLowerCase()
    .replace(/_{1,3}/g, (run) => SEPARATORS[run.length - 1] ?? run);
}
