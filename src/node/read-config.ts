import type { Host } from '../base/host.ts';
import type { Config, NodeConfig } from '../config/config.ts';
import { hostEnvironmentOf } from '../config/host-environment.ts';
import { loadConfigOrDefault } from '../config/load-config.ts';
import { nodeConfig } from '../config/node-config.ts';
import type { ConfigOptions } from './configured-node.ts';

/** Loads the configuration that the options name, or the default one. Prints warnings on standard error. */
export function readConfig(io: Pick<Host, 'err'>, options: ConfigOptions): Config {
  const { config, warnings } = loadConfigOrDefault(options.config, hostEnvironmentOf(options));
  for (const warning of warnings) io.err(`warning: ${warning}\n`);
  return config;
}

/** The configuration of the controller that the options name. */
export function readNode(io: Pick<Host, 'err'>, options: ConfigOptions): NodeConfig {
  return nodeConfig(readConfig(io, options), options.nodeId ?? null);
}
