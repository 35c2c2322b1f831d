/** Finds the metadata directory on this machine that a command reads. */

import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { stateError, usageError } from '../../base/common-errors.ts';
import { LOG_DIRECTORY, META_PROPERTIES } from '../../engine/storage/layout.ts';
import type { CliContext } from '../cli-context.ts';
import type { OptionsOf } from '../command.ts';
import { NODE, option } from '../options.ts';
import { readNode } from '../read-config.ts';

export const DIRECTORY = [
  NODE,
  option('--dir <directory>', 'metadata directory, instead of the one in the configuration'),
] as const;
export type DirectoryOptions = OptionsOf<typeof DIRECTORY>;

/** Throws INVALID_ARGUMENT or STORAGE_STATE if there is none. */
export function metadataDirectory({ io }: CliContext, options: DirectoryOptions): string {
  const dir = options.dir ?? readNode(io, options).dir;
  if (options.dir !== undefined && options.nodeId !== undefined) throw usageError('give --dir or --node-id, not both');
  if (existsSync(join(dir, LOG_DIRECTORY)) || existsSync(join(dir, META_PROPERTIES))) return dir;
  const hint = basename(dir) === LOG_DIRECTORY ? ': give the directory above it' : '';
  const what = `${dir} is not the metadata directory of a controller (it has no ${META_PROPERTIES})`;
  throw stateError(`${what}${hint}`);
}
