/**
 * The one case in which a leader that stays gets a new epoch: the log directory of a follower has failed. That broker
 * stays unfenced, so a Kafka leader would wait for it for replica.lag.time.max.ms.
 *
 * Invariants:
 * 1. The brokers' own topics get none, because their coordinators would load their logs again.
 * 2. Nor does a partition below its minimum. Its high watermark cannot reach the new epoch, so requests for its latest
 *    offset would fail.
 */
import { servingLeaderAt } from '../../metadata/partitions/offline-partitions.ts';
import { knownDefaults, RowMinimums } from '../configs/known-minimums.ts';
import type { ControllerContext } from '../context.ts';
import { isTopicOfBrokers } from '../topics/policies.ts';

/** Whether the leader gets a new epoch when the ISR of this row shrinks to this size. Valid for one unit. */
export type EpochRenewal = (topicName: string, row: number, isrSize: number) => boolean;

export function epochRenewal(context: ControllerContext): EpochRenewal {
  const { brokers } = context.state;
  if (brokers.clusterKind() !== 'kafka') return () => false;
  const minimums = new RowMinimums(context.state, knownDefaults(context));
  return (topicName, row, isrSize) =>
    servingLeaderAt(context.state, row) >= 0 && !isTopicOfBrokers(topicName) && isrSize >= minimums.highestAt(row);
}
