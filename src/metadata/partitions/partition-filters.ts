/** The filters for partitions. Controllers apply them, and so does a client whose controller is too old for that. */
import { assertNever } from '../../base/assert.ts';

/**
 * Selects partitions by their state.
 * - `UNDER_REPLICATED`: a replica is not in sync. Replicas that are being added do not count.
 * - `UNAVAILABLE`: there is no leader, or it is fenced.
 * - `UNDER_MIN_ISR`: it is unavailable, or fewer replicas are in sync than writes with `acks=all` need.
 * - `AT_MIN_ISR`: exactly `min.insync.replicas` are in sync.
 * - `NOT_PREFERRED_LEADER`: the first replica does not lead.
 * - `WITH_OVERRIDES`: its topic has configs of its own, or the client may not know whether it has.
 */
export type PartitionFilter =
  'UNDER_REPLICATED' | 'UNAVAILABLE' | 'UNDER_MIN_ISR' | 'AT_MIN_ISR' | 'NOT_PREFERRED_LEADER' | 'WITH_OVERRIDES';

export interface FilteredPartition {
  /** It is −1 if the partition has no leader, or a fenced one. */
  readonly leader: number;
  readonly preferredLeader: number;
  readonly inSync: number;
  /** Without replicas that are being added. */
  readonly replicationFactor: number;
  /** The most replicas that its brokers require to be in sync, whatever the minimum is. */
  readonly maxNeeded: number;
}

export interface FilteredTopic {
  readonly hasOverrides: boolean;
  /** The minimum under this leader; null: it is not known, so the filters that need it pass. */
  minIsr(leader: number): number | null;
}

export function needsMinIsr(filter: PartitionFilter | undefined): boolean {
  return filter === 'UNDER_MIN_ISR' || filter === 'AT_MIN_ISR';
}

export function passesFilter(filter: PartitionFilter, topic: FilteredTopic, partition: FilteredPartition): boolean {
  const { leader, inSync } = partition;
  switch (filter) {
    case 'UNDER_REPLICATED':
      return inSync < partition.replicationFactor;
    case 'UNAVAILABLE':
      return leader < 0;
    case 'UNDER_MIN_ISR':
      return leader < 0 || inSync < Math.min(topic.minIsr(leader) ?? Number.POSITIVE_INFINITY, partition.maxNeeded);
    case 'AT_MIN_ISR':
      return inSync === (topic.minIsr(leader) ?? inSync);
    case 'NOT_PREFERRED_LEADER':
      return leader !== partition.preferredLeader;
    case 'WITH_OVERRIDES':
      return topic.hasOverrides;
    default:
      return assertNever(filter);
  }
}
