/** Looks at every field of a decoded message. */

export type Fields = Record<string, unknown>;

/** All fields at any depth, each with its name. */
export function fieldsIn(value: unknown): readonly (readonly [string, unknown])[] {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return [];
  return Object.entries(value).flatMap(([name, inner]) => [[name, inner] as const, ...fieldsIn(inner)]);
}

/** A field of a generated message, and the way to give it an odd value. That returns the words for the report. */
export type Place = () => string;
