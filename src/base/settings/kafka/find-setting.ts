/** Looks keys up in the table of Kafka's settings. */
import type { ObeyedRow, RefusedRow } from './setting-rows.ts';
import { IGNORED, OBEYED, REFUSED } from './settings-table.ts';

/** The keys that Kafka defines, without a listener's prefix. */
export const KEYS_OF_KAFKA: ReadonlySet<string> = new Set(
  [...REFUSED, ...OBEYED, ...IGNORED].flatMap(({ keys }) => keys),
);

export interface SplitKey {
  /** The name after `listener.name.`; null: the key is for all listeners. */
  readonly listener: string | null;
  /** The key without that prefix, and without the name of a mechanism that follows it. */
  readonly bare: string;
}

export function splitKey(key: string): SplitKey {
  const [, listener, rest = ''] = /^listener\.name\.([^.]+)\.(.+)$/.exec(key) ?? [];
  if (listener === undefined) return { listener: null, bare: key };
  const withoutMechanism = rest.slice(rest.indexOf('.') + 1);
  return { listener, bare: !KEYS_OF_KAFKA.has(rest) && KEYS_OF_KAFKA.has(withoutMechanism) ? withoutMechanism : rest };
}

export function obeyedKeys(isWanted: (row: ObeyedRow) => boolean): readonly string[] {
  return OBEYED.filter(isWanted).flatMap(({ keys }) => keys);
}

export function refusedRowOf(bare: string): RefusedRow | undefined {
  return REFUSED.find(({ keys }) => keys.includes(bare));
}

/** Whether the key decides who gets in, but has no effect on a controller if it is stored in the metadata. */
export function isOnlyObeyedInFile(bare: string): boolean {
  return OBEYED.some(({ keys, access }) => access === 'file' && keys.includes(bare));
}
