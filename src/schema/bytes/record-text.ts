/** Formats metadata and control records as plain data and as text. */
import { HIDDEN } from '../../base/secret-configs.ts';
import { mayHoldSecrets, withoutSecrets } from '../../metadata/security/record-secrets.ts';

/** A record's type, and its other fields without secrets. */
export function recordData(record: { readonly kind: string }): { type: string; data: Record<string, unknown> } {
  const { kind, ...data } = mayHoldSecrets(record) ? withoutSecrets(record) : record;
  const keys = kind === 'UserScramCredential' ? { salt: HIDDEN, storedKey: HIDDEN, serverKey: HIDDEN } : {};
  return { type: kind, data: { ...data, ...keys } };
}

/** `name=t topicId=…`; empty fields are omitted. */
export function fieldsText(data: Record<string, unknown>, maxValueLength: number = Number.POSITIVE_INFINITY): string {
  return Object.entries(data)
    .filter(([, value]) => value !== null && !(Array.isArray(value) && value.length === 0))
    .map(([name, value]) => `${name}=${shortened(valueText(value), maxValueLength)}`)
    .join(' ');
}

/**
 * Converts a value for JSON: columns become lists. Lists are cut after `maxItems`, followed by the number of missing
 * items.
 */
export function plain(value: unknown, maxItems: number = Number.POSITIVE_INFINITY): unknown {
  if (Array.isArray(value) || ArrayBuffer.isView(value)) {
    const list = value as readonly unknown[];
    const items = Array.from(list.slice(0, maxItems), (item) => plain(item, maxItems));
    return list.length > maxItems ? [...items, `… ${list.length - maxItems} more`] : items;
  }
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, plain(inner, maxItems)]));
}

function valueText(value: unknown): string {
  return typeof value === 'string' ? value : (JSON.stringify(value) ?? '');
}

function shortened(text: string, maxLength: number): string {
  return text.length <= maxLength ? text : `${text.slice(0, maxLength)}… (${text.length} characters)`;
}
