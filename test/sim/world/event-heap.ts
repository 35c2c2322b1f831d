/**
 * The queue of future events: a binary heap ordered by (time, sequence), so that simultaneous events have a fixed
 * order.
 */

/** An event at a certain simulated time. */
export interface SimEvent {
  readonly timeMs: number;
  /** The order of scheduling. Decides between events at the same time. */
  readonly sequence: number;
  /** A short stable name for traces. */
  readonly kind: string;
  /** The node that it affects; −1: the whole simulation. */
  readonly node: number;
  /** The sender of a message; −1: it is not a message. */
  readonly from: number;
  /** The number of the event that scheduled it, which is its cause. 0: it was scheduled before the run. */
  readonly parent: number;
  /** Represents the content of the event in the trace hash. */
  readonly mark: number;
  /** For people. Called only when a trace is printed. */
  readonly detail: (() => string) | null;
  readonly run: () => void;
  /** Cancelled events are dropped. */
  cancelled: boolean;
}

export class EventHeap {
  readonly #events: SimEvent[] = [];

  get size(): number {
    return this.#events.length;
  }

  push(event: SimEvent): void {
    const events = this.#events;
    let hole = events.length;
    events.push(event);
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      const above = events[parent] as SimEvent;
      if (!before(event, above)) break;
      events[hole] = above;
      hole = parent;
    }
    events[hole] = event;
  }

  pop(): SimEvent | undefined {
    const events = this.#events;
    const first = events[0];
    const last = events.pop();
    if (last === undefined || events.length === 0) return first;
    let hole = 0;
    for (;;) {
      let child = 2 * hole + 1;
      if (child >= events.length) break;
      const right = child + 1;
      if (right < events.length && before(events[right] as SimEvent, events[child] as SimEvent)) child = right;
      const below = events[child] as SimEvent;
      if (!before(below, last)) break;
      events[hole] = below;
      hole = child;
    }
    events[hole] = last;
    return first;
  }
}

function before(a: SimEvent, b: SimEvent): boolean {
  return a.timeMs !== b.timeMs ? a.timeMs < b.timeMs : a.sequence < b.sequence;
}
