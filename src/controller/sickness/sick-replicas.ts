/**
 * Decides what becomes of one replica of a sidelined broker.
 *
 * Invariants:
 * 1. It leaves an ISR only if the in-sync replicas on well brokers reach the minimum, whichever of them leads.
 * 2. It hands over a leadership only to an in-sync replica on a well broker. So no partition loses its leader.
 * 3. If a partition needs both ends of a broken link, a replica that reaches both leads it.
 * 4. When it leaves an ISR, the leader epoch increases. Within an epoch, a Kafka leader goes on waiting for an unfenced
 *    replica that was in sync within replica.lag.time.max.ms, even outside the ISR.
 */
import { must } from '../../base/assert.ts';
import { neededInSync } from '../../metadata/min-isr.ts';
import type { PartitionChangeRecord } from '../../metadata/records.ts';
import { partitionOf, type Topic } from '../../metadata/topics.ts';
import { knownDefaults, RowMinimums } from '../configs/known-minimums.ts';
import { rulesFor } from '../configs/replication-rules.ts';
import type { ControllerContext } from '../context.ts';
import { partitionAt } from '../lookups.ts';
import { AcceptableReplicas } from '../partitions/acceptable-replicas.ts';
import { buildPartitionChange, goalOf } from '../partitions/partition-change.ts';
import type { SickCase } from './sick-case.ts';
import { type Finding, mayFollow } from './symptoms.ts';

/** Valid for one unit. */
export class SickReplicas {
  readonly #context: ControllerContext;
  readonly #acceptable: AcceptableReplicas;
  readonly #minimums: RowMinimums;

  constructor(context: ControllerContext) {
    const { state, sickness } = context;
    this.#context = context;
    this.#acceptable = new AcceptableReplicas(state, null, sickness.sidelinedIds);
    this.#minimums = new RowMinimums(state, knownDefaults(context));
  }

  /** How many replicas must be in sync, whichever leads. */
  neededAt(row: number): number {
    const { brokers, partitions } = this.#context.state;
    return Math.max(1, neededInSync(brokers, this.#minimums.highestAt(row), partitions.replicaCountOf(row)));
  }

  /** Whether the partition takes all writes without its sick brokers. */
  canSpareSick(row: number): boolean {
    let well = 0;
    for (let at = this.#context.state.partitions.replicaCountOf(row) - 1; at >= 0; at--)
      if (this.#acceptable.canLead(row, at) && !this.#isSick(this.#context.state.partitions.replicaAt(row, at))) well++;
    return well >= this.neededAt(row);
  }

  /** `mustLeave`: also if the broker can follow the leader. null: nothing changes. */
  changeAt(row: number, { brokerId, finding }: SickCase, mustLeave: boolean): PartitionChangeRecord | null {
    const { state } = this.#context;
    const acceptable = this.#acceptable;
    if (!state.partitions.isInIsr(row, brokerId)) return null;
    const oldLeader = state.partitions.leaderOf(row);
    const leader = this.#mediatorAt(row, finding) ?? (oldLeader === brokerId ? this.#successorAt(row) : oldLeader);
    if (leader < 0) return null; // invariant 2
    // A follower whose node reaches the leader delays nothing.
    const isInDoubt = mustLeave && (leader !== oldLeader || !finding.reached.includes(leader));
    const leaves = (isInDoubt || !mayFollow(finding, leader)) && this.canSpareSick(row); // invariant 1
    if (!leaves && leader === oldLeader) return null;
    const topic = this.#topicAt(row);
    const partition = partitionAt(state, topic, row);
    const isr = leaves ? partition.isr.filter((id) => id !== brokerId) : partition.isr;
    // The election takes the one replica that does not count as demoted.
    const rules = {
      ...rulesFor(this.#context, topic.name, acceptable.accepts),
      isDemoted: (id: number) => id !== leader,
    };
    const change = buildPartitionChange(partition, { ...goalOf(partition, 'HAND_OVER'), isr }, rules);
    return change && { ...change, leader: change.leader ?? leader }; // invariant 4
  }

  nameAt(row: number): string {
    const topic = this.#topicAt(row);
    return `${topic.name}-${partitionOf(topic, row)}`;
  }

  /** Invariant 3. null: the partition needs no such leader, or has none. */
  #mediatorAt(row: number, finding: Finding): number | null {
    if (finding.symptom !== 'LINK_BROKEN' || this.canSpareSick(row)) return null;
    const acceptable = this.#acceptable;
    const isAnEnd = (id: number): boolean => id === finding.brokerId || !mayFollow(finding, id);
    if (!isAnEnd(this.#context.state.partitions.leaderOf(row))) return null;
    // A demoted broker would hand the leadership back at once.
    const mediator = acceptable.successorOf(row, (id) => isAnEnd(id) || this.#isSick(id) || acceptable.isDemoted(id));
    return mediator < 0 ? null : mediator;
  }

  /** A broker that an operator has demoted still leads better than a sick one. */
  #successorAt(row: number): number {
    const acceptable = this.#acceptable;
    const undemoted = acceptable.successorOf(row, (id) => this.#isSick(id) || acceptable.isDemoted(id));
    return undemoted >= 0 ? undemoted : acceptable.successorOf(row, this.#isSick);
  }

  readonly #isSick = (brokerId: number): boolean => this.#context.sickness.caseOf(brokerId) !== null;

  #topicAt(row: number): Topic {
    const { topics, partitions } = this.#context.state;
    return must(topics.byNumber(partitions.topicNumberOf(row)), 'a live row has no topic');
  }
}
