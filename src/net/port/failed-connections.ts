/** Counts and logs the exceptions that have ended a client's connection. A client that repeats one adds no line. */
import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { messageOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { LogRate } from '../../base/log-rate.ts';

/** Number of places in the code that are remembered as logged. */
const MAX_LOGGED = 1000;
/** The innermost frames of a stack tell one place from another. */
const FRAMES_OF_PLACE = 4;
/** The message can have a client's text. */
const MAX_REASON_LETTERS = 500;

let failedInProcess = 0;

/** Since the process has started. */
export function failedConnectionCount(): number {
  return failedInProcess;
}

export class FailedConnections {
  readonly #log: Log;
  readonly #logged = new BoundedMap<string, true>(MAX_LOGGED);
  readonly #rate = new LogRate();

  constructor(log: Log) {
    this.#log = log;
  }

  note(peer: string, thrown: unknown): void {
    failedInProcess++;
    const frames = framesOf(thrown);
    const place = frames.slice(0, FRAMES_OF_PLACE).join();
    if (this.#logged.has(place) || this.#rate.admit(performance.now()) === null) return;
    this.#logged.set(place, true);
    const stack = frames.join('\n');
    this.#log('error', 'connection-failed', { peer, reason: messageOf(thrown).slice(0, MAX_REASON_LETTERS), stack });
  }
}

/** The stack without the message, which comes first. */
function framesOf(thrown: unknown): readonly string[] {
  if (!(thrown instanceof Error)) return [];
  const { stack = '', message } = thrown;
  const lines = stack.replace(message, '').split('\n');
  return lines.slice(1, 1 + Error.stackTraceLimit);
}
