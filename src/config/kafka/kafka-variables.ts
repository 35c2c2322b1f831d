/**
 * Environment variables for the keys of a Kafka file: `QUORATE_` and the key in capital letters, with `_` for dots.
 * `log.dirs` is QUORATE_LOG_DIRS.
 */

import { shownKey } from '../../base/settings/key-names.ts';
import { NODE_ID, PREFIX, variableName } from '../environment/environment-names.ts';
import { ourVariables } from '../environment/environment-settings.ts';
import type { Environment } from '../environment/placeholders.ts';
import { KAFKA_KEYS, LISTENER_KEYS, OWN_PREFIX, OWN_SETTINGS } from './kafka-keys.ts';
import type { Property } from './properties-text.ts';

/** Quorate's own keys begin with `quorate.`, which is not repeated in the variable. */
const KEYS: ReadonlyMap<string, string> = new Map(
  KAFKA_KEYS.map((key) => [variableName(key.replace(/^quorate\./, '')), key]),
);
/** These variables are the same as for cluster.yaml. */
const SETTING_KEYS: ReadonlyMap<string, string> = new Map(
  [...OWN_SETTINGS.keys()].map((key) => [variableName(key.slice(OWN_PREFIX.length)), key]),
);
const OF_LISTENER = LISTENER_KEYS.map((key) => [variableName(key).slice(PREFIX.length), key] as const);

/** A property from a variable or the command line, or from the file; then `variable` is null. */
export interface VariableProperty extends Property {
  readonly variable: string | null;
  /** The value if it is read as UTF-8, as earlier releases did. Kafka reads Latin-1. */
  readonly utf8Value?: string;
}
type ByVariable = VariableProperty & { readonly variable: string };

const NOWHERE = { line: 0, column: 0 };

export function setByVariable(variable: string, key: string, value: string): ByVariable {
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
    const key = name === NODE_ID ? undefined : (KEYS.get(name) ?? SETTING_KEYS.get(name) ?? ofListener(name));
    return key === undefined ? [] : [setByVariable(name, key, value)];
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

/** The properties of `--override key=value`. As in Kafka, a key alone has the empty value, and nothing is an escape. */
export function overrideProperties(overrides: readonly string[]): readonly VariableProperty[] {
  return overrides.map((pair) => {
    const [key = '', ...value] = pair.split('=');
    return setByVariable(`--override ${shownKey(key)}`, key, value.join('='));
  });
}
