/** A port that accepts only a few connections. Further ones are dropped silently, as by a firewall. */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';

const LISTENER = `
  const { createServer } = require('node:net');
  const { parentPort, workerData } = require('node:worker_threads');
  const server = createServer();
  server.listen({ port: 0, host: '127.0.0.1', backlog: 1 }, () => {
    parentPort.postMessage(server.address().port);
    // A blocked process accepts no connections.
    Atomics.wait(workerData, 0, 0);
  });
`;
/** More than the system queues for it. */
const FILLERS = 4;

export class DeafListener {
  readonly port: number;
  readonly #worker: Worker;
  readonly #state: Int32Array;
  readonly #fillers: readonly Socket[];

  static async start(): Promise<DeafListener> {
    const state = new Int32Array(new SharedArrayBuffer(4));
    const worker = new Worker(LISTENER, { eval: true, workerData: state });
    const port = await new Promise<number>((resolve, reject) => {
      worker.once('message', resolve);
      worker.once('error', reject);
    });
    const listener = new DeafListener(port, worker, state);
    // The fillers that fit into the queue connect in one turn. After it, only the dropped ones are still connecting.
    await Promise.any(listener.#fillers.map((socket) => once(socket, 'connect')));
    await nextTurn();
    return listener;
  }

  private constructor(port: number, worker: Worker, state: Int32Array) {
    this.port = port;
    this.#worker = worker;
    this.#state = state;
    this.#fillers = Array.from({ length: FILLERS }, () => connect(port, '127.0.0.1').on('error', () => {}));
  }

  async close(): Promise<void> {
    for (const socket of this.#fillers) socket.destroy();
    Atomics.store(this.#state, 0, 1);
    Atomics.notify(this.#state, 0);
    await this.#worker.terminate();
  }
}

/** Sockets of this process whose connection is still being made. */
export function connectingSockets(): number {
  return process.getActiveResourcesInfo().filter((kind) => kind.endsWith('ConnectWrap')).length;
}
