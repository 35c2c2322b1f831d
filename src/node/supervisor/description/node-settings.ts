/** Splits the settings of a node into what may be shown, and its secrets. */
import { readReference } from '../../../base/file-reference.ts';
import { isLikeKey, shownKey } from '../../../base/settings/key-names.ts';
import { hiddenParts, isKnownKey, shownValue } from '../../../base/settings/shown-value.ts';
import { type NodeConfig, SECRET_KEYS } from '../../../config/config.ts';
import type { Environment } from '../../../config/environment/placeholders.ts';
import { readJaas } from '../../../config/kafka/jaas.ts';
import { fillKafkaValue } from '../../../config/kafka/kafka-providers.ts';
import { propertyLine, readProperties } from '../../../config/kafka/properties-text.ts';
import { isMap } from '../../../config/plain-data.ts';
import { withoutSecrets } from '../../../config/shown-settings.ts';
import type { NodeSetting } from '../../../schema/node-description.ts';
import { isSecretOption } from './hide-secrets.ts';

export interface SplitSettings {
  readonly shown: readonly NodeSetting[];
  readonly secrets: readonly string[];
}

/**
 * Under an unknown name, these values are hidden in the file, but not searched for in the log: a switch, a small
 * number, a path, a class, or a few characters.
 */
const ORDINARY = /^(true|false|-?\d{1,5}|(\/[a-z\d._-]+){2,}\/?|([a-z]+\.){2,}[A-Z]\w+|.{0,3})$/;
/** The password in `user:password`, alone or in a URL. */
const PASSWORD_OF_LOGIN = /(?<=:\/\/[^:/]*:).+(?=@)|(?<=^[^:/]+:)(?!\/\/).+/;
/** The value in `name=value`, as in the query of a URL. */
const INNER_VALUE = /(?<==)[^=&,;\s]+/g;
const PUBLIC_LOGIN_OPTIONS = ['username', 'principal', 'serviceName'];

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

/** `file`: the broker's properties. The secrets include those of variables, and of the files of config providers. */
export function brokerSettings(file: Uint8Array, environment: Environment): SplitSettings {
  const properties = new Map(readProperties(new TextDecoder().decode(file)).map((each) => [each.key, each]));
  const source = { written: properties, environment, mayStartJava: false };
  const shown: NodeSetting[] = [];
  const secrets = Object.entries(environment).flatMap(([name, value = '']) => secretsOf(name, value));
  for (const [key, property] of properties) {
    const { value } = property;
    if (isKey(key, value)) shown.push({ name: shownKey(key), value: shownValue(key, value) });
    else secrets.push(...secretsOf('', key));
    const filled = fillKafkaValue({ ...property, variable: null }, source);
    secrets.push(...secretsOf(key, 'text' in filled ? filled.text : value));
  }
  return { shown, secrets };
}

/** The lines keep their order, so the text for a longer file begins with that for a shorter one. */
export function brokerFileWithoutSecrets(file: Uint8Array): string {
  const lines = readProperties(new TextDecoder().decode(file))
    .filter(({ key, value }) => isKey(key, value))
    .map(({ key, value }) => propertyLine(shownKey(key), shownValue(key, value)));
  return `# The settings of the broker's last start, without secrets. The broker does not read this copy.\n${lines.join('')}`;
}

/** After a missing backslash or equals sign, a password is read as a key. */
function isKey(key: string, value: string): boolean {
  return isLikeKey(key) && (value !== '' || isKnownKey(key));
}

/** The hidden parts of a value that could appear alone in a log line. */
function secretsOf(name: string, value: string): readonly string[] {
  const module = /jaas.config$/i.test(name) ? readJaas(value) : null;
  if (module !== null && typeof module !== 'string') {
    const options = [...module.options].filter(([option]) => !PUBLIC_LOGIN_OPTIONS.includes(option));
    return options.flatMap(([option, text]) => secretsOf(option, text));
  }
  return hiddenParts(name, value)
    .flatMap((part) => part.split('\n').map((line) => line.trim()))
    .filter((line) => (isSecretOption(name) ? line !== '' : !ORDINARY.test(line)))
    .flatMap((line) => [line, ...innerSecrets(line)]);
}

function innerSecrets(text: string): readonly string[] {
  return [PASSWORD_OF_LOGIN, INNER_VALUE]
    .flatMap((form) => text.match(form) ?? [])
    .filter((part) => !ORDINARY.test(part));
}
