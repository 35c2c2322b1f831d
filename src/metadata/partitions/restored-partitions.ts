/**
 * Partitions after a restore or a recovery. The metadata may be older than the brokers' logs, so its leaders, ISRs and
 * replica lists may be wrong.
 *
 * Invariants:
 * 1. Leader and partition epochs are above all that the lost quorum can have used.
 * 2. A restored partition has no leader and no ISR, so no replica truncates its log. Its last known ELR keeps the old
 *    ISR, with the old leader first.
 * 3. Within the limits below, every Kafka broker is a replica, so that a broker to which the partition was moved keeps
 *    its log. The added replicas are marked for removal.
 * 4. A move job is cancelled, because its plan may be out of date. None of its moves is undone: a new replica may have
 *    become the only complete one.
 *
 * The state uses only the fields of Kafka's records, so Kafka's brokers and earlier releases read it.
 */

import { type OffsetAndEpoch, offset } from '../../base/ids.ts';
import { allSingles } from '../expand-record.ts';
import { partitionView } from '../image-readers.ts';
import { MetadataState } from '../metadata-state.ts';
import { hasEnded } from '../moves/move-tables.ts';
import type { ReadonlyState } from '../readonly-state.ts';
import { NO_LEADER, type PartitionRecord, type RecordOf } from '../records.ts';
import { snapshotContent } from '../snapshot-content.ts';
import { partitionOf } from '../topics.ts';
import { DIRECTORY_UNASSIGNED } from './directory-table.ts';
import { MAX_REPLICAS } from './isr-mask.ts';

/** How old the metadata of a restored or recovered directory is. */
export interface RestorePoint {
  /** The end of the restored metadata, in the log of the lost quorum. */
  readonly from: OffsetAndEpoch;
  /** The start of the new log. */
  readonly base: OffsetAndEpoch;
}

/** A restore raises the epochs of partitions by at least this much. */
export const MIN_EPOCH_INCREASE = 1_000_000;
/** Each broker opens a log for every partition that lists it. More than this could exceed its limits of files. */
export const MAX_PARTITIONS_ON_ALL_BROKERS = 10_000;
/** Leaves epochs for the elections after the restore. */
const MAX_RESTORED_EPOCH = 2_000_000_000;

export interface RestoreOptions {
  /** At least {@link MIN_EPOCH_INCREASE}. */
  readonly epochIncrease: number;
  /** Keep leaders, ISRs and replicas, because the operator knows that they are current. */
  readonly trustIsr: boolean;
}

type PartitionState = Pick<PartitionRecord, 'isr' | 'elr' | 'leaderRecoveryState' | 'leaderEpoch'>;

/**
 * Whether the partition has had no leader since a restore. Without a restore, a partition gets this state only if an
 * uncleanly elected leader crashes before it has recovered; its low epoch tells it apart.
 */
export function isRestored({ isr, elr, leaderRecoveryState, leaderEpoch }: PartitionState): boolean {
  return isr.length + elr.length === 0 && leaderRecoveryState === 'RECOVERING' && leaderEpoch >= MIN_EPOCH_INCREASE;
}

/** The name of a partition that has had no leader since a restore; null: there is none. */
export function firstRestoredPartition({ partitions, topics }: MetadataState): string | null {
  if (partitions.leaderless === 0) return null;
  for (let row = 0; row < partitions.rowEnd; row++) {
    const topic = partitions.isLive(row) ? topics.byNumber(partitions.topicNumberOf(row)) : undefined;
    if (topic === undefined || partitions.leaderOf(row) !== NO_LEADER) continue;
    const view = partitionView(partitions, row, partitionOf(topic, row));
    if (isRestored(view)) return `${topic.name}-${view.partition}`;
  }
  return null;
}

/** Whether restored partitions list every broker (invariant 3). Native brokers cannot report their logs. */
export function listsAllBrokers({ brokers, partitions }: Pick<ReadonlyState, 'brokers' | 'partitions'>): boolean {
  return (
    brokers.clusterKind() === 'kafka' &&
    brokers.size <= MAX_REPLICAS &&
    partitions.liveRows <= MAX_PARTITIONS_ON_ALL_BROKERS
  );
}

type Replicas = Pick<PartitionRecord, 'replicas' | 'directories' | 'removingReplicas'>;

/** Adds these brokers as replicas to remove, unless they are replicas already. */
export function withExtraReplicas(partition: Replicas, brokerIds: readonly number[]): Replicas {
  const { replicas, directories, removingReplicas } = partition;
  const extra = brokerIds.filter((id) => !replicas.includes(id)).slice(0, MAX_REPLICAS - replicas.length);
  return {
    replicas: [...replicas, ...extra],
    directories: [...directories, ...extra.map(() => DIRECTORY_UNASSIGNED)],
    removingReplicas: [...removingReplicas, ...extra].sort((a, b) => a - b),
  };
}

/** A copy of `saved` with which a quorum can start again without losing messages. */
export function restoredState(saved: MetadataState, options: RestoreOptions): MetadataState {
  const brokerIds = listsAllBrokers(saved) ? saved.brokers.all().map(({ brokerId }) => brokerId) : [];
  const end = offset(saved.appliedEndOffset);
  const restored = new MetadataState();
  const view = saved.freeze();
  for (const slice of snapshotContent(view)) {
    for (const record of allSingles(slice)) {
      if (record.kind === 'Partition') restored.applySnapshotRecord(restoredPartition(record, brokerIds, options), end);
      else restored.applySnapshotRecord(record.kind === 'MoveJob' ? restoredJob(record) : record, end);
    }
  }
  view.release();
  restored.advanceTo(end);
  return restored;
}

/** A job undoes only the moves that it has started (invariant 4). */
function restoredJob(saved: RecordOf<'MoveJob'>): RecordOf<'MoveJob'> {
  if (hasEnded(saved)) return saved;
  const activeMoves = saved.activeMoves.map((move) => ({ ...move, isStarted: false }));
  return { ...saved, state: 'CANCELLING', activeMoves };
}

function restoredPartition(
  saved: PartitionRecord,
  brokerIds: readonly number[],
  { epochIncrease, trustIsr }: RestoreOptions,
): PartitionRecord {
  const raise = (epoch: number): number => Math.max(epoch, Math.min(epoch + epochIncrease, MAX_RESTORED_EPOCH));
  const raised = { ...saved, leaderEpoch: raise(saved.leaderEpoch), partitionEpoch: raise(saved.partitionEpoch) };
  if (trustIsr) return raised;
  const inSync = [saved.isr, saved.elr, saved.lastKnownElr].find((list) => list.length > 0) ?? saved.replicas;
  return {
    ...raised,
    ...withExtraReplicas(saved, brokerIds),
    leader: NO_LEADER,
    isr: [],
    elr: [],
    lastKnownElr: inSync.toSorted((a, b) => Number(b === saved.leader) - Number(a === saved.leader)),
    leaderRecoveryState: 'RECOVERING',
  };
}
