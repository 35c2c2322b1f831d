/** The argument and the option that name the configuration of a node. */

import { usageError } from '../base/common-errors.ts';
import type { ConfigOptions } from '../node/configured-node.ts';
import { argument, gather, option } from './options.ts';

/** As on the command line of Kafka's start script. */
export const CONFIG_FILE = argument('[file]', 'server.properties or cluster.yaml; the same as -c');
export const OVERRIDE = option('--override <key=value>', 'set a key of the .properties file; repeatable', gather);

/** Puts the argument CONFIG_FILE in the place of -c. */
export function withFile<Options extends ConfigOptions>(options: Options, named: string | undefined): Options {
  if (named === undefined) return options;
  if (options.config !== undefined && options.config !== named)
    throw usageError(`two configurations are named, ${named} and -c ${options.config}: leave one of them out`);
  return { ...options, config: named };
}
