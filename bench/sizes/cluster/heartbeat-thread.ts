/** Sends the mock brokers' heartbeats. In this thread, the work of the benchmark's own clients delays none. */
import { setTimeout as sleep } from 'node:timers/promises';
import { parentPort, workerData } from 'node:worker_threads';
import { ERROR_NUMBERS, QuorateError, systemCodeOf } from '../../../src/base/error.ts';
import type { OutgoingConnection } from '../../../src/net/kafka/outgoing-connection.ts';
import type { RequestFields } from '../../../src/net/kafka/wire/apis.ts';
import { connect, type Quorum } from './leader.ts';

/** The response to each is the longest wait of a heartbeat since the last `reset`, in milliseconds. */
export type HeartbeatOrder =
  | { readonly kind: 'start'; readonly heartbeat: RequestFields<'BrokerHeartbeat'>; readonly intervalMs: number }
  | { readonly kind: 'stop'; readonly brokerId: number }
  | { readonly kind: 'read' | 'reset' };

const RETRY_MS = 50;

const quorum = workerData as Quorum;
const senders = new Map<number, Sender>();
let [longestWaitMs, resetAtMs] = [0, 0];

class Sender {
  readonly #heartbeat: RequestFields<'BrokerHeartbeat'>;
  #connection: OutgoingConnection | null = null;
  #controllerId = 1;
  #sentAtMs: number | null = null;
  #exchange: Promise<void> = Promise.resolve();
  #isStopped = false;

  constructor(heartbeat: RequestFields<'BrokerHeartbeat'>) {
    this.#heartbeat = heartbeat;
  }

  /** How long the present heartbeat has waited. */
  get waitMs(): number {
    return this.#sentAtMs === null ? 0 : performance.now() - Math.max(this.#sentAtMs, resetAtMs);
  }

  async run(intervalMs: number): Promise<void> {
    // Brokers that have started together would otherwise stay in step.
    await sleep(Math.random() * intervalMs);
    while (!this.#isStopped) {
      this.#exchange = this.#send();
      await this.#exchange;
      await sleep(intervalMs);
    }
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    await this.#exchange;
    this.#connection?.close();
  }

  async #send(): Promise<void> {
    this.#sentAtMs = performance.now();
    while (!this.#isStopped && !(await this.#trySend())) {
      this.#connection?.close();
      this.#connection = null;
      this.#controllerId = 1 + (this.#controllerId % quorum.addresses.length);
      if (this.#controllerId === 1) await sleep(RETRY_MS);
    }
    longestWaitMs = Math.max(longestWaitMs, this.waitMs);
    this.#sentAtMs = null;
  }

  /** A heartbeat that is refused goes on waiting, so the figure shows it. */
  async #trySend(): Promise<boolean> {
    try {
      this.#connection ??= await connect(quorum, this.#controllerId);
      return (await this.#connection.request('BrokerHeartbeat', this.#heartbeat)).errorCode === ERROR_NUMBERS.NONE;
    } catch (thrown) {
      if (thrown instanceof QuorateError || systemCodeOf(thrown) !== null) return false;
      throw thrown;
    }
  }
}

parentPort?.on('message', async ({ number, order }: { readonly number: number; readonly order: HeartbeatOrder }) => {
  if (order.kind === 'start') {
    const sender = new Sender(order.heartbeat);
    senders.set(order.heartbeat.brokerId, sender);
    void sender.run(order.intervalMs);
  } else if (order.kind === 'stop') await senders.get(order.brokerId)?.stop();
  else if (order.kind === 'reset') [longestWaitMs, resetAtMs] = [0, performance.now()];
  const waitMs = Math.max(longestWaitMs, ...senders.values().map((sender) => sender.waitMs));
  parentPort?.postMessage({ number, waitMs });
});
