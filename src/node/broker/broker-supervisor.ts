/**
 * Runs an unmodified Kafka broker as a child process, watches whether it is ready, and restarts it if it ends by
 * itself. `broker-process-state.ts` makes the decisions. The broker's output goes to the log of this process.
 */
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf, QuorateError } from '../../base/error.ts';
import type { KafkaBroker } from '../../config/kafka/kafka-broker.ts';
import { brokerHolder } from '../../directories/broker-directories.ts';
import { BROKER_PROPERTIES } from '../../migration/adoption/node-layout.ts';
import type { NodeLogger } from '../../server/runtime/logger.ts';
import { FOLLOWING_PARENT, SupervisedProcess } from '../child-process.ts';
import { isListening } from './broker-listeners.ts';
import { BrokerOutput } from './broker-output.ts';
import { BrokerProcessState, MAX_FAILED_STARTS, type Registration } from './broker-process-state.ts';
import { type BrokerStatus, writeBrokerStatus } from './broker-status.ts';
import type { BrokerCommand } from './kafka-program.ts';

const CHECK_INTERVAL_MS = 200;

export interface SupervisorOptions {
  readonly broker: KafkaBroker;
  readonly command: BrokerCommand;
  readonly logger: NodeLogger;
  /** How long the broker waits for the controllers before it ends. */
  readonly registrationTimeoutMs: number;
  /** What the controllers say about the broker now. */
  registration(): Registration;
  /** Left out: the node has no controller that could let the broker stop without a leader. */
  readonly leaderless?: {
    /** How long the controllers must have been without a leader. */
    readonly waitMs: number;
    /** Called when the broker has ended in this way. */
    onStopped(): void;
  };
  /** Called whenever no process uses the broker's directories: before the start, and after a crash. */
  onGone(): void;
  /** Called when `problem` has changed. */
  onChange(problem: string | null): void;
}

export class BrokerSupervisor {
  #giveUp: (error: QuorateError) => void = () => {};
  /** Resolves with the reason if the broker cannot start, and is not tried again. */
  readonly failed = new Promise<QuorateError>((resolve) => {
    this.#giveUp = resolve;
  });
  readonly #options: SupervisorOptions;
  readonly #state: BrokerProcessState;
  readonly #checks: NodeJS.Timeout;
  #child: SupervisedProcess | null = null;
  #hung: SupervisedProcess | null = null;
  #restart: NodeJS.Timeout | null = null;
  #stopped: Promise<void> | null = null;
  #stall: string | null = null;
  #isStopping = false;
  #mayStopAlone = false;
  #isProbing = false;
  #published: BrokerStatus | null = null;
  /** The writes of the status file, one after the other. */
  #written: Promise<void> = Promise.resolve();

  /** Starts the broker. */
  constructor(options: SupervisorOptions) {
    this.#options = options;
    this.#state = new BrokerProcessState(options.registrationTimeoutMs);
    this.#checks = setInterval(() => void this.#check(), CHECK_INTERVAL_MS);
    this.#reportIfGone();
    this.#start();
  }

  /** Why the broker is not ready, as a clause; null: it is ready. */
  get problem(): string | null {
    if (this.#isStopping) return 'the broker is stopping';
    return this.#state.problem(this.#options.registration(), performance.now()) ?? this.#stall;
  }

  get dirs(): readonly string[] {
    return this.#options.broker.dirs;
  }

  /** The registration of the running process; null: none has finished its start. */
  runningEpoch(): number | null {
    return this.#state.runningEpoch;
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
    this.#child?.signal('SIGKILL');
    return this.stop();
  }

  /** Ends a broker that hangs, and starts it again. Does nothing if its process has been ended already. */
  endHung(reason: string): void {
    const child = this.#child;
    if (child === null || child === this.#hung) return;
    this.#hung = child;
    this.#options.logger.log('error', 'kafka-broker-hung', { pid: child.pid, reason });
    child.signal('SIGKILL');
  }

  async #stop(): Promise<void> {
    this.#isStopping = true;
    if (this.#restart !== null) clearTimeout(this.#restart);
    this.#publish();
    const { broker, logger, leaderless } = this.#options;
    if (this.#child !== null && !(await this.#child.stop(broker.stopTimeoutMs)))
      logger.log('warn', 'kafka-broker-killed', { afterMs: broker.stopTimeoutMs });
    clearInterval(this.#checks);
    this.#write(null);
    await this.#written;
    try {
      if (this.#mayStopAlone) leaderless?.onStopped();
    } catch (thrown) {
      // The controller must stop all the same.
      logger.log('error', 'process-failed', { during: 'stop', error: messageOf(thrown) });
    }
  }

  #start(): void {
    const { broker, command, logger } = this.#options;
    const output = new BrokerOutput();
    this.#state.noteStart(this.#options.registration(), performance.now());
    let file: string;
    let args: readonly string[];
    try {
      file = writeBrokerFile(broker);
      args = command(file);
    } catch (thrown) {
      this.#ended(`could not be started: ${messageOf(thrown)}`, '');
      return;
    }
    this.#child = new SupervisedProcess({
      args: [...FOLLOWING_PARENT, ...args],
      foreign: true,
      logFile: null,
      onLine: (line) => {
        if (line.trim() === '') return;
        const level = output.add(line);
        logger.log(level, 'kafka-log', { line });
      },
      onEnd: (how) => this.#ended(how, output.failure),
    });
    logger.log('info', 'kafka-broker-started', { pid: this.#child.pid, file });
    this.#publish();
  }

  /** `failure`: the reason according to its output. It explains a failed start, but may be days old after a crash. */
  #ended(how: string, failure: string): void {
    const { logger } = this.#options;
    this.#child = null;
    if (this.#isStopping) {
      logger.log('info', 'kafka-broker-ended', { how });
      return;
    }
    this.#reportIfGone();
    const reason = this.#state.isStarting && failure !== '' ? `${how} (${failure})` : how;
    const pauseMs = this.#state.noteEnd(reason, this.#options.registration(), performance.now());
    logger.log('error', 'kafka-broker-ended', { how, ...(pauseMs !== null && { startsAgainInMs: pauseMs }) });
    this.#publish();
    if (pauseMs !== null) this.#restart = setTimeout(() => this.#start(), pauseMs);
    else {
      const what = `the Kafka broker failed to start ${MAX_FAILED_STARTS} times. The last time it ${reason}`;
      this.#giveUp(new QuorateError('UNKNOWN_SERVER_ERROR', what));
    }
  }

  async #check(): Promise<void> {
    this.#publish();
    this.#checkLeader();
    if (!this.#state.isStarting || this.#isProbing || this.#isStopping) return;
    const child = this.#child;
    this.#isProbing = true;
    const listens = await isListening(this.#options.broker);
    this.#isProbing = false;
    if (!listens || child !== this.#child) return;
    this.#state.noteListening(this.#options.registration(), performance.now());
    this.#publish();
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
    this.#write(this.#published);
    onChange(problem);
  }

  #write(status: BrokerStatus | null): void {
    const { broker, logger } = this.#options;
    this.#written = this.#written
      .then(() => writeBrokerStatus(broker, status))
      .catch((thrown: unknown) => logger.log('warn', 'kafka-broker-status-failed', { error: messageOf(thrown) }));
  }

  /** The child may have ended because a broker that was started by hand has the directories. */
  #reportIfGone(): void {
    if (brokerHolder(this.#options.broker) === null) this.#options.onGone();
  }
}

/** Writes the broker's own .properties file, which only its owner can read. */
function writeBrokerFile({ dirs: [dir], properties }: KafkaBroker): string {
  const file = join(dir, BROKER_PROPERTIES);
  const part = `${file}.${process.pid}`;
  rmSync(part, { force: true });
  writeFileSync(part, properties, { mode: 0o600, flag: 'wx' });
  renameSync(part, file);
  return file;
}
