/** The topics that a plan can have. */
export const TRANSACTION_STATE = '__transaction_state';

export interface PlannedTopic {
  readonly name: string;
  readonly replicationFactor: number;
  readonly minIsr: number;
  /** `acksAll` has no idempotence, as by default in librdkafka. */
  readonly producers: 'idempotent' | 'acksAll' | 'acks1' | 'acks0';
  /** True: it is in `quorate.lossless.topics`. */
  readonly isLossless?: boolean;
  /** True: transactions write to it too. */
  readonly hasTransactions?: boolean;
  /** True: it allows unclean elections. */
  readonly isUnclean?: boolean;
}

/** Replication factor and min.insync.replicas. The first is that of most clusters. */
export const SHAPES = [
  [3, 2],
  [3, 1],
  [3, 3],
  [2, 1],
  [2, 2],
  [1, 1],
] as const;

export function topicOf(
  producers: PlannedTopic['producers'],
  [replicationFactor, minIsr]: (typeof SHAPES)[number],
): PlannedTopic {
  return { name: `${producers}-r${replicationFactor}m${minIsr}`, replicationFactor, minIsr, producers };
}

/** Transactions write to all of these topics. A topic that was drawn twice is created once. */
export function withTransactions(topics: readonly PlannedTopic[]): readonly PlannedTopic[] {
  const log = { ...topicOf('idempotent', SHAPES[0]), name: TRANSACTION_STATE };
  const byName = new Map(topics.map((topic) => [topic.name, { ...topic, hasTransactions: true }]));
  return [...byName.values(), log];
}

export function waitsForFollowers({ producers }: PlannedTopic): boolean {
  return producers === 'idempotent' || producers === 'acksAll';
}
