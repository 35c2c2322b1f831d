/**
 * Builds a controller from its directory, ports, connections to other controllers, and the driver. Owns the order of
 * the start. From then on, `controller-life.ts` checks and ends it.
 *
 * The directory is locked before anything is read from it. The driver runs only after the ports are open, so a
 * process whose port is in use sends and writes nothing. If the disk is full, the start waits for space.
 */

import { randomBytes } from 'node:crypto';
import type { ProcessEvidence } from '../../base/brokers/broker-evidence.ts';
import type { Clock } from '../../base/clock.ts';
import { caught, QuorateError } from '../../base/error.ts';
import type { BoundUse } from '../../base/limiter.ts';
import type { Log } from '../../base/log.ts';
import { SeededRandom } from '../../base/random.ts';
import { ListenerWatch } from '../../brokers/probe/listener-watch.ts';
import type { NodeConfig } from '../../config/config.ts';
import type { StoredConfigs } from '../../config/kafka/stored/stored-stores.ts';
import { ownLogin, unobeyedSettingsOf } from '../../config/node-config.ts';
import { FileMinimums } from '../../controller/configs/file-minimums.ts';
import { declaresNoLevels } from '../../controller/features/broker-features.ts';
import { Driver } from '../../engine/driver/driver.ts';
import type { DriverObserver } from '../../engine/driver/options.ts';
import type { ControllerService, KafkaFetch } from '../../engine/driver/ports.ts';
import { type DirectoryLock, lockDirectory } from '../../engine/storage/directory-lock.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { replayDirectory } from '../../engine/storage/replayed-directory.ts';
import { readRestorePoint } from '../../engine/storage/restore-point.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { ChannelTls } from '../../net/channel/channel-tls.ts';
import { PeerTransport } from '../../net/peer/peer-transport.ts';
import { areAllRecorded } from '../../raft/membership/voters.ts';
import type { LeaderAddress } from '../../schema/descriptions.ts';
import type { PrepareHandBack } from '../../schema/hand-back.ts';
import type { LimitUse } from '../../schema/machine-limits.ts';
import type { DescribeNode } from '../../schema/node-description.ts';
import { AuditLog } from '../audit/audit-log.ts';
import { withAudit } from '../audit/audited-service.ts';
import { BackupSchedule } from '../backups/backup-schedule.ts';
import { BrokerAccess } from '../brokers/broker-access.ts';
import { withConfigTrials } from '../brokers/with-config-trials.ts';
import { OwnClient } from '../console/own-client.ts';
import { createGrpcServer, type GrpcServer } from '../grpc/server.ts';
import { HttpListener } from '../http/http-listener.ts';
import { leaderlessStop } from '../kafka/leaderless-stop.ts';
import { KafkaListener } from '../kafka/listener.ts';
import type { MBeanFeed } from '../metrics/mbean-feed.ts';
import { Measures } from '../metrics/measures.ts';
import { openPolicies } from '../policies/java-policies.ts';
import { withPolicies } from '../policies/with-policies.ts';
import { type BrokerProblem, withBroker } from './broker-probes.ts';
import { withCommandLog } from './command-log.ts';
import { ControllerLife, type Stopped } from './controller-life.ts';
import { ControllerPorts, type TakeBoundPort } from './controller-ports.ts';
import { driverOptions } from './driver-options.ts';
import { ElectionHistory } from './election-history.ts';
import { httpRoutes, namesOf } from './http-routes.ts';
import type { NodeLogger } from './logger.ts';
import { LoopMonitor } from './loop/loop-monitor.ts';
import { MinimumLearner } from './minimum-learner.ts';
import { NodeMetrics } from './node-metrics.ts';
import { NodeScheduler } from './node-scheduler.ts';
import { ownNode } from './own-node.ts';
import { withQuotaHosts } from './quota-hosts.ts';
import { Readiness } from './readiness.ts';
import { storeConfigsOnDisk } from './stores/configs-on-disk.ts';
import { VoterAddresses } from './voter-addresses.ts';
import { onceThereIsSpace } from './wait-for-space.ts';

/** A leader counts as lost when it has not answered for this many fetch timeouts. */
const SILENT_AFTER_TIMEOUTS = 2;
/** The other controller accepts a connection only after its plug-ins have decided, and they may be slow. */
const CONNECT_WITH_PLUGINS_MS = 5_000;

/** A controller that runs in this process. */
export interface RunningController {
  /** host:port of its gRPC listener. */
  readonly address: string;
  /** The service itself, for programs that embed a controller. */
  readonly service: ControllerService;
  /** All limits of this controller: the present use, and the number of rejections. Cheap enough for metrics. */
  bounds(): readonly BoundUse[];
  /** `true` disconnects it from all other controllers, `false` reconnects it. For experiments with a cluster. */
  cutOff(isCutOff: boolean): void;
  /** Takes the news that the broker of this node is not running. */
  noteBrokerEnded(evidence: ProcessEvidence): void;
  /** Whether it knows a leader and has caught up with it. */
  isReady(): boolean;
  /** Whether a leader of Quorate has recorded the directory of each voter. */
  haveAllVotersJoined(): boolean;
  /** The registration of a broker, as far as this controller has applied the log; null: there is none. */
  registrationOf(brokerId: number): BrokerRegistration | null;
  /** For the reports of its node; null: it is still a stand-in. */
  reportAccess(): ReportAccess | null;
  /** Transfers leadership, closes the log and stops. */
  stop(reason: string): Promise<void>;
  /** Settles when the controller has stopped, for any reason. */
  readonly stopped: Promise<Stopped>;
}

/** What a node needs of its own controller to get its reports to the active one. */
export interface ReportAccess {
  readonly clusterId: string;
  /** The certificate and the user with which it connects to other controllers. */
  readonly tls: ChannelTls;
  /** host:port of the controllers that it knows. */
  addresses(): readonly string[];
  leader(): LeaderAddress | null;
  voters(): readonly Omit<LeaderAddress, 'epoch'>[];
  readonly submit: ControllerService['submit'];
  /** This stays on the node, so that its controller knows it at once after a fail-over. */
  readonly noteBusyTopics: Driver['noteBusyTopics'];
}

export interface StartOptions {
  readonly config: NodeConfig;
  readonly logger: NodeLogger;
  /** If the start is waiting for space, this ends it: the start rejects with SHUTTING_DOWN. */
  readonly interrupted?: AbortSignal;
  /** If the node has a broker, the probes report it too. */
  readonly brokerProblem?: BrokerProblem;
  /** The limits of its machine that the node is near; null: none. */
  readonly nearLimits?: () => readonly LimitUse[] | null;
  /** Whether the node's broker is stopping, and need not wait for a leader any longer. */
  readonly mayBrokerStopAlone?: () => boolean;
  /** The leader that has sent a broker its last record, if the node knows that. */
  readonly lastLeaderOf?: ((fetch: KafkaFetch) => number | undefined) | undefined;
  /** Why there is no leader, for the probes; null: that is not known. */
  readonly whyNoLeader?: () => string | null;
  /** Left out: the node takes no part in a rolling hand-back. */
  readonly prepareHandBack?: PrepareHandBack;
  /** Left out: another program embeds the controller. */
  readonly describeNode?: DescribeNode;
  /** Left out: the controller binds all its ports itself. */
  readonly takeBoundPort?: TakeBoundPort;
  /** Left out: no JVM shows the metrics. */
  readonly mbeans?: MBeanFeed | undefined;
}

/**
 * Starts a controller. Waits if the disk is full. Rejects with QuorateError: STORAGE_STATE (directory not formatted, of
 * another node or cluster, or in use), CORRUPT, INVALID_ARGUMENT (port in use).
 */
export async function startController(options: StartOptions): Promise<RunningController> {
  const { config, logger } = options;
  const log: Log = (level, event, detail) => logger.log(level, event, detail);
  log('info', 'process-started', { pid: process.pid, node: process.version, dir: config.dir });
  const readStored = (): StoredConfigs => storeConfigsOnDisk(config, new NodeDisk(config.dir), replayDirectory);
  const start = (held: Held): Promise<RunningController> => startHoldingController(options, log, held);
  return withLockAndPorts(config, log, readStored, start, options.takeBoundPort);
}

/** The directory and the ports of a node. A stand-in passes them on to the controller, so that no port is closed. */
export interface Held {
  readonly lock: DirectoryLock;
  readonly ports: ControllerPorts;
}

/**
 * Locks the directory and reads the certificates. If `start` fails, both are released. Otherwise it owns them.
 * `readStored` reads the node's configs from its log.
 */
export async function withLockAndPorts<T>(
  config: NodeConfig,
  log: Log,
  readStored: () => StoredConfigs,
  start: (held: Held) => Promise<T>,
  takeBoundPort?: TakeBoundPort,
): Promise<T> {
  const lock = lockDirectory(config.dir);
  let ports: ControllerPorts | null = null;
  try {
    const stored = caught(readStored);
    // If the log is damaged, the start says what to do.
    if (stored instanceof QuorateError)
      log('error', 'stored-stores-refused', { message: `the log cannot be read ahead: ${stored.message}` });
    ports = new ControllerPorts(config, log, takeBoundPort, stored instanceof QuorateError ? new Map() : stored);
    await ports.javaLogins.start();
    return await start({ lock, ports });
  } catch (error) {
    ports?.close();
    lock.release();
    throw error;
  }
}

/** Like {@link startController}, for a process that has the lock. If it rejects, the caller still owns `Held`. */
export async function startHoldingController(
  {
    config,
    logger,
    interrupted,
    brokerProblem,
    nearLimits,
    mayBrokerStopAlone,
    lastLeaderOf,
    whyNoLeader,
    prepareHandBack,
    describeNode,
    mbeans,
  }: StartOptions,
  log: Log,
  { lock, ports }: Held,
): Promise<RunningController> {
  const measures = new Measures(systemClock);
  const tls = new ChannelTls(ports.first.tls, ownLogin(config));
  const peerOptions = ports.hasPlugins ? { connectTimeoutMs: CONNECT_WITH_PLUGINS_MS } : {};
  const transport = new PeerTransport({ ...peerOptions, fetched: (ms) => measures.fetch.observe(ms), log, tls });
  // Each has its own NodeDisk, so that none of the log, the history and the audit waits for another.
  const disk = new NodeDisk(config.dir, (ms) => measures.flush.observe(ms));
  const historyDisk = new NodeDisk(config.dir);
  const auditDisk = new NodeDisk(config.dir);
  const monitor = new LoopMonitor(measures.loopDelay);
  const life = new ControllerLife({ log, lock, transport, ports, monitor, disks: [disk, historyDisk, auditDisk] });
  const history = new ElectionHistory(historyDisk, log);
  const observer: DriverObserver = {
    log: (level, event, detail) => {
      log(level, event, detail);
      measures.logged(event, detail);
    },
    roleChanged: (change) => history.add(change),
    measured: (what, ms) => measures[what].observe(ms),
    timedOut: (lane) => measures.timedOut[lane]++,
    fatal: (error) => life.failed(error),
    shutdownComplete: () => life.end(0),
  };
  const scheduler = new NodeScheduler();
  const random = new SeededRandom(randomBytes(6).readUIntBE(0, 6), config.nodeId);
  const state = (): ReadonlyState => driver.state;
  const metadata = {
    state,
    lag: () => driver.lag,
    voterAddresses: () => driver.inspect().raft.voters.flatMap(({ endpoints }) => endpoints),
    needsOldPassword: (user: string, mechanism: string) => driver.needsOldPassword(user, mechanism),
  };
  const { stopped } = life;
  const brokers: BrokerAccess = new BrokerAccess({
    config,
    restorePoint: readRestorePoint(disk),
    state,
    userOf: (broker) => driver.userOf(broker),
    log,
    stopped,
  });
  const fileMinimums = new FileMinimums();
  const parts = { transport, scheduler, clock: systemClock, random, observer, replicaLogs: brokers, fileMinimums };
  const { configWatch } = brokers;
  const reported = { fileDefaults: brokers.defaultsWatch.values, configChecks: configWatch.checks };
  const driver: Driver = await onceThereIsSpace(
    () => Driver.start({ ...parts, disk, ...reported }, driverOptions(config)),
    logger,
    interrupted,
  );
  logger.setEpochSource(() => driver.status().epoch);
  transport.attach(driver.inbox);
  const audit = new AuditLog({
    nodeId: config.nodeId,
    disk: auditDisk,
    log,
    wallMs: systemClock.wallMs,
  });
  const audited = withAudit(driver, audit, (topicId) => state().topics.byId(topicId)?.name);
  const logged = withCommandLog(audited, observer.log);
  const untried = withQuotaHosts(withPolicies(logged, driver, openPolicies(config, stopped)));
  const service = withConfigTrials(untried, { unlogged: driver, state, tryChange: brokers.tryChange.bind(brokers) });
  const ownBroker = mayBrokerStopAlone && leaderlessStop({ ...config, mayStopAlone: mayBrokerStopAlone });
  const kafka = new KafkaListener({
    ...(ownBroker && { intercept: () => ownBroker }),
    service: untried,
    node: ownNode(config, logger),
    listenerName: config.kafkaListenerName,
    maxRequestBytes: config.limits.maxRequestBytes,
    log: observer.log,
    noteEpoch: (seen) => driver.noteEpoch(seen),
    noteFailedLogin: (host) => driver.noteFailedLogin(host),
    checkPosition: (fetch) => driver.losses.checkKafkaFetch({ ...fetch, sentBy: lastLeaderOf?.(fetch) }),
    admitFetch: brokers.restore?.admit.bind(brokers.restore),
  });
  const unobeyed = unobeyedSettingsOf(config);
  for (const message of unobeyed) log('warn', 'setting-not-obeyed', { message });
  const grpc: GrpcServer = createGrpcServer({
    service,
    electionHistory: () => ({ nodeId: config.nodeId, wallMs: Date.now(), changes: history.changes }),
    auditLog: (filter) => audit.describe(filter),
    describeNode,
    prepareHandBack,
    hasBrokerWithoutLevels: () => state().brokers.all().some(declaresNoLevels),
    bounds: () => [
      ...driver.bounds(),
      ...transport.bounds(),
      ...ports.budget.bounds(),
      ...kafka.bounds(),
      ...http.bounds(),
    ],
    flushP99Ms: () => metrics.flushP99Ms,
    brokersWithNewerMetadata: () => brokers.restore?.guard.brokersWithNewerMetadata() ?? [],
    otherHistories: () => driver.losses.otherHistories(),
    peerProblem: () => transport.problemWith(driver.status().leader?.id ?? null),
    backupProblem: () => backups?.problem ?? null,
    unobeyedSettings: () => [...unobeyed, ...ports.storeProblems],
    brokerProblem,
    nearLimits,
    raft: transport.incoming,
    identifyPeer: new VoterAddresses(() => driver.inspect().raft.voters, log).identify,
    limits: {
      maxRequestBytes: config.limits.maxRequestBytes,
      // Clients that follow the metadata also send commands.
      maxCommandStreams: 10 * config.limits.maxFollowStreams,
    },
    authorizer: ports.authorizerOf(ports.first, metadata),
  });
  const readiness = new Readiness(SILENT_AFTER_TIMEOUTS * config.timers.fetchTimeoutMs, whyNoLeader);
  const ready = brokerProblem === undefined ? readiness : withBroker(readiness, brokerProblem);
  const { bounds, describe } = grpc;
  const backups = backupSchedule(config, driver, log);
  const metrics = new NodeMetrics({
    config,
    driver,
    fileMinimums,
    measures,
    transport,
    ports,
    bounds,
    backups,
    kafka,
    mbeans,
    clock: systemClock,
  });
  const routes = httpRoutes({
    config,
    driver,
    service,
    history,
    audit,
    readiness,
    ready,
    metrics,
    log,
    stopped,
    describe,
  });
  const http: HttpListener = new HttpListener({
    routes,
    names: namesOf(config),
    log,
    node: { acls: () => state().acls, whyNotReady: () => readiness.problem },
  });
  const address = await ports.open({ grpc, kafka, http, onLoginOutage: () => driver.noteLoginOutage() }, metadata);
  const { clusterId, directoryId } = driver.status();
  log('info', 'controller-started', { clusterId, directoryId, address });
  history.started(Date.now());
  audit.start();
  scheduler.start();
  backups?.start();
  const listeners = config.timers.fastFencing ? new ListenerWatch((evidence) => driver.noteEvidence(evidence)) : null;
  const client = new OwnClient({ config, driver, stopped });
  const minimums = new MinimumLearner({
    minimums: fileMinimums,
    requestFromBroker: brokers.requestMinimum,
    defaultsWatch: brokers.defaultsWatch,
    client: config.http === null ? null : client,
    log,
  });
  life.watch({
    listeners,
    minimums,
    configWatch,
    backups,
    driver,
    logged,
    audit,
    history,
    grpc,
    kafka,
    http,
    readiness,
    ready,
    metrics,
  });
  const reportAccess: ReportAccess = {
    clusterId: driver.status().clusterId,
    tls,
    addresses: () => client.addresses(),
    leader: () => driver.status().leader,
    voters: () => driver.inspect().raft.voters,
    submit: (command, done) => driver.submit(command, done),
    noteBusyTopics: (names) => driver.noteBusyTopics(names),
  };
  return {
    address,
    service: driver,
    bounds,
    cutOff: (isCutOff) => transport.cutOff(isCutOff),
    noteBrokerEnded: (evidence) => driver.noteEvidence(evidence),
    isReady: () => readiness.problem === null,
    haveAllVotersJoined: () => areAllRecorded(driver.inspect().raft.voters),
    registrationOf: (brokerId) => state().brokers.get(brokerId) ?? null,
    reportAccess: () => reportAccess,
    stop: (reason) => life.stop(reason),
    stopped,
  };
}

export const systemClock: Clock = {
  monotonicMs: () => performance.now(),
  wallMs: () => Date.now(),
};

function backupSchedule({ backup, nodeId }: NodeConfig, driver: Driver, log: Log): BackupSchedule | null {
  const { dir, intervalMs, keep, timeoutMs } = backup;
  if (dir === null) return null;
  const task = { kind: 'backUp', dir, clusterId: driver.status().clusterId, nodeId, intervalMs, keep } as const;
  return new BackupSchedule({ task, timeoutMs, service: driver, clock: systemClock, log });
}
