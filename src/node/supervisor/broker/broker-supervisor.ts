/**
 * Runs an unmodified Kafka broker as a child process, watches whether it is ready, and restarts it if it ends by
 * itself. `broker-process-state.ts` makes the decisions. The broker's output goes to the log of this process.
 *
 * Invariants:
 * 1. The broker starts again only when its last process is gone, and each of its disks has responded to a write.
 * 2. A controller shares this thread. So the broker's directories are used synchronously only right after they have
 *    worked, and a disk that hangs does not keep the controller from handing over at a stop.
 * 3. A broker that another program stops in order is not started again.
 * 4. A running broker that is unregistered is restarted only if replicas are still assigned to it. Otherwise it is
 *    being removed, or the controllers have lost their metadata, and a new process would set its logs aside.
 */

import type { SecureContext } from 'node:tls';
import { messageOf, QuorateError } from '../../../base/error.ts';
import type { Uuid } from '../../../base/uuid.ts';
import type { Address } from '../../../config/address.ts';
import { thisMachine } from '../../../config/host-environment.ts';
import type { KafkaBroker } from '../../../config/kafka/kafka-broker.ts';
import { brokerDirectoryIds, brokerHolder } from '../../../directories/broker-directories.ts';
import type { BrokerListener } from '../../../metadata/records.ts';
import type { NodeLogger } from '../../../server/runtime/logger.ts';
import { onTick } from '../../../server/runtime/loop/shared-tick.ts';
import { type Orphan, untilOrphanEnds } from '../../children/child-guard.ts';
import { type MetricsSender, settlesWithin } from '../../children/child-process.ts';
import { hideSecrets } from '../description/hide-secrets.ts';
import { brokerSettings } from '../description/node-settings.ts';
import type { CommandWithAdditions } from './broker-additions.ts';
import { removeBrokerFile, untilDiskResponds, writeBrokerFile } from './broker-files.ts';
import { isListening, localAddressOf } from './broker-listeners.ts';
import { BrokerProcess } from './broker-process.ts';
import { BrokerProcessState, MAX_FAILED_STARTS, type Registration, STUCK_MS } from './broker-process-state.ts';
import { type BrokerStatus, BrokerStatusFile } from './broker-status.ts';
import type { SocketShutdown } from './socket-shutdown.ts';

export interface SupervisorOptions {
  readonly broker: KafkaBroker;
  /** The command that runs a broker with this file, program first. */
  command(propertiesFile: string): readonly string[] | Promise<readonly string[]>;
  readonly dropFailedAddition?: CommandWithAdditions['dropFailedAddition'];
  readonly sockets: SocketShutdown;
  /** Left out: the broker shows no metrics of a controller. */
  readonly metrics?: MetricsSender | undefined;
  readonly logger: NodeLogger;
  /** The broker of a node that has died, if it is still stopping. The first start waits for it. */
  readonly orphan?: Orphan | null;
  /** How long the broker waits for the controllers before it ends. */
  readonly registrationTimeoutMs: number;
  /** A rolling restart has started the node. */
  readonly isRestarted?: boolean;
  /** What the controllers say about the broker now. */
  registration(): Registration;
  /** Left out: the node has no controller that could let the broker stop without a leader. */
  readonly leaderless?: {
    /** How long the controllers must have been without a leader. */
    readonly waitMs: number;
    /** Called when the broker has ended in this way. */
    onStopped(): void;
  };
  /** Called before each start (`replace-copy.ts`, `prepare-disks.ts`). Resolves to why it must wait, or null. */
  prepareStart?(): Promise<string | null>;
  /** Called when the broker has finished a start. Never rejects. */
  onStarted?(): Promise<void>;
  /** Called between a failed start and the next one (`start-rescue.ts`). Resolves to advice about a stored config. */
  rescueStart?(failure: string): Promise<string | null>;
  /** Whether the controllers have replicas assigned to the broker; a text: why that is not known. Never rejects. */
  hasReplicas?(): Promise<boolean | string>;
  /** Called whenever no process uses the broker's directories: before the start, and after a crash. */
  onGone(directories: readonly Uuid[]): void;
  /** Called when `problem` has changed. */
  onChange(problem: string | null): void;
}

export class BrokerSupervisor {
  #giveUp: (error: QuorateError) => void = () => {};
  /** Resolves with the reason if the broker cannot start, and is not tried again. */
  readonly failed = new Promise<QuorateError>((resolve) => {
    this.#giveUp = resolve;
  });
  #reportOutsideStop: () => void = () => {};
  /** Resolves when another program stops the broker. The node must then stop too, as Kafka's one process would. */
  readonly stoppedFromOutside = new Promise<void>((resolve) => {
    this.#reportOutsideStop = resolve;
  });
  readonly #options: SupervisorOptions;
  readonly #state: BrokerProcessState;
  readonly #stopChecks: () => void;
  readonly #status: BrokerStatusFile;
  #child: BrokerProcess | null = null;
  /** The ids of the directories that the running process has locked; null: it has not finished its start. */
  #locked: readonly Uuid[] | null = null;
  #directoryIds: readonly Uuid[] = [];
  #restart: NodeJS.Timeout | null = null;
  #stopped: Promise<void> | null = null;
  #stall: string | null = null;
  #isStopping = false;
  #mayStopAlone = false;
  #isProbing = false;
  #mayOutliveNode = true;
  #orphan: { readonly pid: number; readonly ended: Promise<void> } | null = null;
  #published: BrokerStatus | null = null;
  /** The work that waits for the disks, one piece after the other. */
  #diskWork: Promise<void> = Promise.resolve();

  /** Starts the broker. */
  constructor(options: SupervisorOptions) {
    this.#options = options;
    const mustStay = options.broker.hasController || options.isRestarted;
    this.#state = new BrokerProcessState(options.registrationTimeoutMs, mustStay);
    this.#status = new BrokerStatusFile(options.broker, (thrown) =>
      options.logger.log('warn', 'kafka-broker-status-failed', { error: messageOf(thrown) }),
    );
    this.#stopChecks = onTick(() => void this.#check(), { keepsAlive: true });
    if (options.orphan) this.#orphan = { pid: options.orphan.pid, ended: this.#startAfter(options.orphan) };
    else this.#diskWork = this.#startFirst();
  }

  /** Why the broker is not ready, as a clause; null: it is ready. */
  get problem(): string | null {
    if (this.#isStopping) return 'the broker is stopping';
    if (this.#orphan !== null) return `the broker of the last run is still stopping (process ${this.#orphan.pid})`;
    return this.#state.problem(this.#options.registration(), performance.now()) ?? this.#stall;
  }

  get hasFailedStart(): boolean {
    return this.#state.hasFailedStart;
  }

  /** An error that the broker keeps logging about its connections to other nodes. */
  get peerError(): string | undefined {
    return this.#child?.peerErrors.repeated(performance.now()) ?? undefined;
  }

  get metadataOnlyDir(): string | null {
    return this.#options.broker.metadataOnlyDir;
  }

  get listenerNames(): readonly string[] {
    return this.#options.broker.listeners.map(({ name }) => name);
  }

  /** Of the directories, as they were at the last start. */
  get directoryIds(): readonly Uuid[] {
    return this.#directoryIds;
  }

  get dirs(): readonly string[] {
    return this.#options.broker.dirs;
  }

  /** The registration of the running process; null: none has finished its start. */
  runningEpoch(): number | null {
    return this.#state.runningEpoch;
  }

  /** null: no process runs. */
  get pid(): number | null {
    return this.#child?.pid ?? null;
  }

  /** From now on, the broker is killed if this process dies. */
  killWithNode(): void {
    this.#mayOutliveNode = false;
    this.#child?.setOrphanTimeout(0);
  }

  runningPid(): number | null {
    return this.runningEpoch() === null ? null : this.pid;
  }

  /** A broker that has stalled is not ready. `stall`: a clause; null: it has ended. */
  noteStall(stall: string | null): void {
    this.#stall = stall;
  }

  /** Whether the broker is stopping, and need not wait for a leader any longer. Once true, it stays true. */
  get mayStopAlone(): boolean {
    return this.#mayStopAlone;
  }

  /** Stops the broker. It first hands over the leadership of its partitions. */
  stop(): Promise<void> {
    this.#stopped ??= this.#stop();
    return this.#stopped;
  }

  /** Ends the broker's process at once. */
  kill(): Promise<void> {
    void this.#child?.kill();
    return this.stop();
  }

  get canLockOut(): boolean {
    return this.#options.sockets.means !== 'none';
  }

  /** Becomes false without `letIn` if the process ends, or if its agent stops responding. */
  get isLockedOut(): boolean {
    return this.#child?.isLockedOut ?? false;
  }

  /** Resets all connections to the broker's listeners, and keeps new ones out. Resolves with whether that worked. */
  async lockOut(): Promise<boolean> {
    return !this.#isStopping && this.#child !== null && this.#child.lockOut();
  }

  /** Ends a lock-out, also one that is still beginning. */
  letIn(): void {
    this.#child?.letIn();
  }

  /**
   * The offset of the last record in the broker's metadata image; null: the query has failed, or `letIn` was called.
   * Kafka shows an image just before it applies it to its replicas. Only a later offset proves that this has finished.
   */
  async metadataOffset(listener: BrokerListener, secureContext: SecureContext | null): Promise<number | null> {
    const bound = this.#options.broker.listeners.find(({ name }) => name === listener.name);
    if (bound === undefined || this.#child === null) return null;
    return this.#child.metadataOffset({ listener, local: localAddressOf(bound), secureContext });
  }

  /** Resets the broker's own connections to these addresses, so that its requests do not wait for their timeouts. */
  disconnectFrom(addresses: readonly Address[], others: readonly Address[] = []): void {
    void this.#child?.disconnectFrom(addresses, others);
  }

  /** Ends a broker that hangs, and starts it again. Does nothing if its process has been ended already. */
  endHung(reason: string): void {
    const child = this.#child;
    if (child === null || child.isKilled) return;
    this.#options.logger.log('error', 'kafka-broker-hung', { pid: child.pid, reason });
    this.#state.noteHung(reason, performance.now());
    void child.kill();
    this.#publish();
  }

  async #stop(): Promise<void> {
    this.#isStopping = true;
    if (this.#restart !== null) clearTimeout(this.#restart);
    this.#publish();
    const { broker, logger, leaderless } = this.#options;
    await this.#orphan?.ended;
    await this.#child?.stop(broker.stopTimeoutMs);
    this.#stopChecks();
    const removal = this.#diskWork
      .then(() => removeBrokerFile(broker))
      .catch((thrown: unknown) => logger.log('error', 'process-failed', { during: 'stop', error: messageOf(thrown) }));
    if (!(await settlesWithin(Promise.all([this.#status.close(), removal]), STUCK_MS)))
      logger.log('warn', 'kafka-broker-status-failed', { error: 'the disk does not respond' });
    try {
      // This may wait for the disk. But the next start needs it, and without a leader there is nothing to hand over.
      if (this.#mayStopAlone) leaderless?.onStopped();
    } catch (thrown) {
      // The controller must stop all the same.
      logger.log('error', 'process-failed', { during: 'stop', error: messageOf(thrown) });
    }
  }

  async #startAfter(orphan: Orphan): Promise<void> {
    this.#options.logger.log('warn', 'kafka-broker-orphaned', { pid: orphan.pid });
    await untilOrphanEnds(orphan);
    this.#orphan = null;
    this.#onceDisksRespond(() => this.#startFirst());
  }

  #startFirst(): Promise<void> {
    this.#reportIfGone();
    return this.#start();
  }

  async #startAfterFailure(failure: string): Promise<void> {
    const { broker, rescueStart } = this.#options;
    // The start may have failed because another broker uses the files.
    if (rescueStart !== undefined && brokerHolder(broker) === null)
      this.#state.noteConfigAdvice(await rescueStart(failure));
    await this.#start();
  }

  async #start(): Promise<void> {
    const { broker, command, logger, sockets } = this.#options;
    let file: string;
    let args: readonly string[];
    try {
      file = await writeBrokerFile(broker);
      if (this.#isStopping) return;
      const obstacle = (await this.#options.prepareStart?.()) ?? null;
      if (this.#isStopping) return;
      if (obstacle !== null) return this.#holdBack(obstacle);
      args = await command(file);
      if (this.#isStopping) return;
    } catch (thrown) {
      this.#ended(`could not be started: ${messageOf(thrown)}`, '');
      return;
    }
    this.#state.noteStart(this.#options.registration(), performance.now());
    this.#child = new BrokerProcess({
      args,
      ports: broker.listeners.map(({ port }) => port),
      hasController: this.#options.broker.hasController,
      logger,
      sockets,
      metrics: this.#options.metrics,
      onEnd: (how, failure) => this.#ended(how, failure),
    });
    if (this.#mayOutliveNode) this.#child.setOrphanTimeout(broker.stopTimeoutMs);
    logger.log('info', 'kafka-broker-started', { pid: this.#child.pid, file, socketShutdown: sockets.means });
    this.#publish();
  }

  #holdBack(problem: string): void {
    // Health and the status file show one line.
    const pauseMs = this.#state.noteHeldBack(problem.replaceAll('\n', '. Also, '));
    this.#options.logger.log('error', 'kafka-broker-not-started', { problem, triesAgainInMs: pauseMs });
    this.#publish();
    this.#restart = setTimeout(() => this.#onceDisksRespond(() => this.#start()), pauseMs);
  }

  #onceDisksRespond(work: () => Promise<void> | void): void {
    this.#diskWork = this.#diskWork.then(async () => {
      for (const dir of this.#options.broker.dirs) {
        if (this.#isStopping) return;
        this.#state.noteDiskWait(dir, performance.now());
        await untilDiskResponds(dir);
      }
      this.#state.noteDiskWait(null, performance.now());
      if (!this.#isStopping) await work();
    });
  }

  /** `failure`: the reason according to its output. It explains a failed start, but may be days old after a crash. */
  #ended(how: string, failure: string): void {
    const { logger } = this.#options;
    this.#followOutsideStop();
    this.#child = null;
    if (this.#isStopping) {
      logger.log('info', 'kafka-broker-ended', { how });
      return;
    }
    if (this.#locked !== null) this.#options.onGone(this.#locked);
    else this.#onceDisksRespond(() => this.#reportIfGone());
    this.#locked = null;
    const { isStarting } = this.#state;
    const problem = isStarting ? (this.#options.dropFailedAddition?.(failure) ?? null) : null;
    if (problem !== null) {
      logger.log('warn', 'kafka-broker-addition-missing', { problem });
      this.#state.noteRestart("could not load an addition of Quorate's");
    }
    // Clients get this reason, and an exception can quote a password.
    const { secrets } = brokerSettings(this.#options.broker.properties, thisMachine.environment);
    const reason = isStarting && failure !== '' ? `${how} (${hideSecrets(failure, secrets)})` : how;
    const start = (): Promise<void> => (isStarting ? this.#startAfterFailure(failure) : this.#start());
    const pauseMs = this.#state.noteEnd(reason, this.#options.registration(), performance.now());
    logger.log('error', 'kafka-broker-ended', { how, ...(pauseMs !== null && { startsAgainInMs: pauseMs }) });
    this.#publish();
    if (pauseMs !== null) this.#restart = setTimeout(() => this.#onceDisksRespond(start), pauseMs);
    else {
      const what = `the Kafka broker failed to start ${MAX_FAILED_STARTS} times. The last time it ${reason}`;
      this.#giveUp(new QuorateError('UNKNOWN_SERVER_ERROR', what));
    }
  }

  #followOutsideStop(): void {
    if (this.#isStopping || this.#state.isRestarting || this.#child?.hasStopSignal() !== true) return;
    this.#options.logger.log('info', 'kafka-broker-stopped-from-outside', { pid: this.#child.pid });
    void this.stop();
    this.#reportOutsideStop();
  }

  async #check(): Promise<void> {
    // Its end would be too late: without a leader, a broker needs this node's help to stop.
    if (this.problem !== null) this.#followOutsideStop();
    this.#publish();
    this.#checkLeader();
    if (this.#state.tryBeginNeedCheck(this.#options.registration(), performance.now())) void this.#restartIfNeeded();
    if (!this.#state.isStarting || this.#isProbing || this.#isStopping) return;
    const child = this.#child;
    this.#isProbing = true;
    const listens = await isListening(this.#options.broker);
    this.#isProbing = false;
    if (!listens || child !== this.#child || !this.#state.isStarting) return;
    this.#state.noteListening(this.#options.registration(), performance.now());
    if (!this.#state.isStarting) {
      this.#directoryIds = brokerDirectoryIds(this.#options.broker);
      this.#locked = this.#directoryIds;
      this.#diskWork = this.#diskWork.then(this.#options.onStarted);
      void child?.checkSockets();
    }
    this.#publish();
  }

  /** Invariant 4. Kafka's broker never registers a second time. */
  async #restartIfNeeded(): Promise<void> {
    const { broker, logger, hasReplicas, registration } = this.#options;
    const child = this.#child;
    const isNeeded = await hasReplicas?.();
    if (typeof isNeeded === 'string') logger.log('warn', 'kafka-broker-not-watched', { error: isNeeded });
    if (isNeeded !== true || child === null || child !== this.#child || child.isKilled) return;
    this.#followOutsideStop();
    if (this.#isStopping || registration().kind !== 'unregistered') return;
    logger.log('warn', 'kafka-broker-unregistered', { pid: child.pid });
    this.#state.noteRestart('was unregistered');
    await child.stop(broker.stopTimeoutMs);
  }

  #checkLeader(): void {
    const { leaderless, registration, logger } = this.#options;
    const leaderlessMs = this.#state.noteControllers(registration(), performance.now());
    if (!this.#isStopping || this.#mayStopAlone || leaderless === undefined || leaderlessMs < leaderless.waitMs) return;
    this.#mayStopAlone = true;
    logger.log('info', 'kafka-broker-stops-alone', { leaderlessMs: Math.round(leaderlessMs) });
  }

  #publish(): void {
    const { problem } = this;
    const before = this.#published;
    if (before !== null && before.problem === problem) return;
    const { logger, onChange } = this.#options;
    if (problem === null) logger.log('info', 'kafka-broker-ready');
    else if (before?.problem === null && !this.#isStopping) logger.log('warn', 'kafka-broker-not-ready', { problem });
    this.#published = { problem };
    this.#status.set(this.#published);
    onChange(problem);
  }

  /** A child may have ended during its start because a broker that was started by hand has the directories. */
  #reportIfGone(): void {
    const { broker, onGone } = this.#options;
    this.#directoryIds = brokerDirectoryIds(broker);
    if (brokerHolder(broker) === null) onGone(this.#directoryIds);
  }
}
