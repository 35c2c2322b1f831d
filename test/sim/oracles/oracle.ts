/** The base class of oracles. Each checks an invariant that must always hold, at certain events. */

import type { BrokerEvidence, FetchEvidence } from '../../../src/base/brokers/broker-evidence.ts';
import type { NodeId } from '../../../src/base/ids.ts';
import type { Uuid } from '../../../src/base/uuid.ts';
import type { BrokerCommand, LeadershipEffect } from '../../../src/client/core/broker-events.ts';
import type { DriverLoad } from '../../../src/engine/driver/inspection.ts';
import type { MetadataState } from '../../../src/metadata/metadata-state.ts';
import type { MetadataRecord } from '../../../src/metadata/records.ts';
import type { Topic } from '../../../src/metadata/topics.ts';
import type { RaftRequest, RaftResponse } from '../../../src/raft/messages.ts';
import type { RaftStatus } from '../../../src/raft/status.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import type { CommandResult } from '../../../src/schema/descriptions.ts';
import type { Counters } from '../counters.ts';
import type { InvariantCase } from '../coverage/invariant-coverage.ts';
import type { SimDirectory } from '../world/sim-directory.ts';
import type { History } from './history.ts';
import type { LogMirror } from './log-mirror.ts';

/** Clocks are at most this much too fast or too slow. */
export const CLOCK_MARGIN = 1.06;
/** For a turn of the driver, and messages on their way. */
export const TURN_SLACK_MS = 50;

/** A broken invariant. Ends the run. */
export class Violation extends Error {
  override readonly name = 'Violation';
  readonly oracle: string;
  readonly invariant: string;

  constructor(oracle: string, invariant: string, what: string) {
    super(what);
    this.oracle = oracle;
    this.invariant = invariant;
  }
}

/** A running controller as oracles see it. Where its disk shows the truth, they do not rely on what it reports. */
export interface NodeView {
  readonly id: NodeId;
  /** Number of its starts. */
  readonly incarnation: number;
  readonly raft: RaftStatus;
  /** The epoch of the record at an offset of its log; null: there is none. */
  epochAt(offset: number): number | null;
  readonly state: MetadataState;
  readonly stableOffset: number;
  /** Its state may contain uncommitted records. */
  readonly active: boolean;
  /** The id of its directory; null: unknown. */
  directoryId(): Uuid | null;
  /** By its own clock, a timer has expired that it has not handled yet. */
  readonly isDue: boolean;
  /** The end of its last or present pause; 0: there was none. */
  readonly pausedUntilMs: number;
  /** The sizes of its queues. */
  load(): DriverLoad;
}

/** A disk, whether its node is running or not. */
export interface DiskView {
  readonly names: SimDirectory;
  readonly mirror: LogMirror;
}

/** A command that has reached a controller. */
export interface ReceivedCommand {
  /** Consecutive number of the question. */
  readonly number: number;
  readonly client: number;
  readonly controller: NodeId;
  readonly command: Command;
  readonly receivedMs: number;
}

/** A question and the controller's answer. The time is that of the answer, even if it never arrives. */
export interface CompletedCommand extends ReceivedCommand {
  readonly result: CommandResult;
  readonly completedMs: number;
}

/** Data that all oracles may use. */
export interface Witness {
  readonly history: History;
  disk(node: NodeId): DiskView;
}

/** Override the hooks that matter. All of them run outside of the nodes' code. */
export abstract class Oracle<Given = void> {
  abstract readonly id: string;
  /** In one line. */
  abstract readonly invariant: string;
  /** Counts the cases that the invariant has checked; null: they are not counted. */
  counters: Counters | null = null;
  /** Clocks and settings of the run, or other oracles. */
  protected readonly given: Given;

  constructor(given: Given) {
    this.given = given;
  }

  /** A node has recovered and is running. */
  started(_node: NodeView): void {}
  /** The directory of a stopped node was formatted again, for a log with larger offsets and epochs than the old one. */
  formatted(_node: NodeId): void {}
  /** After each event at a running node. */
  afterEvent(_node: NodeView): void {}
  /** A new process of a broker has started. */
  brokerStarted(_broker: NodeId): void {}
  brokerDied(_brokerEpoch: number): void {}
  /** A controller is about to note an observation about a broker. */
  evidenceSeen(_node: NodeView, _evidence: BrokerEvidence | FetchEvidence): void {}
  /** The process of a controller or broker does not run from now until this time. */
  paused(_node: NodeId, _untilMs: number): void {}
  /** The client library notifies a broker of a change of one of its replicas. */
  brokerNotified(_broker: NodeId, _effect: LeadershipEffect): void {}
  /** The broker sends a command. */
  brokerSent(_broker: NodeId, _command: BrokerCommand): void {}
  /** After each event at a running broker that has metadata. */
  brokerSaw(_broker: NodeId, _state: MetadataState): void {}
  /** The node has crashed, stopped or been killed. */
  died(_node: NodeId): void {}
  /** A controller sends a request. */
  request(_from: NodeId, _to: NodeId, _request: RaftRequest): void {}
  /** A controller sends an answer. `asked` is the request as it arrived. */
  response(_from: NodeId, _to: NodeId, _response: RaftResponse, _asked: RaftRequest): void {}
  /** The receiver is about to process a request. */
  arrived(_to: NodeId, _request: RaftRequest): void {}
  /** The node that sent `asked` is about to process the response. */
  responseArrived(_to: NodeId, _asked: RaftRequest, _response: RaftResponse): void {}
  /** A controller learns that the sender of this fetch is still receiving the response. */
  inTransit(_at: NodeId, _fetch: RaftRequest): void {}
  /** A request is cancelled because its connection broke. */
  cancelled(_at: NodeId, _request: RaftRequest): void {}
  /** A command has reached a controller. */
  asked(_received: ReceivedCommand): void {}
  /** After the event in which a controller answered a command. */
  completed(_completed: CompletedCommand): void {}
  /** The run is over without a violation, and the healed nodes are quiet. */
  atEnd(): void {}

  /** Counts a case that the invariant has checked. */
  protected countCheck(what: InvariantCase, times = 1): void {
    this.counters?.add(`invariant.${what}`, times);
  }

  protected fail(what: string): never {
    throw new Violation(this.id, this.invariant, what);
  }
}

/** A committed record and its place. Bulk records are expanded. */
export interface PlacedRecord {
  readonly record: MetadataRecord;
  readonly offset: number;
  /** The epoch of its batch. */
  readonly epoch: number;
  /** When the leader appended it, by the leader's clock, in milliseconds. */
  readonly appendTimeMs: number;
  /** The first offset of its batch, or of the whole transaction. */
  readonly unitStart: number;
}

/**
 * An invariant on each committed record, batch or transaction. The state is the replay of the committed log, not the
 * state of a node.
 */
export abstract class RecordOracle<Given = void> extends Oracle<Given> {
  /** Before the record is applied. */
  before(_placed: PlacedRecord, _state: MetadataState): void {}
  /** After the record was applied. */
  after(_placed: PlacedRecord, _state: MetadataState): void {}
  /** After all records of a batch or transaction were applied. */
  unit(_records: readonly MetadataRecord[], _state: MetadataState): void {}
}

/** The key of a partition. */
export function partitionKey(topicId: string, partition: number): string {
  return `${topicId} ${partition}`;
}

export function allPartitions({ topics }: MetadataState): { topic: Topic; partition: number; row: number }[] {
  return [...topics.all()].flatMap((topic) =>
    Array.from({ length: topic.partitionCount }, (_, partition) => ({ topic, partition, row: topic.rowOf(partition) })),
  );
}

/** For this many topics, a full check costs about as much as a few events. */
const CHEAP_TOPICS = 5;

/**
 * Whether a state is checked completely. In larger states, fewer offsets are. The result depends only on the state, so
 * all nodes are checked at the same offsets.
 */
export function isSampled(state: MetadataState): boolean {
  const oneIn = 1 + Math.floor(state.topics.size / CHEAP_TOPICS);
  return Math.imul(state.appliedEndOffset, 0x9e3779b1) >>> 0 < 0x1_0000_0000 / oneIn;
}
