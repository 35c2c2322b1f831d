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

/**
 * A list that is checked only up to its first wrong item, and is not copied. `z.array` would keep an error or a copy
 * for each of a million. So the items keep their unknown keys.
 */
export function listOf<T>(item: ZodType<T, T>, minLength = 1): ZodType<T[], T[]> {
  let compiled: ZodType<T, T> | undefined;
  const isWrong = (one: unknown): boolean => {
    compiled ??= z.compile(item);
    return !compiled.validate(one);
  };
  return z.custom<T[]>().check(({ value, issues }) => {
    const wrong = Array.isArray(value) ? value.findIndex(isWrong) : -1;
    if (wrong < 0 && Array.isArray(value) && value.length >= minLength) return;
    const { error } = wrong < 0 ? z.array(item).min(minLength).safeParse(value) : item.safeParse(value[wrong]);
    for (const { message, path } of error?.issues ?? [])
      issues.push({ code: 'custom', input: value, message, path: wrong < 0 ? path : [wrong, ...path] });
  });
}

function pathText(path: readonly PropertyKey[]): string {
  return path
    .map((part, at) => (typeof part === 'number' ? `[${part}]` : `${at > 0 ? '.' : ''}${String(part)}`))
    .join('');
}
