/**
 * The command Explain, and its answers from `explain-broker.ts` and `explain-partition.ts`: whole sentences for
 * operators.
 */

import type { Closer, ClosingTopics } from '../../base/brokers/early-gate.ts';
import type { Failure } from '../../base/error.ts';
import type { LogEnd } from '../../metadata/partitions/log-end.ts';
import { outcome } from '../failures.ts';
import {
  absentAs,
  bool,
  enumOf,
  int32,
  optional,
  repeated,
  repeatedMessage,
  string,
  stringEnum,
  uint32,
  uint64,
} from '../fields.ts';
import { type Fields, joined, message } from '../message.ts';
import { query } from './declared.ts';
import { onCluster, onTopicsOf } from './needs.ts';
import { consistency, type Query, type QueryReply, readFrom } from './query.ts';

/** The state of a broker or a partition, in sentences for operators. */
export interface Explanation<State extends string> {
  readonly state: State;
  /** The state as a sentence. */
  readonly summary: string;
  /** Why there is a problem; null: there is none. */
  readonly reason: string | null;
  /** How to solve it; null: nothing needs to be done. */
  readonly remedy: string | null;
}

function explained<State extends string>(states: readonly State[]): Fields<Explanation<State>> {
  return {
    state: [1, stringEnum(states)],
    summary: [2, string],
    reason: [3, optional(string)],
    remedy: [4, optional(string)],
  };
}

/** `stopping`: the broker is in a controlled shutdown. */
export type ExplainedBrokerState = 'unfenced' | 'fenced' | 'stopping';
const BROKER_STATES = ['unfenced', 'fenced', 'stopping'] as const;

/**
 * `open`: if the broker hangs, it loses its leaderships within seconds. `closed`: that could lose messages, so it keeps
 * them for as long as on Kafka. `pending`: that depends on logs that the nodes are still reading. `unused`: the
 * brokers are native, or a setting forbids acting on sick brokers.
 */
export type EarlyFailoverState = 'open' | 'closed' | 'pending' | 'unused';
const EARLY_FAILOVER_STATES = ['open', 'closed', 'pending', 'unused'] as const;

/** Whether the controller would act sooner than Kafka if a broker hung now. */
export interface EarlyFailover {
  readonly state: EarlyFailoverState;
  /** The nodes are reading their logs, so a response may differ in a few seconds. */
  readonly isReading: boolean;
  /** Why the state is `closed`. */
  readonly closers: readonly ClosingTopics[];
}

const closer = enumOf<Closer>({ NOT_IDEMPOTENT: 1, UNREAD: 2, LOSSLESS: 3, ONE_REPLICA: 4 }, { noun: 'closer' });
const closingTopics = message<ClosingTopics>({
  closer: [1, closer],
  topicCount: [2, uint32],
  topics: [3, repeated(string)],
});
const earlyFailover = message<EarlyFailover>({
  state: [1, stringEnum(EARLY_FAILOVER_STATES)],
  isReading: [2, bool],
  closers: [3, repeated(closingTopics)],
});

/** Why a broker is in its state, and what to do about it. */
export interface BrokerExplanation extends Explanation<ExplainedBrokerState> {
  readonly brokerId: number;
  /** Left out: the controller is not the active one, or runs an earlier release. */
  readonly earlyFailover?: EarlyFailover;
}

/**
 * The role of a replica in its partition. `eligible`: it is not in the ISR, but has every committed record.
 * `last-known-leader`: it was the leader when the last in-sync replica failed.
 */
export type ReplicaStanding = 'leader' | 'in-sync' | 'eligible' | 'last-known-leader' | 'out-of-sync';
const STANDINGS = ['leader', 'in-sync', 'eligible', 'last-known-leader', 'out-of-sync'] as const;

const logEnd = message<LogEnd>({ offset: [1, uint64], epoch: [2, int32] });

/** The state of one replica of a partition. */
export interface ReplicaExplanation {
  readonly brokerId: number;
  readonly standing: ReplicaStanding;
  /** Its broker is in service, and its directory is online. */
  readonly isAvailable: boolean;
  /** Its state as a sentence for operators. */
  readonly words: string;
  /** Where its log ends, if the partition is offline and the broker has reported it. */
  readonly logEnd?: LogEnd;
}

const replicaExplanation = message<ReplicaExplanation>({
  brokerId: [1, int32],
  standing: [2, stringEnum(STANDINGS)],
  isAvailable: [3, bool],
  words: [4, string],
  logEnd: [5, absentAs(undefined, logEnd)],
});

/** What an election of a partition's leader would do now. */
export interface ElectionForecast {
  /** The new leader; null: nothing would change. */
  readonly leader: number | null;
  /** The new leader may lack committed records. */
  readonly mayLoseRecords: boolean;
  /** The forecast as a sentence for operators. */
  readonly words: string;
}

const electionForecast = message<ElectionForecast>({
  leader: [1, optional(int32)],
  mayLoseRecords: [2, bool],
  words: [3, string],
});

/** `under-min-isr`: it has fewer in-sync replicas than min.insync.replicas. `offline`: no leader serves it. */
export type ExplainedPartitionState = 'healthy' | 'under-replicated' | 'under-min-isr' | 'offline';
const PARTITION_STATES = ['healthy', 'under-replicated', 'under-min-isr', 'offline'] as const;

/** Why a partition is in its state, and what to do about it. */
export interface PartitionExplanation extends Explanation<ExplainedPartitionState> {
  readonly topic: string;
  readonly partition: number;
  /** In order of preference. */
  readonly replicas: readonly ReplicaExplanation[];
  /** What a preferred election would do now. */
  readonly preferredElection: ElectionForecast;
  /** What an unclean election would do now. */
  readonly uncleanElection: ElectionForecast;
}

const explainedBroker = message<Omit<BrokerExplanation, 'brokerId'>>({
  ...explained(BROKER_STATES),
  earlyFailover: [5, absentAs(undefined, earlyFailover)],
});
const explainedPartition = message<Omit<PartitionExplanation, 'topic' | 'partition'>>({
  ...explained(PARTITION_STATES),
  replicas: [5, repeated(replicaExplanation)],
  preferredElection: [6, electionForecast],
  uncleanElection: [7, electionForecast],
});
const PARTITION = { topic: [1, string], partition: [2, int32] } as const;

/** Explains the state of brokers and partitions, and what to do about it. It takes at most 500 of them in total. */
export interface ExplainCommand extends Query {
  readonly kind: 'Explain';
  readonly brokerIds: readonly number[];
  readonly partitions: readonly { readonly topic: string; readonly partition: number }[];
}

/** The reply to {@link ExplainCommand}. */
export interface ExplainReply extends QueryReply {
  readonly kind: 'Explain';
  /** In the order of the request. */
  readonly brokers: readonly (BrokerExplanation | (Failure & { readonly brokerId: number }))[];
  /** In the order of the request. */
  readonly partitions: readonly (
    | PartitionExplanation
    | (Failure & { readonly topic: string; readonly partition: number })
  )[];
}

export const explain = query<ExplainCommand, ExplainReply>('Explain', {
  field: 21,
  servedBy: 'active controller',
  request: {
    brokerIds: [1, repeated(int32)],
    partitions: [2, repeatedMessage(PARTITION)],
    consistency: [3, consistency],
  },
  reply: {
    brokers: [1, repeated(joined(outcome([2, explainedBroker], 3), { brokerId: [1, int32] }))],
    partitions: [2, repeated(joined(outcome([3, explainedPartition], 4), PARTITION))],
    readFrom: [3, readFrom],
  },
  needs: ({ partitions }) => [onCluster('DESCRIBE'), ...onTopicsOf('DESCRIBE', partitions)],
});
