/**
 * Notices when a copy between a broker's disks leaves retention and compaction off.
 *
 * A broker pauses both for a replica while it copies it, by the partition's name. It resumes them when the copy is
 * complete, and from Kafka 4.2 on also when it is asked to stop the copy. No release resumes them if the replica is
 * deleted meanwhile, or if the disk of the copy fails.
 */
import type { BrokerRegistration } from '../../../metadata/brokers.ts';
import { METADATA_VERSION } from '../../../metadata/features.ts';
import type { ActiveMove } from '../../../metadata/moves/move-records.ts';
import type { DiskMove } from '../../../metadata/moves/move-tables.ts';
import { rowOf } from '../../../metadata/topics.ts';
import type { Decision } from '../context.ts';

/** 4.2-IV0, which no earlier broker supports. */
const RESUMES_FROM_LEVEL = 28;

export interface WatchedCopy {
  /** Whether the broker has reported the copy, and has been available since. */
  readonly isStarted: boolean;
  /** The broker, if it now needs a restart. */
  readonly paused: BrokerRegistration | null;
}

/** Call this in each round, so that it sees every report. It does not matter who has stopped the copy, or why. */
export function watchCopy({ state, disks, now }: Decision, move: DiskMove<ActiveMove>): WatchedCopy {
  const { brokerId, path } = move.toDirectory;
  const broker = state.brokers.get(brokerId) ?? null;
  const topic = state.topics.byId(move.topicId);
  // The copy may have begun after the last report.
  if (topic === undefined || !state.partitions.isReplica(rowOf(topic, move.partition), brokerId))
    return { isStarted: false, paused: broker };
  if (broker === null || broker.fenced) return { isStarted: false, paused: null };
  const status = disks.request(broker, Number.NEGATIVE_INFINITY, now.monotonicMs);
  if (status.kind !== 'known') return { isStarted: move.isStarted, paused: null };
  const { directories, replicas, futures, hasFailedDirectory = false } = status.report;
  const name = `${move.topic}-${move.partition}`;
  const [current, future] = [replicas, futures].map((logs) => directories[logs?.get(name)?.directory ?? -1]?.path);
  if (future === path) return { isStarted: true, paused: null };
  // A copy that completes just before the order to stop it is copied back, and that copy is stopped.
  const isComplete = current === path && future === undefined;
  const isStopped = move.isStarted && current !== undefined && !isComplete;
  return { isStarted: false, paused: isStopped && (hasFailedDirectory || !resumesAfterStop(broker)) ? broker : null };
}

function resumesAfterStop({ features }: BrokerRegistration): boolean {
  return features.some(({ name, maxVersion }) => name === METADATA_VERSION && maxVersion >= RESUMES_FROM_LEVEL);
}
