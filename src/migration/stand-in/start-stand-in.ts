/**
 * Runs a node as a stand-in for its Kafka controller, and then as Quorate's controller.
 *
 * Invariants:
 * 1. The directory is locked before it is read, and stays locked through the take-over.
 * 2. The ports stay open through the take-over. Until the controller serves, they respond as a stand-in, because the
 *    other nodes count this one towards their majority.
 * 3. The log is converted only after the follower has stopped for good, and the controller starts only afterwards.
 */
import { must } from '../../base/assert.ts';
import { messageOf, QuorateError } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { Uuid } from '../../base/uuid.ts';
import { KafkaConnections } from '../../brokers/kafka-link.ts';
import { ownUser } from '../../config/node-config.ts';
import type { ProcessEvidence } from '../../controller/brokers/broker-evidence.ts';
import type { Disk } from '../../engine/storage/disk.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { ChannelTls } from '../../net/channel/channel-tls.ts';
import type { Ready } from '../../server/http/probe-routes.ts';
import { withBroker } from '../../server/runtime/broker-probes.ts';
import { NodeScheduler } from '../../server/runtime/node-scheduler.ts';
import {
  type Held,
  type RunningController,
  type StartOptions,
  type Stopped,
  startHoldingController,
  systemClock,
  withLockAndPorts,
} from '../../server/runtime/start-controller.ts';
import { onceThereIsSpace } from '../../server/runtime/wait-for-space.ts';
import { followerLimits } from '../follower/follower-limits.ts';
import { KafkaFollower } from '../follower/kafka-follower.ts';
import type { ReplayedLog } from '../follower/kafka-replayer.ts';
import { StandInListener } from '../listener/stand-in-listener.ts';
import { ShadowServers } from '../shadow/shadow-servers.ts';
import { type Obstacle, standInObstacles } from '../verdict.ts';
import { knownVoters } from './configured-voters.ts';
import { StandInLog } from './stand-in-log.ts';

const CHECK_INTERVAL_MS = 200;

/** The files of Kafka's controller on this node. */
export interface StandInFiles {
  readonly disk: Disk;
  readonly clusterId: string;
  readonly directoryId: Uuid;
  /** The whole log, including records that may be uncommitted. */
  readonly log: ReplayedLog;
  /** Why the node takes over without following Kafka, as a clause; null: it stands in. */
  readonly takesOverBecause: string | null;
}

export interface StandInOptions extends StartOptions {
  /** The node's configuration has a broker, whose requests are relayed. */
  readonly hasBroker: boolean;
  /** Called once the directory is locked. Throws if the node must not start. */
  openFiles(): StandInFiles;
  /** Converts the log. `committed`: what has been applied of it. It is called again if the disk was full. */
  convert(committed: ReplayedLog | null): void;
  /** Called when the node has caught up with Kafka's leader, or has taken over. It may be called again. */
  onReady(): void;
}

/** A stand-in, or the controller that it has become. */
export type RunningNode = Omit<RunningController, 'service' | 'bounds'>;

/** Rejects like `startController`, and with what `openFiles` throws. */
export async function startStandIn(options: StandInOptions): Promise<RunningNode> {
  const { config, logger, interrupted } = options;
  const log: Log = (level, event, detail) => logger.log(level, event, detail);
  log('info', 'process-started', { pid: process.pid, node: process.version, dir: config.dir });
  return withLockAndPorts(config, log, async (held) => {
    const files = await onceThereIsSpace(() => options.openFiles(), logger, interrupted);
    if (files.takesOverBecause !== null) return takeOver(options, log, held, files.takesOverBecause, null);
    const standIn = await onceThereIsSpace(() => new StandIn(options, log, held, files), logger, interrupted);
    await standIn.start();
    return standIn;
  });
}

async function takeOver(
  options: StandInOptions,
  log: Log,
  held: Held,
  reason: string,
  committed: ReplayedLog | null,
): Promise<RunningController> {
  const startedMs = performance.now();
  log('info', 'take-over-started', { reason });
  await onceThereIsSpace(() => options.convert(committed), options.logger, options.interrupted);
  log('info', 'kafka-log-converted', { tookMs: Math.round(performance.now() - startedMs) });
  const controller = await startHoldingController(options, log, held);
  options.onReady();
  return controller;
}

/** The parts that only a stand-in has. They are dropped at the take-over, and with them its copy of the metadata. */
interface Parts {
  readonly link: KafkaConnections;
  readonly follower: KafkaFollower;
  readonly servers: ShadowServers;
  readonly listener: StandInListener;
}

class StandIn implements RunningNode {
  address = '';
  #settle: (result: Stopped | Promise<Stopped>) => void = () => {};
  readonly stopped = new Promise<Stopped>((resolve) => {
    this.#settle = resolve;
  });
  readonly #options: StandInOptions;
  readonly #log: Log;
  readonly #held: Held;
  readonly #scheduler = new NodeScheduler();
  readonly #identity: Pick<StandInFiles, 'clusterId' | 'directoryId'>;
  #parts: Parts | null;
  /** The whole log as it was at the start; null: the follower has applied as much, or has caught up. */
  #atStart: ReplayedLog | null;
  #checks: NodeJS.Timeout | undefined;
  /** Settles when the take-over has ended, in any way; null: it has not begun. */
  #takingOver: Promise<void> | null = null;
  #controller: RunningController | null = null;
  #isEnding = false;

  constructor(options: StandInOptions, log: Log, held: Held, files: StandInFiles) {
    const { config, brokerProblem } = options;
    const { disk, clusterId, directoryId } = files;
    const { ports } = held;
    [this.#options, this.#log, this.#held, this.#atStart] = [options, log, held, files.log];
    this.#identity = { clusterId, directoryId };
    const tls = new ChannelTls(ports.first.tls, ownUser(config.security));
    const link = new KafkaConnections(tls);
    const follower: KafkaFollower = KafkaFollower.standIn({
      ...{ link, disk, clusterId, directoryId, scheduler: this.#scheduler, clock: systemClock },
      nodeId: config.nodeId,
      bootstrapServers: config.bootstrapServers,
      voters: knownVoters(config, null),
      listenerName: config.kafkaListenerName,
      limits: followerLimits(config.timers),
      observer: { changed: () => this.#parts?.servers.changed(), failed: (error) => this.#fail(error) },
      maySeal: () => !this.#isEnding && this.#obstacles(follower).length === 0,
      sealed: () => this.#sealed(follower.committed()),
    });
    const ready = (own: Ready): Ready => (brokerProblem === undefined ? own : withBroker(own, brokerProblem));
    const servers = new ShadowServers({ quorum: follower, link, config, ports, log, program: 'standIn', ready });
    const listener = new StandInListener({ config, clusterId, follower, relay: options.hasBroker ? tls : null, log });
    this.#parts = { link, follower, servers, listener };
  }

  /** The follower runs only after the ports are open, so a process whose port is in use sends nothing. */
  async start(): Promise<void> {
    const { follower, servers, listener } = must(this.#parts, 'a stand-in starts once');
    const state = (): ReadonlyState => this.#atStart?.state ?? servers.state();
    this.#scheduler.start();
    try {
      this.address = await this.#held.ports.open({ grpc: servers.grpc, http: servers.http, kafka: listener }, state);
    } catch (thrown) {
      await this.#closeParts();
      throw thrown;
    }
    this.#options.logger.setEpochSource(() => follower.status().epoch);
    this.#log('info', 'stand-in-started', { ...this.#identity, address: this.address });
    const story = new StandInLog(follower, this.#log, performance.now());
    this.#checks = setInterval(() => this.#look(follower, story), CHECK_INTERVAL_MS);
    process.on('SIGUSR2', this.#diagnose);
    follower.start();
  }

  isReady(): boolean {
    return this.#controller?.isReady() ?? (this.#takingOver === null && this.#parts?.servers.isReady() === true);
  }

  haveAllVotersJoined(): boolean {
    return this.#controller?.haveAllVotersJoined() ?? false;
  }

  registrationOf(brokerId: number): BrokerRegistration | null {
    if (this.#controller !== null) return this.#controller.registrationOf(brokerId);
    return this.#parts?.servers.state().brokers.get(brokerId) ?? null;
  }

  /** Kafka's controllers take no such news. */
  noteBrokerEnded(evidence: ProcessEvidence): void {
    this.#controller?.noteBrokerEnded(evidence);
  }

  cutOff(isCutOff: boolean): void {
    this.#controller?.cutOff(isCutOff);
  }

  async stop(reason: string): Promise<void> {
    if (this.#takingOver !== null) await this.#takingOver;
    if (this.#controller !== null) return this.#controller.stop(reason);
    if (!this.#isEnding) this.#log('info', 'process-stopping', { reason });
    this.#end({ exitCode: 0, problem: null });
    await this.stopped;
  }

  /**
   * Without a leader, a follower that has just started knows only its snapshot to be committed. The users and ACLs
   * with which the other voters ask for its vote may be newer, so the whole log decides until it has caught up.
   */
  #look(follower: KafkaFollower, story: StandInLog): void {
    const isReady = this.isReady();
    const applied = follower.committed()?.end.offset ?? 0;
    if (isReady || applied > (this.#atStart?.end.offset ?? 0)) this.#atStart = null;
    story.look(isReady, this.#obstacles(follower), performance.now());
    if (isReady) this.#options.onReady();
  }

  #obstacles(follower: KafkaFollower): Obstacle[] {
    return standInObstacles(follower, this.#atStart ?? follower.committed());
  }

  #sealed(committed: ReplayedLog | null): void {
    if (this.#isEnding) return;
    clearInterval(this.#checks);
    const reason = "it hears no leader of Kafka, and a majority of the voters are stand-ins or Quorate's controllers";
    this.#takingOver = takeOver(this.#options, this.#log, this.#held, reason, committed).then(
      async (controller) => {
        this.#controller = controller;
        this.#settle(controller.stopped);
        await this.#closeParts();
      },
      (thrown: unknown) => this.#fail(thrown),
    );
  }

  #fail(thrown: unknown): void {
    if (thrown instanceof QuorateError && thrown.code === 'SHUTTING_DOWN') {
      this.#end({ exitCode: 0, problem: null });
      return;
    }
    const stack = thrown instanceof Error ? thrown.stack : undefined;
    this.#log('error', 'process-failed', { reason: messageOf(thrown), stack });
    this.#end({ exitCode: 1, problem: thrown instanceof QuorateError ? thrown : null });
  }

  /** Ends a node that has no controller. The lock is released when nothing writes to the directory any more. */
  #end(result: Stopped): void {
    if (this.#isEnding) return;
    this.#isEnding = true;
    this.#held.ports.close();
    void this.#closeParts().then(() => {
      this.#held.lock.release();
      this.#log('info', 'process-stopped', { exitCode: result.exitCode });
      this.#settle(result);
    });
  }

  /** Never rejects. Closing the connections makes their clients ask again which program runs here. */
  async #closeParts(): Promise<void> {
    if (this.#parts === null) return;
    const { link, follower, servers, listener } = this.#parts;
    [this.#parts, this.#atStart] = [null, null];
    clearInterval(this.#checks);
    process.off('SIGUSR2', this.#diagnose);
    const isIdle = new Promise<void>((resolve) => follower.stop(resolve));
    listener.close();
    link.close();
    await servers.close().catch((thrown: unknown) => {
      this.#log('error', 'process-failed', { during: 'stop', reason: messageOf(thrown) });
    });
    await isIdle;
  }

  /** `kill -USR2` logs one line of figures, as for a controller. */
  readonly #diagnose = (): void => {
    const { rss: rssBytes, heapUsed: heapUsedBytes } = process.memoryUsage();
    this.#log('info', 'diagnostics', { rssBytes, heapUsedBytes, bounds: this.#parts?.listener.bounds() ?? [] });
  };
}
