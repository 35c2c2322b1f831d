/**
 * Reads the limits for connections from a Kafka file. Earlier releases have ignored these keys, so a value with which
 * Kafka would not start gets only a warning.
 */
import {
  ADDRESS_OVERRIDES,
  ADDRESS_RATE,
  CONNECTION_KEYS,
  keyOfListener,
  LISTENER_CONNECTION_KEYS,
  limitOf,
  MAX_IDLE,
  MAX_PER_ADDRESS,
  parseOverrides,
} from '../base/settings/connection-keys.ts';
import type { FileConnectionLimits } from './config.ts';
import { shown } from './config-problem.ts';
import type { KafkaFile } from './kafka/kafka-file.ts';

/** Those for all listeners, and those for each listener of the controller. */
export function connectionKeysOf(file: KafkaFile): readonly string[] {
  const ofListener = (name: string): string[] => LISTENER_CONNECTION_KEYS.map((key) => keyOfListener(name, key));
  return [...CONNECTION_KEYS, ...file.controllerListeners.flatMap(ofListener)];
}

/** null: the file says nothing about them. */
export function readConnectionLimits(file: KafkaFile): FileConnectionLimits | null {
  const keys = connectionKeysOf(file);
  const values: Record<string, string> = {};
  for (const key of keys) {
    const text = file.value(key);
    if (text === null) continue;
    values[key] = text;
    const problem = problemOf(file, key, text);
    if (problem !== null) file.warn(key, problem);
  }
  const ignored = [...keys, ADDRESS_RATE].filter((key) => file.ignored.includes(key));
  return Object.keys(values).length + ignored.length === 0 ? null : { values, ignored };
}

function problemOf(file: KafkaFile, key: string, text: string): string | null {
  if (key === ADDRESS_OVERRIDES) {
    const { invalid } = parseOverrides(text);
    const allowed = 'a list like host:200,127.0.0.1:100,::1:100';
    return invalid.length === 0 ? null : `has ${shown(invalid.join(','))}, which is not used; allowed: ${allowed}`;
  }
  const limit = limitOf(text, key === MAX_IDLE ? Number.NEGATIVE_INFINITY : 0);
  if (limit === null) return `is ${shown(text)}, which is not used; allowed: a whole number of at least 0`;
  if (key !== MAX_PER_ADDRESS || limit > 0) return null;
  const hasOverrides = parseOverrides(file.value(ADDRESS_OVERRIDES) ?? '').counts.size > 0;
  return hasOverrides ? null : `is 0, which is not used; allowed: 0 only together with ${ADDRESS_OVERRIDES}`;
}
