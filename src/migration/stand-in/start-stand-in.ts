/**
 * Runs `stand-in.ts` in this process, with its sockets and its lock, and then Quorate's controller.
 *
 * Invariants:
 * 1. The directory is locked before it is read, and stays locked through the take-over.
 * 2. The ports stay open through the take-over. Until the controller serves, they respond as a stand-in, because the
 *    other nodes count this one towards their majority.
 * 3. The controller starts only after the log is converted.
 */

import type { ProcessEvidence } from '../../base/brokers/broker-evidence.ts';
import { caught, messageOf, QuorateError } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { Random } from '../../base/random.ts';
import { randomUuid } from '../../base/uuid.ts';
import type { StoredConfigs } from '../../config/kafka/stored/stored-stores.ts';
import { ownLogin } from '../../config/node-config.ts';
import { checkNotHeld } from '../../directories/format-node.ts';
import { javaHolderOf } from '../../engine/storage/directory-lock.ts';
import { NodeDisk } from '../../engine/storage/node-disk.ts';
import { onStateRequest } from '../../jvm/diagnostic-signals.ts';
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { ChannelTls } from '../../net/channel/channel-tls.ts';
import type { Ready } from '../../server/http/probe-routes.ts';
import { PROCESS_TURNS } from '../../server/kafka/turns.ts';
import { withBroker } from '../../server/runtime/broker-probes.ts';
import type { Stopped } from '../../server/runtime/controller-life.ts';
import { NodeScheduler } from '../../server/runtime/node-scheduler.ts';
import {
  type Held,
  type ReportAccess,
  type RunningController,
  type StartOptions,
  startHoldingController,
  systemClock,
  withLockAndPorts,
} from '../../server/runtime/start-controller.ts';
import { onceThereIsSpace } from '../../server/runtime/wait-for-space.ts';
import type { NodeLayout } from '../adoption/node-layout.ts';
import { readStoreConfigs } from '../adoption/node-store-configs.ts';
import { isStandIn, keptKafkaDisk } from '../adoption/stand-in-files.ts';
import { KafkaFiles } from '../follower/kafka-files.ts';
import { standInProgress } from '../hand-back/waiting-stand-in.ts';
import { KafkaConnections } from '../kafka-link.ts';
import { StandInListener } from '../listener/stand-in-listener.ts';
import { ShadowServers } from '../shadow/shadow-servers.ts';
import { registerWithKafka } from './controller-registration.ts';
import { openStandIn, StandIn, type StandInPorts, type TakeOver } from './stand-in.ts';

export interface StandInOptions extends StartOptions {
  /** Where the node's files are. If it has a broker, the requests of that broker are relayed. */
  readonly layout: NodeLayout;
  readonly random: Random;
  /** The Java process in the node's directories is its own broker, and not Kafka with a controller. */
  readonly isBrokerRunning?: boolean;
  /** Called when the node has caught up with Kafka's leader, or has taken over. It may be called again. */
  readonly onReady: () => void;
}

/** A stand-in, or the controller that it has become. */
export type RunningNode = Omit<RunningController, 'service' | 'bounds'>;

/** Rejects like `startController`, and if Kafka's files do not allow the start. */
export async function startStandIn(options: StandInOptions): Promise<RunningNode> {
  const { config, logger } = options;
  const log: Log = (level, event, detail) => logger.log(level, event, detail);
  log('info', 'process-started', { pid: process.pid, node: process.version, dir: config.dir });
  const readStored = (): StoredConfigs => readAtStart(options);
  return withLockAndPorts(config, log, readStored, (held) => new StandInProcess(options, log, held).start());
}

/** After a loss of power, Kafka's files may need their repair before they can be read. */
function readAtStart({ config, layout }: StandInOptions): StoredConfigs {
  const stored = caught(() => readStoreConfigs(config, layout));
  if (!(stored instanceof QuorateError)) return stored;
  if (isStandIn(layout)) KafkaFiles.repair(keptKafkaDisk(layout));
  return readStoreConfigs(config, layout);
}

async function takeOver(
  options: StandInOptions,
  log: Log,
  held: Held,
  { reason, convert }: TakeOver,
): Promise<RunningController> {
  const startedMs = performance.now();
  log('info', 'take-over-started', { reason });
  await onceThereIsSpace(convert, options.logger, options.interrupted);
  log('info', 'kafka-log-converted', { tookMs: Math.round(performance.now() - startedMs) });
  const controller = await startHoldingController(options, log, held);
  options.onReady();
  return controller;
}

/** The parts that only a stand-in has. They are dropped at the take-over, and with them its copy of the metadata. */
interface Parts {
  readonly link: KafkaConnections;
  readonly standIn: StandIn;
  readonly servers: ShadowServers;
  readonly listener: StandInListener;
}

class StandInProcess implements RunningNode {
  address = '';
  #settle: (result: Stopped | Promise<Stopped>) => void = () => {};
  readonly stopped = new Promise<Stopped>((resolve) => {
    this.#settle = resolve;
  });
  readonly #options: StandInOptions;
  readonly #log: Log;
  readonly #held: Held;
  #parts: Parts | null = null;
  /** Settles when the take-over has ended, in any way; null: it has not begun. */
  #takingOver: Promise<void> | null = null;
  #controller: RunningController | null = null;
  #isEnding = false;
  #stopRegistering: () => void = () => {};
  #stopDiagnostics: () => void = () => {};

  constructor(options: StandInOptions, log: Log, held: Held) {
    [this.#options, this.#log, this.#held] = [options, log, held];
  }

  /** Resolves with this node, or with the controller if the node takes over at once. */
  async start(): Promise<RunningNode> {
    const { config, logger, interrupted } = this.#options;
    const tls = new ChannelTls(this.#held.ports.first.tls, ownLogin(config));
    const [link, scheduler] = [new KafkaConnections(tls), new NodeScheduler()];
    const ports = this.#standInPorts(link, scheduler);
    const standIn = await onceThereIsSpace(() => openStandIn(config, ports), logger, interrupted);
    if (!(standIn instanceof StandIn)) return takeOver(this.#options, this.#log, this.#held, standIn);
    scheduler.start();
    await this.#serve(standIn, link, tls);
    logger.setEpochSource(() => standIn.follower.status().epoch);
    this.#log('info', 'stand-in-started', { ...standIn.identity, address: this.address });
    this.#stopDiagnostics = onStateRequest(() => {
      const { rss: rssBytes, heapUsed: heapUsedBytes } = process.memoryUsage();
      const bounds = this.#parts?.listener.bounds() ?? [];
      this.#log('info', 'diagnostics', { status: standIn.follower.status(), rssBytes, heapUsedBytes, bounds });
    });
    standIn.start();
    if (standIn.firstKafkaEpoch !== null) {
      const registration = { quorum: standIn.follower, link, turns: PROCESS_TURNS, log: this.#log };
      this.#stopRegistering = registerWithKafka(config, randomUuid(ports.random), registration);
    }
    return this;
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

  reportAccess(): ReportAccess | null {
    return this.#controller?.reportAccess() ?? null;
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

  #standInPorts(link: KafkaConnections, scheduler: NodeScheduler): StandInPorts {
    const { layout, random, onReady, isBrokerRunning = false } = this.#options;
    return {
      ...{ layout, random, link, scheduler, onReady, turns: PROCESS_TURNS, clock: systemClock, log: this.#log },
      openDisk: (dir) => new NodeDisk(dir),
      checkStopped: () => {
        if (!isBrokerRunning) checkNotHeld(layout.home, javaHolderOf(layout.home), 'stop Kafka on this node first');
      },
      isReady: () => this.isReady(),
      changed: () => this.#parts?.servers.changed(),
      failed: (error) => this.#fail(error),
      sealed: (step) => this.#takeOver(step),
    };
  }

  async #serve(standIn: StandIn, link: KafkaConnections, tls: ChannelTls): Promise<void> {
    const { config, layout, brokerProblem } = this.#options;
    const { follower, identity, firstKafkaEpoch } = standIn;
    const [log, { ports }] = [this.#log, this.#held];
    const ready = (own: Ready): Ready => (brokerProblem === undefined ? own : withBroker(own, brokerProblem));
    const own = { state: () => standIn.state, prepareHandBack: standInProgress(standIn, layout) };
    const servers = new ShadowServers({
      quorum: follower,
      link,
      config,
      ports,
      log,
      program: 'standIn',
      ready,
      standIn: own,
      mbeans: this.#options.mbeans,
    });
    const relay = layout.home === layout.dir ? null : tls;
    const listener = new StandInListener({
      config,
      clusterId: identity.clusterId,
      follower,
      firstKafkaEpoch,
      relay,
      queries: servers.service,
      log,
    });
    this.#parts = { link, standIn, servers, listener };
    try {
      this.address = await ports.open({ grpc: servers.grpc, http: servers.http, kafka: listener }, servers.metadata);
    } catch (thrown) {
      await this.#closeParts();
      throw thrown;
    }
  }

  #takeOver(step: TakeOver): void {
    this.#takingOver = takeOver(this.#options, this.#log, this.#held, step).then(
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
    const { link, standIn, servers, listener } = this.#parts;
    this.#parts = null;
    this.#stopRegistering();
    this.#stopDiagnostics();
    const isIdle = new Promise<void>((resolve) => standIn.stop(resolve));
    listener.close();
    link.close();
    await servers.close().catch((thrown: unknown) => {
      this.#log('error', 'process-failed', { during: 'stop', reason: messageOf(thrown) });
    });
    await isIdle;
  }
}
