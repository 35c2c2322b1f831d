/** Reads what a configuration says about one node: a controller, a Kafka broker, or both. */

import { usageError } from '../base/common-errors.ts';
import { caught, QuorateError } from '../base/error.ts';
import type { Host } from '../base/host.ts';
import type { Config, NodeConfig } from '../config/config.ts';
import { variableName } from '../config/environment/environment-names.ts';
import { ENVIRONMENT } from '../config/environment/environment-source.ts';
import { type HostEnvironment, hostEnvironmentOf } from '../config/host-environment.ts';
import { type KafkaBroker, loadKafkaBroker } from '../config/kafka/kafka-broker.ts';
import { type BrokerDetails, loadBrokerDetails } from '../config/kafka/kafka-broker-details.ts';
import { defaultFile, loadConfigOrDefault } from '../config/load-config.ts';
import { nodeConfig } from '../config/node-config.ts';
import { localLayout, type NodeLayout } from '../migration/adoption/node-layout.ts';

/** Which configuration the user has named, and which of its nodes. */
export interface ConfigOptions {
  readonly config?: string;
  readonly nodeId?: number;
  readonly override?: readonly string[];
}

export type NodeBroker = KafkaBroker & BrokerDetails;

interface Source {
  /** The file of the configuration, or ENVIRONMENT. */
  readonly file: string;
  readonly around: HostEnvironment;
  readonly warnings: readonly string[];
}

/** A configuration before one of its controllers is chosen. */
export type Configuration = Source &
  (
    | { readonly config: Config; readonly broker: NodeBroker | null }
    | { readonly config: null; readonly broker: NodeBroker }
  );

export type ConfiguredNode = Source & {
  readonly nodeId: number;
  /** The cluster that the configuration names; null: none. */
  readonly clusterId: string | null;
  /** The first directory of a broker that the configuration has, but that is left out because it is not started. */
  readonly home?: string;
} & (
    | { readonly controller: NodeConfig; readonly broker: NodeBroker | null }
    | { readonly controller: null; readonly broker: NodeBroker }
  );

/** The files of a node that has a controller. */
export function layoutOf({ broker, home }: ConfiguredNode, controller: NodeConfig): NodeLayout {
  return localLayout(controller, home === undefined ? broker : { dirs: [home] });
}

/** Throws INVALID_ARGUMENT with one line for each problem. */
export function loadConfiguration(options: ConfigOptions): Configuration {
  const around = hostEnvironmentOf(options);
  const file = options.config ?? defaultFile(around) ?? ENVIRONMENT;
  const found = caught(() => loadKafkaBroker(options.config, around));
  if (found instanceof QuorateError) throw withControllerProblems(found, options, around);
  const broker = found && { ...found, ...loadBrokerDetails(file, found.nodeId, around) };
  if (broker !== null && !broker.hasController)
    return { file, around, warnings: broker.warnings, config: null, broker };
  const { config, warnings } = loadConfigOrDefault(options.config, around);
  return { file, around, warnings, config, broker };
}

/** Adds the problems of a controller in the same file, so that all can be corrected at once. */
function withControllerProblems(error: QuorateError, options: ConfigOptions, host: HostEnvironment): QuorateError {
  const other = caught(() => loadConfigOrDefault(options.config, host));
  const more = other instanceof QuorateError ? other.message.split('\n') : [];
  const placeOf = (line: string): string => line.split(': ', 1)[0] ?? '';
  const lines = error.message.split('\n');
  const places = new Set(lines.map(placeOf));
  const added = more.filter((line) => !places.has(placeOf(line)) && !/process[._]roles/i.test(placeOf(line)));
  return new QuorateError(error.code, [...lines, ...added].join('\n'));
}

/** `nodeId` null: the node that the configuration names, or its only one. Throws INVALID_ARGUMENT. */
export function nodeOf(configuration: Configuration, nodeId: number | null): ConfiguredNode {
  const { file, around, warnings, config, broker } = configuration;
  const source = { file, around, warnings };
  if (config !== null) {
    const controller = nodeConfig(config, nodeId);
    return { ...source, nodeId: controller.nodeId, clusterId: controller.clusterId, controller, broker };
  }
  if (nodeId !== null && nodeId !== broker.nodeId)
    throw usageError(`--node-id ${nodeId}, but ${file} says node.id=${broker.nodeId}: leave one of them out`);
  const clusterId = around.environment[variableName('clusterId')]?.trim() || broker.clusterId;
  return { ...source, nodeId: broker.nodeId, clusterId, controller: null, broker };
}

/** Loads the node that the options name, and prints the warnings on standard error. */
export function readConfiguredNode(io: Pick<Host, 'err'>, options: ConfigOptions): ConfiguredNode {
  const configuration = loadConfiguration(options);
  for (const warning of configuration.warnings) io.err(`warning: ${warning}\n`);
  return nodeOf(configuration, options.nodeId ?? null);
}

/** The configuration, or one line for each problem. */
export function configurationOrProblems(options: ConfigOptions): Configuration | readonly string[] {
  const loaded = caught(() => loadConfiguration(options));
  if (!(loaded instanceof QuorateError)) return loaded;
  if (loaded.code !== 'INVALID_ARGUMENT') throw loaded;
  return loaded.message.split('\n');
}
