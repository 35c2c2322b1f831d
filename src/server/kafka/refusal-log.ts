/** Logs refused requests: each address and kind once, however often it occurs, and only a few each second. */

import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { LogRate } from '../../base/log-rate.ts';

/** Number of refusals that are remembered as logged. */
const MAX_LOGGED = 1000;
/** Clients choose parts of some messages, such as the name of a user. */
const MAX_LETTERS = 500;

export class RefusalLog {
  readonly #log: (peer: string, message: string) => void;
  readonly #nowMs: () => number;
  readonly #logged = new BoundedMap<string, true>(MAX_LOGGED);
  readonly #rate = new LogRate();

  constructor(log: (peer: string, message: string) => void, nowMs: () => number = () => performance.now()) {
    this.#log = log;
    this.#nowMs = nowMs;
  }

  /** `kind`: messages of the same kind from one address are logged only once. */
  note(address: string, peer: string, kind: string, message: string): void {
    const key = `${address} ${kind}`;
    if (this.#logged.has(key)) return;
    const dropped = this.#rate.admit(this.#nowMs());
    if (dropped === null) return;
    this.#logged.set(key, true);
    const shown = message.length > MAX_LETTERS ? `${message.slice(0, MAX_LETTERS)}…` : message;
    this.#log(peer, dropped === 0 ? shown : `${shown} (and ${dropped} earlier rejections that were not logged)`);
  }
}
