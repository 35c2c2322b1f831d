/** What a node and the active controller send each other about the files of deleted topics, as a part of ReportNode. */

import type { Uuid } from '../../../base/uuid.ts';
import {
  bool,
  enumOf,
  int32,
  nodeId,
  nodeIdOrNone,
  optional,
  repeated,
  string,
  uint32,
  uint64,
  uuid,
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
}

/** What the metadata said about a topic at the moment of its deletion. */
export interface DeletedTopic {
  readonly topicId: Uuid;
  readonly name: string;
  /** On the wall clock of the active controller. */
  readonly deletedMs: number;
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
  readonly bytes: number;
  /** null: there is none. */
  readonly staged: StagedTopic | null;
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
  /** Where its first segment begins. */
  readonly firstOffset: number;
  readonly endOffset: number;
  /** The leader epoch of its last batch; 0: it has none. */
  readonly endEpoch: number;
  readonly openTransactions: readonly OpenTransaction[];
}

/** How a transaction has ended. OPEN: it had not ended when its coordinator's log was read. */
export type TransactionEnd = 'OPEN' | 'COMMIT' | 'ABORT';

/** A transaction that wrote to a topic around the time of its deletion. */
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
  /** The topics that were deleted until then must make room for newer ones. */
  readonly displacedUntilMs: number;
  /** The part of each disk that should stay free. */
  readonly reservePercent: number;
  /** The broker's directories that have not failed; empty: it names none. It gives up no folder in a failed one. */
  readonly directoryIds: readonly Uuid[];
  readonly keep: readonly DeletedTopic[];
  readonly purge: readonly Uuid[];
  readonly inspect: readonly InspectOrder[];
  readonly stage: readonly StageOrder[];
  readonly settle: readonly SettleOrder[];
}

const deletedPartition = message<DeletedPartition>({
  replicas: [1, repeated(nodeId)],
  inSync: [2, repeated(nodeId)],
  leader: [3, nodeIdOrNone],
  leaderEpoch: [4, uint32],
});

export const deletedTopic = message<DeletedTopic>({
  topicId: [1, uuid],
  name: [2, string],
  deletedMs: [3, uint64],
  configs: [4, repeated(sentConfig)],
  partitions: [5, repeated(deletedPartition)],
});

export const copyState = enumOf<CopyState>({ KEEPING: 1, KEPT: 2, NO_SPACE: 3, PURGED: 4 }, { noun: 'state' });

export const stagedTopic = message<StagedTopic>({ topicId: [1, uuid], name: [2, string], isPending: [3, bool] });

const keptCopy = message<KeptCopy>({
  topic: [1, deletedTopic],
  state: [2, copyState],
  partitions: [3, repeated(uint32)],
  bytes: [4, uint64],
  staged: [5, optional(stagedTopic)],
});

export const keptLog = message<KeptLog>({
  partition: [1, uint32],
  directoryId: [2, uuid],
  startOffset: [3, uint64],
  firstOffset: [4, uint64],
  endOffset: [5, uint64],
  endEpoch: [6, uint32],
  openTransactions: [7, repeated(message<OpenTransaction>({ producerId: [1, uint64], producerEpoch: [2, int32] }))],
});

const lastTransaction = message<LastTransaction>({
  producerId: [1, uint64],
  producerEpoch: [2, int32],
  startedMs: [3, uint64],
  end: [4, enumOf<TransactionEnd>({ OPEN: 1, COMMIT: 2, ABORT: 3 }, { noun: 'end' })],
});

export const coordinatorFacts = message<CoordinatorFacts>({
  offsets: [1, repeated(groupOffset)],
  transactions: [2, repeated(lastTransaction)],
});

const taskResult = message<KeptTaskResult>({
  taskId: [1, uint64],
  error: [2, optional(string)],
  logs: [3, repeated(keptLog)],
  coordinators: [4, optional(coordinatorFacts)],
});

export const keptReport = message<KeptReport>({
  sessionId: [1, uuid],
  sequence: [2, uint64],
  copies: [3, repeated(keptCopy)],
  isComplete: [4, bool],
  results: [5, repeated(taskResult)],
});

const stagedLog = message<StagedLog>({
  partition: [1, uint32],
  directoryId: [2, uuid],
  startOffset: [3, uint64],
  endOffset: [4, uint64],
  isInSync: [5, bool],
  markerEpoch: [6, uint32],
  committedProducerIds: [7, repeated(uint64)],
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
    partitions += TOPIC_COST + topicOf(item).partitions.length;
  }
  return page;
}
