/** Checks that an operation has succeeded, and has done all its work. */

/** Throws if any part of a response has one of Kafka's error numbers, or is one of the library's failures. */
export function requireNoErrors<T>(response: T): T {
  if (typeof response !== 'object' || response === null || ArrayBuffer.isView(response)) return response;
  const { errorCode = 0, errorMessage = '', code, message } = response as Readonly<Record<string, unknown>>;
  if (errorCode !== 0) throw new Error(`error ${errorCode} of Kafka's protocol ${errorMessage ?? ''}`);
  if (code !== undefined && message !== undefined) throw new Error(`${code}: ${message}`);
  for (const part of Array.isArray(response) ? response : Object.values(response)) requireNoErrors(part);
  return response;
}

/** An operation that had nothing to do has shown nothing, so `expected` must not be 0 either. */
export function requireCount(found: number, expected: number): void {
  if (expected === 0) throw new Error('there was nothing to do');
  if (found !== expected) throw new Error(`the result has ${found} items instead of ${expected}`);
}

export function sumOf<T>(items: readonly T[], count: (item: T) => number): number {
  return items.reduce((sum, item) => sum + count(item), 0);
}

export function errorText(thrown: unknown): string {
  const text = thrown instanceof Error ? `${'code' in thrown ? `${thrown.code}: ` : ''}${thrown.message}` : `${thrown}`;
  return text.replaceAll(/\s+/g, ' ').slice(0, 300);
}
