/**
 * A server that resets the first stream of a connection while its client is blocked. It runs in its own thread, and
 * ends the process if the main event loop hangs, because a test could not time out then.
 */
import { Worker } from 'node:worker_threads';

const STUCK_AFTER_MS = 20_000;
const [WAITS, IS_RESET, HAS_GONE_ON] = [0, 1, 2];

const PEER = `
  const { createServer } = require('node:http2');
  const { parentPort, workerData: { state, stuckAfterMs } } = require('node:worker_threads');
  const streams = [];
  const server = createServer();
  server.on('stream', (stream) => {
    streams.push(stream);
    stream.on('error', () => {});
    stream.respond({ ':status': 200, 'content-type': 'application/grpc' });
    stream.write(Buffer.from([0, 0, 0, 0, 1, 65]));
  });
  server.listen(0, '127.0.0.1', () => parentPort.postMessage(server.address().port));
  const tell = () => {
    Atomics.store(state, 0, ${IS_RESET});
    Atomics.notify(state, 0);
  };
  parentPort.on('message', () => {
    // What Node has to write goes out before the immediates of the next turn.
    streams[0].on('close', () => setImmediate(() => setImmediate(tell)));
    streams[0].close(8);
    setTimeout(() => {
      if (Atomics.load(state, 0) === ${HAS_GONE_ON}) return;
      process._rawDebug('the event loop does not turn any more: a connection writes without end');
      process.kill(process.pid, 'SIGKILL');
    }, stuckAfterMs).unref();
  });
`;

export class ResettingPeer {
  readonly address: string;
  readonly #worker: Worker;
  readonly #state: Int32Array;

  static async start(): Promise<ResettingPeer> {
    const state = new Int32Array(new SharedArrayBuffer(4));
    const worker = new Worker(PEER, { eval: true, workerData: { state, stuckAfterMs: STUCK_AFTER_MS } });
    const port = await new Promise<number>((resolve, reject) => {
      worker.once('message', resolve);
      worker.once('error', reject);
    });
    return new ResettingPeer(`127.0.0.1:${port}`, worker, state);
  }

  private constructor(address: string, worker: Worker, state: Int32Array) {
    this.address = address;
    this.#worker = worker;
    this.#state = state;
  }

  /** Resets the first stream. Returns when the reset has arrived, but this process has not read it yet. */
  resetFirst(): void {
    this.#worker.postMessage('reset');
    Atomics.wait(this.#state, 0, WAITS);
  }

  async close(): Promise<void> {
    Atomics.store(this.#state, 0, HAS_GONE_ON);
    await this.#worker.terminate();
  }
}
