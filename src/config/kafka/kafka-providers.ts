/**
 * Reads values that are stored outside of a Kafka file: `${alias:path:key}`, where config.providers names the alias.
 * Kafka's own three providers are built in: environment variables, a .properties file, a directory with one file for
 * each value. Others run in Java.
 *
 * Without a provider, a placeholder stays text, as in Kafka. But files written for Quorate may use the placeholders of
 * cluster.yaml, so these are replaced if their variable has a value.
 */
import { join } from 'node:path';
import { messageOf } from '../../base/error.ts';
import { readUserFile } from '../../base/io/user-file.ts';
import { type Environment, type Filled, fromEnvironment } from '../environment/placeholders.ts';
import { fileText } from '../file-text.ts';
import { fromJavaProvider, type ProviderSource } from './java-providers.ts';
import type { VariableProperty } from './kafka-variables.ts';
import { readProperties } from './properties-text.ts';

export interface KafkaValue {
  /** The value with its placeholders replaced. */
  readonly text: string;
  /** What a Kafka process needs in its file to get `text`. Secrets of providers are not in it. */
  readonly forKafka: string;
  /** Says that a placeholder stays text, if one does. */
  readonly unfilled?: string;
}

/** Returns the value of a key as it is written; null: the file does not have the key. */
type Lookup = (key: string) => string | null;

/** It does not show the placeholder, which may be a part of a password. */
const UNFILLED =
  'has a placeholder that is not replaced, because it names neither a provider nor a variable that is set';

export function fillKafkaValue(
  { value, variable }: VariableProperty,
  source: ProviderSource,
): KafkaValue | { readonly problem: string } {
  const { written, environment } = source;
  const lookup: Lookup = (key) => written.get(key)?.value ?? null;
  // Kafka does not trim the names in this list.
  const listed = (lookup('config.providers') ?? '').split(',');
  const result = { text: '', forKafka: '' };
  let isComplete = true;
  for (const [part, dollar = '', inner] of value.matchAll(/(\$?)\$\{([^{}]*)\}|\$|[^$]+/g)) {
    const { alias, provider } = partsOf(inner ?? '', lookup);
    const isKafkas = provider !== null && listed.includes(alias);
    let found: Filled | null = null;
    if (inner !== undefined && isKafkas)
      found = fromBuiltIn(inner, lookup, environment) ?? fromJavaProvider(alias, `\${${inner}}`, source);
    else if (inner !== undefined && variable === null) found = byOwnRules(dollar !== '', inner, lookup, environment);
    if (found !== null && 'problem' in found) return found;
    if (found === null && inner !== undefined) isComplete = false;
    const text = found === null ? part : (isKafkas ? dollar : '') + found.text;
    result.text += text;
    result.forKafka += isKafkas ? part : text;
  }
  return isComplete ? result : { ...result, unfilled: UNFILLED };
}

/** Replaces a placeholder that Kafka would keep; null: it stays text. */
function byOwnRules(isEscaped: boolean, inner: string, lookup: Lookup, environment: Environment): Filled | null {
  if (isEscaped) return { text: `\${${inner}}` };
  const { alias, provider } = partsOf(inner, lookup);
  const problem = `needs ${provider}, which Kafka would not start; add ${alias} to config.providers, without spaces`;
  if (provider !== null) return fromBuiltIn(inner, lookup, environment) ?? { problem };
  const found = fromEnvironment(inner, environment);
  return 'text' in found ? found : null;
}

/** null: the provider needs Java. */
function fromBuiltIn(inner: string, lookup: Lookup, environment: Environment): Filled | null {
  const { provider, path, key } = partsOf(inner, lookup);
  switch (provider) {
    case 'EnvVarConfigProvider': {
      const text = environment[key];
      if (text !== undefined) return { text };
      return { problem: `${key} is not set in the environment; allowed: a value for it, or the text written out` };
    }
    case 'FileConfigProvider':
      return fromFile(path, (text) => readProperties(text).findLast((property) => property.key === key)?.value ?? null);
    case 'DirectoryConfigProvider':
      return fromFile(join(path, key), (text) => text);
    default:
      return null;
  }
}

/** The file whose whole content is the value; null: the provider does not read whole files. */
export function wholeFile(inner: string, lookup: Lookup): string | null {
  const { provider, path, key } = partsOf(inner, lookup);
  return provider === 'DirectoryConfigProvider' ? join(path, key) : null;
}

interface Placeholder {
  readonly alias: string;
  /** The name of its class, without the package; null: the file has no class for the alias. */
  readonly provider: string | null;
  readonly path: string;
  readonly key: string;
}

function partsOf(inner: string, lookup: Lookup): Placeholder {
  const [, alias = '', path = '', key = ''] = /^([^:]*):(?:([^:]*):)?(.*)$/s.exec(inner) ?? [];
  const provider = lookup(`config.providers.${alias}.class`)?.trim().split('.').at(-1) ?? null;
  return { alias, provider, path, key };
}

function fromFile(path: string, find: (text: string) => string | null): Filled {
  let text: string | null;
  try {
    text = find(fileText(readUserFile(path, 'config'), 'latin1') ?? '');
  } catch (thrown) {
    return { problem: `its value cannot be read: ${messageOf(thrown)}` };
  }
  return text === null ? { problem: `${path} has no value for it` } : { text };
}
