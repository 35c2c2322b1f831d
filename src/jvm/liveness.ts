/**
 * Finds out whether a JVM is alive, however slow its plug-ins are. A thread that runs no plug-in responds to the pings.
 *
 * The silence is a count of steps and not a time, so that a pause of this process does not count against the JVM.
 */

export interface LivenessEvents {
  ping(): void;
  isCallWaiting(): boolean;
  /** The JVM has been silent for {@link SILENT_MS}. */
  onSilent(): void;
  /** The JVM has been silent for so long that it must be replaced. */
  onHung(): void;
}

export const SILENT_MS = 1_000;
export const HUNG_MS = 15_000;
/** Takes the place of {@link HUNG_MS} until the first response. */
export const START_TIMEOUT_MS = 120_000;
const STEP_MS = 200;
/** The time between pings while no call waits. */
const IDLE_MS = 1_000;

export class Liveness {
  readonly #events: LivenessEvents;
  #timer: NodeJS.Timeout | undefined;
  #state: 'idle' | 'watching' | 'stopped' = 'idle';
  #hasResponded = false;
  /** null: no ping waits for a response. */
  #silentMs: number | null = null;

  constructor(events: LivenessEvents) {
    this.#events = events;
    this.#schedule('idle');
  }

  /** How long the JVM has left a ping without a response. 0 while it starts. */
  get silentMs(): number {
    return this.#hasResponded ? (this.#silentMs ?? 0) : 0;
  }

  /** Any response counts, not only that to a ping. */
  noteResponse(): void {
    this.#hasResponded = true;
    this.#silentMs = null;
  }

  noteCall(): void {
    if (this.#state === 'idle') this.#schedule('watching');
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#state = 'stopped';
  }

  #step(): void {
    if (this.#silentMs !== null) {
      this.#silentMs += STEP_MS;
    } else if (this.#state === 'watching' && !this.#events.isCallWaiting()) {
      this.#schedule('idle');
      return;
    } else {
      this.#silentMs = 0;
      this.#events.ping();
    }
    this.#schedule('watching');
    if (this.silentMs === SILENT_MS) this.#events.onSilent();
    if (this.#silentMs >= (this.#hasResponded ? HUNG_MS : START_TIMEOUT_MS)) this.#events.onHung();
  }

  #schedule(state: 'idle' | 'watching'): void {
    clearTimeout(this.#timer);
    this.#state = state;
    this.#timer = setTimeout(() => this.#step(), state === 'idle' ? IDLE_MS : STEP_MS).unref();
  }
}
