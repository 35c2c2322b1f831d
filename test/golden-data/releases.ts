/** The folders of the golden data. README.md says what is in each. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type NameLists, parseLists } from './name-lists.ts';

export const GOLDEN_DATA = join('test', 'golden-data');

/** The version of the package. */
export const PRESENT: string = JSON.parse(readFileSync('package.json', 'utf8')).version;

/** The releases whose golden data has this file. */
export function releasesWith(file: string): string[] {
  return readdirSync(GOLDEN_DATA).filter((release) => existsSync(join(GOLDEN_DATA, release, file)));
}

export const NAME_FILES = ['surface.txt', 'anchors.txt', 'responses.txt'] as const;

/** The names of the last release. The package keeps that version until the next release is made. */
export function releasedNames(file: (typeof NAME_FILES)[number]): NameLists {
  return parseLists(readFileSync(join(GOLDEN_DATA, PRESENT, file), 'utf8'));
}

/** The names that the next release removes on purpose, in the form that `missingNames` returns. */
export const REMOVED_NAMES: readonly string[] = readFileSync(join(GOLDEN_DATA, 'removed-names.txt'), 'utf8')
  .split('\n')
  .filter((line) => line !== '');

export function isUnlisted(missingName: string): boolean {
  return !REMOVED_NAMES.includes(missingName);
}
