/** Limits the number and the time of the queries to Kafka's brokers that are in progress. */
import { QuorateError } from '../base/error.ts';
import { PeerTimeout } from '../base/io/peer-timeout.ts';

const TIMEOUT_MS = 8_000;
const MAX_QUERIES = 20;

export class RunningQueries {
  readonly #running = new Set<(why: QuorateError) => void>();

  /** Settles as `work` does, or rejects earlier with OVERLOADED or REQUEST_TIMED_OUT. The caller then ends the work. */
  async run<T>(work: () => Promise<T>): Promise<T> {
    if (this.#running.size >= MAX_QUERIES)
      throw new QuorateError('OVERLOADED', `${MAX_QUERIES} requests to the brokers are in progress already; try again`);
    let fail: (why: QuorateError) => void = () => {};
    const failure = new Promise<never>((_, reject) => {
      fail = reject;
    });
    const late = `the brokers did not respond within ${TIMEOUT_MS / 1_000} s: see the Brokers page`;
    const timer = new PeerTimeout(TIMEOUT_MS, () => fail(new QuorateError('REQUEST_TIMED_OUT', late)));
    this.#running.add(fail);
    try {
      return await Promise.race([work(), failure]);
    } finally {
      timer.cancel();
      this.#running.delete(fail);
    }
  }

  /** Rejects all queries with UNREACHABLE. */
  failAll(why: string): void {
    for (const fail of this.#running) fail(new QuorateError('UNREACHABLE', why));
  }
}
