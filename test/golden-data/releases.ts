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

export function recordedNames(release: string, file: 'surface.txt' | 'anchors.txt' | 'responses.txt'): NameLists {
  return parseLists(readFileSync(join(GOLDEN_DATA, release, file), 'utf8'));
}
