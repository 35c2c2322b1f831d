/** Finds the properties of Kafka's Java by which its controller protects something, and Quorate's cannot. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { systemCodeOf } from '../../../base/error.ts';
import {
  IGNORED_PROPERTIES,
  REFUSED_PROPERTIES,
  REFUSED_SECURITY_PROPERTIES,
  SECURITY_FILE_PROPERTY,
} from '../../../base/settings/kafka/java-table.ts';
import type { RefusedRow } from '../../../base/settings/kafka/setting-rows.ts';
import { shown } from '../../config-problem.ts';
import type { KafkaFile } from '../kafka-file.ts';
import { readProperties } from '../properties-text.ts';
import { type ListenerProtocols, mattersTo, refusalText } from './refused-keys.ts';

type Properties = ReadonlyMap<string, string>;

/** One line for each such property, among the system properties and in the file that one of them names. */
export function unobeyedProperties(file: KafkaFile, protocols: ListenerProtocols, system: Properties): string[] {
  const linesFor = (properties: Properties, rows: readonly RefusedRow[], source: string): string[] =>
    [...properties].flatMap(([name, value]) => {
      const row = rows.find(({ keys }) => isAmong(name, keys));
      if (row === undefined || file.ignored.includes(name)) return [];
      if (row.harmless?.test(value) || !mattersTo(row, protocols.values())) return [];
      return `${source} ${name} is ${shown(value)}, ${refusalText(row, name, file)}`;
    });
  const notIgnored = [...system].filter(([name]) => !IGNORED_PROPERTIES.some(({ keys }) => isAmong(name, keys)));
  // With a second equals sign, the file replaces Java's own.
  const location = system.get(SECURITY_FILE_PROPERTY)?.replace(/^=/, '') ?? '';
  return [
    ...linesFor(new Map(notIgnored), REFUSED_PROPERTIES, "Java's property"),
    ...linesFor(securityPropertiesIn(location), REFUSED_SECURITY_PROPERTIES, `${location}: the security property`),
  ];
}

function isAmong(name: string, keys: readonly string[]): boolean {
  return keys.some((key) => (key.endsWith('*') ? name.startsWith(key.slice(0, -1)) : name === key));
}

/** Java 17 starts without a file that it cannot read, so such a file restricts nothing. */
function securityPropertiesIn(location: string): Properties {
  if (location === '') return new Map();
  try {
    const text = readFileSync(location.startsWith('file:') ? fileURLToPath(location) : location, 'latin1');
    return new Map(readProperties(text).map(({ key, value }) => [key, value.trim()]));
  } catch (thrown) {
    if (systemCodeOf(thrown) === null) throw thrown;
    return new Map();
  }
}
