/** Runs the node that Kafka's server.properties describes: a controller, an unmodified Kafka broker, or both. */

import { once } from 'node:events';
import { join } from 'node:path';
import { must } from '../../base/assert.ts';
import { stateError } from '../../base/common-errors.ts';
import { messageOf } from '../../base/error.ts';
import type { Admin } from '../../client/admin.ts';
import { hostedReplicas } from '../../client/partitions/hosted-replicas.ts';
import { addressText } from '../../config/address.ts';
import type { NodeConfig } from '../../config/config.ts';
import { brokerClusterId, brokerHolder } from '../../directories/broker-directories.ts';
import { LocalFiles, remove } from '../../directories/file-tree.ts';
import { readIdentity } from '../../directories/format-node.ts';
import { QUORUM_STATE } from '../../engine/storage/layout.ts';
import { subReader } from '../../engine/storage/sub-disk.ts';
import { sharedJvm } from '../../jvm/plugin-jvm.ts';
import { targetOf } from '../../migration/adoption/adopted-target.ts';
import { ControllerPrograms } from '../../migration/adoption/controller-programs.ts';
import { guardState, prepareGuardedBroker, withOwnCopy } from '../../migration/adoption/kafka-guard.ts';
import { brokerCopyOf, localLayout, type NodeLayout } from '../../migration/adoption/node-layout.ts';
import { brokerKnowsOnlyOwnNode, standInIdentity } from '../../migration/adoption/stand-in-files.ts';
import { serveBrokerProbes } from '../../server/runtime/broker-probes.ts';
import { ServiceManager } from '../../server/runtime/service-manager.ts';
import { writeStandardFilesInBackground } from '../../server/runtime/standard-stream.ts';
import { findOrphan, killOrphan, type Orphan } from '../children/child-guard.ts';
import type { ConfiguredNode, NodeBroker } from '../configured-node.ts';
import { disksOf, type NodeDisks } from '../disks/node-disks.ts';
import { noteDisks, prepareDisks } from '../disks/prepare-disks.ts';
import { replaceDamagedCopy } from '../maintenance/broker-copy/replace-copy.ts';
import { copyDirectoryOf } from '../maintenance/broker-copy/verify-copy.ts';
import { holdBrokerStores } from '../maintenance/certificates/hold-broker-stores.ts';
import type { NodeHost, RunningController } from '../node-host.ts';
import { watchBroker } from '../reports/start-watch.ts';
import { commandWithAdditions } from './broker/broker-additions.ts';
import type { Registration } from './broker/broker-process-state.ts';
import { BrokerSupervisor, type SupervisorOptions } from './broker/broker-supervisor.ts';
import { isLeaderOfAnotherBroker } from './broker/last-leader.ts';
import { askingOwnNode, relayHeartbeat, relayOptions, withOwnNodeOnly } from './broker/leader-search.ts';
import { RegistrationWatch } from './broker/registration-watch.ts';
import { RelayProcess } from './broker/relay/relay-process.ts';
import { chooseSocketShutdown } from './broker/socket-shutdown.ts';
import { rescueStart } from './broker/start-rescue.ts';
import { explainWaitingStop } from './broker/waiting-stop.ts';
import { brokerNodeSetup } from './description/describe-node.ts';
import { BrokerAgent } from './monitoring/broker-agent.ts';
import { type FirstStartOptions, prepareNode } from './prepare-node.ts';
import type { OwnRun } from './restart/own-run.ts';
import { runRestartable, type StartOrCheck } from './restart/run-restartable.ts';
import { finishHandBackToStandIn } from './rolling-hand-back.ts';
import { runController } from './run-controller.ts';

/** How long to wait for a killed broker to end. */
const FORMER_BROKER_MS = 10_000;
const POLL_MS = 100;
/** How long the controllers may take to describe a broker. This covers an election. */
const DESCRIBE_TIMEOUT_MS = 5_000;

type BrokerProgram = Pick<
  SupervisorOptions,
  'command' | 'dropFailedAddition' | 'sockets' | 'orphan' | 'isRestarted'
> & {
  readonly metrics?: BrokerAgent;
  readonly disks: NodeDisks;
};

interface DevOption {
  /** `quorate dev` has started this node, which has only a broker. */
  readonly devBroker?: true;
}

/** Returns the exit code when the node has stopped. */
export function runServer(io: NodeHost, node: ConfiguredNode, options: StartOrCheck & DevOption): Promise<number> {
  return runRestartable(io, node, options, (own) => {
    const release = holdBrokerStores(node.broker?.stores ?? []);
    return runNode(io, node, options, own).finally(release);
  });
}

async function runNode(
  io: NodeHost,
  node: ConfiguredNode,
  options: FirstStartOptions & DevOption,
  own: OwnRun | null,
): Promise<number> {
  const orphan = await untilUnusedOrOrphaned(io, node);
  if (node.controller !== null) finishHandBackToStandIn(targetOf(node));
  const disks = disksOf(io, node);
  await prepareNode(io, options, node, disks);
  const program = async (): Promise<BrokerProgram> => {
    // The node must be able to end its broker while the disk of its own log hangs.
    writeStandardFilesInBackground();
    const env = node.around.environment;
    const [sockets, metrics] = await Promise.all([
      chooseSocketShutdown(),
      node.controller && BrokerAgent.prepare(io, node.controller, env),
    ]);
    const stores = node.broker?.stores ?? [];
    const kafka = await commandWithAdditions(io, env, { stores, javaOption: sockets.javaOption, metrics });
    const isRestarted = own?.isRestarted ?? false;
    return {
      sockets,
      orphan,
      ...kafka,
      isRestarted,
      disks: must(disks, 'the node has a broker'),
      ...(metrics && { metrics }),
    };
  };
  if (node.controller === null) return runBroker(io, node.broker, await program(), own, options);
  if (node.broker === null) {
    const hasStopMarker = own !== null && node.controller.kafkaConfigs !== undefined;
    return runController(io, node.controller, { layout: localLayout(node.controller, null), own, hasStopMarker });
  }
  return runBoth(io, node.controller, node.broker, await program(), own);
}

async function runBoth(
  io: NodeHost,
  config: NodeConfig,
  broker: NodeBroker,
  program: BrokerProgram,
  own: OwnRun | null,
): Promise<number> {
  const layout = localLayout(config, broker);
  const { random } = io;
  const standIn = standInIdentity(layout);
  const owner = standIn ?? must(readIdentity(config.dir), 'a prepared controller must be formatted');
  // Kafka must be locked out before the controller can commit anything. A stand-in has its guard already.
  const guarded = standIn === null ? prepareGuardedBroker(layout, broker, owner, random) : null;
  const { nodeId: brokerId, registrationTimeoutMs } = broker;
  const copy = subReader(layout.files, brokerCopyOf(layout));
  if (standIn === null && isLeaderOfAnotherBroker(copy, brokerId)) forgetLeader(layout);
  const relay = await RelayProcess.start(relayOptions(config));
  // During a migration, the broker reaches the leader only through this process. As an orphan it could not hand over
  // its partitions, and would go on serving them with old metadata.
  let killWithNode = (): void => {};
  return runController(io, config, {
    layout,
    broker,
    sockets: program.sockets,
    agent: program.metrics,
    own,
    onHandBack: () => {
      relay.sendHeartbeat();
      killWithNode();
    },
    startBroker: ({ logger, controller, whyNoLeader, onChange }) => {
      const ownCopy = guarded ?? withOwnCopy(layout, broker, owner, random);
      const isAlone = brokerKnowsOnlyOwnNode(layout, controller.haveAllVotersJoined());
      const started = isAlone ? withOwnNodeOnly(ownCopy, config) : askingOwnNode(ownCopy, config, relay.addresses);
      if (isAlone) relay.stop();
      else
        relay.serve(
          () => ({ ...relayHeartbeat(controller, config), brokerPid: supervisor.pid }),
          (problem) => logger.log('warn', 'kafka-relay-failed', { problem }),
        );
      const supervisor = new BrokerSupervisor({
        ...{ broker: started, ...program, logger, registrationTimeoutMs, onChange },
        registration: () => registrationAt(controller, brokerId, whyNoLeader()),
        ...repairs(io, program.disks, logger),
        hasReplicas: () => hasReplicas(io, broker),
        leaderless: {
          // By then, a majority that is out of reach has fenced the broker.
          waitMs: config.timers.brokerSessionTimeoutMs,
          onStopped: () => forgetLeader(layout),
        },
        onGone: (directories) => controller.noteBrokerEnded({ kind: 'processEnded', brokerId, directories }),
      });
      killWithNode = () => supervisor.killWithNode();
      if (isAlone || relay.addresses.length === 0) killWithNode();
      return {
        problem: () => supervisor.problem,
        stop: () => supervisor.stop(),
        kill: () => supervisor.kill(),
        mayStopAlone: () => supervisor.mayStopAlone,
        hasFailedStart: () => supervisor.hasFailedStart,
        peerError: () => supervisor.peerError,
        watched: supervisor,
        stoppedFromOutside: supervisor.stoppedFromOutside,
      };
    },
  }).finally(() => relay.stop());
}

async function openAdmin(io: NodeHost, broker: NodeBroker, silent: readonly string[] = []): Promise<Admin> {
  const all = broker.controllers.map(addressText);
  const others = all.filter((address) => !silent.includes(address));
  const bootstrap = others.length > 0 ? others : all;
  return io.openAdmin({ bootstrap, timeoutMs: DESCRIBE_TIMEOUT_MS, ...broker.controllerLogin() });
}

async function hasReplicas(io: NodeHost, broker: NodeBroker): Promise<boolean | string> {
  try {
    const admin = await openAdmin(io, broker);
    const hosted = await hostedReplicas(admin, broker.nodeId).finally(() => admin.close());
    return typeof hosted === 'string' ? hosted : hosted.replicas.length > 0;
  } catch (thrown) {
    return messageOf(thrown);
  }
}

/** What the node does to the broker's files, so that the broker can start and loses nothing. */
function repairs(
  io: NodeHost,
  disks: NodeDisks,
  logger: SupervisorOptions['logger'],
): Pick<SupervisorOptions, 'prepareStart' | 'onStarted' | 'rescueStart'> {
  const { broker } = disks;
  const log: typeof logger.log = (level, event, detail) => logger.log(level, event, detail);
  const shared = { dir: copyDirectoryOf(broker), log, openAdmin: () => openAdmin(io, broker) };
  const foundAhead = new Map<number, string>();
  return {
    prepareStart: async () =>
      (await replaceDamagedCopy({ ...shared, broker, foundAhead, files: new LocalFiles() })) ??
      prepareDisks(disks, log),
    onStarted: () => noteDisks(disks, log),
    rescueStart: (failure) => rescueStart({ ...shared, brokerId: broker.nodeId }, failure),
  };
}

/** For a leader that the broker cannot follow: one of another broker, or of the epoch of `leaderless-stop.ts`. */
function forgetLeader(layout: NodeLayout): void {
  remove(layout.files, join(brokerCopyOf(layout), QUORUM_STATE));
}

function registrationAt(controller: RunningController, brokerId: number, whyNoLeader: string | null): Registration {
  if (!controller.isReady())
    return { kind: 'unavailable', why: whyNoLeader ?? 'the controller knows no leader or is catching up' };
  const found = controller.registrationOf(brokerId);
  if (found === null) return { kind: 'unregistered' };
  const { brokerEpoch, fenced, inControlledShutdown } = found;
  return { kind: 'registered', brokerEpoch, fenced, inControlledShutdown };
}

async function runBroker(
  io: NodeHost,
  broker: NodeBroker,
  program: BrokerProgram,
  own: OwnRun | null,
  { devBroker }: DevOption,
): Promise<number> {
  const { interrupted } = io;
  const { nodeId, http, registrationTimeoutMs } = broker;
  const clusterId = brokerClusterId(broker);
  const logger = await io.openLogger({ nodeId, log: { level: 'info' } });
  const log: typeof logger.log = (level, event, detail) => logger.log(level, event, detail);
  let supervisor: BrokerSupervisor | null = null;
  const problem = (): string | null => (supervisor === null ? 'the broker is starting' : supervisor.problem);
  const closeProbes = http === null ? null : await serveBrokerProbes(http, problem, log);
  sharedJvm().log = log;
  const programs = new ControllerPrograms(broker, log);
  const watch = new RegistrationWatch(nodeId, logger, {
    open: (silent) => openAdmin(io, broker, silent),
    findPrograms: () => programs.find(),
  });
  const manager = new ServiceManager(log);
  supervisor = new BrokerSupervisor({
    ...{ broker, ...program, logger, registrationTimeoutMs },
    registration: () => watch.registration,
    ...repairs(io, program.disks, logger),
    hasReplicas: () => hasReplicas(io, broker),
    onGone: () => undefined,
    onChange: (changed) => manager.update(changed),
  });
  io.reportStarted?.();
  if (devBroker) supervisor.killWithNode();
  // The controllers end with `dev` too, so a controlled shutdown would wait for minutes.
  const parentGone = new Promise<void>((resolve) => {
    if (devBroker) io.onParent({ gone: () => resolve(supervisor.kill()), onLine: () => undefined });
  });
  const restart = new AbortController();
  const run = own?.of({
    condition: () => ({
      problem: problem(),
      isStopping: interrupted.aborted || restart.signal.aborted,
      hasFailedStart: supervisor.hasFailedStart,
      peerError: supervisor.peerError,
    }),
    stopForRestart: () => restart.abort(),
    log,
  });
  const controllers = {
    clusterId,
    areQuorate: () => watch.registration.kind !== 'unknown',
    areKafka: () => watch.areKafkas,
  };
  const stopWatch = watchBroker(broker, supervisor, controllers, log, {
    run,
    setup: brokerNodeSetup(program.sockets),
    onSilent: (silent) => watch.leave(silent),
  });
  const stopRequested = interrupted.aborted
    ? Promise.resolve()
    : Promise.race([
        once(interrupted, 'abort'),
        once(restart.signal, 'abort'),
        supervisor.stoppedFromOutside,
        parentGone,
      ]);
  const failure = await Promise.race([stopRequested.then(() => null), supervisor.failed]);
  if (!restart.signal.aborted) manager.stopping();
  const stopping = { registration: () => watch.registration, pid: () => supervisor.pid ?? null };
  await explainWaitingStop(supervisor.stop(), stopping, log);
  stopWatch();
  closeProbes?.();
  await watch.close();
  programs.close();
  await sharedJvm().stop();
  if (failure !== null) throw failure;
  return 0;
}

/**
 * Two brokers must not use the same directory. But the node starts beside the orphan of its last run, whose controlled
 * shutdown may need this controller. Only a step of a migration cannot wait for it.
 */
async function untilUnusedOrOrphaned(io: NodeHost, { broker, controller }: ConfiguredNode): Promise<Orphan | null> {
  if (broker === null) return null;
  const end = io.monotonicMs() + FORMER_BROKER_MS;
  for (;;) {
    const holder = brokerHolder(broker);
    if (holder === null) return null;
    const orphan = await findOrphan(holder.pid);
    if (orphan !== null) {
      if (controller === null || guardState(localLayout(controller, broker)) === 'adopted') return orphan;
      killOrphan(orphan);
    }
    if (io.monotonicMs() > end) throw stateError(`process ${holder.pid} uses ${holder.dir}: stop it first`);
    await io.pause(POLL_MS);
  }
}
