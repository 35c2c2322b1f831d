/**
 * Decides what becomes of one replica of a sidelined broker.
 *
 * Invariants:
 * 1. It leaves an ISR only if the in-sync replicas on well brokers reach the minimum, whichever of them leads.
 * 2. It hands over a leadership only to an in-sync replica on a well broker. So no partition loses its leader.
 * 3. If a partition needs both ends of a broken link, a replica that reaches both leads it.
 * 4. When it leaves an ISR, the leader epoch increases. Within an epoch, a Kafka leader goes on waiting for an unfenced
 *    replica that was in sync within replica.lag.time.max.ms, even outside the ISR.
 * 5. A leadership moves only if `move-risk.ts` permits it. A leader that stays drops the other end of a broken link.
 * 6. While its fault may pass, a broker with many partitions leaves only topics that are known to be in use. The
 *    brokers would need longer for the others, and for the way back, than a pause lasts.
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
import { MoveRisk, type MoveVerdict } from './move-risk.ts';
import type { Partitions, SickCase } from './sick-case.ts';
import { type Finding, mayFollow } from './symptoms.ts';

export interface ReplicaDecision {
  /** null: nothing changes. */
  readonly change: PartitionChangeRecord | null;
  /** About its leadership; null: no other replica should lead, or none can. */
  readonly verdict: MoveVerdict | null;
}

const UNCHANGED: ReplicaDecision = { change: null, verdict: null };

/** Valid for one unit. */
export class SickReplicas {
  readonly #context: ControllerContext;
  readonly #acceptable: AcceptableReplicas;
  readonly #minimums: RowMinimums;
  readonly #risk: MoveRisk;

  constructor(context: ControllerContext) {
    const { state, sickness } = context;
    this.#context = context;
    this.#acceptable = new AcceptableReplicas(state, null, sickness.sidelinedIds);
    this.#minimums = new RowMinimums(state, knownDefaults(context));
    this.#risk = new MoveRisk(state, sickness.reports);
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

  /** `mustLeave`: also if the broker can follow the leader. */
  decideAt(row: number, sick: SickCase, mustLeave: boolean): ReplicaDecision {
    const { brokerId, finding } = sick;
    const { partitions } = this.#context.state;
    if (!partitions.isInIsr(row, brokerId)) return UNCHANGED;
    const oldLeader = partitions.leaderOf(row);
    const wanted = this.#mediatorAt(row, finding) ?? (oldLeader === brokerId ? this.#successorAt(row) : oldLeader);
    if (wanted < 0) return UNCHANGED; // invariant 2
    const verdict = wanted === oldLeader ? null : this.verdictAt(row, sick, wanted);
    const leader = verdict === 'STAYS' ? oldLeader : wanted; // invariant 5
    if (leader === brokerId) return { change: this.#withoutCutOff(row, sick), verdict };
    // A follower whose node reaches the leader delays nothing.
    const isInDoubt = mustLeave && (leader !== oldLeader || !finding.reached.includes(leader));
    const delays = sick.delaysLeaders && (isInDoubt || !mayFollow(finding, leader));
    const leaves = delays && this.canSpareSick(row); // invariant 1
    if (leader === oldLeader && !(leaves && this.#isWorthLeaving(row, sick))) return { change: null, verdict };
    const isr = partitions.isrOf(row).filter((id) => !leaves || id !== brokerId);
    return { change: this.#changeTo(row, leader, isr), verdict };
  }

  /** Whether the partition's leadership may go to `successor`. */
  verdictAt(row: number, { finding, mandate }: SickCase, successor = this.#successorAt(row)): MoveVerdict {
    const { partitions } = this.#context.state;
    const working = finding.blocked === 'REPLICAS' ? this.#connectedIsr(row, finding).length : 0;
    // Another leader helps only if this one cannot go on with the followers that reach it.
    const isStuck = working < Math.min(this.neededAt(row), partitions.isrOf(row).length);
    return this.#risk.verdictOf({ topic: this.#topicAt(row).name, successor, mandate, isStuck });
  }

  nameAt(row: number): string {
    const topic = this.#topicAt(row);
    return `${topic.name}-${partitionOf(topic, row)}`;
  }

  addTo(partitions: Partitions, row: number): void {
    if (partitions.count++ === 0) partitions.example = this.nameAt(row);
  }

  /** Invariant 6. */
  #isWorthLeaving(row: number, { brokerId, mandate }: SickCase): boolean {
    const { busyTopics, sickness, state } = this.#context;
    if (mandate === 'FORCED_MOVES' || !busyTopics.hasManyPartitions(brokerId)) return true;
    const { name } = this.#topicAt(row);
    return busyTopics.has(name) || sickness.reports.isIdempotent(state.partitions.leaderOf(row), name);
  }

  /** The leader, and the followers in sync that reach it despite a fault of the network. */
  #connectedIsr(row: number, { brokerId, symptom, peers }: Finding): readonly number[] {
    const { partitions } = this.#context.state;
    const leader = partitions.leaderOf(row);
    const isConnected = (id: number): boolean =>
      leader === brokerId ? symptom === 'LINK_BROKEN' && !peers.includes(id) : id !== brokerId;
    return partitions.isrOf(row).filter((id) => id === leader || isConnected(id));
  }

  /** Invariant 5. A well replica stays in sync, because the sick broker may yet fail altogether. */
  #withoutCutOff(row: number, { brokerId, finding, mandate }: SickCase): PartitionChangeRecord | null {
    if (finding.symptom !== 'LINK_BROKEN' || mandate !== 'FORCED_MOVES') return null;
    const isr = this.#connectedIsr(row, finding);
    const isSmaller = isr.length < this.#context.state.partitions.isrOf(row).length;
    const usable = isr.filter((id) => id === brokerId || !this.#isSick(id)).length;
    return isSmaller && usable >= Math.max(2, this.neededAt(row)) ? this.#changeTo(row, brokerId, isr) : null;
  }

  #changeTo(row: number, leader: number, isr: readonly number[]): PartitionChangeRecord | null {
    const topic = this.#topicAt(row);
    const partition = partitionAt(this.#context.state, topic, row);
    // The election takes the one replica that does not count as demoted.
    const rules = {
      ...rulesFor(this.#context, topic.name, this.#acceptable.accepts),
      isDemoted: (id: number) => id !== leader,
    };
    const change = buildPartitionChange(partition, { ...goalOf(partition, 'HAND_OVER'), isr }, rules);
    return change && { ...change, leader: change.leader ?? leader }; // invariant 4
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
