/** What the schemas of faults and operations share. */
import { z } from 'zod';

export const ms = z.number().min(0);
export const whole = z.number().int().min(0);
export const node = whole;
/** A position in a list, a file or a message, as a fraction of its length. */
export const place = z.number().min(0).lt(1);

/** A fault or an operation: its kind, its time, and its own fields. */
export function timed<Kind extends string, Fields extends z.ZodRawShape>(kind: Kind, fields: Fields) {
  return z.strictObject({ kind: z.literal(kind), atMs: ms, ...fields });
}
