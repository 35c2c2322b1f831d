/**
 * The JSON under /api, which the console's page reads. Types only; the page is compiled against this file. Times are
 * wall clock in milliseconds, offsets and counts are numbers, and text comes from users. The server divides lists into
 * pages; totals count the whole list.
 */

import type { BrokerChange } from '../../client/moves/broker-changes.ts';
import type { DirectoryChange } from '../../client/moves/disk-changes.ts';
import type { MoveJobSummary } from '../../metadata/moves/move-records.ts';
import type { AuditEntry } from '../../schema/audit.ts';
import type { DiskSpace } from '../../schema/commands/disk-space.ts';
import type {
  BrokerExplanation,
  ExplainedBrokerState,
  Explanation,
  PartitionExplanation,
} from '../../schema/commands/explanations.ts';
import type { KeptTopic, ListKeptTopicsReply } from '../../schema/commands/kept-topics.ts';
import type { HealingStatus } from '../../schema/commands/move-jobs.ts';
import type { Sickness } from '../../schema/commands/sickness.ts';
import type { PartitionProblem, RowCounts } from '../metrics/row-counts.ts';

// --- every response --------------------------------------------------------------------------------------------------

/** A node that follows Kafka's controllers. */
export type KafkaFollowerKind = 'shadow' | 'standIn';

/** Which controller answered, and how old its state is. Any controller answers from its own state. */
export interface AsOf {
  /** −1: a shadow. */
  readonly nodeId: number;
  readonly wallMs: number;
  readonly epoch: number;
  /** null: this node knows no leader. */
  readonly leaderId: number | null;
  /** The response contains every committed record below this offset. */
  readonly appliedOffset: number;
  /** Time since the last contact with the leader; 0 on the leader; null: unknown. */
  readonly msSinceLeader: number | null;
  /** Set if Kafka's controllers lead the cluster. Epoch, leader and offsets are then theirs. */
  readonly followsKafkaAs?: KafkaFollowerKind;
}

export interface WithCommandLine {
  readonly asOf: AsOf;
  /** The command that prints the same. */
  readonly command: string;
}

/** A page of a longer list. */
export interface Page<T> extends WithCommandLine {
  /** Number of items that match the filters. */
  readonly total: number;
  readonly items: readonly T[];
}

/** The body of every response whose status is not 200. */
export interface ApiFailure {
  readonly code: string;
  readonly message: string;
}

// --- GET /api/events: server-sent events -----------------------------------------------------------------------------

/**
 * Event `tick`: sent once a second, and at once when leader, epoch, role or verdict change. Pages then reload what they
 * show.
 */
export interface Tick extends AsOf {
  readonly role: string;
  /** End of the committed log. No-op records advance it, too. */
  readonly stableOffset: number;
  /** Changes with every change of the metadata. */
  readonly metadataChanges: number;
  /** Changes with every role change that this node records. */
  readonly changes: number;
}

// --- GET /api/overview -----------------------------------------------------------------------------------------------

export interface Verdict {
  /** The same result as `quorate cluster health`. */
  readonly healthy: boolean;
  readonly problems: readonly {
    readonly code: string;
    readonly message: string;
    /** The sick broker that explains this problem. */
    readonly causedBy?: number;
    /** Only `broker-sick` has these two. */
    readonly brokerId?: number;
    readonly sickness?: Sickness;
  }[];
  readonly remarks: readonly string[];
  /** Those of `remarks` that need an operator, such as a disk that is nearly full. */
  readonly warnings: readonly string[];
  readonly judgedMs: number;
  /** How many controllers may fail; null: unknown without a leader. */
  readonly canLose: number | null;
}

export interface Overview extends WithCommandLine {
  readonly clusterId: string;
  /** null: the first check, or the first since leader or epoch changed, is still running. */
  readonly verdict: Verdict | null;
  readonly leader: { readonly id: number; readonly epoch: number; readonly sinceMs: number | null } | null;
  readonly voters: number;
  readonly topics: number;
  readonly partitions: PartitionCounts;
  /** `kind` is null while no broker is registered. */
  readonly brokers: {
    readonly registered: number;
    readonly fenced: number;
    /** The first ten, in ascending order. */
    readonly fencedIds: readonly number[];
    readonly kind: 'native' | 'kafka' | null;
  };
  readonly samples: Samples;
}

export interface PartitionCounts extends Readonly<RowCounts> {
  readonly total: number;
  /** When they were counted; null: not yet. `total` and `offline` are always current. */
  readonly countedMs: number | null;
}

/** The last ten minutes of the node that answers. Columns of equal length, oldest first. */
export interface Samples {
  readonly wallMs: readonly number[];
  /** Committed records per second. */
  readonly commitsPerSecond: readonly number[];
  /**
   * Time from a command to its committed reply, 99th percentile of the interval, milliseconds; null: no commands, or
   * not the leader.
   */
  readonly commitP99Ms: readonly (number | null)[];
  readonly flushP99Ms: readonly (number | null)[];
}

// --- GET /api/quorum -------------------------------------------------------------------------------------------------

export interface Quorum extends WithCommandLine {
  readonly leaderId: number | null;
  readonly epoch: number;
  readonly logEndOffset: number;
  readonly highWatermark: number | null;
  /** Why the leader did not answer; `replicas` then shows what this node knows. null: it answered. */
  readonly problem: string | null;
  readonly replicas: readonly QuorumReplica[];
}

export interface QuorumReplica {
  readonly id: number;
  readonly directoryId: string | null;
  readonly isVoter: boolean;
  /** Voters and observers have the same states. `unknown`: there is no leader to compare it with. */
  readonly state: 'leader' | 'in-step' | 'behind' | 'silent' | 'unknown';
  /**
   * The role that it reports: leader, follower, candidate, prospective, observer, unattached, resigned; null: it does
   * not answer.
   */
  readonly role: string | null;
  readonly epoch: number | null;
  readonly logEndOffset: number | null;
  /** Records behind the leader. */
  readonly lag: number | null;
  /** Time of its last fetch, by the clock of the node that answers. The same clock is used for `lastCaughtUpMs`. */
  readonly lastFetchMs: number | null;
  readonly lastCaughtUpMs: number | null;
  /** 99th percentile of its last flushes, milliseconds; null: unknown. */
  readonly flushP99Ms: number | null;
  readonly endpoints: readonly string[];
}

// --- GET /api/elections?from=MS&to=MS --------------------------------------------------------------------------------

export interface Elections extends WithCommandLine {
  readonly lanes: readonly ElectionLane[];
}

/**
 * Role changes of one controller, oldest first. The last change before `from` is included: it gives the role at that
 * time.
 */
export interface ElectionLane {
  readonly nodeId: number;
  /** How far its clock is ahead of the clock of the node that answers, milliseconds. */
  readonly clockAheadMs: number;
  /** It does not answer now: `changes` is from an earlier answer. */
  readonly isSilent: boolean;
  readonly changes: readonly ElectionChange[];
}

export interface ElectionChange {
  /** By the clock of the node that answers. */
  readonly wallMs: number;
  readonly epoch: number;
  readonly from: string | null;
  readonly to: string;
  readonly leaderId: number | null;
  /** A stable identifier, such as `fetch-timeout`. */
  readonly cause: string;
  /** The cause as text for people. */
  readonly reason: string;
}

// --- GET /api/brokers?state=unfenced|fenced|stopping&text=…&offset=0&limit=100; GET /api/brokers/:id -----------------

export interface BrokerList extends Page<BrokerRow> {
  /** Why last contacts and reasons for fencing are missing; null: the active controller answered. */
  readonly problem: string | null;
}

export interface BrokerRow {
  readonly id: number;
  readonly state: ExplainedBrokerState;
  /** Why it does not serve and how to fix that, as text; null: unfenced. */
  readonly reason: string | null;
  readonly msSinceLastContact: number | null;
  readonly sessionTimeoutMs: number;
  readonly rack: string | null;
  readonly brokerEpoch: number;
  readonly kind: 'native' | 'kafka';
  readonly listeners: readonly string[];
  readonly directories: number;
  readonly leads: number;
  readonly inIsrs: number;
  /** Who has demoted it, when and why, as text; left out: it is not demoted. */
  readonly demotion?: string;
  /** Left out: it is well, or the active controller did not answer. */
  readonly sickness?: Sickness;
  /** Left out for a native broker, and if the active controller does not answer. */
  readonly diskSpace?: DiskSpace;
}

export interface BrokerDetail extends WithCommandLine {
  readonly broker: BrokerRow;
  readonly incarnationId: string;
  readonly features: readonly { readonly name: string; readonly min: number; readonly max: number }[];
  readonly directories: readonly string[];
  /** As in {@link BrokerList}. */
  readonly problem: string | null;
}

// --- GET /api/stop-check/:id; GET /api/jobs; GET /api/healing; GET /api/audit ----------------------------------------

/** Whether a node may be stopped now. */
export interface StopCheck extends WithCommandLine {
  readonly okToStop: boolean;
  readonly reasons: readonly string[];
  /** Topics that would be offline or refuse writes. The list may be incomplete. */
  readonly topics: readonly string[];
}

export interface Job extends MoveJobSummary {
  /** The number of moves in progress. */
  readonly moving: number;
}

export interface Jobs extends WithCommandLine {
  /** Newest first. */
  readonly jobs: readonly Job[];
  readonly decommissionedBrokerIds: readonly number[];
}

/** GET /api/job-pace: how long the running job will take, from what it has done between such requests. */
export interface JobPace extends WithCommandLine {
  /** null: no job runs. */
  readonly jobId: number | null;
  /** null: not known yet, or the job does not end at this rate. */
  readonly secondsLeft: number | null;
}

export interface Healing extends WithCommandLine {
  /** null: the active controller did not answer. */
  readonly status: HealingStatus | null;
  /** Why it did not. */
  readonly problem: string | null;
}

/** The properties are those of `quorate audit --json`. */
export interface Audit extends WithCommandLine {
  readonly entries: readonly AuditEntry[];
  readonly omitted: number;
  readonly sinceMs: number | null;
  readonly warnings: readonly string[];
}

// --- GET /api/explain/brokers/:id; GET /api/explain/partitions/:topic/:partition -------------------------------------

/** Full sentences, the same as in `quorate brokers explain`. */
export type Explained = WithCommandLine & Explanation<string>;
export type ExplainedBroker = WithCommandLine & BrokerExplanation;
export type ExplainedPartition = WithCommandLine & PartitionExplanation;

// --- GET /api/topics?text=…&only=offline|under-replicated|under-min-isr|not-preferred|with-overrides
//     &order=name|trouble&offset=0&limit=100

export interface TopicRow extends Readonly<RowCounts> {
  readonly name: string;
  readonly id: string;
  readonly partitions: number;
  /** Replication factor of its first partition. */
  readonly replicationFactor: number;
  /** Settings of this topic that override defaults; secrets are hidden. */
  readonly configs: readonly { readonly name: string; readonly value: string }[];
}

/** GET /api/topics/:name?offset=0&limit=100&only=… */
export interface TopicDetail extends Page<PartitionRow> {
  readonly topic: TopicRow;
  /** Brokers with replicas of the partitions on this page, ascending: the columns of the matrix. */
  readonly brokers: readonly { readonly id: number; readonly isFenced: boolean }[];
}

export interface PartitionRow {
  readonly partition: number;
  /** −1: no leader, or a fenced one. */
  readonly leader: number;
  readonly leaderEpoch: number;
  /** Starts with the preferred leader. */
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
  /** Replicas that are being added and removed. */
  readonly adding: readonly number[];
  readonly removing: readonly number[];
  /** The worst problem. `recovering`: an unclean election may have lost records. */
  readonly trouble: PartitionProblem | 'recovering' | null;
}

/** GET /api/partitions/map: a heat map of any number of partitions. */
export interface PartitionMap extends WithCommandLine {
  readonly total: number;
  /** At most 2,000, in the order of topic names. */
  readonly cells: readonly {
    /** The first topic of the cell, its first partition there, and how many more topics begin in the cell. */
    readonly topic: string;
    readonly firstPartition: number;
    readonly topics: number;
    readonly partitions: number;
    readonly offline: number;
    readonly underMinIsr: number;
    readonly underReplicated: number;
  }[];
}

// --- GET /api/moves?offset=0&limit=100: partitions that get other brokers --------------------------------------------

export interface Move extends PartitionRow {
  readonly topic: string;
}

// --- GET /api/replicas/:id?offset=0&limit=100: the partitions on a broker --------------------------------------------

export interface BrokerReplica extends PartitionRow {
  readonly topic: string;
}

// --- GET /api/features -----------------------------------------------------------------------------------------------

export interface FeatureList extends WithCommandLine {
  readonly items: readonly {
    readonly name: string;
    readonly level: number;
    /** The levels that the controllers support, ascending, with Kafka's names. */
    readonly levels: readonly { readonly level: number; readonly name: string }[];
  }[];
}

// --- GET /api/snapshot -----------------------------------------------------------------------------------------------

/**
 * The newest snapshot on the disk of the controller that answers, and the range of its log. `command` saves all
 * metadata to a file.
 */
export interface SnapshotState extends WithCommandLine {
  /** null: there is no snapshot yet. */
  readonly snapshot: {
    readonly endOffset: number;
    readonly epoch: number;
    readonly bytes: number;
    readonly wallMs: number | null;
  } | null;
  readonly logStartOffset: number;
  readonly logEndOffset: number;
}

// --- GET /api/users?text=…&offset=0&limit=100; GET /api/acls?text=…&offset=0&limit=100 -------------------------------

/** A user whose password is stored in the metadata. */
export interface UserRow {
  readonly name: string;
  readonly mechanisms: readonly string[];
}

// --- GET /api/settings/topics/:name; GET /api/settings/brokers/:id ---------------------------------------------------

export interface SettingList extends WithCommandLine {
  readonly items: readonly Setting[];
  /** Why Kafka's brokers could not be asked; null: they have answered, or are not Kafka's. */
  readonly problem: string | null;
}

/** A setting with its effective value. */
export interface Setting {
  readonly name: string;
  /** null: no value, or a secret. */
  readonly value: string | null;
  readonly isSecret: boolean;
  /** No broker has confirmed the value, and a broker's own file may have another. */
  readonly isAssumed: boolean;
  /** If the brokers have different values, which has which. */
  readonly difference: string | null;
  /** Where the value comes from, as text. */
  readonly source: string;
  /** It was set dynamically in the cluster: it is neither a default nor from a file. */
  readonly isChanged: boolean;
  /** What the setting does; null: unknown. */
  readonly documentation: string | null;
}

// --- GET /api/log?before=OFFSET|after=OFFSET&limit=200&type=…&text=…&noOps=true --------------------------------------

/**
 * Committed records from `after` up to, but not including, `before`, newest first. A search that finds little stops
 * after a time limit: `startOffset` says how far it got.
 */
export interface LogPage extends WithCommandLine {
  readonly records: readonly LogRecord[];
  /** The range of offsets that was searched. Continue with before=startOffset. */
  readonly startOffset: number;
  readonly endOffset: number;
  /** Start of the log. Older records are in a snapshot. */
  readonly logStartOffset: number;
}

export interface LogRecord {
  readonly offset: number;
  readonly epoch: number;
  readonly wallMs: number;
  /** The first offset of the batch or transaction. Records of one command share it. */
  readonly batchOffset: number;
  readonly type: string;
  /** One line, truncated. */
  readonly summary: string;
  /** The record's fields. Secrets are hidden and long lists truncated; `topic` or `topics` are names. */
  readonly data: Readonly<Record<string, unknown>>;
}

// --- GET /api/kept-topics --------------------------------------------------------------------------------------------

export type { KeptTopic };

/** The deleted topics that can be restored, the latest first. */
export type KeptTopicList = Page<KeptTopic> & Pick<ListKeptTopicsReply, 'keepMs' | 'isComplete' | 'silentBrokerIds'>;

// --- POST /api/changes -----------------------------------------------------------------------------------------------

export type { ChangeRequest } from './change-request.ts';

export interface ChangeResult {
  /** The command line that does the same. */
  readonly command: string;
  /** What will happen or has happened, as text. */
  readonly message: string;
  /** Set by the dry run of a change that starts a move job. */
  readonly plan?: PlanPreview;
  /** What a restored topic will lack, or lacks, each as a sentence. */
  readonly lacks?: readonly string[];
  /** Set by the dry run of a restore: the same as codes, for `acceptedLacks`. */
  readonly lackCodes?: readonly string[];
  /** The move job that the change has started. */
  readonly jobId?: number;
  /** Set by a dry run that has found nothing to do. */
  readonly isNeedless?: true;
}

export interface PlanPreview {
  /** The same change with this `planId` starts this very plan. The controller keeps only its newest, for a while. */
  readonly id: string;
  readonly partitions: number;
  readonly copiedReplicas: number;
  /** null: the brokers report no sizes. */
  readonly copiedBytes: number | null;
  readonly brokers: readonly BrokerChange[];
  /** The log directories of the brokers that move replicas between them. Absent: none does. */
  readonly disks?: readonly DirectoryChange[];
  /** Sentences about the least even topic before and after the plan. */
  readonly worstTopicLines: readonly string[];
  /** What the operator should know before the job starts. */
  readonly notes: readonly string[];
}

// --- GET /api/lab, POST /api/lab: only in `quorate dev`; elsewhere null ----------------------------------------------

export interface Lab {
  readonly processes: readonly LabProcess[];
}

export interface LabProcess {
  /** `controller-1`, `broker-101`. */
  readonly name: string;
  readonly kind: 'controller' | 'broker';
  readonly id: number;
  readonly pid: number | null;
  /** `external`: it was started again outside the lab, which cannot control it. */
  readonly state: 'running' | 'paused' | 'ended' | 'external';
  /** It is running, but disconnected from the other controllers. Controllers only. */
  readonly isCutOff: boolean;
  /** How it ended, as text. */
  readonly ended: string | null;
}

export interface LabRequest {
  readonly name: string;
  readonly action: 'pause' | 'continue' | 'kill' | 'stop' | 'start' | 'cut-off' | 'reconnect';
}
