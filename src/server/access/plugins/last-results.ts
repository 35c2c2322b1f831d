/**
 * Remembers what a plug-in has allowed to controllers and brokers, so that a short outage of the plug-in costs neither
 * the quorum nor a broker's session.
 *
 * 1. A plug-in that is not down always decides, however long it takes. If it throws, the request fails.
 * 2. While it is down, nobody waits for it. A request either gets the earlier yes, or fails at once.
 * 3. An earlier yes counts for at most EARLIER_YES_MS after the plug-in went down. A no ends it, even if it comes late.
 */

import { BoundedMap } from '../../../base/collections/bounded-map.ts';
import type { JavaService } from '../../../jvm/java-service.ts';
import { PluginError } from '../../../jvm/plugin-error.ts';

/** Long enough to replace a JVM twice, even if the plug-in needs two minutes to start. */
export const EARLIER_YES_MS: number = 5 * 60_000;
const MAX_CLIENTS = 10_000;

/** Whether an earlier yes may count for a request. It is called only while the plug-in is down. */
export type MayUseEarlierYes = () => Promise<boolean>;

interface MemberQuery<T> {
  /** Requests with the same key would get the same result from the plug-in. */
  readonly key: string;
  /** Calls the plug-in. null means no. */
  readonly ask: () => Promise<T | null>;
  readonly mayUseEarlierYes: MayUseEarlierYes;
  /** The key whose yes counts if there is no result for `key`. */
  readonly otherKey?: string;
}

export class LastResults<T> {
  readonly #service: Pick<JavaService, 'isDown'>;
  readonly #title: string;
  readonly #maxAgeMs: number;
  readonly #results = new BoundedMap<string, { readonly value: T | null; readonly atMs: number }>(MAX_CLIENTS);
  /** Ends the wait of each request for which the plug-in has not responded yet. */
  readonly #waiting = new Set<() => void>();
  #wentDownMs = performance.now();

  /** `title` names the plug-in. A yes that is older than `maxAgeMs` never counts. */
  constructor(
    service: Pick<JavaService, 'isDown' | 'onDown'>,
    title: string,
    maxAgeMs: number = Number.POSITIVE_INFINITY,
  ) {
    this.#service = service;
    this.#title = title;
    this.#maxAgeMs = maxAgeMs;
    service.onDown(() => {
      this.#wentDownMs = performance.now();
      for (const stopWaiting of this.#waiting) stopWaiting();
    });
  }

  /** null means no. Rejects with PluginError. */
  async get(query: MemberQuery<T>): Promise<T | null> {
    try {
      if (!this.#service.isDown) return await this.#unlessDown(this.renew(query.key, query.ask));
    } catch (thrown) {
      if (!(thrown instanceof PluginError) || !this.#service.isDown) throw thrown;
    }
    const yes = (await query.mayUseEarlierYes()) ? this.#earlierYes(query) : null;
    if (yes === null) throw this.#downError();
    return yes;
  }

  /** Calls the plug-in, and remembers its result. Rejects with PluginError. */
  async renew(key: string, ask: () => Promise<T | null>): Promise<T | null> {
    const value = await ask();
    this.#results.set(key, { value, atMs: performance.now() });
    return value;
  }

  #unlessDown(result: Promise<T | null>): Promise<T | null> {
    return new Promise((resolve, reject) => {
      const stopWaiting = (): void => reject(this.#downError());
      this.#waiting.add(stopWaiting);
      result.then(resolve, reject).finally(() => this.#waiting.delete(stopWaiting));
    });
  }

  #earlierYes({ key, otherKey = key }: MemberQuery<T>): T | null {
    const nowMs = performance.now();
    if (nowMs - this.#wentDownMs >= EARLIER_YES_MS) return null;
    const last = [this.#results.get(key), this.#results.get(otherKey)].find(
      (result) => result !== undefined && (result.value === null || nowMs - result.atMs < this.#maxAgeMs),
    );
    return last?.value ?? null;
  }

  #downError(): PluginError {
    return new PluginError(`${this.#title} is unavailable; try again, and see quorate cluster health for the reason`);
  }
}
