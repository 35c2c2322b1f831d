/** Kafka's keys that limit connections, and how their values are written. */
import { parseList, trimmed, wholeNumberOf } from './config-values.ts';

export const MAX_PER_ADDRESS = 'max.connections.per.ip';
export const ADDRESS_OVERRIDES = 'max.connections.per.ip.overrides';
export const MAX_CONNECTIONS = 'max.connections';
export const MAX_CREATION_RATE = 'max.connection.creation.rate';
export const MAX_IDLE = 'connections.max.idle.ms';
export const MAX_LOGIN_SIZE = 'sasl.server.max.receive.size';
/** The key of a quota, not of a config. */
export const ADDRESS_RATE = 'connection_creation_rate';

/** These may also follow `listener.name.NAME.` */
export const LISTENER_CONNECTION_KEYS: readonly string[] = [MAX_CONNECTIONS, MAX_CREATION_RATE, MAX_LOGIN_SIZE];
export const CONNECTION_KEYS: readonly string[] = [
  MAX_PER_ADDRESS,
  ADDRESS_OVERRIDES,
  MAX_IDLE,
  ...LISTENER_CONNECTION_KEYS,
];

export function keyOfListener(listener: string, key: string): string {
  return `listener.name.${listener.toLowerCase()}.${key}`;
}

/** null: the text is missing, or is no whole number of at least `min`. */
export function limitOf(text: string | undefined, min: number = 0): number | null {
  const limit = wholeNumberOf(text);
  return limit >= min ? limit : null;
}

export interface Overrides {
  /** By host, as it is written. */
  readonly counts: ReadonlyMap<string, number>;
  /** The items that are not `host:count`. */
  readonly invalid: readonly string[];
}

/** An IPv6 address has no brackets here, so the count follows the last colon. */
export function parseOverrides(text: string): Overrides {
  const counts = new Map<string, number>();
  const invalid: string[] = [];
  for (const item of parseList(text).filter((each) => each !== '')) {
    const colon = item.lastIndexOf(':');
    const host = trimmed(item.slice(0, colon));
    const count = wholeNumberOf(item.slice(colon + 1));
    if (colon < 0 || Number.isNaN(count) || !/^[\w%.:-]*$/.test(host)) invalid.push(item);
    // Java takes an empty host for the loopback address.
    else counts.set(host === '' ? '127.0.0.1' : host, Math.max(0, count));
  }
  return { counts, invalid };
}
