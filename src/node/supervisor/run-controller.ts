/** Runs the controller of this machine until it is stopped. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { QuorateError } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { STOP_LINE } from '../../base/platform.ts';
import { addressText } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { hostEnvironmentOf } from '../../config/host-environment.ts';
import { type KafkaBroker, loadKafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { isFormatted } from '../../directories/format-node.ts';
import { BOOTSTRAP_CHECKPOINT } from '../../engine/storage/layout.ts';
import { subReader } from '../../engine/storage/sub-disk.ts';
import { sharedJvm } from '../../jvm/plugin-jvm.ts';
import { settleConversion } from '../../migration/adoption/adopt-node.ts';
import { refuseKafkaMetadata, type Target, targetOf } from '../../migration/adoption/adopted-target.ts';
import { EarlyAdoptionWatch } from '../../migration/adoption/early-adoption-watch.ts';
import { earlyAdoptionProblem } from '../../migration/adoption/kafka-quorum.ts';
import { brokerCopyOf, hasKeptKafkaLog, localLayout, type NodeLayout } from '../../migration/adoption/node-layout.ts';
import { isStandIn } from '../../migration/adoption/stand-in-files.ts';
import type { StandInOptions } from '../../migration/stand-in/start-stand-in.ts';
import type { PrepareHandBack } from '../../schema/hand-back.ts';
import { MBeanFeed, type MBeanHost } from '../../server/metrics/mbean-feed.ts';
import type { NodeLogger } from '../../server/runtime/logger.ts';
import { ServiceManager } from '../../server/runtime/service-manager.ts';
import { writeStandardFilesInBackground } from '../../server/runtime/standard-stream.ts';
import type { StartOptions } from '../../server/runtime/start-controller.ts';
import { CUT_OFF, RECONNECT } from '../children/child-process.ts';
import type { ConfigOptions } from '../configured-node.ts';
import { refuseChangedDirectories } from '../maintenance/storage/changed-directories.ts';
import type { NodeHost, RunningController } from '../node-host.ts';
import type { OwnBroker } from '../reports/node-watch.ts';
import { watchBesideController } from '../reports/start-watch.ts';
import { LimitWatch } from '../watch/limits/limit-watch.ts';
import { readLastLeader } from './broker/last-leader.ts';
import type { SocketShutdown } from './broker/socket-shutdown.ts';
import { nodeDescriber } from './description/describe-node.ts';
import { HandBackController } from './hand-back-controller.ts';
import { openLogFiles } from './kafka-conventions/log-files.ts';
import { startStopMarker } from './kafka-conventions/stop-marker.ts';
import { MetricsService } from './monitoring/metrics-service.ts';
import { prepareNode } from './prepare-node.ts';
import type { OwnRun } from './restart/own-run.ts';
import { runRestartable, type StartOrCheck } from './restart/run-restartable.ts';
import { finishHandBackToStandIn, handBackStepsOf } from './rolling-hand-back.ts';

/** The Kafka broker that runs beside the controller of the same node. */
export interface LocalBroker {
  /** Why it is not ready, as a clause; null: it is ready. */
  problem(): string | null;
  /** Resolves when another program stops it. That ends the node too. */
  readonly stoppedFromOutside: Promise<void>;
  stop(): Promise<void>;
  /** Ends it without handing over its partitions. */
  kill(): Promise<void>;
  /** Whether it is stopping, and need not wait for a leader any longer. */
  mayStopAlone(): boolean;
  hasFailedStart(): boolean;
  peerError(): string | undefined;
  readonly watched: OwnBroker;
}

export interface RunOptions {
  readonly exitWithParent?: boolean;
  /** `kafka-server-stop.sh` must find the node, although it has no broker. */
  readonly hasStopMarker?: boolean;
  /** Without it, the node takes no part in rolling restarts. */
  readonly own?: OwnRun | null;
  /** The node's files decide whether it starts as a stand-in. */
  readonly layout: NodeLayout;
  /** The node's broker; left out: none is started. */
  readonly broker?: KafkaBroker;
  /** How the node disconnects the clients of that broker. */
  readonly sockets?: SocketShutdown;
  /** Shows the controller's metrics in that broker. */
  readonly agent?: MBeanHost | undefined;
  /** Called when the controller has stopped for a rolling hand-back, before its stand-in starts. */
  readonly onHandBack?: () => void;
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

/** Runs only the controller, also if the file has a broker. Returns the exit code. */
export async function runOnlyController(
  io: NodeHost,
  controller: NodeConfig,
  options: ConfigOptions & StartOrCheck & Pick<RunOptions, 'exitWithParent'>,
): Promise<number> {
  const { file, dir, nodeId, clusterId } = controller;
  const around = hostEnvironmentOf(options);
  refuseChangedDirectories({ controller, broker: null }, 'start');
  const isComplete = isFormatted(dir) && existsSync(join(dir, BOOTSTRAP_CHECKPOINT));
  const broker = isComplete ? null : loadKafkaBroker(options.config, around);
  const layout = localLayout(controller, broker);
  if (broker !== null && !isStandIn(layout)) refuseKafkaMetadata(broker, dir, file);
  const node = { file, around, warnings: [], nodeId, clusterId, controller, broker: null };
  const started = isStandIn(layout) ? { ...node, home: layout.home } : node;
  return runRestartable(io, started, options, async (own) => {
    if (controller.kafkaConfigs !== undefined) finishHandBackToStandIn(targetOf(node));
    await prepareNode(io, options, started);
    return runController(io, controller, { layout, exitWithParent: options.exitWithParent === true, own });
  });
}

/** null: the controller was stopped while it waited for disk space. */
async function startUnlessInterrupted(
  io: NodeHost,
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

/** Starts the controller or stand-in of a node that takes part in a rolling hand-back. */
async function startWithHandBack(
  io: NodeHost,
  target: Target,
  options: StartOptions,
  asStandIn: Omit<StandInOptions, keyof StartOptions>,
  onHandBack: RunOptions['onHandBack'],
): Promise<RunningController | null> {
  let controller: HandBackController | null = null;
  const prepareHandBack: PrepareHandBack = (request) => {
    if (controller === null) throw new QuorateError('UNREACHABLE', 'it is starting');
    return controller.prepareHandBack(request);
  };
  const start = (standIn: typeof asStandIn | null): Promise<RunningController | null> =>
    startUnlessInterrupted(io, { ...options, prepareHandBack }, standIn);
  const steps = handBackStepsOf(io, target, options.logger, () => {
    onHandBack?.();
    return start({ ...asStandIn, isBrokerRunning: target.broker !== null });
  });
  const first = await start(isStandIn(target.layout) ? asStandIn : null);
  controller = first && new HandBackController(first, steps);
  return controller;
}

/** Runs a controller that `prepareNode` has checked. Returns the exit code when it has stopped. */
export async function runController(io: NodeHost, config: NodeConfig, options: RunOptions): Promise<number> {
  const logger = await io.openLogger(config);
  const files = openLogFiles(logger, process.env, options.broker !== undefined);
  // Standard output may be a file on the same disk, as with -daemon.
  if (files !== null) writeStandardFilesInBackground();
  return runWithLogger(io, config, options, logger).finally(() => files?.close());
}

async function runWithLogger(
  io: NodeHost,
  config: NodeConfig,
  options: RunOptions,
  logger: NodeLogger,
): Promise<number> {
  const { interrupted } = io;
  let broker: LocalBroker | null = null;
  const brokerProblem = (): string | null => (broker === null ? 'the broker is starting' : broker.problem());
  const mayBrokerStopAlone = (): boolean => broker?.mayStopAlone() ?? false;
  const adoption = new EarlyAdoptionWatch(() => earlyAdoptionProblem(io, config, options.layout), logger);
  const whyNoLeader = (): string | null => adoption.problem;
  const probes = { whyNoLeader, ...(options.startBroker !== undefined && { brokerProblem, mayBrokerStopAlone }) };
  const log: Log = (level, event, detail) => logger.log(level, event, detail);
  sharedJvm().log = log;
  const metricsService = MetricsService.prepare(config, process.env, log);
  const mbeanHost = options.agent ?? metricsService;
  const mbeans = mbeanHost === null ? undefined : new MBeanFeed(mbeanHost);
  const manager = new ServiceManager(log);
  const onReady = options.startBroker === undefined ? () => manager.ready() : () => {};
  const asStandIn = { layout: options.layout, random: io.random, onReady };
  const standIn = isStandIn(options.layout) ? asStandIn : null;
  if (standIn === null) settleConversion(options.layout);
  const limits = LimitWatch.withController();
  const describeNode = nodeDescriber({ ...options, config, logger, limits });
  const brokerCopy = subReader(options.layout.files, brokerCopyOf(options.layout));
  const lastLeaderOf = options.broker && readLastLeader(brokerCopy, config.nodeId);
  const start = {
    config,
    logger,
    interrupted,
    describeNode,
    mbeans,
    lastLeaderOf,
    nearLimits: () => limits.near,
    ...probes,
  };
  const controller =
    options.broker === undefined && config.kafkaConfigs === undefined
      ? await startUnlessInterrupted(io, start, standIn)
      : await startWithHandBack(
          io,
          { node: config, broker: options.broker ?? null, layout: options.layout, file: config.file },
          start,
          asStandIn,
          options.onHandBack,
        );
  if (controller === null) return 0;
  if (standIn === null && hasKeptKafkaLog(options.layout)) adoption.start(() => controller.isReady());
  const onChange = (problem: string | null): void => manager.update(problem);
  broker = options.startBroker?.({ logger, controller, whyNoLeader, onChange }) ?? null;
  let isStopping = false;
  const stopNode = (reason: string): void => {
    if (isStopping) return;
    isStopping = true;
    stopBoth(broker, controller, reason).catch((thrown: unknown) => {
      logger.log('error', 'process-failed', { during: 'stop', error: String(thrown) });
    });
  };
  const run = options.own?.of({
    condition: () => ({
      problem: broker?.problem() ?? (controller.isReady() ? null : 'the controller is catching up'),
      isStopping,
      hasFailedStart: broker?.hasFailedStart() ?? false,
      peerError: broker?.peerError(),
    }),
    voters: () => (controller.reportAccess()?.voters() ?? []).flatMap(({ endpoints }) => endpoints.map(addressText)),
    stopForRestart: () => stopNode('rolling restart'),
    log,
  });
  const stopWatch = watchBesideController(
    config,
    () => controller.reportAccess(),
    broker?.watched ?? null,
    limits,
    log,
    run,
  );
  // A controller cannot wait for a leader, because it may be needed to elect one. A stand-in joins a running quorum.
  if (standIn === null) onReady();
  const stop = (reason: string): void => {
    manager.stopping();
    stopNode(reason);
  };
  void broker?.stoppedFromOutside.then(() => stop('another program has stopped its broker'));
  const onMarkerSignal = (): void => stop('a signal to the process kafka.Kafka');
  const endMarker = options.hasStopMarker === true ? startStopMarker(config.file, onMarkerSignal, log) : null;
  io.reportStarted?.();
  const onInterrupt = (): void => stop(String(interrupted.reason));
  if (interrupted.aborted) onInterrupt();
  else interrupted.addEventListener('abort', onInterrupt, { once: true });
  if (options.exitWithParent === true) {
    io.onParent({
      gone: () => stop('the process that started this one has ended'),
      onLine: (line) => {
        if (line === CUT_OFF || line === RECONNECT) controller.cutOff(line === CUT_OFF);
        if (line === STOP_LINE) stop('the process that started this one has asked for it');
      },
    });
  }
  const { exitCode, problem, failedAsLeader } = await controller.stopped;
  endMarker?.();
  stopWatch();
  adoption.close();
  metricsService?.close();
  // The broker learns of the next leader only from this controller. It could not hand over its partitions, and would
  // go on serving them with old metadata.
  await (failedAsLeader === true ? broker?.kill() : broker?.stop());
  await sharedJvm().stop();
  if (problem) throw problem;
  return exitCode;
}

async function stopBoth(broker: LocalBroker | null, controller: RunningController, reason: string): Promise<void> {
  await broker?.stop();
  await controller.stop(reason);
}
