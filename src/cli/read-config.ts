import type { Config, NodeConfig } from '../config/config.ts';
import { hostEnvironmentOf } from '../config/host-environment.ts';
import { loadConfigOrDefault } from '../config/load-config.ts';
import { nodeConfig } from '../config/node-config.ts';
import type { CliIo } from './cli-io.ts';
import type { GlobalOptions, NodeOptions } from './options.ts';

/** Only commands that run a node have `--override`. */
interface Overrides {
  readonly override?: readonly string[] | undefined;
}

/** Loads the configuration that the options name, or the default one. Prints warnings on standard error. */
export function readConfig(io: CliIo, options: GlobalOptions & Overrides): Config {
  const { config, warnings } = loadConfigOrDefault(options.config, hostEnvironmentOf(options));
  for (const warning of warnings) io.err(`warning: ${warning}\n`);
  return config;
}

/** The configuration of the controller that the options name. */
export function readNode(io: CliIo, options: NodeOptions & Overrides): NodeConfig {
  return nodeConfig(readConfig(io, options), options.nodeId ?? null);
}
