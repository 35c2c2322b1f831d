/** The decisions of a client, without clock and connections. */
interface Core<Event, Effect> {
  step(event: Event | Tick, nowMs: number): readonly Effect[];
  /** On the clock of the steps; Infinity: never. */
  readonly nextDeadlineMs: number;
}

interface Tick {
  readonly kind: 'tick';
}

/** A tick that is later by this much shows that this process has paused. */
const PAUSE_MS = 100;

/**
 * `real`: that of `performance.now()`, which a lease needs. `without pauses`: it leaves out the pauses of this process,
 * so that no timeout blames a controller for them.
 */
type CoreTime = 'real' | 'without pauses';

/**
 * Gives a core its events one after another, runs the effects, and ticks at its deadlines. Until there is a core,
 * events wait.
 */
export class CoreLoop<Event, Effect> {
  readonly #core: () => Core<Event, Effect> | null;
  readonly #run: (effect: Effect) => void;
  readonly #events: (Event | Tick)[] = [];
  #stepping = false;
  #timer: NodeJS.Timeout | undefined;
  #timerAtMs = Number.POSITIVE_INFINITY;
  readonly #time: CoreTime;
  #steppedMs = 0;
  #skippedMs = 0;

  constructor(core: () => Core<Event, Effect> | null, run: (effect: Effect) => void, time: CoreTime = 'real') {
    this.#time = time;
    this.#core = core;
    this.#run = run;
  }

  post(event: Event | Tick): void {
    this.#events.push(event);
    const core = this.#core();
    if (core === null || this.#stepping) return;
    this.#stepping = true;
    for (let next = this.#events.shift(); next !== undefined; next = this.#events.shift()) {
      this.#steppedMs = this.#skipPause();
      for (const effect of core.step(next, this.#steppedMs)) this.#run(effect);
    }
    this.#stepping = false;
    this.#tickAt(core.nextDeadlineMs);
  }

  /**
   * Returns the core's time. Nobody knows when a pause has begun, so half of the wait for the tick counts. That way, a
   * process that is always late still reaches its deadlines.
   */
  #skipPause(): number {
    const nowMs = performance.now() - this.#skippedMs;
    if (this.#time === 'real' || nowMs - this.#timerAtMs < PAUSE_MS) return nowMs;
    const countedMs = this.#steppedMs + Math.max(PAUSE_MS, (this.#timerAtMs - this.#steppedMs) / 2);
    const skippedMs = Math.max(0, nowMs - countedMs);
    this.#skippedMs += skippedMs;
    this.#tickAt(Number.POSITIVE_INFINITY);
    return nowMs - skippedMs;
  }

  /** May tick early instead of setting the timer again at every step, because early ticks are harmless. */
  #tickAt(atMs: number): void {
    const isNever = atMs === Number.POSITIVE_INFINITY;
    if (!isNever && this.#timerAtMs <= atMs) return;
    clearTimeout(this.#timer);
    this.#timerAtMs = atMs;
    if (isNever) return;
    const waitMs = Math.min(Math.max(0, Math.ceil(atMs + this.#skippedMs - performance.now())), 0x7fff_ffff);
    this.#timer = setTimeout(() => {
      this.#steppedMs = this.#skipPause();
      this.#timerAtMs = Number.POSITIVE_INFINITY;
      this.post({ kind: 'tick' });
    }, waitMs);
  }
}
