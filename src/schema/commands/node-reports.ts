/** The command with which a node reports what it sees of its disks, its broker and other brokers. */

import type { Uuid } from '../../base/uuid.ts';
import type { BrokerListener } from '../../metadata/records.ts';
import {
  absentAs,
  bool,
  enumOf,
  nodeId,
  optional,
  repeated,
  string,
  uint32,
  uint64,
  uuid,
  wrappedList,
} from '../fields.ts';
import { type LimitUse, limitUse, limitUses } from '../machine-limits.ts';
import { message } from '../message.ts';
import { listener } from './broker-listener.ts';
import { change } from './declared.ts';
import { type ListenerOrders, type ListenerReport, listenerOrders, listenerReport } from './listener-checks.ts';
import { onCluster } from './needs.ts';
import { type CheckTerms, checkTerms, type NodeRun, nodeRun } from './node-run.ts';
import { type KeptOrders, type KeptReport, keptOrders, keptReport } from './reports/kept-reports.ts';
import {
  type EarlyCutOff,
  earlyCutOff,
  type ReadLogsOrder,
  type ReadLogsResult,
  readLogsOrder,
  readLogsResult,
} from './reports/log-reading.ts';
import { type NodeSetup, nodeSetup } from './reports/node-setup.ts';
import { type StrayPartitions, strayPartitions } from './reports/stray-partitions.ts';
import { type VoterReport, type VoterTarget, voterReport, voterTarget } from './reports/voter-checks.ts';

export type {
  CoordinatorFacts,
  CopyState,
  DeletedPartition,
  DeletedTopic,
  InspectOrder,
  KeptCopy,
  KeptLog,
  KeptOrders,
  KeptReport,
  KeptTaskResult,
  LastTransaction,
  OpenTransaction,
  SettleOrder,
  StagedLog,
  StagedTopic,
  StageOrder,
  TransactionEnd,
} from './reports/kept-reports.ts';

/** How something has responded to a node's probes. Both are 0 while it responds promptly. */
export interface Delay {
  /** For how many milliseconds no probe has succeeded. Pauses of the node itself do not count. */
  readonly waitingMs: number;
  /** For how many milliseconds most probes have been slow. */
  readonly slowForMs: number;
}

/** APPEND: a write to the page cache, as for each message. FLUSH: a write to the device. */
export type DiskOperation = 'APPEND' | 'FLUSH';

/** What a node sees of one of its broker's directories. */
export interface DiskSighting extends Delay {
  readonly path: string;
  readonly operation: DiskOperation;
  /** True: the device completes other work while the probe waits. */
  readonly isBusy?: boolean | undefined;
  /** True: the directory has only the metadata, and no messages. */
  readonly hasOnlyMetadata?: boolean | undefined;
}

/** What a node sees of a broker. It leaves out an address that has never responded to it. */
export interface BrokerSighting extends Delay {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  /** host:port of the listener that the node probes. */
  readonly address: string;
  /** False: only an earlier registration of the broker has responded. */
  readonly hasResponded: boolean;
  /** True: new connections fail too. The machine of a busy or paused broker accepts them. */
  readonly isUnreachable?: boolean | undefined;
  /** True: they fail because the other machine refuses them, so the network works. */
  readonly isRefused?: boolean | undefined;
}

/** Replaces the node's last report. The active controller keeps it in memory, and writes nothing. */
export interface ReportNodeCommand {
  readonly kind: 'ReportNode';
  readonly nodeId: number;
  /** The cluster of the node's directories. Left out: the node runs release 0.7 or older. */
  readonly clusterId?: string | undefined;
  /** Whether the node runs the broker with its id. */
  readonly hasBroker: boolean;
  /** Those of its broker, which tell two nodes with one id apart. Left out or empty: they are not known. */
  readonly directoryIds?: readonly Uuid[] | undefined;
  /** `broker.rack` of a node with only a controller. Left out: it names none. */
  readonly rack?: string | undefined;
  /** Left out: the node has a controller, or runs release 0.7 or older. */
  readonly setup?: NodeSetup;
  /** Whether far more work waits for the node's processors than they can do. */
  readonly isOverloaded: boolean;
  /** True: its broker runs, and the device with that broker's copy of the metadata is moving data. */
  readonly hasBusyDisk?: boolean | undefined;
  readonly disks: readonly DiskSighting[];
  /** At the listener for replicas, without addresses that have never responded to this node. */
  readonly brokers: readonly BrokerSighting[];
  /** Left out: the node's broker has none. */
  readonly strayPartitions?: StrayPartitions;
  /** The limits of its machine that the node is near. Left out: none is known. */
  readonly nearLimits?: readonly LimitUse[];
  /** The open files of its broker, also far from the limit. Left out: not known, or the node runs 0.5 or older. */
  readonly brokerFiles?: LimitUse | undefined;
  /** Left out: the node runs release 0.4 or older. */
  readonly listeners?: ListenerReport | undefined;
  /** Left out: the node runs release 0.8 or older. */
  readonly voters?: VoterReport | undefined;
  /** At the other listeners. */
  readonly clientPorts?: readonly BrokerSighting[] | undefined;
  /** Left out: the node takes no part in rolling restarts. */
  readonly run?: NodeRun | undefined;
  /**
   * Whether the node has the means to keep its broker's clients out. Left out: it runs release 0.9. A controller of
   * that release does not know this field either, so it leaves a hung broker to its session.
   */
  readonly canLockOut?: boolean | undefined;
  /** No client can reach the broker. The id changes whenever one could meanwhile. Left out: clients can reach it. */
  readonly lockOutId?: number | undefined;
  /** Sent only on request. */
  readonly logsRead?: ReadLogsResult | undefined;
  /**
   * From the last reply, if the node has lost the active controller since. It asks a standby controller whether its
   * broker has been fenced after that offset.
   */
  readonly unfencedAtOffset?: number | undefined;
  /** Left out: the node keeps no deleted topics. */
  readonly kept?: KeptReport | undefined;
}

/** A broker for a node to probe. */
export interface WatchedBroker {
  readonly brokerId: number;
  readonly brokerEpoch: number;
  readonly listeners: readonly BrokerListener[];
}

/** The order to end the process of the node's broker, which hangs. */
export interface EndOrder {
  /** The order is only for the process with this registration. */
  readonly brokerEpoch: number;
  /** Part of a sentence. */
  readonly reason: string;
}

/** Says when a node lets its broker's clients in again. */
export interface LetInOrder {
  /** The broker must have applied the metadata up to and including this offset; 0: it need not wait. */
  readonly offset: number;
  /** How long a working broker may take for that. */
  readonly timeoutMs: number;
}

/** REPLACED: the broker is fenced, and others serve. ALL_FENCED: none serves, so clients have nowhere else to go. */
export type Fencing = 'REPLACED' | 'ALL_FENCED';

/** The reply to {@link ReportNodeCommand}. */
export interface ReportNodeReply {
  readonly kind: 'ReportNode';
  /** False: the node must probe nothing, not even its disks. */
  readonly isEnabled: boolean;
  /** The time until the next report, while the node sees no delay. */
  readonly intervalMs: number;
  /** The brokers to probe. The node's own broker is among them. */
  readonly watched: readonly WatchedBroker[];
  /** Left out: the node must check no listener. */
  readonly listeners?: ListenerOrders | undefined;
  /** The voters to which the node must try new connections. Only for a node that has reported `voters`. */
  readonly voters?: readonly VoterTarget[] | undefined;
  /** null: the node's broker goes on running. */
  readonly end: EndOrder | null;
  /** The node must keep all clients out of the process with this registration. */
  readonly lockOutEpoch?: number | undefined;
  /** For a node that has reported a lock-out which is no longer needed. */
  readonly letIn?: LetInOrder | undefined;
  /** A node that is cut off for this long must send its broker's clients away, once. Left out: it must not. */
  readonly cutOffAfterMs?: number | undefined;
  /** Left out: the gate is closed for the node's broker, whatever its producers are. */
  readonly earlyCutOff?: EarlyCutOff | undefined;
  /** The node's broker is unfenced in the metadata below this offset. Left out: it is fenced. */
  readonly unfencedAtOffset?: number | undefined;
  /** Only a standby controller sends this, to a node that has asked. All other fields then mean nothing. */
  readonly fencing?: Fencing | undefined;
  /** The node must report `logsRead`. */
  readonly readLogs?: ReadLogsOrder | undefined;
  /** The node must end its broker's connections to these brokers, which it cannot reach. */
  readonly disconnectFrom?: readonly WatchedBroker[] | undefined;
  /** True: the node has reported a delay, but the controller gets requests from its broker. */
  readonly showsLife?: boolean | undefined;
  /** The node must check whether it could start again, and report the result with this id. */
  readonly checkId?: number | undefined;
  /** For that check and all later ones. */
  readonly checkTerms?: CheckTerms | undefined;
  /** The node must restart if this is its run. */
  readonly restartRunId?: string | undefined;
  /** For a node that has reported `kept`. */
  readonly kept?: KeptOrders | undefined;
}

const diskSighting = message<DiskSighting>({
  path: [1, string],
  operation: [2, enumOf<DiskOperation>({ APPEND: 1, FLUSH: 2 }, { noun: 'operation' })],
  waitingMs: [3, uint64],
  slowForMs: [4, uint64],
  isBusy: [5, absentAs(undefined, bool)],
  hasOnlyMetadata: [6, absentAs(undefined, bool)],
});

const brokerSighting = message<BrokerSighting>({
  brokerId: [1, nodeId],
  brokerEpoch: [2, uint64],
  address: [3, string],
  hasResponded: [4, bool],
  waitingMs: [5, uint64],
  slowForMs: [6, uint64],
  isUnreachable: [7, absentAs(undefined, bool)],
  isRefused: [8, absentAs(undefined, bool)],
});

const watchedBroker = message<WatchedBroker>({
  brokerId: [1, nodeId],
  brokerEpoch: [2, uint64],
  listeners: [3, repeated(listener)],
});

const endOrder = message<EndOrder>({ brokerEpoch: [1, uint64], reason: [2, string] });

const letInOrder = message<LetInOrder>({ offset: [1, uint64], timeoutMs: [2, uint64] });

export const reportNode = change<ReportNodeCommand, ReportNodeReply>('ReportNode', {
  field: 40,
  request: {
    nodeId: [1, nodeId],
    clusterId: [53, absentAs(undefined, string)],
    hasBroker: [2, bool],
    directoryIds: [59, absentAs(undefined, wrappedList(uuid))],
    rack: [54, absentAs(undefined, string)],
    setup: [55, absentAs(undefined, nodeSetup)],
    isOverloaded: [3, bool],
    hasBusyDisk: [52, absentAs(undefined, bool)],
    disks: [4, repeated(diskSighting)],
    brokers: [5, repeated(brokerSighting)],
    strayPartitions: [10, absentAs(undefined, strayPartitions)],
    nearLimits: [11, limitUses],
    brokerFiles: [18, absentAs(undefined, limitUse)],
    listeners: [30, absentAs(undefined, listenerReport)],
    voters: [31, absentAs(undefined, voterReport)],
    clientPorts: [6, absentAs(undefined, wrappedList(brokerSighting))],
    run: [12, absentAs(undefined, nodeRun)],
    canLockOut: [57, absentAs(undefined, bool)],
    lockOutId: [14, absentAs(undefined, uint64)],
    logsRead: [58, absentAs(undefined, readLogsResult)],
    unfencedAtOffset: [56, absentAs(undefined, uint64)],
    kept: [40, absentAs(undefined, keptReport)],
  },
  reply: {
    isEnabled: [1, bool],
    intervalMs: [2, uint32],
    watched: [3, repeated(watchedBroker)],
    listeners: [30, absentAs(undefined, listenerOrders)],
    voters: [31, absentAs(undefined, wrappedList(voterTarget))],
    end: [4, optional(endOrder)],
    showsLife: [7, absentAs(undefined, bool)],
    checkId: [8, absentAs(undefined, uint64)],
    checkTerms: [20, absentAs(undefined, checkTerms)],
    restartRunId: [9, absentAs(undefined, string)],
    lockOutEpoch: [10, absentAs(undefined, uint64)],
    letIn: [11, absentAs(undefined, letInOrder)],
    readLogs: [18, absentAs(undefined, readLogsOrder)],
    disconnectFrom: [14, absentAs(undefined, wrappedList(watchedBroker))],
    cutOffAfterMs: [15, absentAs(undefined, uint64)],
    earlyCutOff: [19, absentAs(undefined, earlyCutOff)],
    unfencedAtOffset: [16, absentAs(undefined, uint64)],
    fencing: [17, absentAs(undefined, enumOf<Fencing>({ REPLACED: 1, ALL_FENCED: 2 }, { noun: 'fencing' }))],
    kept: [40, absentAs(undefined, keptOrders)],
  },
  role: 'broker',
  needs: () => [onCluster('CLUSTER_ACTION')],
  isRepeatable: true,
  changes: null,
});
