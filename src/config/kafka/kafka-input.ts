/** Collects the properties of a Kafka node: from its file, from environment variables, and from the command line. */

import { isLikeKey } from '../../base/settings/key-names.ts';
import { ownId } from '../environment/own-id.ts';
import { isUtf8Text, readAsLatin1 } from '../file-text.ts';
import { type HostEnvironment, workingDirectoryOf } from '../host-environment.ts';
import { isImageConfiguration, readImageVariables, unusedVariablesWarning } from './image-variables.ts';
import { findStores } from './kafka-directories.ts';
import { KafkaFile, type ReadOptions } from './kafka-file.ts';
import { DIRECTORY_KEYS } from './kafka-keys.ts';
import { kafkaProperties, overrideProperties, setByVariable, type VariableProperty } from './kafka-variables.ts';
import { readProperties } from './properties-text.ts';

export interface KafkaInput {
  /** The name of the file, or ENVIRONMENT. */
  readonly name: string;
  /** null: there is no file, but the variables of Kafka's container images. */
  readonly text: string | null;
  /** What `text` was decoded from, if it comes from a disk. */
  readonly bytes?: Uint8Array | undefined;
}

/** Later sources override earlier ones: the file, `KAFKA_…`, `QUORATE_…`, `--override`. */
export function openKafkaFile(input: KafkaInput, host: HostEnvironment, options?: ReadOptions): KafkaFile {
  const { name, text } = input;
  const written = writtenProperties(input);
  const isImage = isImageConfiguration(name, host);
  const image = isImage ? readImageVariables(written, host) : null;
  const own = ownId(host);
  const properties = [
    ...written,
    ...(image?.properties ?? []),
    ...kafkaProperties(host.environment),
    ...(own !== null && 'id' in own ? [setByVariable(own.variable, 'node.id', String(own.id))] : []),
    ...overrideProperties(host.overrides ?? []),
  ];
  const file = new KafkaFile(name, properties, host.environment, options);
  file.problems.push(...(image?.problems ?? []));
  file.warnings.push(...(image?.warnings ?? []));
  const unused = isImage ? null : unusedVariablesWarning(name, text ?? '', properties, host);
  if (unused !== null) file.warnings.push(unused);
  findStores(file, workingDirectoryOf(host));
  checkCharacters(file);
  return file;
}

/** Kafka reads its file as Latin-1, also if it was saved in UTF-8. */
function writtenProperties({ text, bytes }: KafkaInput): readonly VariableProperty[] {
  const properties = readProperties(text ?? '').map((property) => ({ ...property, variable: null }));
  if (bytes === undefined || !isUtf8Text(bytes)) return properties;
  // Both readings have the same lines, because all characters of the syntax are ASCII.
  return readProperties(readAsLatin1(text ?? '')).map((property, index) => ({
    ...property,
    variable: null,
    utf8Value: properties[index]?.value ?? property.value,
  }));
}

/** Keys whose values may have any character. */
const FREE_TEXT = /password|secret|jaas|\.key$|dirs?$|location$|users$|rules$|rack$/;

function checkCharacters(file: KafkaFile): void {
  for (const property of file.written()) {
    const { key, value, utf8Value = value } = property;
    if (!isLikeKey(key) || DIRECTORY_KEYS.includes(key)) continue;
    const plain = utf8Value.replace(/(?![\t-\r])\s/g, ' ');
    if (plain !== utf8Value && !FREE_TEXT.test(key) && /^[\t-~]*$/.test(plain)) {
      file.replace(property, plain);
      file.warn(
        key,
        'contains a special space, as in text copied from web pages, which Kafka does not treat as whitespace; remove it',
      );
    } else if (utf8Value !== value) {
      const what = 'is saved in UTF-8, but read as Latin-1, as in Kafka';
      file.warn(key, `${what}; write each non-ASCII character as \\uXXXX`);
    }
  }
}
