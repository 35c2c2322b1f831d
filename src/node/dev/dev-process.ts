/** One process of `quorate dev`. It can be paused, disconnected, stopped and started again. */

import { connect } from 'node:net';
import { usageError } from '../../base/common-errors.ts';
import { rejectOnWindows } from '../../base/platform.ts';
import type { LabProcess } from '../../server/console/api.ts';
import { CUT_OFF, RECONNECT, SupervisedProcess, type SupervisedProcessOptions } from '../children/child-process.ts';
import { jvmAfter } from './dev-kafka.ts';

export const STOP_TIMEOUT_MS = 15_000;
/** How often the port of a process that has ended is checked. */
const PROBE_INTERVAL_MS = 500;

interface DevProcessOptions extends Omit<SupervisedProcessOptions, 'onEnd'> {
  /** Such as `controller-1` or `broker-101`. */
  readonly name: string;
  readonly kind: 'controller' | 'broker';
  readonly id: number;
  /** A port of 127.0.0.1 on which it listens. */
  readonly port: number;
  /** Called when the process ended unexpectedly. */
  readonly onLost: (how: string) => void;
}

export class DevProcess {
  readonly name: string;
  readonly #options: DevProcessOptions;
  #child: SupervisedProcess;
  /** How the process ended, as text; null: it is running. */
  #ended: string | null = null;
  /** The Kafka broker that the child runs; null: none. */
  #jvmPid: number | null = null;
  #isPaused = false;
  #isCutOff = false;
  #isWanted = true;
  /** The child has ended, and another process listens on its port: it was started by hand. */
  #isExternal = false;
  #probeTimer: NodeJS.Timeout | undefined;

  /** Starts the process. */
  constructor(options: DevProcessOptions) {
    this.name = options.name;
    this.#options = options;
    this.#child = this.#spawn();
  }

  get status(): LabProcess {
    const { name, kind, id } = this.#options;
    if (this.#isExternal) return { name, kind, id, pid: null, isCutOff: false, ended: null, state: 'external' };
    const ended = this.#ended;
    const pid = ended === null ? (this.#child.pid ?? null) : null;
    const state = ended !== null ? 'ended' : this.#isPaused ? 'paused' : 'running';
    return { name, kind, id, pid, isCutOff: this.#isCutOff, ended, state };
  }

  start(): void {
    if (this.#ended === null || this.#isExternal) throw usageError(`${this.name} is already running`);
    clearInterval(this.#probeTimer);
    this.#ended = null;
    this.#isWanted = true;
    this.#child = this.#spawn();
  }

  /** Pauses the process, as if the machine were suspended. */
  pause(isPaused: boolean): void {
    rejectOnWindows('pausing a process');
    const [child, signal] = [this.#running(), isPaused ? 'SIGSTOP' : 'SIGCONT'] as const;
    if (this.#jvmPid !== null) process.kill(this.#jvmPid, signal);
    child.signal(signal);
    this.#isPaused = isPaused;
  }

  /** Disconnects the controller from all others, or reconnects it. */
  cutOff(isCutOff: boolean): void {
    if (this.#options.kind !== 'controller') throw usageError('only controllers can be isolated');
    this.#running().send(isCutOff ? CUT_OFF : RECONNECT);
    this.#isCutOff = isCutOff;
  }

  /** Kills the process at once, like a power failure. */
  kill(): void {
    this.#isWanted = false;
    this.#running().signal('SIGKILL');
  }

  /** Stops the process normally. Returns false if it did not stop in time and was killed. */
  async stop(): Promise<boolean> {
    if (this.#ended !== null) {
      clearInterval(this.#probeTimer);
      return true;
    }
    this.#isWanted = false;
    // A paused process does not react to signals.
    if (this.#isPaused) this.pause(false);
    return this.#child.stop(STOP_TIMEOUT_MS);
  }

  #probePort(): void {
    const socket = connect({ host: '127.0.0.1', port: this.#options.port }).unref();
    const note = (isOpen: boolean): void => {
      socket.destroy();
      this.#isExternal = isOpen && this.#ended !== null;
    };
    socket.once('connect', () => note(true)).on('error', () => note(false));
  }

  #running(): SupervisedProcess {
    if (this.#isExternal) throw usageError(`${this.name} was started outside the lab: stop it there`);
    if (this.#ended !== null) throw usageError(`${this.name} is not running: start it first`);
    return this.#child;
  }

  #spawn(): SupervisedProcess {
    return new SupervisedProcess({
      ...this.#options,
      onLine: (line) => {
        this.#jvmPid = jvmAfter(line, this.#jvmPid);
        this.#options.onLine?.(line);
      },
      onEnd: (how) => {
        this.#jvmPid = null;
        this.#ended = how;
        this.#isPaused = false;
        this.#isCutOff = false;
        this.#probeTimer = setInterval(() => this.#probePort(), PROBE_INTERVAL_MS).unref();
        if (this.#isWanted) this.#options.onLost(how);
      },
    });
  }
}
