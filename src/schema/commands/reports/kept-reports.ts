/** What a node and the active controller send each other about the files of deleted topics, as a part of ReportNode. */

import type { Uuid } from '../../../base/uuid.ts';
import {
  absentAs,
  bool,
  enumOf,
  int32,
  nodeId,
  nodeIdOrNone,
  onlyTrue,
  optional,
  repeated,
  string,
  uint32,
  uint64,
  uuid,
  wrappedList,
} from '../../fields.ts';
import { message } from '../../message.ts';
import { type ConfigEntry, sentConfig } from '../configs.ts';
import { type GroupOffset, groupOffset } from '../kept-topics.ts';

/** A partition at the moment of its deletion. */
export interface DeletedPartition {
  readonly replicas: readonly number[];
  /** The replicas that had every committed message: the ISR and the ELR. */
  readonly inSync: readonly number[];
  /** −1: it had none. */
  readonly leader: number;
  readonly leaderEpoch: number;
  /** The replicas that a reassignment was adding. Left out: none. */
  readonly adding?: readonly number[];
}

/** Who may read a topic, according to the ACLs. Each item is a principal and a host, such as `User:alice at *`. */
export interface TopicReaders {
  readonly allowed: readonly string[];
  readonly denied: readonly string[];
  /** Whether any ACL applies to the topic. If none does, a cluster may let everybody read it. */
  readonly hasAcls: boolean;
}

/** What the metadata said about a topic at the moment of its deletion. */
export interface DeletedTopic {
  readonly topicId: Uuid;
  readonly name: string;
  /** On the wall clock of the active controller. It is only shown to people. */
  readonly deletedMs: number;
  /** Where the deletion is in the metadata log. Left out: release 0.6.0 has noted it. */
  readonly deletedOffset?: number;
  /** Left out: they are not known. */
  readonly readers?: TopicReaders;
  readonly configs: readonly ConfigEntry[];
  readonly partitions: readonly DeletedPartition[];
}

/** KEEPING: the broker has not given up all folders yet. NO_SPACE and PURGED: the node has removed the files. */
export type CopyState = 'KEEPING' | 'KEPT' | 'NO_SPACE' | 'PURGED';

/** The last topic for which a node has made folders from its kept files. */
export interface StagedTopic {
  readonly topicId: Uuid;
  readonly name: string;
  /** The node does not know yet whether the topic was created. */
  readonly isPending: boolean;
}

/** What one node keeps of a deleted topic. */
export interface KeptCopy {
  readonly topic: DeletedTopic;
  readonly state: CopyState;
  /** The partitions whose files it has. */
  readonly partitions: readonly number[];
  /** The paths of the log directories with these files. Left out: the node is of release 0.9.0. */
  readonly directories?: readonly string[];
  readonly bytes: number;
  /** null: there is none. */
  readonly staged: StagedTopic | null;
  /** The deletion is at least this old, by the node's monotonic clock. Left out: the node is of release 0.6.0. */
  readonly ageMs?: number;
  /** The topic is purged, but the node has not removed all its files yet. */
  readonly isRemoving?: true;
  /** Why the last attempt at that has failed. */
  readonly removalError?: string;
}

/** A transaction that has messages in a log, but no marker. */
export interface OpenTransaction {
  readonly producerId: number;
  readonly producerEpoch: number;
}

/** The kept log of one replica. */
export interface KeptLog {
  readonly partition: number;
  readonly directoryId: Uuid;
  /** Consumers could not read the messages before this offset any more. */
  readonly startOffset: number;
  /**
   * The log may have started as late as this. Left out: the node is of release 0.6.0, and `startOffset` has this
   * meaning.
   */
  readonly latestStartOffset?: number;
  /** Where its first segment begins. */
  readonly firstOffset: number;
  readonly endOffset: number;
  /** The leader epoch of its last batch; 0: it has none. */
  readonly endEpoch: number;
  readonly openTransactions: readonly OpenTransaction[];
  /** Its files have changed since the deletion, or cannot be read to their end. */
  readonly isDamaged?: true;
  /** The age of its first segment, as the broker's retention counts it. Left out: it has no message. */
  readonly oldestAgeMs?: number;
}

/** How a transaction has ended. OPEN: it had not ended when its coordinator's log was read. */
export type TransactionEnd = 'OPEN' | 'COMMIT' | 'ABORT';

/** Transactions of one producer that have followed each other, and have ended in the same way. */
export interface TransactionRun {
  /** The lowest and the highest producer epoch that their messages may have. */
  readonly firstEpoch: number;
  readonly lastEpoch: number;
  readonly end: TransactionEnd;
}

/** The transactions in which a producer has written to a topic around the time of its deletion. */
export interface ProducerHistory {
  readonly producerId: number;
  /** The oldest first. */
  readonly runs: readonly TransactionRun[];
  /** Where the last record about them is in the coordinator's log. */
  readonly logOffset: number;
  /** Tells the last transaction from the next one. */
  readonly startedMs: number;
}

/** What a node of release 0.6.0 reports in place of a {@link ProducerHistory}. */
export interface LastTransaction {
  readonly producerId: number;
  /** The lowest one in its records. Its end may have raised the epoch by one. */
  readonly producerEpoch: number;
  readonly startedMs: number;
  readonly end: TransactionEnd;
}

/** What a node has found about a deleted topic in its replicas of the coordinators' topics. */
export interface CoordinatorFacts {
  readonly offsets: readonly GroupOffset[];
  /** The node has found a sign of further offsets, or of later ones, but not their values. */
  readonly areOffsetsInDoubt?: true;
  readonly producers: readonly ProducerHistory[];
  /** Only nodes of release 0.6.0 fill it. It is ignored, because they choose these by comparing clocks. */
  readonly transactions: readonly LastTransaction[];
}

/** The result of an {@link InspectOrder} or a {@link StageOrder}. */
export interface KeptTaskResult {
  readonly taskId: number;
  /** Why all or a part of the task has failed; null: nothing has. */
  readonly error: string | null;
  /** Only for an inspection. */
  readonly logs: readonly KeptLog[];
  /** Only for an inspection. null: the node could not read them in time. */
  readonly coordinators: CoordinatorFacts | null;
  /** Only for an inspection: the folders that the node has made for its {@link StagedTopic}. */
  readonly staged: readonly StagedLog[];
}

/** The news of a node since the last report that the active controller has replied to. */
export interface KeptReport {
  /** From the last {@link KeptOrders}. If the controller does not know it, it begins a new session. */
  readonly sessionId: Uuid;
  /** Grows with each report. */
  readonly sequence: number;
  readonly copies: readonly KeptCopy[];
  /** With these, the node has sent all its copies in this session. */
  readonly isComplete: boolean;
  readonly results: readonly KeptTaskResult[];
  /** The ids of the deleted topics that the node has forgotten. */
  readonly forgotten: readonly Uuid[];
  /** One of its disks lacks the space for deleted topics, or has no hard links. */
  readonly cannotKeep?: true;
}

/** The order to read the kept logs of a topic. */
export interface InspectOrder {
  readonly taskId: number;
  readonly topicId: Uuid;
}

/** How to make the folder of one replica from its kept log. */
export interface StagedLog {
  readonly partition: number;
  readonly directoryId: Uuid;
  readonly startOffset: number;
  /** The order fails if the log no longer ends here. */
  readonly endOffset: number;
  /** The replica will be in the ISR, and ends its open transactions. Others get the markers from their leader. */
  readonly isInSync: boolean;
  /** The leader epoch of those markers. */
  readonly markerEpoch: number;
  /** The producers whose transactions are committed. The others are aborted. */
  readonly committedProducerIds: readonly number[];
}

/** The order to make the folders that the broker will open when the new topic is created. */
export interface StageOrder {
  readonly taskId: number;
  /** Of the deleted topic. */
  readonly topicId: Uuid;
  readonly newTopicId: Uuid;
  readonly newName: string;
  readonly logs: readonly StagedLog[];
}

/** Says what has become of a {@link StagedTopic}. */
export interface SettleOrder {
  readonly newTopicId: Uuid;
  /** True: the folders belong to the broker. False: the topic will never be created, and the node removes them. */
  readonly isCreated: boolean;
}

/** The reply to a {@link KeptReport}. An order is repeated until a report shows its effect. */
export interface KeptOrders {
  /** If it is new, the node must send all its copies again. */
  readonly sessionId: Uuid;
  /** How long after its deletion a topic is kept. */
  readonly keepMs: number;
  /** Always 0. Nodes of release 0.6.0 remove the topics that were deleted until then. */
  readonly displacedUntilMs: number;
  /** The part of each disk that should stay free. */
  readonly reservePercent: number;
  /** The broker's directories that have not failed; empty: it names none. It gives up no folder in a failed one. */
  readonly directoryIds: readonly Uuid[];
  readonly keep: readonly DeletedTopic[];
  /** The ids of topics. */
  readonly purge: readonly Uuid[];
  /** The deleted topics whose time has run out, or that must make room for newer ones. */
  readonly forget: readonly Uuid[];
  /** The restored topics that a client has checked, by their new ids. Their files need not be kept any more. */
  readonly release: readonly Uuid[];
  readonly inspect: readonly InspectOrder[];
  readonly stage: readonly StageOrder[];
  readonly settle: readonly SettleOrder[];
}

const deletedPartition = message<DeletedPartition>({
  replicas: [1, repeated(nodeId)],
  inSync: [2, repeated(nodeId)],
  leader: [3, nodeIdOrNone],
  leaderEpoch: [4, uint32],
  adding: [5, absentAs(undefined, wrappedList(nodeId))],
});

const topicReaders = message<TopicReaders>({
  allowed: [1, repeated(string)],
  denied: [2, repeated(string)],
  hasAcls: [3, bool],
});

export const deletedTopic = message<DeletedTopic>({
  topicId: [1, uuid],
  name: [2, string],
  deletedMs: [3, uint64],
  configs: [4, repeated(sentConfig)],
  partitions: [5, repeated(deletedPartition)],
  deletedOffset: [6, absentAs(undefined, uint64)],
  readers: [7, absentAs(undefined, topicReaders)],
});

export const copyState = enumOf<CopyState>({ KEEPING: 1, KEPT: 2, NO_SPACE: 3, PURGED: 4 }, { noun: 'state' });

export const stagedTopic = message<StagedTopic>({ topicId: [1, uuid], name: [2, string], isPending: [3, bool] });

const keptCopy = message<KeptCopy>({
  topic: [1, deletedTopic],
  state: [2, copyState],
  partitions: [3, repeated(uint32)],
  bytes: [4, uint64],
  staged: [5, optional(stagedTopic)],
  ageMs: [6, absentAs(undefined, uint64)],
  isRemoving: [7, absentAs(undefined, onlyTrue)],
  removalError: [8, absentAs(undefined, string)],
  directories: [9, absentAs(undefined, wrappedList(string))],
});

const keptLog = message<KeptLog>({
  partition: [1, uint32],
  directoryId: [2, uuid],
  startOffset: [3, uint64],
  firstOffset: [4, uint64],
  endOffset: [5, uint64],
  endEpoch: [6, uint32],
  openTransactions: [7, repeated(message<OpenTransaction>({ producerId: [1, uint64], producerEpoch: [2, int32] }))],
  latestStartOffset: [8, absentAs(undefined, uint64)],
  isDamaged: [9, absentAs(undefined, onlyTrue)],
  oldestAgeMs: [10, absentAs(undefined, uint64)],
});

const transactionEnd = enumOf<TransactionEnd>({ OPEN: 1, COMMIT: 2, ABORT: 3 }, { noun: 'end' });

const transactionRun = message<TransactionRun>({
  firstEpoch: [1, int32],
  lastEpoch: [2, int32],
  end: [3, transactionEnd],
});

const producerHistory = message<ProducerHistory>({
  producerId: [1, uint64],
  runs: [2, repeated(transactionRun)],
  logOffset: [3, uint64],
  startedMs: [4, uint64],
});

const lastTransaction = message<LastTransaction>({
  producerId: [1, uint64],
  producerEpoch: [2, int32],
  startedMs: [3, uint64],
  end: [4, transactionEnd],
});

export const coordinatorFacts = message<CoordinatorFacts>({
  offsets: [1, repeated(groupOffset)],
  transactions: [2, repeated(lastTransaction)],
  producers: [3, repeated(producerHistory)],
  areOffsetsInDoubt: [4, absentAs(undefined, onlyTrue)],
});

export const stagedLog = message<StagedLog>({
  partition: [1, uint32],
  directoryId: [2, uuid],
  startOffset: [3, uint64],
  endOffset: [4, uint64],
  isInSync: [5, bool],
  markerEpoch: [6, uint32],
  committedProducerIds: [7, repeated(uint64)],
});

const taskResult = message<KeptTaskResult>({
  taskId: [1, uint64],
  error: [2, optional(string)],
  logs: [3, repeated(keptLog)],
  coordinators: [4, optional(coordinatorFacts)],
  staged: [5, repeated(stagedLog)],
});

export const keptReport = message<KeptReport>({
  sessionId: [1, uuid],
  sequence: [2, uint64],
  copies: [3, repeated(keptCopy)],
  isComplete: [4, bool],
  results: [5, repeated(taskResult)],
  forgotten: [6, repeated(uuid)],
  cannotKeep: [7, absentAs(undefined, onlyTrue)],
});

const stageOrder = message<StageOrder>({
  taskId: [1, uint64],
  topicId: [2, uuid],
  newTopicId: [3, uuid],
  newName: [4, string],
  logs: [5, repeated(stagedLog)],
});

export const keptOrders = message<KeptOrders>({
  sessionId: [1, uuid],
  keepMs: [2, uint64],
  displacedUntilMs: [10, uint64],
  reservePercent: [3, uint32],
  directoryIds: [9, repeated(uuid)],
  keep: [4, repeated(deletedTopic)],
  purge: [5, repeated(uuid)],
  forget: [11, repeated(uuid)],
  release: [12, repeated(uuid)],
  inspect: [6, repeated(message<InspectOrder>({ taskId: [1, uint64], topicId: [2, uuid] }))],
  stage: [7, repeated(stageOrder)],
  settle: [8, repeated(message<SettleOrder>({ newTopicId: [1, uuid], isCreated: [2, bool] }))],
});

/** A report or a reply has topics with about this many partitions at most, so that it never holds up the next one. */
const PARTITIONS_PER_PAGE = 2_000;
/** What a topic without partitions would cost, counted in partitions. */
const TOPIC_COST = 4;

/** The first of these items that fit into one report or reply, and at least one. */
export function firstPage<T>(items: Iterable<T>, topicOf: (item: T) => DeletedTopic): T[] {
  const page: T[] = [];
  let partitions = 0;
  for (const item of items) {
    if (partitions >= PARTITIONS_PER_PAGE) break;
    page.push(item);
    partitions += costOf(topicOf(item));
  }
  return page;
}

/** Whether more topics may be waiting for the next page. */
export function isFullPage(topics: readonly DeletedTopic[]): boolean {
  return topics.reduce((sum, topic) => sum + costOf(topic), 0) >= PARTITIONS_PER_PAGE;
}

function costOf({ partitions, readers }: DeletedTopic): number {
  return TOPIC_COST + partitions.length + (readers?.allowed.length ?? 0) + (readers?.denied.length ?? 0);
}

/** Sorts topics in the order of their deletions. */
export function compareDeletions(a: DeletedTopic, b: DeletedTopic): number {
  return (a.deletedOffset ?? 0) - (b.deletedOffset ?? 0);
}
