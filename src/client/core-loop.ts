/** The decisions of a client, without clock and connections. */
interface Core<Event, Effect> {
  step(event: Event | Tick, nowMs: number): readonly Effect[];
  /** On the clock of `performance.now()`; Infinity: never. */
  readonly nextDeadlineMs: number;
}

interface Tick {
  readonly kind: 'tick';
}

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

  constructor(core: () => Core<Event, Effect> | null, run: (effect: Effect) => void) {
    this.#core = core;
    this.#run = run;
  }

  post(event: Event | Tick): void {
    this.#events.push(event);
    const core = this.#core();
    if (core === null || this.#stepping) return;
    this.#stepping = true;
    for (let next = this.#events.shift(); next !== undefined; next = this.#events.shift()) {
      for (const effect of core.step(next, performance.now())) this.#run(effect);
    }
    this.#stepping = false;
    this.#tickAt(core.nextDeadlineMs);
  }

  /** May tick early instead of setting the timer again at every step, because early ticks are harmless. */
  #tickAt(atMs: number): void {
    const isNever = atMs === Number.POSITIVE_INFINITY;
    if (!isNever && this.#timerAtMs <= atMs) return;
    clearTimeout(this.#timer);
    this.#timerAtMs = atMs;
    if (isNever) return;
    const waitMs = Math.min(Math.max(0, Math.ceil(atMs - performance.now())), 0x7fff_ffff);
    this.#timer = setTimeout(() => {
      this.#timerAtMs = Number.POSITIVE_INFINITY;
      this.post({ kind: 'tick' });
    }, waitMs);
  }
}
