/** Simulated time, with future and past events. Time advances only from event to event. */
import { EventHeap, type SimEvent } from './event-heap.ts';
import { Trace } from './trace.ts';

/** Number of events in a failure report. */
export const RECENT_EVENTS = 40;

export class Timeline {
  readonly trace: Trace = new Trace(RECENT_EVENTS);
  readonly #heap = new EventHeap();
  #nowMs = 0;
  #sequence = 0;

  get nowMs(): number {
    return this.#nowMs;
  }

  /** Schedules `run` for a time that is not in the past. */
  at(
    timeMs: number,
    kind: string,
    node: number,
    run: () => void,
    detail: (() => string) | null = null,
    mark = 0,
    from = -1,
  ): SimEvent {
    const event: SimEvent = {
      timeMs: Math.max(timeMs, this.#nowMs),
      sequence: this.#sequence++,
      kind,
      node,
      from,
      parent: this.trace.count,
      mark,
      detail,
      run,
      cancelled: false,
    };
    this.#heap.push(event);
    return event;
  }

  /** Like {@link at}, with a delay in place of the time. */
  after(...[delayMs, ...event]: Parameters<Timeline['at']>): SimEvent {
    return this.at(this.#nowMs + delayMs, ...event);
  }

  /** Runs the next event; null: none is left. */
  step(): SimEvent | null {
    for (;;) {
      const event = this.#heap.pop();
      if (event === undefined) return null;
      if (event.cancelled) continue;
      this.#nowMs = event.timeMs;
      this.trace.add(event);
      event.run();
      return event;
    }
  }
}
