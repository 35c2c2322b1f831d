import type { Config } from '../config/config.ts';
import { loadConfigOrDefault } from '../config/load-config.ts';
import type { CliIo } from './cli-io.ts';
import type { GlobalOptions } from './options.ts';

/** Loads the configuration that the options name, or the default one. Prints warnings on standard error. */
export function readConfig(io: CliIo, options: GlobalOptions): Config {
  const { config, warnings } = loadConfigOrDefault(options.config);
  for (const warning of warnings) io.err(`warning: ${warning}\n`);
  return config;
}
