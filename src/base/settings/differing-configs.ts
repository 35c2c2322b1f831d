/** Compares the stored configs of a Kafka broker with those that it uses, and has the words for a difference. */
import { parseBoolean, parseDouble, parseList, parseLong, trimmed } from './config-values.ts';

/** A config as a broker describes it. */
export interface ConfigInUse {
  readonly name: string;
  readonly value: string | null;
  /** Kafka's name of the type, such as LONG. */
  readonly type: string;
  readonly isSensitive: boolean;
}

/**
 * Those of `inUse` that have another value than the stored one, by name. Nothing is known about a secret, a config that
 * the broker does not list, or a value that comes from a config provider.
 */
export function differingConfigs<C extends ConfigInUse>(stored: ReadonlyMap<string, string>, inUse: readonly C[]): C[] {
  return inUse
    .filter(({ name, value, type, isSensitive }) => {
      const wanted = stored.get(name);
      if (wanted === undefined || isSensitive || wanted.includes('${')) return false;
      return normalized(wanted, type) !== normalized(value ?? '', type);
    })
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** A broker reports a value as it has parsed it. */
function normalized(value: string, type: string): string {
  if (type === 'BOOLEAN') return String(parseBoolean(value) ?? value);
  if (type === 'LIST') return [...new Set(parseList(value))].join();
  if (type === 'DOUBLE') return String(parseDouble(value) ?? value);
  return String(parseLong(value) ?? trimmed(value));
}

export function differingConfigsText(brokerId: number, names: readonly string[]): string {
  const what = `broker ${brokerId} does not use the stored ${names.length === 1 ? 'value' : 'values'} of ${names.join(', ')}`;
  const why = 'One config that it cannot apply blocks the others, and its log says which';
  const todo =
    'Delete that one with quorate configs alter --delete-config (docs/topic-settings.md, "A broker ignores its configs")';
  return `${what}. ${why}. ${todo}`;
}
