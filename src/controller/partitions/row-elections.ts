/**
 * The rules of {@link ./partition-change.ts} in columns: decides many rows when a broker leaves or arrives, or
 * leadership is balanced, without an object per row. Rows with a reassignment or an ELR, rows that keep a fenced
 * leader or may wait for the longest log, and all rows while ELR is on, are decided by value.
 *
 * Invariants:
 * 1. Both ways give the same change (a property test compares them).
 */
import { must } from '../../base/assert.ts';
import { sometimes } from '../../base/coverage.ts';
import { MAX_REPLICAS, maskSize } from '../../metadata/partitions/isr-mask.ts';
import { NO_LEADER, NO_LEADER_CHANGE } from '../../metadata/records.ts';
import { partitionOf, type Topic } from '../../metadata/topics.ts';
import { type BatchBuilder, BECOMES_RECOVERING, NO_RECOVERY_CHANGE } from '../batch-builder.ts';
import {
  canRequestLogEnds,
  comparesLogs,
  electionFor,
  elrEnabled,
  isDeferred,
  minIsrForElections,
  reportedLogEnds,
} from '../configs/replication-rules.ts';
import type { ControllerContext } from '../context.ts';
import { partitionAt } from '../lookups.ts';
import { AcceptableReplicas, type ChangedBroker } from './acceptable-replicas.ts';
import type { EpochRenewal } from './epoch-renewal.ts';
import { buildPartitionChange, type Election, goalOf } from './partition-change.ts';

/** The reason for the elections. */
export interface RowElectionsPlan {
  /** The broker after this unit; null: no broker changes. */
  readonly changed: ChangedBroker | null;
  /** The broker that leaves the ISRs; −1: none. */
  readonly leaving: number;
  /** Its last stop may have lost records. */
  readonly unclean: boolean;
  /** PREFERRED and UNCLEAN were requested. ONLINE becomes UNCLEAN if the topic allows it. */
  readonly election: Election;
  /** An operator has asked for the elections, so none is deferred. */
  readonly isRequested?: boolean;
  /** Left out: a leader that stays keeps its epoch. */
  readonly renewsEpoch?: EpochRenewal;
}

/** Decides row by row, and adds changes to the builder. */
export class RowElections {
  readonly #context: ControllerContext;
  readonly #plan: RowElectionsPlan;
  readonly #builder: BatchBuilder;
  readonly #acceptable: AcceptableReplicas;
  readonly #elrEnabled: boolean;
  readonly #replicas = new Int32Array(MAX_REPLICAS);
  #topic: Topic | null = null;

  constructor(context: ControllerContext, plan: RowElectionsPlan, builder: BatchBuilder) {
    this.#context = context;
    this.#plan = plan;
    this.#builder = builder;
    this.#acceptable = new AcceptableReplicas(context.state, plan.changed, context.sickness.sidelinedIds);
    this.#elrEnabled = elrEnabled(context);
  }

  /** Decides the first `count` of `rows`, grouped by topic. The builder must have space for all of them. */
  decide(rows: Int32Array, count: number): void {
    this.group(rows, count);
    for (let i = 0; i < count; i++) this.decideRow(rows[i] as number);
  }

  /** Groups the first `count` of `rows` by topic, with ascending partitions, as bulk records require. */
  group(rows: Int32Array, count: number): void {
    if (this.#isGrouped(rows, count)) return;
    const sorted = Array.from(rows.subarray(0, count), (row) => {
      const topic = this.#topicOf(row);
      return { row, topic: topic.number, partition: partitionOf(topic, row) };
    }).sort((a, b) => a.topic - b.topic || a.partition - b.partition);
    for (const [i, { row }] of sorted.entries()) rows[i] = row;
  }

  decideRow(row: number): void {
    const { partitions } = this.#context.state;
    const isUnusual = partitions.hasExtras(row) || partitions.elrMaskOf(row) !== 0 || this.#keepsFencedLeader(row);
    if (this.#elrEnabled || isUnusual || this.#isDeferred(row) || this.#mayBeInDoubt(row)) this.#decideByValue(row);
    else this.#decideInColumns(row);
  }

  /** See invariants 12 and 13 of `partition-change.ts`. */
  #mayBeInDoubt(row: number): boolean {
    const { partitions } = this.#context.state;
    if (!this.#plan.unclean && !partitions.isRecovering(row)) return false;
    const isLastOfSeveral = maskSize(partitions.isrMaskOf(row)) === 1 && partitions.replicaCountOf(row) > 1;
    return isLastOfSeveral && canRequestLogEnds(this.#context);
  }

  /** See invariant 10 of `partition-change.ts`. */
  #keepsFencedLeader(row: number): boolean {
    const leader = this.#context.state.partitions.leaderOf(row);
    return leader !== this.#plan.leaving && this.#acceptable.isFenced(leader);
  }

  // --- in columns ----------------------------------------------------------------------------------------------------

  #decideInColumns(row: number): void {
    const { partitions } = this.#context.state;
    const count = partitions.replicaCountOf(row);
    for (let i = 0; i < count; i++) this.#replicas[i] = partitions.replicaAt(row, i);
    const oldIsr = partitions.isrMaskOf(row);
    const isr = this.#plan.leaving < 0 ? oldIsr : (oldIsr & ~partitions.replicaBitOf(row, this.#plan.leaving)) >>> 0;
    const oldLeader = partitions.leaderOf(row);

    const at = this.#electIn(row, count, isr, oldLeader);
    if (at >= 0) {
      this.#addIfChanged(row, oldLeader, this.#replicas[at] as number, oldIsr, isr, count, NO_RECOVERY_CHANGE);
      return;
    }
    const uncleanAt = this.#mayBeUnclean(row) ? this.#firstAcceptable(row, count, 0xffff_ffff) : -1;
    if (uncleanAt >= 0 && !this.#context.logEnds.isEmpty) {
      this.#decideByValue(row);
      return;
    }
    if (uncleanAt >= 0) {
      sometimes('controller: unclean election');
      const recovery = partitions.isRecovering(row) ? NO_RECOVERY_CHANGE : BECOMES_RECOVERING;
      const alone = (1 << uncleanAt) >>> 0;
      this.#addIfChanged(row, oldLeader, this.#replicas[uncleanAt] as number, oldIsr, alone, count, recovery);
      return;
    }
    sometimes(isr === 0 ? 'controller: last member stays in the ISR' : 'controller: partition without a leader');
    this.#addIfChanged(row, oldLeader, NO_LEADER, oldIsr, isr === 0 ? oldIsr : isr, count, NO_RECOVERY_CHANGE);
  }

  /** The position of the leader that is elected from the ISR; −1: none. */
  #electIn(row: number, count: number, isr: number, oldLeader: number): number {
    if (isr === 0) return -1;
    const undemoted = isr & ~this.#acceptable.demotedMask(row);
    if (this.#plan.election === 'PREFERRED' && this.#isValid(row, 0, undemoted)) return 0;
    const leaderAt = this.#positionOf(oldLeader, count);
    const stays = this.#plan.election === 'HAND_OVER' ? undemoted : isr;
    if (leaderAt >= 0 && this.#isValid(row, leaderAt, stays)) return leaderAt;
    const successorAt = this.#firstAcceptable(row, count, undemoted);
    if (successorAt >= 0) return successorAt;
    return leaderAt >= 0 && this.#isValid(row, leaderAt, isr) ? leaderAt : this.#firstAcceptable(row, count, isr);
  }

  /** The broker's position among the replicas of the present row; −1: none. */
  #positionOf(brokerId: number, count: number): number {
    for (let i = 0; i < count; i++) if (this.#replicas[i] === brokerId) return i;
    return -1;
  }

  #firstAcceptable(row: number, count: number, mask: number): number {
    for (let i = 0; i < count; i++) if (this.#isValid(row, i, mask)) return i;
    return -1;
  }

  #isValid(row: number, at: number, mask: number): boolean {
    if (((mask >>> at) & 1) === 0) return false;
    const directory = this.#context.state.partitions.directoryIndexAt(row, at);
    return this.#acceptable.acceptsAt(this.#replicas[at] as number, directory);
  }

  #addIfChanged(
    row: number,
    oldLeader: number,
    leader: number,
    oldIsr: number,
    isr: number,
    count: number,
    recovery: number,
  ): void {
    if (leader === oldLeader && isr === oldIsr && recovery === NO_RECOVERY_CHANGE) return;
    const topic = this.#topicOf(row);
    const newLeader =
      leader === oldLeader && !this.#plan.renewsEpoch?.(topic.name, row, maskSize(isr)) ? NO_LEADER_CHANGE : leader;
    const newIsr = isr === oldIsr ? 0 : isr;
    this.#builder.addRow(topic.id, partitionOf(topic, row), newLeader, this.#replicas, count, newIsr, recovery);
  }

  // --- by value ------------------------------------------------------------------------------------------------------

  #decideByValue(row: number): void {
    const topic = this.#topicOf(row);
    const partition = partitionAt(this.#context.state, topic, row);
    const { leaving, unclean } = this.#plan;
    const goal = goalOf(partition, this.#mayBeUnclean(row) ? 'UNCLEAN' : this.#plan.election);
    const change = buildPartitionChange(
      partition,
      {
        ...goal,
        isr: partition.isr.filter((broker) => broker !== leaving),
        uncleanShutdown: unclean ? [leaving] : [],
      },
      {
        elrEnabled: this.#elrEnabled,
        minIsr: minIsrForElections(this.#context, topic.name),
        comparesLogs: comparesLogs(this.#context, topic.name),
        isDeferred: this.#isDeferred(row),
        isAcceptable: this.#acceptable.accepts,
        isDemoted: this.#acceptable.isDemoted,
        logEndOf: reportedLogEnds(this.#context),
        isFenced: this.#acceptable.isFenced,
      },
    );
    if (change === null) return;
    const isRenewed = change.leader === null && this.#plan.renewsEpoch?.(topic.name, row, change.isr?.length ?? 0);
    this.#builder.addChange(isRenewed ? { ...change, leader: partition.leader } : change);
  }

  #isDeferred(row: number): boolean {
    if (this.#plan.isRequested === true || this.#context.state.partitions.leaderOf(row) !== NO_LEADER) return false;
    return isDeferred(this.#context, this.#topicOf(row).name);
  }

  #mayBeUnclean(row: number): boolean {
    if (this.#plan.election !== 'ONLINE') return this.#plan.election === 'UNCLEAN';
    const leader = this.#context.state.partitions.leaderOf(row);
    return electionFor(this.#context, this.#topicOf(row).name, leader) === 'UNCLEAN';
  }

  // --- order ---------------------------------------------------------------------------------------------------------

  /** Whether the rows are grouped by topic, in partition order. This is true except for topics that grew. */
  #isGrouped(rows: Int32Array, count: number): boolean {
    const seen = new Set<number>();
    let lastTopic = -1;
    let lastPartition = -1;
    for (let i = 0; i < count; i++) {
      const topic = this.#topicOf(rows[i] as number);
      const partition = partitionOf(topic, rows[i] as number);
      if (topic.number === lastTopic ? partition < lastPartition : seen.has(topic.number)) return false;
      seen.add(topic.number);
      lastTopic = topic.number;
      lastPartition = partition;
    }
    return true;
  }

  #topicOf(row: number): Topic {
    const number = this.#context.state.partitions.topicNumberOf(row);
    if (this.#topic?.number !== number) {
      this.#topic = must(this.#context.state.topics.byNumber(number), `row ${row} belongs to no topic`);
    }
    return this.#topic;
  }
}
