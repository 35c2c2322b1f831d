/** `quorate controller`: runs one controller until it is stopped. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { InvalidArgumentError } from '@commander-js/extra-typings';
import { QuorateError } from '../../base/error.ts';
import { ADDRESS_ALLOWED, type Address, parseAddress } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { hostEnvironmentOf } from '../../config/host-environment.ts';
import { loadKafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { isFormatted } from '../../directories/format-node.ts';
import { BOOTSTRAP_CHECKPOINT } from '../../engine/storage/layout.ts';
import { settleConversion } from '../../migration/adoption/adopt-node.ts';
import { refuseKafkaMetadata } from '../../migration/adoption/adopted-target.ts';
import { EarlyAdoptionWatch } from '../../migration/adoption/early-adoption-watch.ts';
import { earlyAdoptionProblem } from '../../migration/adoption/kafka-quorum.ts';
import { hasKeptKafkaLog, localLayout, type NodeLayout } from '../../migration/adoption/node-layout.ts';
import { isStandIn } from '../../migration/adoption/stand-in-files.ts';
import { standInSteps } from '../../migration/adoption/stand-in-start.ts';
import type { StandInOptions } from '../../migration/stand-in/start-stand-in.ts';
import { CUT_OFF, RECONNECT } from '../../node/child-process.ts';
import type { ConfiguredNode } from '../../node/configured-node.ts';
import type { RunningController } from '../../node/node-host.ts';
import { prepareNode } from '../../node/prepare-node.ts';
import type { NodeLogger } from '../../server/runtime/logger.ts';
import { ServiceManager } from '../../server/runtime/service-manager.ts';
import type { StartOptions } from '../../server/runtime/start-controller.ts';
import type { CliContext } from '../cli-context.ts';
import type { CliIo } from '../cli-io.ts';
import { type OptionsOf, runs } from '../command.ts';
import { CONFIG_FILE, OVERRIDE, withFile } from '../config-options.ts';
import { option } from '../options.ts';
import { readNode } from '../read-config.ts';
import { FIRST_START } from '../storage/format-options.ts';

/** The Kafka broker that runs beside the controller of the same node. */
export interface LocalBroker {
  /** Why it is not ready, as a clause; null: it is ready. */
  problem(): string | null;
  /** Resolves with the reason if it cannot start. That ends the node. */
  readonly failed: Promise<QuorateError>;
  stop(): Promise<void>;
  /** Ends it without handing over its partitions. */
  kill(): Promise<void>;
  /** Whether it is stopping, and need not wait for a leader any longer. */
  mayStopAlone(): boolean;
}

export interface RunOptions {
  readonly exitWithParent?: boolean;
  /** The node's files decide whether it starts as a stand-in. */
  readonly layout: NodeLayout;
  /** Called once the controller serves. The broker is stopped first, while the controller still responds to it. */
  startBroker?(node: {
    readonly logger: NodeLogger;
    readonly controller: RunningController;
    /** Why the controller has no leader; null: that is not known. */
    readonly whyNoLeader: () => string | null;
    /** Must be called when the broker's problem changes. */
    readonly onChange: (problem: string | null) => void;
  }): LocalBroker;
}

/** The options of commands that run a node. */
export const RUN = [
  ...FIRST_START,
  OVERRIDE,
  option('--http <host:port>', 'serve the console, metrics and probes at this address', listenAddress),
] as const;

const CONTROLLER = [
  CONFIG_FILE,
  ...RUN,
  // For `quorate dev`: its children must not outlive it, however it ends.
  option('--exit-with-parent', 'stop when standard input ends').hideHelp(),
] as const;

export const CONTROLLER_COMMAND = runs(CONTROLLER, run);

/** Parses the value of an option that names an address to bind. */
export function listenAddress(text: string): Address {
  const address = parseAddress(text);
  if (address === null) throw new InvalidArgumentError(`Allowed: ${ADDRESS_ALLOWED}.`);
  return address;
}

/** Applies the option --http. */
export function withHttp(node: ConfiguredNode, http: Address | undefined): ConfiguredNode {
  if (http === undefined) return node;
  if (node.controller === null) return { ...node, broker: { ...node.broker, http } };
  return { ...node, controller: { ...node.controller, http } };
}

/** Runs only the controller, also if the file has a broker. */
async function run(context: CliContext, given: OptionsOf<typeof CONTROLLER>, named?: string): Promise<void> {
  const { io } = context;
  const options = withFile(given, named);
  const written = readNode(io, options);
  const controller = { ...written, http: options.http ?? written.http };
  const { file, dir, nodeId, clusterId } = controller;
  const around = hostEnvironmentOf(options);
  const isComplete = isFormatted(dir) && existsSync(join(dir, BOOTSTRAP_CHECKPOINT));
  const broker = isComplete ? null : loadKafkaBroker(options.config, around);
  const layout = localLayout(controller, broker);
  if (broker !== null && !isStandIn(layout)) refuseKafkaMetadata(broker, dir, file);
  const node = { file, around, warnings: [], nodeId, clusterId, controller, broker: null };
  await prepareNode(io, options, isStandIn(layout) ? { ...node, home: layout.home } : node);
  return runController(context, controller, { layout, exitWithParent: options.exitWithParent === true });
}

/** null: the controller was stopped while it waited for disk space. */
async function startUnlessInterrupted(
  io: CliIo,
  options: StartOptions,
  standIn: Omit<StandInOptions, keyof StartOptions> | null,
): Promise<RunningController | null> {
  try {
    return await (standIn === null ? io.startController(options) : io.startStandIn({ ...options, ...standIn }));
  } catch (thrown) {
    if (!(thrown instanceof QuorateError && thrown.code === 'SHUTTING_DOWN')) throw thrown;
    options.logger.log('info', 'process-stopped', { exitCode: 0, reason: thrown.message });
    return null;
  }
}

/** Runs a controller that `prepareNode` has checked. */
export async function runController(context: CliContext, config: NodeConfig, options: RunOptions): Promise<void> {
  const { io } = context;
  const { interrupted } = io;
  const logger = await io.openLogger(config);
  let broker: LocalBroker | null = null;
  const brokerProblem = (): string | null => (broker === null ? 'the broker is starting' : broker.problem());
  const mayBrokerStopAlone = (): boolean => broker?.mayStopAlone() ?? false;
  const adoption = new EarlyAdoptionWatch(() => earlyAdoptionProblem(io, config, options.layout), logger);
  const whyNoLeader = (): string | null => adoption.problem;
  const probes = { whyNoLeader, ...(options.startBroker !== undefined && { brokerProblem, mayBrokerStopAlone }) };
  const manager = new ServiceManager((level, event, detail) => logger.log(level, event, detail));
  const onReady = options.startBroker === undefined ? () => manager.ready() : () => {};
  const standIn = isStandIn(options.layout) ? { ...standInSteps(io, config, options.layout), onReady } : null;
  if (standIn === null) settleConversion(options.layout);
  const controller = await startUnlessInterrupted(io, { config, logger, interrupted, ...probes }, standIn);
  if (controller === null) return;
  if (standIn === null && hasKeptKafkaLog(options.layout)) adoption.start(() => controller.isReady());
  const onChange = (problem: string | null): void => manager.update(problem);
  broker = options.startBroker?.({ logger, controller, whyNoLeader, onChange }) ?? null;
  // A controller cannot wait for a leader, because it may be needed to elect one. A stand-in joins a running quorum.
  if (standIn === null) onReady();
  const stop = (reason: string): void => {
    manager.stopping();
    stopBoth(broker, controller, reason).catch((thrown: unknown) => {
      logger.log('error', 'process-failed', { during: 'stop', error: String(thrown) });
    });
  };
  const failures: QuorateError[] = [];
  void broker?.failed.then((failure) => {
    failures.push(failure);
    stop('its broker cannot start');
  });
  const onInterrupt = (): void => stop(String(interrupted.reason));
  if (interrupted.aborted) onInterrupt();
  else interrupted.addEventListener('abort', onInterrupt, { once: true });
  if (options.exitWithParent === true) {
    io.onParent({
      gone: () => stop('the process that started this one has ended'),
      onLine: (line) => {
        if (line === CUT_OFF || line === RECONNECT) controller.cutOff(line === CUT_OFF);
      },
    });
  }
  const { exitCode, problem, failedAsLeader } = await controller.stopped;
  adoption.close();
  // The broker learns of the next leader only from this controller. It could not hand over its partitions, and would
  // go on serving them with old metadata.
  await (failedAsLeader === true ? broker?.kill() : broker?.stop());
  const error = problem ?? failures[0];
  if (error !== undefined) throw error;
  context.exitWith(exitCode);
}

async function stopBoth(broker: LocalBroker | null, controller: RunningController, reason: string): Promise<void> {
  await broker?.stop();
  await controller.stop(reason);
}
