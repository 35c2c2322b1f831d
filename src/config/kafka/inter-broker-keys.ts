/** The keys of a Kafka file that say how brokers connect to each other. */
import type { KafkaFile } from './kafka-file.ts';
import { isSecurityKey } from './kafka-keys.ts';

export const LISTENER_KEY = 'inter.broker.listener.name';
const PROTOCOL_KEY = 'security.inter.broker.protocol';
export const MECHANISM_KEY = 'sasl.mechanism.inter.broker.protocol';
export const CONTROLLER_MECHANISM_KEY = 'sasl.mechanism.controller.protocol';

/** null: the file says nothing about brokers. */
export function interBrokerListener(file: KafkaFile): string | null {
  const named = file.value(LISTENER_KEY) ?? file.value(PROTOCOL_KEY);
  return named?.toUpperCase() ?? (file.isForBroker ? 'PLAINTEXT' : null);
}

/** Whether a controller reads the key for its login to the brokers. */
export function isInterBrokerKey(file: KafkaFile, key: string): boolean {
  const listener = interBrokerListener(file);
  if (listener === null) return false;
  if ([LISTENER_KEY, PROTOCOL_KEY, MECHANISM_KEY].includes(key)) return true;
  const protocol = protocolOf(file, listener);
  if (protocol === 'PLAINTEXT' || !isSecurityKey(key)) return false;
  return key.startsWith(prefixOf(listener)) || (key.startsWith('ssl.') && protocol.endsWith('SSL'));
}

export function protocolOf(file: KafkaFile, listener: string): string {
  const mappings = file.list('listener.security.protocol.map').map((mapping) => mapping.toUpperCase().split(':'));
  return mappings.find(([mapped]) => mapped?.trim() === listener)?.[1]?.trim() ?? listener;
}

export function prefixOf(listener: string): string {
  return `listener.name.${listener.toLowerCase()}.`;
}
