/** Finds the properties of Kafka's Java by which its controller protects something, and Quorate's cannot. */
import {
  IGNORED_PROPERTIES,
  REFUSED_PROPERTIES,
  REFUSED_SECURITY_PROPERTIES,
} from '../../../base/settings/kafka/java-table.ts';
import type { RefusedRow } from '../../../base/settings/kafka/setting-rows.ts';
import { shown } from '../../config-problem.ts';
import { INCLUDE, securityProperties } from '../jvm/security-properties.ts';
import type { KafkaFile } from '../kafka-file.ts';
import { type ListenerProtocols, mattersTo, refusalText } from './refused-keys.ts';

const UNREAD_INCLUDE: RefusedRow = {
  keys: [INCLUDE],
  task: 'cannot be read from here, and may restrict TLS or SASL',
  letsIn: 'the clients that Java rejects by that file',
  instead: 'name the file by its full path, and let this user read it',
  protocol: /SSL|SASL/,
};

/** One line for each such property, among the system properties and in the files that one of them names. */
export function unobeyedProperties(
  file: KafkaFile,
  protocols: ListenerProtocols,
  system: ReadonlyMap<string, string>,
): string[] {
  const lineFor = (rows: readonly RefusedRow[], source: string, name: string, value: string): string[] => {
    const row = rows.find(({ keys }) => isAmong(name, keys));
    if (row === undefined || file.ignored.includes(name)) return [];
    if (row.harmless?.test(value) || !mattersTo(row, protocols.values())) return [];
    return [`${source} ${name} is ${shown(value)}, ${refusalText(row, name, file)}`];
  };
  const notIgnored = [...system].filter(([name]) => !IGNORED_PROPERTIES.some(({ keys }) => isAmong(name, keys)));
  const { values, unread } = securityProperties(system, file.environment);
  const inFile = (path: string): string => `${path}: the security property`;
  return [
    ...notIgnored.flatMap(([name, value]) => lineFor(REFUSED_PROPERTIES, "Java's property", name, value)),
    ...[...values].flatMap(([name, its]) => lineFor(REFUSED_SECURITY_PROPERTIES, inFile(its.file), name, its.value)),
    ...unread.flatMap((its) => lineFor([UNREAD_INCLUDE], inFile(its.file), INCLUDE, its.include)),
  ];
}

function isAmong(name: string, keys: readonly string[]): boolean {
  return keys.some((key) => (key.endsWith('*') ? name.startsWith(key.slice(0, -1)) : name === key));
}
