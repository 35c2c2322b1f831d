/** Reads and changes values by path in plain data, as parsed from YAML or JSON. */
import type { ConfigPath } from './config-problem.ts';

type PlainMap = Record<string, unknown>;

export function isMap(value: unknown): value is PlainMap {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** undefined: there is no value. */
export function valueAt(data: unknown, path: ConfigPath): unknown {
  let value = data;
  for (const part of path) {
    if (typeof value !== 'object' || value === null || !Object.hasOwn(value, part)) return undefined;
    value = (value as PlainMap)[part];
  }
  return value;
}

/** Sets a value, and creates missing maps on the way. Returns false if the path crosses a value that is not a map. */
export function put(data: unknown, path: ConfigPath, value: unknown): boolean {
  let map = data;
  for (const part of path.slice(0, -1)) {
    if (typeof map !== 'object' || map === null) return false;
    const inner = (map as PlainMap)[part] ?? {};
    (map as PlainMap)[part] = inner;
    map = inner;
  }
  if (typeof map !== 'object' || map === null) return false;
  (map as PlainMap)[path.at(-1) ?? ''] = value;
  return true;
}

/** The items of a list in a text, without blanks around them and without empty ones. */
export function listItems(text: string, separator = ','): string[] {
  return text
    .split(separator)
    .map((item) => item.trim())
    .filter((item) => item !== '');
}

export function deepFreeze<T extends object>(value: T): T {
  for (const inner of Object.values(value)) {
    if (typeof inner === 'object' && inner !== null) deepFreeze(inner);
  }
  return Object.freeze(value);
}
