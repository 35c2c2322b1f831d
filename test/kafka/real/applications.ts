/**
 * The applications of a cluster with three brokers: an idempotent producer, a transactional one, a consumer group, and
 * a client that creates topics. All are Kafka's own clients with their default settings.
 */

import { pause, until } from '../../e2e/until.ts';
import { LOAD_PARTITIONS, LoadProcess, type Responses } from './load/load-process.ts';
import { STEP_MS } from './migrating-cluster.ts';

export const TOPIC = 'orders';
const POLL_MS = 500;

export type Outcome = Responses['verifyMore'] & { readonly messages: Responses['verify'] };

export class Applications {
  readonly #load: LoadProcess;

  static async start(brokers: string): Promise<Applications> {
    const load = await LoadProcess.java(brokers, [], TOPIC);
    await createTopics(load);
    await load.execute('start');
    await load.execute('startMore');
    await load.execute('settle');
    return new Applications(load);
  }

  /** For a busy machine: each partition gets a message every `roundMs`, and no topics are created. */
  static async startLight(load: LoadProcess, roundMs: number): Promise<Applications> {
    await createTopics(load);
    await load.execute('start', roundMs);
    await load.execute('startTransactions');
    await load.execute('settle');
    return new Applications(load);
  }

  private constructor(load: LoadProcess) {
    this.#load = load;
  }

  /** Waits until all replicas and controllers have caught up, and the preferred replicas lead. Returns the leader. */
  async untilBalanced(): Promise<number> {
    let leader = -1;
    const isBalanced = async (): Promise<boolean> => {
      const found = await this.#load.execute('balance');
      leader = found.activeController;
      // Describing thousands of partitions is a load itself.
      if (!found.isBalanced) await pause(POLL_MS);
      return found.isBalanced;
    };
    await until(isBalanced, 'all replicas and controllers to catch up', STEP_MS);
    return leader;
  }

  /** Waits for the next messages. Returns the longest wait of the producer since the last call. */
  async longestWaitMs(): Promise<number> {
    return (await this.#load.execute('settle')).longestAckMs;
  }

  /** Ends the load, and looks for all that was acknowledged. */
  async verify(): Promise<Outcome> {
    await this.#load.execute('settle');
    const messages = await this.#load.execute('verify');
    return { messages, ...(await this.#load.execute('verifyMore')) };
  }

  get errors(): string {
    return this.#load.errors;
  }

  stop(): void {
    this.#load.stop();
  }
}

async function createTopics(load: LoadProcess): Promise<void> {
  await load.execute('create', TOPIC, LOAD_PARTITIONS);
  await load.execute('create', `${TOPIC}-transactions`, 3);
}

/** The part of an outcome in which no application has lost anything or seen an error. */
export const UNHARMED = {
  messages: { lost: 0, failed: 0 },
  group: { missing: 0, duplicates: 0 },
  transactions: { lost: 0, failed: 0, duplicates: 0, abortedButRead: 0 },
  topics: { lost: 0, failed: 0 },
} as const;
