/** Splits the settings of a node into what may be shown, and its secrets. */
import { readReference } from '../../base/file-reference.ts';
import { HIDDEN, isSecretConfig } from '../../base/secret-configs.ts';
import { type NodeConfig, SECRET_KEYS } from '../../config/config.ts';
import type { Environment } from '../../config/environment/placeholders.ts';
import { readJaas } from '../../config/kafka/jaas.ts';
import { isLikeKey, shownKey } from '../../config/kafka/kafka-keys.ts';
import { fillKafkaValue } from '../../config/kafka/kafka-providers.ts';
import { readProperties } from '../../config/kafka/properties-text.ts';
import { isMap } from '../../config/plain-data.ts';
import { withoutSecrets } from '../../config/shown-settings.ts';
import type { NodeSetting } from '../../schema/node-description.ts';
import { hideSecrets, isSecretOption } from './hide-secrets.ts';

export interface SplitSettings {
  readonly shown: readonly NodeSetting[];
  readonly secrets: readonly string[];
}

/** How Kafka's keys begin. The name of a plug-in's key need not say that its value is secret. */
const KAFKA_KEY =
  /^(advertised|allow|authorizer|auto|background|broker|compression|connections?|controlled|controller|cordoned|default|delete|early|fetch|group|inter|leader|listeners?|log|max|message|metadata|min|node|num|offsets?|principal|process|producer|queued|quorate|quota|remote|replica|request|sasl|security|share|socket|ssl|super|transaction|transactional|unclean)(\.|$)/;
/** A plug-in's shorter values, such as `true`, are hidden in the file, but not searched for in the log. */
const MIN_UNKNOWN_SECRET_LENGTH = 8;

export function controllerSettings(config: NodeConfig): SplitSettings {
  // An override is a whole `key=value`, and its value is in the configuration too.
  const { overrides: _, ...rest } = config;
  return { shown: flattened(withoutSecrets(rest), []), secrets: secretsIn(rest, '').filter(Boolean) };
}

function flattened(value: unknown, path: readonly string[]): readonly NodeSetting[] {
  if (value === null) return [];
  if (isMap(value)) return Object.entries(value).flatMap(([key, inner]) => flattened(inner, [...path, key]));
  return [{ name: path.join('.'), value: typeof value === 'string' ? value : JSON.stringify(value) }];
}

function secretsIn(value: unknown, key: string): readonly string[] {
  if (typeof value === 'string') return [SECRET_KEYS.includes(key) ? value : (readReference(value).password ?? '')];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => secretsIn(inner, name));
}

/** `file`: the broker's properties. It reads the files of config providers. */
export function brokerSettings(file: Uint8Array, environment: Environment): SplitSettings {
  const properties = new Map(readProperties(new TextDecoder().decode(file)).map((each) => [each.key, each]));
  const shown: NodeSetting[] = [];
  const secrets: string[] = [];
  for (const [key, property] of properties) {
    const isSecret = isSecretConfig(key);
    if (!isSecret && KAFKA_KEY.test(key)) {
      shown.push({ name: key, value: hideSecrets(property.value) });
      continue;
    }
    // After a missing backslash, a part of a password is read as a key.
    if (isLikeKey(key)) shown.push({ name: shownKey(key), value: HIDDEN });
    const lookup = (name: string): string | null => properties.get(name)?.value ?? null;
    const filled = fillKafkaValue({ ...property, variable: null }, lookup, environment);
    const parts = partsOf(key, 'text' in filled ? filled.text : property.value);
    secrets.push(...parts.filter(({ length }) => length >= (isSecret ? 1 : MIN_UNKNOWN_SECRET_LENGTH)));
  }
  return { shown, secrets };
}

/** The parts of a value that could appear alone in a log line. */
function partsOf(key: string, value: string): readonly string[] {
  const module = key.endsWith('jaas.config') ? readJaas(value) : null;
  if (module === null || typeof module === 'string') return value.split('\n').map((line) => line.trim());
  return [...module.options].flatMap(([name, text]) => (isSecretOption(name) ? text : []));
}
