/** `quorate controller`: runs one controller until it is told to stop. */

import { InvalidArgumentError } from '@commander-js/extra-typings';
import { QuorateError } from '../../base/error.ts';
import { ADDRESS_ALLOWED, type Address, parseAddress } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { loadKafkaBroker } from '../../config/kafka-broker.ts';
import type { Logger } from '../../server/node/logger.ts';
import { ServiceManager } from '../../server/node/service-manager.ts';
import type { StartOptions } from '../../server/node/start-controller.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo, RunningController } from '../cli-io.ts';
import { type OptionsOf, runs } from '../command.ts';
import { stateError, usageError } from '../errors.ts';
import { NODE, option } from '../options.ts';
import { readNode } from '../read-config.ts';
import { refuseKafkaMetadata } from '../storage/broker-directories.ts';
import { checkIdentity, formatCommand, formatNode, readIdentity } from '../storage/format-node.ts';
import { planFormat, warnOfClusterId } from '../storage/format-plan.ts';

/** Messages from `quorate dev` to the controllers that it has started. */
export const CUT_OFF = 'cut-off';
export const RECONNECT = 'reconnect';

/** A process that runs beside the controller of the same node: its Kafka broker. */
export interface Companion {
  stop(): Promise<void>;
}

/** The options of commands that run a controller. */
export const RUN = [
  NODE,
  option('--format-if-empty', 'format the directory if it is empty; needs a cluster id'),
  option('-t, --cluster-id <id>', 'with --format-if-empty: the cluster id, unless the configuration has it'),
  option('--http <host:port>', 'serve the console, metrics and probes at this address', httpAddress),
] as const;

const CONTROLLER = [
  ...RUN,
  // For `quorate dev`: its children must not outlive it, however it ends.
  option('--exit-with-parent', 'stop when standard input ends').hideHelp(),
] as const;
export type ControllerOptions = OptionsOf<typeof CONTROLLER>;

export const CONTROLLER_COMMAND = runs(CONTROLLER, runController);

function httpAddress(text: string): Address {
  const address = parseAddress(text);
  if (address === null) throw new InvalidArgumentError(`Allowed: ${ADDRESS_ALLOWED}.`);
  return address;
}

/** Formats an empty directory if requested. Throws if the directory cannot be used, before anything is started. */
function checkFormatted(io: CliIo, config: NodeConfig, options: ControllerOptions): void {
  const { dir, file, nodeId } = config;
  const clusterId = options.clusterId?.trim() ?? config.clusterId;
  const identity = readIdentity(dir);
  if (identity !== null) {
    checkIdentity(identity, { dir, clusterId, nodeId });
    return;
  }
  const broker = loadKafkaBroker(options.config);
  if (broker !== null) refuseKafkaMetadata(broker, dir, file);
  if (options.formatIfEmpty !== true)
    throw stateError(`${dir} is not formatted. Run \`${formatCommand({ file, nodeId, clusterId })}\` first`);
  if (clusterId === null) {
    const what = `${dir} is empty, and formatting it needs a cluster id: give -t or QUORATE_CLUSTER_ID`;
    throw stateError(`${what}. \`quorate storage random-uuid\` creates one; use the same for all controllers`);
  }
  // The controllers of the configuration are the first voters. If a quorum already works, this one follows it without a vote.
  const plan = planFormat({ clusterId }, config, io.random);
  warnOfClusterId(io, plan);
  formatNode(plan, io.wallMs());
  io.err(`Formatted ${dir} for controller ${nodeId} of cluster ${plan.clusterId}.\n`);
}

/** null: the controller was told to stop while it waited for disk space. */
async function startUnlessInterrupted(io: CliIo, options: StartOptions): Promise<RunningController | null> {
  try {
    return await io.startController(options);
  } catch (thrown) {
    if (!(thrown instanceof QuorateError && thrown.code === 'SHUTTING_DOWN')) throw thrown;
    options.logger.log('info', 'process-stopped', { exitCode: 0, reason: thrown.message });
    return null;
  }
}

async function stopBoth(companion: Companion | null, controller: RunningController, reason: string): Promise<void> {
  await companion?.stop();
  await controller.stop(reason);
}

/** `startCompanion`: called once the controller serves. The companion is stopped first, while the controller still answers it. */
export async function runController(
  context: CliContext,
  options: ControllerOptions,
  startCompanion: (logger: Logger, controller: RunningController) => Companion | null = () => null,
): Promise<void> {
  const { io } = context;
  const { interrupted } = io;
  const written = readNode(io, options);
  const config = options.http === undefined ? written : { ...written, http: options.http };
  if (options.clusterId !== undefined && options.formatIfEmpty !== true)
    throw usageError('--cluster-id needs --format-if-empty');
  checkFormatted(io, config, options);
  const logger = await io.openLogger(config);
  const controller = await startUnlessInterrupted(io, { config, logger, interrupted });
  if (controller === null) return;
  const companion = startCompanion(logger, controller);
  const manager = new ServiceManager((level, event, detail) => logger.log(level, event, detail));
  manager.ready();
  const stop = (reason: string): void => {
    manager.stopping();
    stopBoth(companion, controller, reason).catch((thrown: unknown) => {
      logger.log('error', 'process-failed', { during: 'stop', error: String(thrown) });
    });
  };
  const onInterrupt = (): void => stop(String(interrupted.reason));
  if (interrupted.aborted) onInterrupt();
  else interrupted.addEventListener('abort', onInterrupt, { once: true });
  if (options.exitWithParent === true) {
    io.onParent({
      gone: () => stop('the process that started this one has ended'),
      says: (line) => {
        if (line === CUT_OFF || line === RECONNECT) controller.cutOff(line === CUT_OFF);
      },
    });
  }
  const { exitCode, problem } = await controller.stopped;
  await companion?.stop();
  if (problem !== null) throw problem;
  context.exitWith(exitCode);
}
