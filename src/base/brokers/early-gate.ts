/**
 * The gate before every early measure: a lock-out, a fencing or a change of a partition that comes sooner than on
 * Kafka, while the broker may still run. The active controller and the nodes decide with this one function.
 *
 * Invariants:
 * 1. No early measure leaves a partition acknowledging acks=all on one replica. No config permits that.
 * 2. A partition loses its leader or its clients early only if its producers are known to be idempotent, or the
 *    operator has named its topic. An idempotent producer uses acks=all, and its retries are not stored twice.
 * 3. A lossless topic never does, because a producer of another kind may send its first message during the fault.
 */
import { matchesTopic } from '../lossless-topics.ts';
import { TOPICS_OF_BROKERS } from '../settings/protected-topics.ts';

/** The config of the cluster that names the topics whose producers use acks=all, or may lose their last messages. */
export const EARLY_FAILOVER_TOPICS = 'quorate.early.failover.topics';

/** What the newest batches of a topic show. NOT_IDEMPOTENT: one has no producer id, so it may have any `acks`. */
export type Producers = 'IDEMPOTENT' | 'NOT_IDEMPOTENT' | 'UNREAD';

/**
 * Why the gate is closed for a partition. NOT_IDEMPOTENT: its topic has a producer without idempotence. UNREAD: no log
 * of it has been read. LOSSLESS: its topic is lossless. ONE_REPLICA: it would acknowledge acks=all on one replica.
 */
export type Closer = 'NOT_IDEMPOTENT' | 'UNREAD' | 'LOSSLESS' | 'ONE_REPLICA';

/** The topics that close the gate of a broker for one reason. */
export interface ClosingTopics {
  readonly closer: Closer;
  readonly topicCount: number;
  /** The names of the first ten. */
  readonly topics: readonly string[];
}

/** The patterns of the two configs. */
export interface GateConfigs {
  readonly early: readonly string[];
  readonly lossless: readonly string[];
}

/** What a measure does to one partition. */
export interface Effect {
  readonly topic: string;
  /** Those whose leader or connections it takes away; null: it only takes a follower out of the ISR. */
  readonly disturbed: Producers | null;
  /** Whether the partition acknowledges acks=all on one replica afterwards. */
  readonly leavesOneReplica: boolean;
}

/** null: the gate is open. */
export function closerOf({ topic, disturbed, leavesOneReplica }: Effect, configs: GateConfigs): Closer | null {
  if (leavesOneReplica) return 'ONE_REPLICA'; // invariant 1
  if (disturbed === null) return null;
  if (configs.lossless.some((pattern) => matchesTopic(pattern, topic))) return 'LOSSLESS'; // invariant 3
  // Kafka's brokers write their own topics with acks=all, and without a producer id.
  if (disturbed === 'IDEMPOTENT' || TOPICS_OF_BROKERS.includes(topic)) return null;
  return configs.early.some((pattern) => matchesTopic(pattern, topic)) ? null : disturbed; // invariant 2
}
