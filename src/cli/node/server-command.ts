/**
 * `quorate server`: runs the node that Kafka's server.properties describes: a controller, an unmodified Kafka broker,
 * or both.
 */

import { rejectOnWindows } from '../../base/platform.ts';
import type { Address } from '../../config/address.ts';
import { type ConfiguredNode, readConfiguredNode } from '../../node/configured-node.ts';
import { startDaemon } from '../../node/supervisor/kafka-conventions/daemon.ts';
import { runServer } from '../../node/supervisor/run-server.ts';
import type { CliContext } from '../cli-context.ts';
import { type OptionsOf, runs } from '../command.ts';
import { CONFIG_FILE, withFile } from '../config-options.ts';
import { option } from '../options.ts';
import { RUN } from './controller-command.ts';

const SERVER = [
  CONFIG_FILE,
  ...RUN,
  option('--daemon', 'run in the background, and write the output to LOG_DIR/kafkaServer.out; -daemon works too'),
  // For `quorate dev`, where one process stands for a whole machine.
  option('--dev-broker', 'stop when standard input ends, and let the broker die with this process').hideHelp(),
] as const;
type ServerOptions = OptionsOf<typeof SERVER>;

export const SERVER_COMMAND = runs(SERVER, run);

async function run({ io, exitWith }: CliContext, given: ServerOptions, named?: string): Promise<void> {
  rejectOnWindows('quorate server');
  io.surviveDiagnosticSignals?.();
  const options = withFile(given, named);
  if (options.daemon === true) return exitWith(await startDaemon(io));
  exitWith(await runServer(io, withHttp(readConfiguredNode(io, options), options.http), options));
}

/** Applies the option --http. */
function withHttp(node: ConfiguredNode, http: Address | undefined): ConfiguredNode {
  if (http === undefined) return node;
  if (node.controller === null) return { ...node, broker: { ...node.broker, http } };
  return { ...node, controller: { ...node.controller, http } };
}
