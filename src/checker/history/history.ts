/**
 * What clients did and got during a run, as data. Message ids are whole numbers that are never sent twice: another
 * attempt has new ids, so that every id in a log belongs to one attempt. Times are milliseconds of one monotonic clock,
 * because one process sends all requests.
 */
import type { ProcessEnd } from '../cluster/checked-process.ts';

/** `topic/number`. */
export type PartitionName = string;

export function partitionName(topic: string, partition: number): PartitionName {
  return `${topic}/${partition}`;
}

export type ProduceOutcome =
  | { readonly kind: 'acked'; readonly baseOffset: number; readonly leaderEpoch: number }
  /** The messages are not in the log and never will be. */
  | { readonly kind: 'refused'; readonly code: string }
  | { readonly kind: 'unknown'; readonly code: string };

/** One call with one or more messages. It is not repeated. */
export interface ProduceAttempt {
  readonly producer: string;
  readonly partition: PartitionName;
  /** `leader`: acknowledged when the leader had it; such messages may be lost. */
  readonly acks: 'all' | 'leader';
  /** The messages have this id and the ones after it. */
  readonly firstId: number;
  /** Checksums of the contents, one per message. */
  readonly contents: readonly number[];
  readonly calledMs: number;
  readonly endedMs: number;
  readonly outcome: ProduceOutcome;
}

/** What one consumer read from one partition, in this order. The columns have equal lengths. */
export interface Reading {
  readonly consumer: string;
  /** `final`: from the beginning to the end, after the faults. */
  readonly kind: 'live' | 'final';
  readonly partition: PartitionName;
  readonly offsets: readonly number[];
  /** −1: not a message of this run. */
  readonly ids: readonly number[];
  readonly leaderEpochs: readonly number[];
  readonly contents: readonly number[];
}

/** One request to a store. It is not repeated, and no two writes of a key have the same value. */
export interface KeyOperation {
  readonly client: string;
  readonly partition: PartitionName;
  readonly key: string;
  readonly op: 'put' | 'get';
  /** What was written, or what an acknowledged read has returned. null: the key had no value, or the read failed. */
  readonly value: string | null;
  readonly calledMs: number;
  readonly endedMs: number;
  readonly outcome: 'acked' | 'refused' | 'unknown';
  /** The error code; empty: acknowledged. */
  readonly code: string;
}

export interface TopicCreation {
  readonly name: string;
  readonly partitions: number;
  readonly replicationFactor: number;
  readonly calledMs: number;
  readonly endedMs: number;
  readonly outcome: 'acked' | 'refused' | 'unknown';
  /** The error code; empty: acknowledged. */
  readonly code: string;
}

/** A topic as the quorum describes it at the end. */
export interface FinalTopic {
  readonly name: string;
  readonly partitions: readonly {
    readonly partition: number;
    readonly leader: number;
    readonly replicas: readonly number[];
    readonly isr: readonly number[];
  }[];
}

/** A fault that was really applied to a process. */
export interface AppliedFault {
  readonly kind: string;
  /** Which processes, and what was done to them. */
  readonly detail: string;
  readonly startedMs: number;
  readonly endedMs: number;
}

/** Something that should have happened after the faults, but did not. */
export interface Stuck {
  readonly what: string;
  readonly state: string;
}

export interface History {
  readonly attempts: readonly ProduceAttempt[];
  readonly readings: readonly Reading[];
  readonly operations: readonly KeyOperation[];
  readonly creations: readonly TopicCreation[];
  readonly topics: readonly FinalTopic[];
  readonly faults: readonly AppliedFault[];
  readonly ends: readonly ProcessEnd[];
  readonly stuck: readonly Stuck[];
}

/** Messages or a value that must not be lost. */
export interface AcknowledgedWrite {
  readonly partition: PartitionName;
  readonly endedMs: number;
  readonly count: number;
}

export function acknowledgedWrites({ attempts, operations }: History): readonly AcknowledgedWrite[] {
  return [
    ...attempts
      .filter(({ acks, outcome }) => acks === 'all' && outcome.kind === 'acked')
      .map(({ partition, endedMs, contents }) => ({ partition, endedMs, count: contents.length })),
    ...operations
      .filter(({ op, outcome }) => op === 'put' && outcome === 'acked')
      .map(({ partition, endedMs }) => ({ partition, endedMs, count: 1 })),
  ];
}
