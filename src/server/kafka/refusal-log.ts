/**
 * Logs refused requests: each address and kind once, however often it occurs, only a few kinds for each address, and
 * only a few lines each second.
 */

import { BoundedMap } from '../../base/collections/bounded-map.ts';
import { LogRate } from '../../base/log-rate.ts';
import { excerptOf } from '../../base/text/excerpt.ts';

/** Number of refusals that are remembered as logged. */
const MAX_LOGGED = 1000;
/** Clients choose parts of some messages, such as the name of a user. */
const MAX_LETTERS = 500;
/** A client can make up any number of names, and each makes a new kind. */
const MAX_LINES_OF_ADDRESS = 10;
const ADDRESS_PERIOD_MS = 60 * 60_000;

export class RefusalLog {
  readonly #log: (peer: string, message: string) => void;
  readonly #nowMs: () => number;
  readonly #logged = new BoundedMap<string, true>(MAX_LOGGED);
  readonly #rate = new LogRate();
  readonly #ratesOfAddresses = new BoundedMap<string, LogRate>(MAX_LOGGED);
  #dropped = 0;

  constructor(log: (peer: string, message: string) => void, nowMs: () => number = () => performance.now()) {
    this.#log = log;
    this.#nowMs = nowMs;
  }

  /** `kind`: messages of the same kind from one address are logged only once. */
  note(address: string, peer: string, kind: string, message: string): void {
    const key = `${address} ${excerptOf(kind, MAX_LETTERS)}`;
    if (this.#logged.has(key)) return;
    if (!this.#tryAdmit(address)) {
      this.#dropped++;
      return;
    }
    this.#logged.set(key, true);
    const shown = excerptOf(message, MAX_LETTERS);
    const dropped = this.#dropped;
    this.#dropped = 0;
    this.#log(peer, dropped === 0 ? shown : `${shown} (and ${dropped} earlier rejections that were not logged)`);
  }

  /** An address that has had its lines takes nothing from the others. */
  #tryAdmit(address: string): boolean {
    const nowMs = this.#nowMs();
    const ofAddress = this.#ratesOfAddresses.get(address) ?? new LogRate(MAX_LINES_OF_ADDRESS, ADDRESS_PERIOD_MS);
    this.#ratesOfAddresses.set(address, ofAddress);
    return ofAddress.admit(nowMs) !== null && this.#rate.admit(nowMs) !== null;
  }
}
