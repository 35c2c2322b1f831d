/** Applies records of a single partition: the general forms, with reassignments and ELR. */
import type { Uuid } from '../../base/uuid.ts';
import { DIRECTORY_UNASSIGNED, type DirectoryTable } from '../partitions/directory-table.ts';
import { maskOf, withReplicas } from '../partitions/isr-mask.ts';
import type { PartitionExtras } from '../partitions/partition-chunk.ts';
import type { PartitionValue } from '../partitions/partition-table.ts';
import { NO_LEADER, type PartitionChangeRecord, type PartitionRecord, type RecordOf } from '../records.ts';
import type { StateParts } from '../state-parts.ts';
import { rowOf, type Topic } from '../topics.ts';
import { growTopic } from './grow-topic.ts';
import { ReplayError } from './replay-error.ts';
import { leaderProblem, replicaCountProblem, replicasProblem } from './replica-checks.ts';

type Refuse = (reason: string) => never;

/** How many partitions a record may skip. Each takes a row, so the limit protects the memory. */
export const MAX_PARTITION_GAP = 1_000_000;

/**
 * As in Kafka, the record may replace a partition, and the partitions of a topic may come in any order. Those that it
 * skips get rows without a leader, until their own records replace them.
 */
export function applyPartition(state: StateParts, record: PartitionRecord, offset: number): void {
  const refuse = refuser(record, offset);
  const topic = topicOf(state, record.topicId, refuse);
  const skipped = record.partition - topic.partitionCount;
  if (record.partition < 0 || skipped > MAX_PARTITION_GAP)
    refuse(`the next partition of topic ${topic.name} is ${topic.partitionCount}`);
  if (!isEpoch(record.leaderEpoch) || !isEpoch(record.partitionEpoch)) refuse('epochs must be non-negative integers');
  checkReplicas(record.replicas, refuse);
  const isr = memberMask('ISR', record.replicas, record.isr, refuse);
  const elr = memberMask('ELR', record.replicas, record.elr, refuse);
  const problem = leaderProblem(record.leader, record.replicas, isr);
  if (problem !== null) refuse(problem);
  const directories = internDirectories(
    state.partitions.directories,
    record.directories,
    record.replicas.length,
    refuse,
  );
  const value = {
    replicas: [...record.replicas],
    directories,
    leader: record.leader,
    leaderEpoch: record.leaderEpoch,
    partitionEpoch: record.partitionEpoch,
    isr,
    elr,
    recovering: record.leaderRecoveryState === 'RECOVERING',
    extras: extrasOf(record.addingReplicas, record.removingReplicas, record.lastKnownElr),
  };
  if (skipped < 0) {
    replaceRow(state, rowOf(topic, record.partition), value, offset);
    return;
  }
  const firstRow = growTopic(state, topic, skipped + 1, offset);
  for (let n = 0; n < skipped; n++)
    state.partitions.create(firstRow + n, topic.number, { ...value, leader: NO_LEADER });
  state.partitions.create(firstRow + skipped, topic.number, value);
}

export function applyPartitionChange(state: StateParts, record: PartitionChangeRecord, offset: number): void {
  const refuse = refuser(record, offset);
  const topic = topicOf(state, record.topicId, refuse);
  const row = rowOf(topic, record.partition);
  if (row < 0) refuse(`topic ${topic.name} has ${topic.partitionCount} partitions`);
  const before = state.partitions.read(row);
  replaceRow(state, row, changed(state.partitions.directories, before, record, refuse), offset);
  if (record.leaderRecoveryState === 'RECOVERING') state.countElections('unclean', 1, offset);
  if (record.leader === null) return;
  const position = before.replicas.indexOf(record.leader);
  if (position >= 0 && ((before.elr >>> position) & 1) === 1) state.countElections('fromElr', 1, offset);
}

function replaceRow(state: StateParts, row: number, value: PartitionValue, offset: number): void {
  if (state.recordsUndo) state.undo.push({ kind: 'partition', offset, row, previous: state.partitions.read(row) });
  state.partitions.write(row, value);
}

export function applyClearElr(state: StateParts, { topicName }: RecordOf<'ClearElr'>, offset: number): void {
  const named = state.topics.byName(topicName);
  const topics = topicName === '' ? state.topics.all() : named === undefined ? [] : [named];
  for (const topic of topics) {
    for (let partition = 0; partition < topic.partitionCount; partition++) {
      const row = rowOf(topic, partition);
      if (state.partitions.elrOf(row).length + state.partitions.lastKnownElrOf(row).length === 0) continue;
      applyPartitionChange(state, { ...CLEARED_ELR, topicId: topic.id, partition }, offset);
    }
  }
}

const CLEARED_ELR = {
  kind: 'PartitionChange',
  isr: null,
  leader: null,
  replicas: null,
  removingReplicas: null,
  addingReplicas: null,
  leaderRecoveryState: null,
  directories: null,
  elr: [],
  lastKnownElr: [],
} as const;

/** The row after the change. Fields that are not given stay, and masks follow the replica list. */
function changed(
  directories: DirectoryTable,
  before: PartitionValue,
  record: PartitionChangeRecord,
  refuse: Refuse,
): PartitionValue {
  const replicas = record.replicas === null ? before.replicas : [...record.replicas];
  if (record.replicas !== null) checkReplicas(replicas, refuse);
  const kept = record.replicas === null ? before : withReplicas(before, replicas);
  const isr = record.isr === null ? kept.isr : memberMask('ISR', replicas, record.isr, refuse);
  const elr = record.elr === null ? kept.elr : memberMask('ELR', replicas, record.elr, refuse);
  const leader = record.leader ?? before.leader;
  const problem = leaderProblem(leader, replicas, isr);
  if (problem !== null) refuse(problem);
  return {
    replicas,
    directories: changedDirectories(directories, before, replicas, record.directories, refuse),
    leader,
    leaderEpoch: before.leaderEpoch + (record.leader === null ? 0 : 1),
    partitionEpoch: before.partitionEpoch + 1,
    isr,
    elr,
    recovering: record.leaderRecoveryState === null ? before.recovering : record.leaderRecoveryState === 'RECOVERING',
    extras: extrasOf(
      record.addingReplicas ?? before.extras?.adding ?? [],
      record.removingReplicas ?? before.extras?.removing ?? [],
      record.lastKnownElr ?? before.extras?.lastKnownElr ?? [],
    ),
  };
}

/** If replicas are given without directories, kept replicas keep theirs and new ones are unassigned. */
function changedDirectories(
  table: DirectoryTable,
  before: PartitionValue,
  replicas: readonly number[],
  given: readonly Uuid[] | null,
  refuse: Refuse,
): readonly number[] {
  if (given !== null) return internDirectories(table, given, replicas.length, refuse);
  if (replicas === before.replicas) return before.directories;
  const unassigned = table.indexOf(DIRECTORY_UNASSIGNED);
  return replicas.map((broker) => before.directories[before.replicas.indexOf(broker)] ?? unassigned);
}

function internDirectories(table: DirectoryTable, ids: readonly Uuid[], replicas: number, refuse: Refuse): number[] {
  if (ids.length !== replicas) refuse(`it has ${ids.length} directories for ${replicas} replicas`);
  return ids.map((id) => table.intern(id));
}

function checkReplicas(replicas: readonly number[], refuse: Refuse): void {
  const problem = replicaCountProblem(replicas.length) ?? replicasProblem(replicas, 0, replicas.length);
  if (problem !== null) refuse(problem);
}

function memberMask(name: string, replicas: readonly number[], members: readonly number[], refuse: Refuse): number {
  const mask = maskOf(replicas, members);
  if (mask < 0)
    refuse(
      `its ${name} [${members.join(', ')}] has a duplicate or a broker that is not among the replicas [${replicas.join(', ')}]`,
    );
  return mask;
}

function extrasOf(
  adding: readonly number[],
  removing: readonly number[],
  lastKnownElr: readonly number[],
): PartitionExtras | null {
  if (adding.length === 0 && removing.length === 0 && lastKnownElr.length === 0) return null;
  return { adding, removing, lastKnownElr };
}

function topicOf(state: StateParts, topicId: Uuid, refuse: Refuse): Topic {
  const topic = state.topics.byId(topicId);
  if (topic === undefined) refuse('there is no such topic');
  return topic;
}

function isEpoch(value: number): boolean {
  return Number.isInteger(value) && value >= 0 && value < 2 ** 31;
}

function refuser(record: PartitionRecord | PartitionChangeRecord, offset: number): Refuse {
  return (reason) => {
    throw new ReplayError(
      record.kind,
      offset,
      `partition ${record.partition} of topic id ${record.topicId}: ${reason}`,
    );
  };
}
