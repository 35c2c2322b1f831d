/**
 * Notifies systemd that the node is ready, and then regularly that it is alive, if the unit requests that
 * (`Type=notify`, `WatchdogSec=`). It sends the messages itself, because at its limit of processes it could start no
 * other program, and systemd would end it. Where that is not possible, `systemd-notify` sends them.
 */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { messageOf } from '../../base/error.ts';
import type { NodeLogger } from './logger.ts';
import { type DatagramSender, loadDatagramSender } from './native/unix-datagram.ts';

const READY = 'READY=1';

export class ServiceManager {
  readonly #log: NodeLogger['log'];
  readonly #env: NodeJS.ProcessEnv;
  readonly #sendDatagram: DatagramSender | null;
  #timer: NodeJS.Timeout | null = null;
  #hasBeenReady = false;
  /** Messages are sent one after the other, so that an old status cannot replace a newer one. */
  #sent: Promise<void> = Promise.resolve();

  constructor(log: NodeLogger['log'], env: NodeJS.ProcessEnv = process.env) {
    this.#log = log;
    this.#env = env;
    this.#sendDatagram = env.NOTIFY_SOCKET === undefined ? null : loadDatagramSender();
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
    this.#send(READY);
    const watchdogMs = Number(this.#env.WATCHDOG_USEC ?? 0) / 1000;
    // Send twice as often as required, because a message may be late. A process that hangs sends none.
    // Before version 246, systemd may drop a message whose sender has ended. So each one says "ready" again.
    if (watchdogMs > 0) this.#timer = setInterval(() => this.#send('WATCHDOG=1', READY), watchdogMs / 2).unref();
  }

  stopping(): void {
    if (this.#env.NOTIFY_SOCKET === undefined) return;
    if (this.#timer !== null) clearInterval(this.#timer);
    this.#send('STOPPING=1');
  }

  /** `lines`: assignments of systemd's protocol. */
  #send(...lines: readonly string[]): void {
    const message = lines.join('\n');
    this.#sent = this.#sent
      .then(async () => {
        if (this.#sendDatagram?.(this.#env.NOTIFY_SOCKET ?? '', message) === true) return;
        const args = lines.map((line) => (line === READY ? '--ready' : line));
        await promisify(execFile)('systemd-notify', args, { env: this.#env });
      })
      .catch((thrown: unknown) => this.#log('warn', 'notify-failed', { message, error: messageOf(thrown) }));
  }
}
