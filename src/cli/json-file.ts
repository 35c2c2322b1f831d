/** Reads and checks JSON files from users, in any encoding that editors or shells produce. */
import { type ZodType, z } from 'zod';
import { usageError } from '../base/common-errors.ts';
import { messageOf } from '../base/error.ts';
import { readUserFile } from '../base/io/user-file.ts';
import { fileText } from '../config/file-text.ts';
import { parseJson } from '../config/json-source.ts';

/** `example` is a valid file, for the error message. `jsonIn` finds the JSON in the text of the file, or throws. */
export function readJsonFile<T>(
  file: string,
  schema: ZodType<T>,
  example: string,
  jsonIn: (text: string) => string = (text) => text,
): T {
  let data: unknown;
  try {
    const text = fileText(readUserFile(file, 'json'), null);
    if (text === null) throw new Error('its text is neither UTF-8 nor UTF-16');
    data = parseJson(jsonIn(text));
  } catch (thrown) {
    throw usageError(`cannot read ${file}: ${messageOf(thrown)}`);
  }
  const checked = schema.safeParse(data);
  if (checked.success) return checked.data;
  const [issue] = checked.error.issues;
  const where = issue === undefined || issue.path.length === 0 ? '' : `${pathText(issue.path)}: `;
  throw usageError(`${file}: ${where}${issue?.message ?? 'the content is not valid'}; write ${example}`);
}

/** A list that is checked only up to its first wrong item. `z.array` would keep an error for each of a million. */
export function listOf<T>(item: ZodType<T>, minLength = 1): ZodType<T[]> {
  return z
    .array(z.unknown())
    .min(minLength)
    .transform((items, context) => {
      const checked: T[] = [];
      for (const one of items) {
        const { data, error } = item.safeParse(one);
        if (error === undefined) {
          checked.push(data);
          continue;
        }
        for (const { message, path } of error.issues)
          context.addIssue({ code: 'custom', message, path: [checked.length, ...path] });
        break;
      }
      return checked;
    });
}

function pathText(path: readonly PropertyKey[]): string {
  return path
    .map((part, at) => (typeof part === 'number' ? `[${part}]` : `${at > 0 ? '.' : ''}${String(part)}`))
    .join('');
}
