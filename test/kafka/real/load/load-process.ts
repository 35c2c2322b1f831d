/** A client process that writes numbered messages to 12 partitions, and responds to commands. */
import { join } from 'node:path';
import { KAFKA_VERSION, kafkaClassPath } from '../../../../src/jvm/kafka-release.ts';
import { ClientProcess } from './client-process.ts';

const SOURCES = join(process.cwd(), 'test', 'kafka', 'real', 'load');

export const LOAD_PARTITIONS = 12;

export interface Waits {
  /** The longest time from `send` to its result. */
  readonly longestAckMs: number;
  /** The wall time at which that wait ended. */
  readonly resumedAtMs: number;
  /** The longest time from `send` to the consumer. */
  readonly longestReadMs?: number;
}

type Counts<Name extends string> = Readonly<Record<Name, number>>;

export interface Responses {
  /** Creates a topic with three replicas. Takes its name and number of partitions. */
  readonly create: unknown;
  /** Starts to write. Takes the milliseconds between two messages to a partition, by default 20. */
  readonly start: unknown;
  /** Starts to open a new producer every two seconds. Each writes to all partitions. */
  readonly startNewClients: unknown;
  /** Waits for all messages so far and for the next new client, and returns the totals. The load goes on. */
  readonly audit: Counts<'acknowledged' | 'lost' | 'failed' | 'newClients' | 'failedNewClients'>;
  /** Starts to write transactions to the topic `TOPIC-transactions`. */
  readonly startTransactions: unknown;
  /** Starts to write transactions, and to create topics. */
  readonly startMore: unknown;
  /** Stops the load, and checks what the group has read, the transactions and the created topics. */
  readonly verifyMore: {
    readonly group: Counts<'missing' | 'duplicates'>;
    readonly transactions: Counts<'committed' | 'lost' | 'failed' | 'duplicates' | 'abortedButRead'>;
    readonly topics: Counts<'created' | 'lost' | 'failed' | 'longestMs'>;
  };
  /** Elects the preferred leaders once all replicas and controllers have caught up. */
  readonly balance: { readonly isBalanced: boolean; readonly activeController: number };
  /**
   * Waits for the results of all messages so far and of the next half second. Returns the waits since the last
   * `settle`.
   */
  readonly settle: Waits;
  /**
   * The number of the next message, whether one has now waited for more than a second, and for how long none
   * has waited that long or failed.
   */
  readonly progress: { readonly sent: number; readonly isStuck: boolean; readonly promptForMs: number };
  /**
   * Takes two numbers from `progress`, and counts the messages between them that waited for more than a
   * second, that failed, and that were acknowledged but do not reach the consumer within a minute.
   */
  readonly count: Counts<'delayed' | 'failed' | 'unread'>;
  /** Reads the topic from its beginning, and looks for every acknowledged message. */
  readonly verify: { readonly acknowledged: number; readonly lost: number; readonly failed: number };
}

/** How a client reaches brokers that are not open to every process of this host. */
export interface Access {
  /** The command under which the client runs. */
  readonly wrapper: readonly string[];
  /** A .properties file with settings for all of Kafka's clients. */
  readonly clientFile: string;
}

export class LoadProcess extends ClientProcess<Responses> {
  /** Kafka's own clients. `settings`: of the producer, as `key=value`. */
  static async java(
    brokers: string,
    settings: readonly string[],
    topic = 'java',
    access?: Access,
  ): Promise<LoadProcess> {
    const flags = ['-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dorg.slf4j.simpleLogger.showDateTime=true'];
    flags.push('-Dorg.slf4j.simpleLogger.defaultLogLevel=error');
    if (access !== undefined) flags.push(`-Dload.clientFile=${access.clientFile}`);
    const program = ['-cp', await kafkaClassPath(KAFKA_VERSION), join(SOURCES, 'Load.java')];
    const java = [...(access?.wrapper ?? []), 'java', ...flags, ...program];
    return new LoadProcess('java', [...java, brokers, topic, ...settings]);
  }
}
