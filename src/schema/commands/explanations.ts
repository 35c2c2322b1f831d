/** The command Explain, and its answers from `explain-broker.ts` and `explain-partition.ts`: whole sentences for operators. */
import type { LogEnd } from '../../metadata/partitions/log-end.ts';
import {
  absentAs,
  bool,
  int32,
  optional,
  outcome,
  repeated,
  repeatedMessage,
  string,
  stringEnum,
  uint64,
} from '../fields.ts';
import type { Fields } from '../message.ts';
import { joined, message } from '../message.ts';
import type { ValueOf } from '../shape.ts';
import { type CommandOf, query, type ReplyOf } from './declared.ts';
import { onCluster, onTopicsOf } from './needs.ts';
import { consistency, readFrom } from './query.ts';

export interface Explanation<State extends string> {
  readonly state: State;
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

const BROKER_STATES = ['unfenced', 'fenced', 'stopping'] as const;
export type ExplainedBrokerState = (typeof BROKER_STATES)[number];

export interface BrokerExplanation extends Explanation<ExplainedBrokerState> {
  readonly brokerId: number;
}

const STANDINGS = ['leader', 'in-sync', 'eligible', 'last-known-leader', 'out-of-sync'] as const;
/** `eligible`: not in the ISR, but with every committed record. `last-known-leader`: was the leader when the last in-sync replica failed. */
export type ReplicaStanding = (typeof STANDINGS)[number];

const logEnd = message<LogEnd>({ offset: [1, uint64], epoch: [2, int32] });

const replicaExplanation = message({
  brokerId: [1, int32],
  standing: [2, stringEnum(STANDINGS)],
  /** Its broker is in service, and its directory is online. */
  isAvailable: [3, bool],
  words: [4, string],
  /** Where its log ends, if the partition has no leader and the broker has reported it. */
  logEnd: [5, absentAs(undefined, logEnd)],
});
export interface ReplicaExplanation extends ValueOf<typeof replicaExplanation> {}

const electionForecast = message({
  /** The new leader; null: nothing would change. */
  leader: [1, optional(int32)],
  mayLoseRecords: [2, bool],
  words: [3, string],
});
export interface ElectionForecast extends ValueOf<typeof electionForecast> {}

const PARTITION_STATES = ['healthy', 'under-replicated', 'under-min-isr', 'offline'] as const;
export type ExplainedPartitionState = (typeof PARTITION_STATES)[number];

export interface PartitionExplanation extends Explanation<ExplainedPartitionState> {
  readonly topic: string;
  readonly partition: number;
  /** In order of preference. */
  readonly replicas: readonly ReplicaExplanation[];
  /** What an election of that type would do now. */
  readonly preferredElection: ElectionForecast;
  readonly uncleanElection: ElectionForecast;
}

const explainedBroker = message<Explanation<ExplainedBrokerState>>(explained(BROKER_STATES));
const explainedPartition = message<Omit<PartitionExplanation, 'topic' | 'partition'>>({
  ...explained(PARTITION_STATES),
  replicas: [5, repeated(replicaExplanation)],
  preferredElection: [6, electionForecast],
  uncleanElection: [7, electionForecast],
});
const PARTITION = { topic: [1, string], partition: [2, int32] } as const;

export const explain = query('Explain', {
  field: 21,
  request: {
    /** At most 500 brokers and partitions in total. */
    brokerIds: [1, repeated(int32)],
    partitions: [2, repeatedMessage(PARTITION)],
    consistency: [3, consistency],
  },
  reply: {
    /** In the order of the request, like `partitions`. */
    brokers: [1, repeated(joined(outcome([2, explainedBroker], 3), { brokerId: [1, int32] }))],
    partitions: [2, repeated(joined(outcome([3, explainedPartition], 4), PARTITION))],
    readFrom: [3, readFrom],
  },
  needs: ({ partitions }) => [onCluster('DESCRIBE'), ...onTopicsOf('DESCRIBE', partitions)],
});
export type ExplainCommand = CommandOf<typeof explain>;
export type ExplainReply = ReplyOf<typeof explain>;
