/**
 * Runs the routine checks of a controller that has started, and ends it in the right order, once.
 *
 * Stop: health turns NOT_SERVING, leadership is transferred, and the log is closed. Then open calls are cancelled and
 * the lock is released.
 */

import { messageOf, QuorateError } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import type { ListenerWatch } from '../../brokers/probe/listener-watch.ts';
import type { Driver } from '../../engine/driver/driver.ts';
import type { DirectoryLock } from '../../engine/storage/directory-lock.ts';
import type { NodeDisk } from '../../engine/storage/node-disk.ts';
import { onStateRequest } from '../../jvm/diagnostic-signals.ts';
import type { PeerTransport } from '../../net/peer/peer-transport.ts';
import type { AuditLog } from '../audit/audit-log.ts';
import type { BackupSchedule } from '../backups/backup-schedule.ts';
import type { ConfigWatch } from '../brokers/config-watch.ts';
import type { Ready } from '../http/probe-routes.ts';
import { SAMPLE_INTERVAL_MS } from '../metrics/recent-samples.ts';
import type { LoggedService } from './command-log.ts';
import type { ControllerPorts, Servers } from './controller-ports.ts';
import type { ElectionHistory } from './election-history.ts';
import { limitWatch } from './limit-watch.ts';
import type { LoopMonitor } from './loop/loop-monitor.ts';
import type { MinimumLearner } from './minimum-learner.ts';
import type { NodeMetrics } from './node-metrics.ts';
import type { Readiness } from './readiness.ts';
import { serveRestartCheck } from './restart-checks.ts';

/** How often to check for stalls of the event loop, and the shortest stall that is logged. */
const STALL_CHECK_MS = 10_000;
const STALL_WARN_MS = 50;
/** How often to check the limits. */
const LIMIT_CHECK_MS = 1_000;
/** How often to check whether the node can serve. */
const READINESS_CHECK_MS = 200;
const CONNECT_VOTERS_MS = 1_000;

/** How a controller ended. */
export interface Stopped {
  /** 0: normal stop; 1: after a fatal error. */
  readonly exitCode: number;
  /** A problem that an operator must fix before the next start; null: none is known. */
  readonly problem: QuorateError | null;
  /** Set if it was the leader when a fatal error ended it. */
  readonly failedAsLeader?: true;
}

/** The parts that exist before the driver starts, which may already fail. */
interface Started {
  readonly log: Log;
  readonly lock: DirectoryLock;
  readonly transport: PeerTransport;
  readonly ports: ControllerPorts;
  readonly monitor: LoopMonitor;
  readonly disks: readonly NodeDisk[];
}

/** The parts that serve clients of a running controller. */
interface Serving extends Servers {
  readonly driver: Driver;
  /** null: fast fencing is off. */
  readonly listeners: ListenerWatch | null;
  readonly minimums: MinimumLearner;
  readonly configWatch: ConfigWatch;
  /** null: it saves no backups. */
  readonly backups: BackupSchedule | null;
  readonly logged: LoggedService;
  readonly audit: AuditLog;
  readonly history: ElectionHistory;
  readonly readiness: Readiness;
  /** The controller together with the node's broker. */
  readonly ready: Ready;
  readonly metrics: NodeMetrics;
}

export class ControllerLife {
  #settle: (result: Stopped) => void = () => {};
  readonly stopped = new Promise<Stopped>((resolve) => {
    this.#settle = resolve;
  });
  readonly #parts: Started;
  #serving: Serving | null = null;
  #problem: QuorateError | null = null;
  #failedAsLeader = false;
  #stopping = false;
  #ended = false;
  #stopDiagnostics: () => void = () => {};

  constructor(parts: Started) {
    this.#parts = parts;
  }

  /** Starts the routine checks. Called when the node begins to serve. */
  watch(serving: Serving): void {
    this.#serving = serving;
    const { driver, grpc, readiness, ready, metrics } = serving;
    const { log, monitor } = this.#parts;
    const look = (): void => {
      if (this.#stopping) return;
      const inspection = driver.inspect();
      const { msSinceLeader, raft, state } = inspection;
      const status = driver.status();
      readiness.update(status, msSinceLeader, raft.timeoutFactor);
      metrics.noteStatus(status, state);
      grpc.setServing('', ready.problem === null);
      serving.listeners?.update(state.brokers.active());
      serving.minimums.update(inspection);
      if (inspection.active) serving.configWatch.update(state);
      void serveRestartCheck(driver);
    };
    look();
    const checkLimits = limitWatch(grpc.bounds, log);
    monitor.start();
    monitor.every(STALL_CHECK_MS, () => {
      const maxStallMs = monitor.takeLongestMs();
      if (maxStallMs >= STALL_WARN_MS) log('warn', 'loop-stalled', { maxStallMs });
    });
    monitor.every(LIMIT_CHECK_MS, () => checkLimits(performance.now()));
    monitor.every(READINESS_CHECK_MS, look);
    monitor.every(SAMPLE_INTERVAL_MS, () => metrics.look());
    if (this.#parts.ports.hasPlugins) monitor.every(CONNECT_VOTERS_MS, () => this.#connectVoters(driver));
    this.#stopDiagnostics = onStateRequest(() =>
      log('info', 'diagnostics', { status: driver.status(), ...monitor.take(), bounds: grpc.bounds() }),
    );
  }

  /** Followers need each other only in an election. Plug-ins must admit them before, as they may be down then. */
  #connectVoters(driver: Driver): void {
    const { nodeId } = driver.status();
    for (const { id, endpoints } of driver.inspect().raft.voters)
      if (id !== nodeId) this.#parts.transport.connect(id, endpoints);
  }

  async stop(reason: string): Promise<void> {
    this.#stopping = true;
    this.#parts.log('info', 'process-stopping', { reason });
    this.#serving?.grpc.setServing('', false);
    this.#serving?.backups?.close();
    this.#serving?.driver.shutdown();
    await this.stopped;
  }

  /** Handles a fatal error. Nothing more is flushed or handed over; the error is only logged. */
  failed(error: Error): void {
    this.#parts.log('error', 'process-failed', { reason: messageOf(error), stack: error.stack });
    if (error instanceof QuorateError) this.#problem = error;
    this.#failedAsLeader ||= this.#serving?.driver.status().role === 'leader';
    this.end(1);
  }

  /** Closes everything after the driver has stopped. */
  end(exitCode: number): void {
    if (this.#ended) return;
    this.#ended = true;
    const { log, lock, transport, ports, monitor } = this.#parts;
    this.#stopDiagnostics();
    monitor.stop();
    transport.close();
    ports.close();
    this.#serving?.listeners?.close();
    this.#serving?.backups?.close();
    this.#serving?.kafka.close();
    this.#serving?.http.close();
    const closed = this.#serving?.grpc.close() ?? Promise.resolve();
    closed
      .finally(() => this.#serving?.audit.close())
      // After a fatal error, the disk may hang.
      .finally(() => (exitCode === 0 ? this.#closeFiles() : undefined))
      .catch((error: unknown) => log('error', 'process-failed', { during: 'stop', reason: messageOf(error) }))
      .finally(() => {
        lock.release();
        this.#serving?.logged.finishLog();
        log('info', 'process-stopped', { exitCode, ...monitor.take() });
        this.#settle({ exitCode, problem: this.#problem, ...(this.#failedAsLeader && { failedAsLeader: true }) });
      });
  }

  /** A program that embeds the controller goes on. And Windows removes no directory with an open file. */
  async #closeFiles(): Promise<void> {
    await this.#serving?.history.written();
    for (const disk of this.#parts.disks) disk.close();
  }
}
