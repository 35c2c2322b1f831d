/** The directory of a run that a user starts. */

import { existsSync, mkdirSync, mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { usageError } from '../base/common-errors.ts';
import { removeTree } from '../base/remove-tree.ts';

/** Creates the named directory, or a temporary one. Returns its absolute path. */
export function createRunDirectory(named: string | undefined): string {
  if (named === undefined) return mkdtempSync(join(tmpdir(), 'quorate-check-'));
  if (existsSync(named) && readdirSync(named).length > 0)
    throw usageError(`${named} is not empty; name a new directory`);
  mkdirSync(named, { recursive: true });
  return resolve(named);
}

export function removeRunDirectory(dir: string): void {
  removeTree(dir);
}
