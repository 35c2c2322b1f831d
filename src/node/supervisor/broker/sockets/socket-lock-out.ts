/**
 * Keeps the clients away from one process of a broker. The other brokers are among them.
 *
 * Invariants:
 * 1. The clients count as locked out only while the last sweep has succeeded.
 * 2. No connection is touched after `letIn`.
 * 3. Without a diversion, sweeps are so far apart that controllers do not take them for a crash. A broker that works
 *    can then serve a client between two of them.
 */
import { setMaxListeners } from 'node:events';
import { setTimeout as pause } from 'node:timers/promises';
import { messageOf } from '../../../../base/error.ts';
import type { Log } from '../../../../base/log.ts';
import { HARMLESS_RESET_INTERVAL_MS } from '../../../../brokers/probe/listener-watch.ts';
import type { ChildSockets } from './child-sockets.ts';

/** TCP handshakes that began before a diversion still end at the broker. Most of them take less than this. */
const HANDSHAKE_MS = 5;
/** The pause between two sweeps doubles. Behind a diversion, they only look for the slower handshakes. */
const PAUSES_MS = {
  diverted: { first: 25, max: 10_000 },
  open: { first: HARMLESS_RESET_INTERVAL_MS, max: HARMLESS_RESET_INTERVAL_MS },
};

export interface LockOutOptions {
  readonly sockets: ChildSockets;
  readonly ports: readonly number[];
  /** For the log. */
  readonly means: string;
  readonly log: Log;
}

export class SocketLockOut {
  readonly #options: LockOutOptions;
  #attempt: { readonly stop: AbortController; readonly result: Promise<boolean> } | null = null;
  #isActive = false;
  /** When the first attempt since `letIn` succeeded; null: none has. */
  #sinceMs: number | null = null;
  #hasLoggedFailure = false;

  constructor(options: LockOutOptions) {
    this.#options = options;
  }

  get isActive(): boolean {
    return this.#isActive;
  }

  /** Resolves with whether the clients are locked out. Never rejects. */
  start(): Promise<boolean> {
    if (this.#attempt === null) {
      const stop = new AbortController();
      setMaxListeners(0, stop.signal);
      this.#attempt = { stop, result: new Promise((resolve) => void this.#run(stop.signal, resolve)) };
    }
    return this.#attempt.result;
  }

  letIn(): void {
    this.#endAttempt();
    if (this.#sinceMs !== null)
      this.#options.log('info', 'kafka-clients-let-in', { afterMs: Math.round(performance.now() - this.#sinceMs) });
    this.#sinceMs = null;
    this.#hasLoggedFailure = false;
  }

  /** Runs until the signal or an error ends it. */
  async #run(signal: AbortSignal, resolve: (isLockedOut: boolean) => void): Promise<void> {
    const { sockets, ports, means, log } = this.#options;
    try {
      const notDiverted = await sockets.divert(ports, signal);
      await pause(HANDSHAKE_MS, null, { signal });
      await sockets.sweep(ports, signal);
      signal.throwIfAborted();
      this.#isActive = true;
      if (this.#sinceMs === null)
        log('info', 'kafka-clients-disconnected', { means, ...(notDiverted && { notDiverted }) });
      this.#sinceMs ??= performance.now();
      resolve(true);
      const { first, max } = PAUSES_MS[notDiverted === null ? 'diverted' : 'open'];
      for (let pauseMs = first; ; pauseMs = Math.min(2 * pauseMs, max)) {
        await pause(pauseMs, null, { signal, ref: false });
        await sockets.sweep(ports, signal);
      }
    } catch (thrown) {
      resolve(false);
      if (signal.aborted) return;
      this.#endAttempt();
      if (!this.#hasLoggedFailure) log('warn', 'kafka-clients-not-disconnected', { means, problem: messageOf(thrown) });
      this.#hasLoggedFailure = true;
    }
  }

  #endAttempt(): void {
    this.#attempt?.stop.abort();
    this.#attempt = null;
    this.#isActive = false;
  }
}
