/**
 * Decides what becomes of each replica of one sidelined broker.
 *
 * Invariants:
 * 1. A leadership goes only to an in-sync replica on a well broker. `successor.ts` chooses among them.
 * 2. A partition without such a replica does not change, and neither does one of a lossless topic. The broker goes on
 *    leading it, also if it is fenced (`../../brokers/fenced-leaders.ts`).
 * 3. Without a fencing, the broker leaves an ISR only if the replicas on well brokers reach the minimum.
 * 4. The leader epoch increases only with another leader, or at a broken link. Kafka's coordinators would load their
 *    logs again.
 */
import { must } from '../../../base/assert.ts';
import { neededInSync } from '../../../metadata/min-isr.ts';
import { NO_LEADER, type PartitionChangeRecord } from '../../../metadata/records.ts';
import { partitionOf, type Topic } from '../../../metadata/topics.ts';
import { losslessRows, type RowTest } from '../../brokers/fenced-leaders.ts';
import { knownDefaults, RowMinimums } from '../../configs/known-minimums.ts';
import { rulesFor } from '../../configs/replication-rules.ts';
import { partitionAt } from '../../lookups.ts';
import { AcceptableReplicas } from '../../partitions/acceptable-replicas.ts';
import { buildPartitionChange, changeBetween, goalOf } from '../../partitions/partition-change.ts';
import type { Decision } from '../context.ts';
import type { Leadership } from './log-comparison.ts';
import type { SickCase } from './sick-case.ts';
import { chooseSuccessor, type Move } from './successor.ts';

/** Valid for one unit. */
export class SickReplicas {
  readonly #decision: Decision;
  readonly #sick: SickCase;
  readonly #acceptable: AcceptableReplicas;
  readonly #minimums: RowMinimums;
  readonly #isLossless: RowTest;

  constructor(decision: Decision, sick: SickCase) {
    const { state, sickness } = decision;
    this.#decision = decision;
    this.#sick = sick;
    this.#acceptable = new AcceptableReplicas(state, null, sickness.sidelinedIds);
    this.#minimums = new RowMinimums(state, knownDefaults(decision));
    this.#isLossless = losslessRows(state);
  }

  /** Whether the partition takes all writes without its sick brokers. */
  canSpareSick(row: number): boolean {
    return this.#wellReplicasAt(row).length >= this.neededAt(row);
  }

  /** Whether the partition would acknowledge acks=all on one replica without this broker. */
  wouldLeaveOneReplica(row: number): boolean {
    const { partitions } = this.#decision.state;
    const [other, ...further] = this.#isrWithoutIt(row);
    if (other === undefined || further.length > 0 || !partitions.isInIsr(row, this.#sick.brokerId)) return false;
    return this.#minimums.lowestAt(row, other) <= 1;
  }

  /** The brokers that could lead instead of this one, the best first. */
  successorsAt(row: number): readonly number[] {
    // A broker that an operator has demoted still leads better than a sick one.
    const rankOf = (id: number): number => Number(this.#acceptable.isDemoted(id));
    return this.#wellReplicasAt(row).toSorted((a, b) => rankOf(a) - rankOf(b));
  }

  /** False: its topic is lossless (invariant 2). */
  mayMove(row: number): boolean {
    return !this.#isLossless(row);
  }

  /** null: the broker does not lead the partition, or must go on leading it (invariant 2). */
  leadershipAt(row: number): Leadership | null {
    const { partitions } = this.#decision.state;
    if (partitions.leaderOf(row) !== this.#sick.brokerId || !this.mayMove(row)) return null;
    const [best, ...others] = this.successorsAt(row);
    if (best === undefined) return null;
    return { ...this.#logAt(row), leaderEpoch: partitions.leaderEpochOf(row), successors: [best, ...others] };
  }

  moveOf(leadership: Leadership): Move {
    const { brokerId, removal } = this.#sick;
    const nowMs = this.#decision.now.monotonicMs;
    return chooseSuccessor(leadership, brokerId, (id) => removal.comparison?.endAt(leadership, id, nowMs));
  }

  /** Invariant 4. A Kafka leader stops waiting for an unfenced follower only in a new epoch. */
  changeInNewEpoch(row: number, leader: number, isr: readonly number[]): PartitionChangeRecord | null {
    const change = this.#changeTo(row, leader, isr);
    return change === null ? null : { ...change, leader: change.leader ?? leader };
  }

  /** The change that moves a leadership. `endsFenced`: the broker is fenced after this unit. */
  changeForMove(row: number, { leader }: Move, endsFenced: boolean): PartitionChangeRecord | null {
    const leavesIsr = endsFenced || this.canSpareSick(row); // invariant 3
    return this.#changeTo(
      row,
      leader,
      leavesIsr ? this.#isrWithoutIt(row) : this.#decision.state.partitions.isrOf(row),
    );
  }

  /** The change that takes the fenced broker out of an ISR in which it follows. */
  changeForFollower(row: number): PartitionChangeRecord | null {
    const leader = this.#decision.state.partitions.leaderOf(row);
    return leader === this.#sick.brokerId || leader === NO_LEADER
      ? null
      : this.#changeTo(row, leader, this.#isrWithoutIt(row));
  }

  /** A change that increases only the partition epoch. */
  repetitionAt(row: number): PartitionChangeRecord {
    const partition = partitionAt(this.#decision.state, this.#topicAt(row), row);
    return must(changeBetween({ ...partition, isr: [] }, partition), 'a partition with a leader has an ISR');
  }

  nameAt(row: number): string {
    const { topic, partition } = this.#logAt(row);
    return `${topic}-${partition}`;
  }

  topicNameAt(row: number): string {
    return this.#topicAt(row).name;
  }

  /** How many replicas must be in sync, whichever leads. */
  neededAt(row: number): number {
    const { brokers, partitions } = this.#decision.state;
    return Math.max(1, neededInSync(brokers, this.#minimums.highestAt(row), partitions.replicaCountOf(row)));
  }

  #isrWithoutIt(row: number): readonly number[] {
    return this.#decision.state.partitions.isrOf(row).filter((id) => id !== this.#sick.brokerId);
  }

  #changeTo(row: number, leader: number, isr: readonly number[]): PartitionChangeRecord | null {
    const topic = this.#topicAt(row);
    const partition = partitionAt(this.#decision.state, topic, row);
    // The election takes the one replica that does not count as demoted.
    const rules = {
      ...rulesFor(this.#decision, topic.name, this.#acceptable.accepts),
      isDemoted: (id: number) => id !== leader,
    };
    return buildPartitionChange(partition, { ...goalOf(partition, 'HAND_OVER'), isr }, rules);
  }

  /** The replicas in sync whose brokers show no symptom. */
  #wellReplicasAt(row: number): readonly number[] {
    const { partitions } = this.#decision.state;
    return partitions.replicasOf(row).filter((id, at) => this.#acceptable.canLead(row, at) && this.#isWell(id));
  }

  #isWell(brokerId: number): boolean {
    return brokerId !== this.#sick.brokerId && !this.#decision.sickness.showsSymptom(brokerId);
  }

  #logAt(row: number): Pick<Leadership, 'topic' | 'topicId' | 'partition'> {
    const topic = this.#topicAt(row);
    return { topic: topic.name, topicId: topic.id, partition: partitionOf(topic, row) };
  }

  #topicAt(row: number): Topic {
    const { topics, partitions } = this.#decision.state;
    return must(topics.byNumber(partitions.topicNumberOf(row)), 'a live row has no topic');
  }
}
