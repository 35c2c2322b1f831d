/** One process of `quorate dev`. It can be paused, disconnected, stopped and started again. */

import type { LabProcess } from '../../server/console/api.ts';
import { usageError } from '../errors.ts';
import { CUT_OFF, RECONNECT } from '../quorum/controller-command.ts';
import { DevChild, type DevChildOptions } from './dev-child.ts';

export const STOP_PATIENCE_MS = 15_000;

interface DevProcessOptions extends Omit<DevChildOptions, 'onEnd'> {
  /** Such as `controller-1` or `broker-101`. */
  readonly name: string;
  readonly kind: 'controller' | 'broker';
  readonly id: number;
  /** Called when the process ended unexpectedly. */
  readonly onLost: (how: string) => void;
}

export class DevProcess {
  readonly name: string;
  readonly #options: DevProcessOptions;
  #child: DevChild;
  /** How the process ended, as text; null: it is running. */
  #ended: string | null = null;
  #isPaused = false;
  #isCutOff = false;
  #isWanted = true;

  /** Starts the process. */
  constructor(options: DevProcessOptions) {
    this.name = options.name;
    this.#options = options;
    this.#child = this.#spawn();
  }

  get status(): LabProcess {
    const { name, kind, id } = this.#options;
    const ended = this.#ended;
    const pid = ended === null ? (this.#child.pid ?? null) : null;
    const state = ended !== null ? 'ended' : this.#isPaused ? 'paused' : 'running';
    return { name, kind, id, pid, isCutOff: this.#isCutOff, ended, state };
  }

  start(): void {
    if (this.#ended === null) throw usageError(`${this.name} runs already`);
    this.#ended = null;
    this.#isWanted = true;
    this.#child = this.#spawn();
  }

  /** Pauses the process, as if the machine were suspended. */
  pause(isPaused: boolean): void {
    this.#running().signal(isPaused ? 'SIGSTOP' : 'SIGCONT');
    this.#isPaused = isPaused;
  }

  /** Disconnects the controller from all others, or reconnects it. */
  cutOff(isCutOff: boolean): void {
    if (this.#options.kind !== 'controller') throw usageError('only controllers can be cut off');
    this.#running().tell(isCutOff ? CUT_OFF : RECONNECT);
    this.#isCutOff = isCutOff;
  }

  /** Kills the process at once, like a power failure. */
  kill(): void {
    this.#isWanted = false;
    this.#running().signal('SIGKILL');
  }

  /** Stops the process normally. Returns false if it did not stop in time and was killed. */
  async stop(): Promise<boolean> {
    if (this.#ended !== null) return true;
    this.#isWanted = false;
    // A paused process does not react to signals.
    if (this.#isPaused) this.pause(false);
    return this.#child.stop(STOP_PATIENCE_MS);
  }

  #running(): DevChild {
    if (this.#ended !== null) throw usageError(`${this.name} does not run: start it first`);
    return this.#child;
  }

  #spawn(): DevChild {
    return new DevChild({
      ...this.#options,
      onEnd: (how) => {
        this.#ended = how;
        this.#isPaused = false;
        this.#isCutOff = false;
        if (this.#isWanted) this.#options.onLost(how);
      },
    });
  }
}
