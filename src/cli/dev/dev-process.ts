/** One process of `quorate dev`. It can be paused, disconnected, stopped and started again. */

import { usageError } from '../errors.ts';
import { CUT_OFF, RECONNECT } from '../quorum/controller-command.ts';
import { DevChild, type DevChildOptions } from './dev-child.ts';

export interface DevProcessOptions extends Omit<DevChildOptions, 'onEnd'> {
  readonly kind: 'controller' | 'broker';
  readonly id: number;
  /** Called when the process ended unexpectedly. */
  readonly onLost: (process: DevProcess, how: string) => void;
  /** Called when the state changes. */
  readonly onChange: () => void;
}

export class DevProcess {
  readonly name: string;
  readonly kind: 'controller' | 'broker';
  readonly id: number;
  readonly args: readonly string[];
  readonly #options: DevProcessOptions;
  #child: DevChild;
  #ended: string | null = null;
  #isPaused = false;
  #isCutOff = false;
  #isWanted = true;

  /** Starts the process. */
  constructor(options: DevProcessOptions) {
    this.name = options.name;
    this.kind = options.kind;
    this.id = options.id;
    this.args = options.args;
    this.#options = options;
    this.#child = this.#spawn();
  }

  get pid(): number | null {
    return this.#ended === null ? (this.#child.pid ?? null) : null;
  }

  /** How the process ended, as text; null: it is running. */
  get ended(): string | null {
    return this.#ended;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  get isCutOff(): boolean {
    return this.#isCutOff;
  }

  start(): void {
    if (this.#ended === null) throw usageError(`${this.name} runs already`);
    this.#ended = null;
    this.#isWanted = true;
    this.#child = this.#spawn();
    this.#options.onChange();
  }

  /** Pauses the process, as if the machine were suspended. */
  pause(isPaused: boolean): void {
    this.#running().signal(isPaused ? 'SIGSTOP' : 'SIGCONT');
    this.#isPaused = isPaused;
    this.#options.onChange();
  }

  /** Disconnects the controller from all others, or reconnects it. */
  cutOff(isCutOff: boolean): void {
    if (this.kind !== 'controller') throw usageError('only controllers can be cut off');
    this.#running().tell(isCutOff ? CUT_OFF : RECONNECT);
    this.#isCutOff = isCutOff;
    this.#options.onChange();
  }

  /** Kills the process at once, like a power failure. */
  kill(): void {
    this.#isWanted = false;
    this.#running().kill();
  }

  /** Stops the process normally. Returns false if it did not stop in time and was killed. */
  async stop(patienceMs: number): Promise<boolean> {
    if (this.#ended !== null) return true;
    this.#isWanted = false;
    // A paused process does not react to signals.
    if (this.#isPaused) this.pause(false);
    return this.#child.stop(patienceMs);
  }

  #running(): DevChild {
    if (this.#ended !== null) throw usageError(`${this.name} does not run: start it first`);
    return this.#child;
  }

  #spawn(): DevChild {
    return new DevChild({
      ...this.#options,
      onEnd: (_child, how) => {
        this.#ended = how;
        this.#isPaused = false;
        this.#isCutOff = false;
        if (this.#isWanted) this.#options.onLost(this, how);
        this.#options.onChange();
      },
    });
  }
}
