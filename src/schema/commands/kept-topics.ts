/** Commands for the deleted topics whose files the nodes keep. Only the active controller knows them. */

import type { Uuid } from '../../base/uuid.ts';
import {
  absentAs,
  bool,
  enumOf,
  localOnly,
  nodeId,
  optional,
  repeated,
  string,
  uint32,
  uint64,
  uuid,
  wrappedList,
} from '../fields.ts';
import { message } from '../message.ts';
import type { PolicyVerdicts } from '../policy-request.ts';
import { change, done } from './declared.ts';
import { type Need, onCluster, onTopic } from './needs.ts';

/** A log directory with files of a deleted topic. */
export interface KeptDirectory {
  readonly brokerId: number;
  readonly path: string;
}

/** A deleted topic that can be restored. */
export interface KeptTopic {
  readonly name: string;
  /** The id that it had. */
  readonly topicId: Uuid;
  readonly deletedMs: number;
  /** The nodes remove its files at this time, or earlier if they need the space. */
  readonly expiresMs: number;
  /** The number of its partitions. */
  readonly partitions: number;
  /** The number of partitions whose files some node has reported. */
  readonly keptPartitions: number;
  /** The size of all kept replicas. */
  readonly bytes: number;
  /** The brokers whose nodes have files. */
  readonly brokerIds: readonly number[];
  /** Where these files are. Nodes of release 0.9.0 do not say. Left out: no node has said. */
  readonly directories?: readonly KeptDirectory[];
  /** A topic exists that was restored from it. */
  readonly isRestored: boolean;
  /** The name of that topic, as long as it has not passed its check. */
  readonly uncheckedAs?: string;
  /** What a restore cannot bring back, for people. Left out: nothing. */
  readonly notKept?: readonly string[];
}

/** Lists the deleted topics whose files the nodes keep. */
export interface ListKeptTopicsCommand {
  readonly kind: 'ListKeptTopics';
}

/** The reply to {@link ListKeptTopicsCommand}. */
export interface ListKeptTopicsReply {
  readonly kind: 'ListKeptTopics';
  /** The latest deletion first. */
  readonly topics: readonly KeptTopic[];
  /** How long the nodes keep a deleted topic; 0: they keep none. */
  readonly keepMs: number;
  /** False: some nodes are about to report more. */
  readonly isComplete: boolean;
  /** The brokers that are down, or that no node of this release runs. */
  readonly silentBrokerIds: readonly number[];
}

const keptDirectory = message<KeptDirectory>({ brokerId: [1, nodeId], path: [2, string] });

const keptTopic = message<KeptTopic>({
  name: [1, string],
  topicId: [2, uuid],
  deletedMs: [3, uint64],
  expiresMs: [4, uint64],
  partitions: [5, uint32],
  keptPartitions: [6, uint32],
  bytes: [7, uint64],
  brokerIds: [8, repeated(nodeId)],
  isRestored: [9, bool],
  uncheckedAs: [10, absentAs(undefined, string)],
  notKept: [11, absentAs(undefined, wrappedList(string))],
  directories: [12, absentAs(undefined, wrappedList(keptDirectory))],
});

export const listKeptTopics = change<ListKeptTopicsCommand, ListKeptTopicsReply>('ListKeptTopics', {
  field: 48,
  request: {},
  reply: {
    topics: [1, repeated(keptTopic)],
    keepMs: [2, uint64],
    isComplete: [3, bool],
    silentBrokerIds: [4, repeated(nodeId)],
  },
  role: 'readOnly',
  needs: () => [onCluster('DESCRIBE')],
  isRepeatable: true,
  changes: null,
});

/** The last offset that a group had committed for a partition of a deleted topic. */
export interface GroupOffset {
  readonly groupId: string;
  readonly partition: number;
  readonly offset: number;
  readonly metadata: string;
  readonly committedMs: number;
  /** Where its coordinator has deleted it, in `__consumer_offsets`. Left out: release 0.6.0 has read it. */
  readonly logOffset?: number;
}

export const groupOffset = message<GroupOffset>({
  groupId: [1, string],
  partition: [2, uint32],
  offset: [3, uint64],
  metadata: [4, string],
  committedMs: [5, uint64],
  logOffset: [6, absentAs(undefined, uint64)],
});

/**
 * Takes the next step of a restore. Repeat it a few times a second, until the stage is no longer WAITING. The
 * controller gives up a restore that nobody asks for any more. The client itself then compares the brokers' logs with
 * `unchecked`, commits the groups' offsets, and sends `checkedTopicId`.
 */
export interface RestoreTopicCommand {
  readonly kind: 'RestoreTopic';
  /** Of the deleted topic. */
  readonly name: string;
  /** null: only one topic with this name is kept. */
  readonly topicId: Uuid | null;
  /** It may be the old name. No topic may have it. */
  readonly newName: string;
  /**
   * The `gapCodes` of an earlier reply that the user accepts. With any other gap, the restore does not begin. The texts
   * in `gaps` count too.
   */
  readonly acceptedGaps: readonly string[];
  /** A new value for the topic's `retention.ms`. Left out: it gets its old one. */
  readonly retentionMs?: string;
  /** The id of the restored topic, once the client has found it complete. Then the nodes give up their files. */
  readonly checkedTopicId?: Uuid;
  /** Stops at the stage PLANNED. */
  readonly validateOnly: boolean;
  /** The verdicts of the user's policies. The server adds them. */
  readonly policy?: PolicyVerdicts;
}

/**
 * WAITING: the nodes are at work. PLANNED: the restore can begin. CREATED: this command has created the topic.
 * EXISTS: an earlier one has.
 */
export type RestoreStage = 'WAITING' | 'PLANNED' | 'CREATED' | 'EXISTS';

/** What each replica in the ISR of a restored partition must have. */
export interface RestoredPartition {
  readonly partition: number;
  readonly startOffset: number;
  /** Later messages may follow. */
  readonly endOffset: number;
  /** Those have a higher leader epoch than this. */
  readonly lastEpoch: number;
  /** Its first messages are older than the retention, so the log may start later by now. */
  readonly isExpiring: boolean;
}

/** A restored topic whose files the nodes still keep. */
export interface UncheckedTopic {
  readonly topicId: Uuid;
  readonly partitions: readonly RestoredPartition[];
}

const uncheckedTopic = message<UncheckedTopic>({
  topicId: [1, uuid],
  partitions: [
    2,
    repeated(
      message<RestoredPartition>({
        partition: [1, uint32],
        startOffset: [2, uint64],
        endOffset: [3, uint64],
        lastEpoch: [4, uint32],
        isExpiring: [5, bool],
      }),
    ),
  ],
});

/** The reply to {@link RestoreTopicCommand}. */
export interface RestoreTopicReply {
  readonly kind: 'RestoreTopic';
  readonly stage: RestoreStage;
  /** What the restore waits for, as a clause; null: nothing. */
  readonly waitsFor: string | null;
  /** null: it is not known yet which topic is meant. */
  readonly topic: KeptTopic | null;
  /** What the restored topic will lack, each as a clause. Only at the stage PLANNED. */
  readonly gaps: readonly string[];
  /** The same for programs, such as `no-log:3` for partition 3. One gap may have several codes. */
  readonly gapCodes: readonly string[];
  /** Empty at the stage WAITING. */
  readonly offsets: readonly GroupOffset[];
  /** Only at the stages CREATED and EXISTS. null: the topic has been checked. */
  readonly unchecked: UncheckedTopic | null;
}

/** Today's rights on a name say nothing about a deleted topic that had it. So its files are for administrators. */
const FOR_KEPT_FILES = onCluster('ALTER');

/** No right on the cluster lets a client read or write messages. */
function onMessages(operation: 'READ' | 'WRITE', resourceName: string): Need {
  return { operation, resourceType: 'TOPIC', resourceName };
}

export const restoreTopic = change<RestoreTopicCommand, RestoreTopicReply>('RestoreTopic', {
  field: 49,
  request: {
    name: [1, string],
    topicId: [2, optional(uuid)],
    newName: [3, string],
    acceptedGaps: [4, repeated(string)],
    validateOnly: [5, bool],
    retentionMs: [6, absentAs(undefined, string)],
    checkedTopicId: [7, absentAs(undefined, uuid)],
    policy: localOnly,
  },
  reply: {
    stage: [1, enumOf<RestoreStage>({ WAITING: 1, PLANNED: 2, CREATED: 3, EXISTS: 4 }, { noun: 'stage' })],
    waitsFor: [2, optional(string)],
    topic: [3, optional(keptTopic)],
    gaps: [4, repeated(string)],
    offsets: [5, repeated(groupOffset)],
    gapCodes: [6, repeated(string)],
    unchecked: [7, optional(uncheckedTopic)],
  },
  needs: ({ name, newName }) => [
    FOR_KEPT_FILES,
    onMessages('READ', name),
    onTopic('DESCRIBE_CONFIGS', name),
    onTopic('DELETE', name),
    onTopic('CREATE', newName),
    onMessages('WRITE', newName),
  ],
  isRepeatable: true,
  changes: ({ stage }, { name, newName }) => ({
    event: 'topics-created',
    items: stage === 'CREATED' ? [done(newName)] : [],
    more: { restoredFrom: name },
  }),
});

/** Has the nodes remove the kept files of a topic. Repeat it until `remainingBrokerIds` is empty. */
export interface PurgeTopicCommand {
  readonly kind: 'PurgeTopic';
  /** Of the deleted topic. */
  readonly name: string;
  /** null: all deleted topics with this name. */
  readonly topicId: Uuid | null;
  /** Checks everything, but changes nothing. */
  readonly validateOnly: boolean;
}

/** The reply to {@link PurgeTopicCommand}. */
export interface PurgeTopicReply {
  readonly kind: 'PurgeTopic';
  /** The topics whose purge this command has begun. */
  readonly topics: readonly KeptTopic[];
  /** The running brokers whose nodes may still have files. */
  readonly remainingBrokerIds: readonly number[];
  /** The brokers that had replicas, and are down. Their nodes remove the files when they return. */
  readonly silentBrokerIds: readonly number[];
}

export const purgeTopic = change<PurgeTopicCommand, PurgeTopicReply>('PurgeTopic', {
  field: 50,
  request: { name: [1, string], topicId: [2, optional(uuid)], validateOnly: [3, bool] },
  reply: {
    topics: [1, repeated(keptTopic)],
    remainingBrokerIds: [2, repeated(nodeId)],
    silentBrokerIds: [3, repeated(nodeId)],
  },
  needs: ({ name }) => [FOR_KEPT_FILES, onTopic('DELETE', name)],
  isRepeatable: true,
  changes: ({ topics }) => ({ items: topics.map(({ name }) => done(name)) }),
});
