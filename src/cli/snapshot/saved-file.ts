import { basename, dirname, resolve } from 'node:path';
import type { QuorateError } from '../../base/error.ts';
import { readSavedSnapshot, type SavedSnapshot } from '../../engine/storage/saved-snapshot.ts';
import { stateError } from '../errors.ts';
import { inDirectory } from '../storage/format-node.ts';

export function readSavedFile(file: string): SavedSnapshot {
  const path = resolve(file);
  return inDirectory(dirname(path), (disk) => readSavedSnapshot(disk, basename(path)));
}

/** Maximum number of secrets that a message names. */
const MAX_NAMED = 10;

/** `missing`: which secrets, in words. */
export function lackText(missing: readonly string[]): string {
  const more = missing.length > MAX_NAMED ? ` and ${missing.length - MAX_NAMED} more` : '';
  return `it lacks ${missing.slice(0, MAX_NAMED).join(', ')}${more}`;
}

/** The error of a command that needs complete metadata. */
export function lacksSecrets(file: string, missing: readonly string[], todo: string): QuorateError {
  return stateError(`${file} was saved with the role readOnly: ${lackText(missing)}; ${todo}`);
}
