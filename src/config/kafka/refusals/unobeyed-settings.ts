/** Collects what keeps clients out of Kafka's controller, but not out of Quorate's with the same configuration. */
import { problemLines } from '../../config-problem.ts';
import { javaProperties, propertiesIn } from '../jvm/java-properties.ts';
import type { KafkaFile } from '../kafka-file.ts';
import { type ListenerProtocols, unobeyedKeys } from './refused-keys.ts';
import { unobeyedProperties } from './refused-properties.ts';

/** One line for each setting. `javaOptions`: those of a running Kafka, in place of the ones in the variables. */
export function unobeyedSettings(
  file: KafkaFile,
  protocols: ListenerProtocols,
  javaOptions?: readonly string[],
): readonly string[] {
  const system = javaOptions === undefined ? javaProperties(file.environment) : propertiesIn(javaOptions);
  return [
    ...problemLines(file.source(), unobeyedKeys(file, protocols)),
    ...unobeyedProperties(file, protocols, system),
  ];
}
