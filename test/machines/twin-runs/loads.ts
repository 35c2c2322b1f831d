/** The producers of the twin runs, as plain data. */

export interface Load {
  readonly name: string;
  /** Default: its name. */
  readonly topic?: string;
  readonly client: 'java' | 'librdkafka';
  /**
   * `paced`: one message to each partition in each interval, whatever happens. `transactions`: the same in a
   * transaction, but not before the last one has ended. `serial`: the next message as soon as the last has its result.
   */
  readonly mode: 'paced' | 'transactions' | 'serial';
  readonly producers: number;
  readonly bytes: number;
  readonly intervalMs: number;
  /** A paced producer divides its interval into so many steps, each with a part of the partitions. Default: 1. */
  readonly steps?: number;
  /** It sends so many messages to a partition at once. Default: 1. */
  readonly batch?: number;
  /** Of the producers, as `key=value`. */
  readonly settings: readonly string[];
  /** Each broker leads one partition, or the topic has one partition, which the failing broker leads. */
  readonly leaders: 'all' | 'one';
  /** Default: 1. */
  readonly partitionsPerLeader?: number;
  /** Of each partition. Default: 3. */
  readonly replicas?: 2;
  readonly topicConfigs: readonly string[];
}

const ACKS_1 = 'acks=1';
const ACKS_0 = 'acks=0';
const IDEMPOTENT = 'enable.idempotence=true';
const NOT_IDEMPOTENT = 'enable.idempotence=false';
const SMALL = {
  client: 'java',
  mode: 'paced',
  producers: 1,
  bytes: 10,
  // At twice this rate, the steady loads alone can overload two cores.
  intervalMs: 250,
  settings: [],
  leaders: 'all',
  topicConfigs: [],
} as const;
/** The three ids have three different coordinators, so it does not matter which broker fails. */
const TRANSACTIONS = { ...SMALL, mode: 'transactions', producers: 3, intervalMs: 1000 } as const;

/** These run during all cases, each with a group that reads it. */
export const STEADY_LOADS: readonly Load[] = [
  { ...SMALL, name: 'java-acks1', settings: [ACKS_1] },
  { ...SMALL, name: 'java-default' },
  { ...SMALL, name: 'java-not-idempotent', settings: [NOT_IDEMPOTENT] },
  { ...TRANSACTIONS, name: 'java-transactions', intervalMs: 500 },
  { ...SMALL, name: 'java-acks0', settings: [ACKS_0] },
  { ...SMALL, name: 'java-mixed-default', topic: 'mixed' },
  { ...SMALL, client: 'librdkafka', name: 'librdkafka-acks1', settings: [ACKS_1] },
  { ...SMALL, client: 'librdkafka', name: 'librdkafka-default' },
  { ...SMALL, client: 'librdkafka', name: 'librdkafka-idempotent', settings: [IDEMPOTENT] },
  { ...TRANSACTIONS, client: 'librdkafka', name: 'librdkafka-transactions' },
  { ...SMALL, client: 'librdkafka', name: 'librdkafka-acks0', settings: [ACKS_0] },
  { ...SMALL, client: 'librdkafka', name: 'librdkafka-mixed-acks1', topic: 'mixed', settings: [ACKS_1] },
];

const BOTH_TRANSACTIONS = STEADY_LOADS.filter(({ mode }) => mode === 'transactions');

/** 2,100 messages a second on three brokers, with every `acks`. Large batches keep two cores from an overload. */
export const BUSY_MIXED: readonly Load[] = [
  { ...SMALL, name: 'java-acks1', intervalMs: 50, batch: 10, settings: [ACKS_1] },
  { ...SMALL, name: 'java-acks0', batch: 25, settings: [ACKS_0] },
  { ...SMALL, name: 'java-default', batch: 25 },
  { ...SMALL, client: 'librdkafka', name: 'librdkafka-acks1', batch: 25, settings: [ACKS_1] },
  { ...SMALL, client: 'librdkafka', name: 'librdkafka-acks0', batch: 25, settings: [ACKS_0] },
  { ...SMALL, client: 'librdkafka', name: 'librdkafka-default', batch: 25 },
  ...BOTH_TRANSACTIONS,
];

/** As many messages, all from idempotent producers. */
export const BUSY_IDEMPOTENT: readonly Load[] = [
  { ...SMALL, name: 'java-default', intervalMs: 50, batch: 20 },
  { ...SMALL, client: 'librdkafka', name: 'librdkafka-idempotent', batch: 75, settings: [IDEMPOTENT] },
  ...BOTH_TRANSACTIONS,
];

/** 5,000 messages a second on 300 partitions. A batch for each message would overload two cores. */
export const WIDE: Load = {
  ...SMALL,
  name: 'wide-acks1',
  partitionsPerLeader: 100,
  intervalMs: 600,
  steps: 10,
  batch: 10,
  settings: [ACKS_1],
};

/** At this rate, a change of leaders mostly finds a message that no follower has. It runs only if it is named. */
export const FAST: Load = { ...SMALL, name: 'java-acks1-fast', intervalMs: 10, settings: [ACKS_1] };

/** It takes all processor time that is left. */
export const FULL: Load = { ...SMALL, name: 'full', mode: 'serial', producers: 12, bytes: 1000 };

/** The leader compresses each message, so its queue of requests is seconds long. */
export const HEAVY: Load = {
  ...SMALL,
  name: 'heavy-acks1',
  mode: 'serial',
  producers: 45,
  bytes: 100_000,
  settings: [ACKS_1],
  leaders: 'one',
  topicConfigs: ['compression.type=gzip', 'compression.gzip.level=9'],
};

/** 100 kB a second. */
export const BULK: Load = {
  ...SMALL,
  name: 'bulk-acks1',
  bytes: 1000,
  intervalMs: 10,
  settings: [ACKS_1],
  leaders: 'one',
};

/** 7 MB a second. */
export const LARGE: Load = { ...SMALL, name: 'large', bytes: 100_000, intervalMs: 43 };

/** 2 MB a second. */
export const FLOOD: Load = { ...LARGE, name: 'flood', intervalMs: 150 };

/** Its topic is in `quorate.lossless.topics`. */
export const LOSSLESS: Load = { ...SMALL, name: 'lossless-acks1', settings: [ACKS_1] };

export function acksOf({ settings }: Load): '0' | '1' | 'all' {
  if (settings.includes(ACKS_0)) return '0';
  return settings.includes(ACKS_1) ? '1' : 'all';
}

export function isIdempotent(load: Load): boolean {
  if (load.mode === 'transactions' || load.settings.includes(IDEMPOTENT)) return true;
  return load.client === 'java' && acksOf(load) === 'all' && !load.settings.includes(NOT_IDEMPOTENT);
}

export function topicOf({ name, topic = name }: Load): string {
  return topic;
}
