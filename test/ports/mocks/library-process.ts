/** Runs `library-client.ts`, and keeps its results. */
import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import type { AdminClientOptions } from '../../../src/index.ts';
import type { CallName } from './library-calls.ts';
import type { Order, Result } from './library-client.ts';

export class LibraryProcess {
  readonly results = new Map<number, Result['stack']>();
  stderr = '';
  /** Its exit code or signal; null: it runs. */
  ending: string | null = null;
  readonly #child: ChildProcess;
  #count = 0;

  constructor(checkout: string) {
    const script = new URL('./library-client.js', import.meta.url);
    this.#child = fork(script, [checkout], { stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    this.#child.on('message', ({ id, stack }: Result) => this.results.set(id, stack));
    this.#child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      this.stderr += text;
    });
    this.#child.once('close', (code, signal) => {
      this.ending = String(signal ?? code);
    });
  }

  /** Returns the id of the result. */
  order(call: CallName, options: AdminClientOptions): number {
    const order: Order = { id: ++this.#count, call, options };
    // It fails only if the process has ended, which `ending` shows.
    this.#child.send(order, () => undefined);
    return order.id;
  }

  async stop(): Promise<void> {
    if (this.ending !== null) return;
    this.#child.kill('SIGKILL');
    await once(this.#child, 'close');
  }
}
