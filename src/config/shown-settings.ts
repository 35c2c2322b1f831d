/** Lists the settings of a checked configuration, each with the place that it comes from. */

import { fileName } from '../base/file-reference.ts';
import type { NodeId } from '../base/ids.ts';
import { SECRET_KEYS } from './config.ts';
import type { ConfigPath, ConfigSource } from './config-problem.ts';
import { variableName } from './environment/environment-names.ts';
import { imageVariableOf } from './kafka/kafka-keys.ts';
import { isMap } from './plain-data.ts';

export interface ShownSetting {
  /** Its path in cluster.yaml, with the ids of controllers instead of their positions; or else Kafka's key. */
  readonly name: string;
  /** Secrets are hidden. */
  readonly value: unknown;
  /** `file:line`, an environment variable, or `default`. */
  readonly from: string;
  /** The environment variable for this setting. */
  readonly variable: string;
}

const DEFAULT = 'default';
/** They are only for messages. */
const NAMES_OF_KEYS = '.java.keys';
/** Settings of other controllers that do not matter to this one. */
const THEIR_OWN = ['dir', 'http'];

/** `shape` is the data of cluster.yaml. With `nodeId`, only settings that matter to that controller. */
export function shownSettings(shape: unknown, source: ConfigSource, nodeId: NodeId | null): readonly ShownSetting[] {
  const settings: ShownSetting[] = [];
  const add = (value: unknown, path: ConfigPath, name: string): void => {
    if (name.endsWith(NAMES_OF_KEYS)) return;
    if (isMap(value)) {
      for (const [key, inner] of Object.entries(value))
        add(inner, [...path, key], name === '' ? key : `${name}.${key}`);
      return;
    }
    const isSecret = SECRET_KEYS.includes(String(path.at(-1))) && value !== null;
    const from = value === null ? DEFAULT : originOf(path, source);
    settings.push({ name, value: isSecret ? '[redacted]' : withoutSecrets(value), from, variable: variableName(name) });
  };
  for (const [key, value] of Object.entries(isMap(shape) ? shape : {})) {
    if (key !== 'controllers' || !Array.isArray(value)) {
      add(value, [key], key);
      continue;
    }
    for (const [index, entry] of value.entries()) {
      const { id, ...rest } = entry as { readonly id: NodeId } & Readonly<Record<string, unknown>>;
      for (const [inner, setting] of Object.entries(rest)) {
        if (nodeId !== null && id !== nodeId && THEIR_OWN.includes(inner)) continue;
        add(setting, [key, index, inner], `${key}.${id}.${inner}`);
      }
    }
  }
  return settings;
}

/** For keys of a Kafka file that have no place in cluster.yaml, and are no secrets. */
export function shownKafkaKeys(
  values: Readonly<Record<string, string>>,
  source: ConfigSource,
): readonly ShownSetting[] {
  return Object.entries(values).map(([name, value]) => ({
    name,
    value,
    from: originOf([name], source),
    variable: imageVariableOf(name),
  }));
}

function originOf(path: ConfigPath, source: ConfigSource): string {
  if (!source.defines(path)) return DEFAULT;
  // One variable sets a whole list, so its name is enough.
  const variable = source.variableAt(path);
  if (variable !== null) return /^\w+/.exec(variable)?.[0] ?? variable;
  return `${source.file}:${source.placeOf(path, false).line}`;
}

/** Returns plain data in which secrets are hidden at any depth. */
export function withoutSecrets(value: unknown): unknown {
  if (value === undefined) return value;
  return JSON.parse(
    JSON.stringify(value, (key, inner: unknown) =>
      SECRET_KEYS.includes(key) && inner !== null ? '[redacted]' : typeof inner === 'string' ? fileName(inner) : inner,
    ),
  );
}
