/**
 * Decides what becomes of each replica of one sidelined broker.
 *
 * Invariants:
 * 1. A leadership goes only to an in-sync replica on a well broker.
 * 2. A partition without such a replica does not change. The broker goes on leading it, also if it is fenced
 *    (`../../brokers/fenced-leaders.ts`).
 * 3. Without a fencing, the broker leaves an ISR only if the replicas on well brokers reach the minimum.
 * 4. The leader epoch increases only with another leader, or at a broken link. Kafka's coordinators would load their
 *    logs again.
 */
import { must } from '../../../base/assert.ts';
import { neededInSync } from '../../../metadata/min-isr.ts';
import { NO_LEADER, type PartitionChangeRecord } from '../../../metadata/records.ts';
import { partitionOf, type Topic } from '../../../metadata/topics.ts';
import { knownDefaults, RowMinimums } from '../../configs/known-minimums.ts';
import { rulesFor } from '../../configs/replication-rules.ts';
import { partitionAt } from '../../lookups.ts';
import { AcceptableReplicas } from '../../partitions/acceptable-replicas.ts';
import { buildPartitionChange, changeBetween, goalOf } from '../../partitions/partition-change.ts';
import type { Decision } from '../context.ts';

/** Valid for one unit. */
export class SickReplicas {
  readonly #decision: Decision;
  readonly #brokerId: number;
  readonly #acceptable: AcceptableReplicas;
  readonly #minimums: RowMinimums;

  constructor(decision: Decision, brokerId: number) {
    const { state, sickness } = decision;
    this.#decision = decision;
    this.#brokerId = brokerId;
    this.#acceptable = new AcceptableReplicas(state, null, sickness.sidelinedIds);
    this.#minimums = new RowMinimums(state, knownDefaults(decision));
  }

  /** Whether the partition takes all writes without its sick brokers. */
  canSpareSick(row: number): boolean {
    return this.#wellReplicasAt(row).length >= this.neededAt(row);
  }

  /** The brokers that could lead instead of this one, the best first. */
  successorsAt(row: number): readonly number[] {
    // A broker that an operator has demoted still leads better than a sick one.
    const rankOf = (id: number): number => Number(this.#acceptable.isDemoted(id));
    return this.#wellReplicasAt(row).toSorted((a, b) => rankOf(a) - rankOf(b));
  }

  /** null: the broker does not lead the partition, or must go on leading it (invariant 2). */
  successorAt(row: number): number | null {
    const leads = this.#decision.state.partitions.leaderOf(row) === this.#brokerId;
    return leads ? (this.successorsAt(row)[0] ?? null) : null;
  }

  /** Invariant 4. A Kafka leader stops waiting for an unfenced follower only in a new epoch. */
  changeInNewEpoch(row: number, leader: number, isr: readonly number[]): PartitionChangeRecord | null {
    const change = this.#changeTo(row, leader, isr);
    return change === null ? null : { ...change, leader: change.leader ?? leader };
  }

  /** The change that moves a leadership. `endsFenced`: the broker is fenced after this unit. */
  changeForMove(row: number, leader: number, endsFenced: boolean): PartitionChangeRecord | null {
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
    return leader === this.#brokerId || leader === NO_LEADER
      ? null
      : this.#changeTo(row, leader, this.#isrWithoutIt(row));
  }

  /** A change that increases only the partition epoch. */
  repetitionAt(row: number): PartitionChangeRecord {
    const partition = partitionAt(this.#decision.state, this.#topicAt(row), row);
    return must(changeBetween({ ...partition, isr: [] }, partition), 'a partition with a leader has an ISR');
  }

  nameAt(row: number): string {
    const topic = this.#topicAt(row);
    return `${topic.name}-${partitionOf(topic, row)}`;
  }

  /** How many replicas must be in sync, whichever leads. */
  neededAt(row: number): number {
    const { brokers, partitions } = this.#decision.state;
    return Math.max(1, neededInSync(brokers, this.#minimums.highestAt(row), partitions.replicaCountOf(row)));
  }

  #isrWithoutIt(row: number): readonly number[] {
    return this.#decision.state.partitions.isrOf(row).filter((id) => id !== this.#brokerId);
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
    return brokerId !== this.#brokerId && !this.#decision.sickness.showsSymptom(brokerId);
  }

  #topicAt(row: number): Topic {
    const { topics, partitions } = this.#decision.state;
    return must(topics.byNumber(partitions.topicNumberOf(row)), 'a live row has no topic');
  }
}
