/** Reads and checks JSON files from users, in any encoding that editors or shells produce. */
import { readFileSync } from 'node:fs';
import type { ZodType } from 'zod';
import { usageError } from '../base/common-errors.ts';
import { messageOf } from '../base/error.ts';
import { fileText } from '../config/file-text.ts';

/** `example` is a valid file, for the error message. `jsonIn` finds the JSON in the text of the file, or throws. */
export function readJsonFile<T>(
  file: string,
  schema: ZodType<T>,
  example: string,
  jsonIn: (text: string) => string = (text) => text,
): T {
  let data: unknown;
  try {
    const text = fileText(readFileSync(file), null);
    if (text === null) throw new Error('its text is neither UTF-8 nor UTF-16');
    data = JSON.parse(jsonIn(text));
  } catch (thrown) {
    throw usageError(`cannot read ${file}: ${messageOf(thrown)}`);
  }
  const checked = schema.safeParse(data);
  if (checked.success) return checked.data;
  const [issue] = checked.error.issues;
  const where = issue === undefined || issue.path.length === 0 ? '' : `${pathText(issue.path)}: `;
  throw usageError(`${file}: ${where}${issue?.message ?? 'the content is not valid'}; write ${example}`);
}

function pathText(path: readonly PropertyKey[]): string {
  return path
    .map((part, at) => (typeof part === 'number' ? `[${part}]` : `${at > 0 ? '.' : ''}${String(part)}`))
    .join('');
}
