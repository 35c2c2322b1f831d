import type { KafkaBroker } from '../../src/config/kafka/kafka-broker.ts';
import { readProperties } from '../../src/config/kafka/properties-text.ts';

/** The values in the file of a broker, as Java reads it. */
export function brokerValues(broker: KafkaBroker | null): Readonly<Record<string, string>> {
  const text = Buffer.from(broker?.properties ?? []).toString('latin1');
  return Object.fromEntries(readProperties(text).map(({ key, value }) => [key, value]));
}
