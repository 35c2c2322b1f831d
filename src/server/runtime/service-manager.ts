/**
 * Notifies systemd that the node is ready, and then regularly that it is alive, if the unit requests that
 * (`Type=notify`, `WatchdogSec=`). Node does not support datagram Unix sockets, so `systemd-notify` sends the messages.
 */
import { execFile } from 'node:child_process';
import type { NodeLogger } from './logger.ts';

export class ServiceManager {
  readonly #log: NodeLogger['log'];
  readonly #env: NodeJS.ProcessEnv;
  #timer: NodeJS.Timeout | null = null;
  #hasBeenReady = false;
  /** Messages are sent one after the other, so that an old status cannot replace a newer one. */
  #sent: Promise<void> = Promise.resolve();

  constructor(log: NodeLogger['log'], env: NodeJS.ProcessEnv = process.env) {
    this.#log = log;
    this.#env = env;
  }

  /** Sets the text of `systemctl status`, and reports the node ready the first time that `problem` is null. */
  update(problem: string | null): void {
    if (this.#env.NOTIFY_SOCKET === undefined) return;
    this.#send(`STATUS=${problem === null ? 'ready' : `not ready: ${problem}`}`);
    if (problem === null) this.ready();
  }

  ready(): void {
    if (this.#env.NOTIFY_SOCKET === undefined || this.#hasBeenReady) return;
    this.#hasBeenReady = true;
    this.#send('--ready');
    const watchdogMs = Number(this.#env.WATCHDOG_USEC ?? 0) / 1000;
    // Send twice as often as required, because a message may be late. A process that hangs sends none.
    // Before version 246, systemd may drop a message whose sender has ended. So each one says "ready" again.
    if (watchdogMs > 0) this.#timer = setInterval(() => this.#send('WATCHDOG=1', '--ready'), watchdogMs / 2).unref();
  }

  stopping(): void {
    if (this.#env.NOTIFY_SOCKET === undefined) return;
    if (this.#timer !== null) clearInterval(this.#timer);
    this.#send('STOPPING=1');
  }

  #send(message: string, ...options: readonly string[]): void {
    const send = (done: () => void): void => {
      execFile('systemd-notify', [message, ...options], { env: this.#env }, (error) => {
        if (error !== null) this.#log('warn', 'notify-failed', { message, error: error.message });
        done();
      });
    };
    this.#sent = this.#sent.then(() => new Promise(send));
  }
}
