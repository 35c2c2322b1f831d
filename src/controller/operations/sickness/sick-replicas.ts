/**
 * Decides what becomes of each replica of one sidelined broker.
 *
 * Invariants:
 * 1. A leadership goes only to an in-sync replica on a well broker, and only if `move-risk.ts` permits it.
 * 2. At a fencing, a partition whose leadership may not move keeps its ISR, and waits without a leader.
 * 3. Without a fencing, the broker leaves an ISR only if the replicas on well brokers reach the minimum.
 * 4. Without a fencing, a replica that reaches both ends of a broken link takes over from either end.
 * 5. The leader epoch increases only with another leader, or by invariant 7. Kafka's coordinators would load their
 *    logs again.
 * 6. While Kafka's controllers would leave a leader in place, a forced move needs a tail that its node has saved. Only
 *    a blocked port, and the operator, override that.
 * 7. A leader that stays at one end of a broken link drops the followers that cannot connect to it, if the others reach
 *    the minimum. It would do so itself after replica.lag.time.max.ms. It stops waiting for them only in a new epoch.
 */
import { must } from '../../../base/assert.ts';
import { neededInSync } from '../../../metadata/min-isr.ts';
import { NO_LEADER, type PartitionChangeRecord } from '../../../metadata/records.ts';
import { partitionOf, type Topic } from '../../../metadata/topics.ts';
import { knownDefaults, RowMinimums } from '../../configs/known-minimums.ts';
import { electsUncleanly, rulesFor } from '../../configs/replication-rules.ts';
import { partitionAt } from '../../lookups.ts';
import { AcceptableReplicas } from '../../partitions/acceptable-replicas.ts';
import { buildPartitionChange, changeBetween, goalOf } from '../../partitions/partition-change.ts';
import type { Decision } from '../context.ts';
import type { Difference, Leadership } from './log-comparison.ts';
import { type Force, type Move, MoveRisk, STAYS } from './move-risk.ts';
import type { SickCase } from './sick-case.ts';
import { isHang } from './symptoms.ts';

const UNKNOWN: Difference = { kind: 'unknown' };

/** Valid for one unit. */
export class SickReplicas {
  readonly #decision: Decision;
  readonly #sick: SickCase;
  readonly #acceptable: AcceptableReplicas;
  readonly #minimums: RowMinimums;
  readonly #risk: MoveRisk;

  constructor(decision: Decision, sick: SickCase) {
    const { state, sickness } = decision;
    this.#decision = decision;
    this.#sick = sick;
    this.#acceptable = new AcceptableReplicas(state, null, sickness.sidelinedIds);
    this.#minimums = new RowMinimums(state, knownDefaults(decision));
    this.#risk = new MoveRisk(decision);
  }

  /** Whether the partition takes all writes without its sick brokers. */
  canSpareSick(row: number): boolean {
    return this.#wellReplicasAt(row).length >= this.#neededAt(row);
  }

  /** null: the broker does not lead the partition, and that does not wait for it either. */
  leadershipAt(row: number): Leadership | null {
    const { partitions } = this.#decision.state;
    const { brokerId } = this.#sick;
    const isWaiting = partitions.leaderOf(row) === NO_LEADER && partitions.isInIsr(row, brokerId);
    if (!isWaiting && partitions.leaderOf(row) !== brokerId) return null;
    // A broker that an operator has demoted still leads better than a sick one.
    const rankOf = (id: number): number => 2 * Number(this.#isCutOff(id)) + Number(this.#acceptable.isDemoted(id));
    const successors = this.#wellReplicasAt(row).toSorted((a, b) => rankOf(a) - rankOf(b));
    return { ...this.#logAt(row), leaderEpoch: partitions.leaderEpochOf(row) - Number(isWaiting), successors };
  }

  /** Whether a fencing would break the promise of a lossless topic, or cause an unclean election. */
  forbidsFencing(row: number, { topic }: Leadership): boolean {
    const { partitions } = this.#decision.state;
    const isLastInSync = partitions.isrOf(row).length === 1 && partitions.replicaCountOf(row) > 1;
    return this.#risk.isLossless(topic) || (isLastInSync && electsUncleanly(this.#decision, topic));
  }

  moveOf(row: number, leadership: Leadership): Move {
    const { comparison } = this.#sick.removal;
    const nowMs = this.#decision.now.monotonicMs;
    const differenceOf = (id: number): Difference => comparison?.differenceOf(leadership, id, nowMs) ?? UNKNOWN;
    return this.#risk.moveOf(leadership, differenceOf, this.#forceAt(row));
  }

  /** Invariant 4, for a partition that the well end leads. Its clients are not locked out, so no move is forced. */
  mediationAt(row: number): Move {
    const { partitions } = this.#decision.state;
    if (!this.#isCutOff(partitions.leaderOf(row)) || !partitions.isInIsr(row, this.#sick.brokerId)) return STAYS;
    // A demoted broker would hand the leadership back at once.
    const successors = this.#wellReplicasAt(row).filter((id) => !this.#isCutOff(id) && !this.#acceptable.isDemoted(id));
    const leadership = { ...this.#logAt(row), leaderEpoch: partitions.leaderEpochOf(row), successors };
    return this.#risk.moveOf(leadership, () => UNKNOWN, 'none');
  }

  /** Invariant 7, for a partition whose leader stays. null: it drops nobody. */
  dropAt(row: number): PartitionChangeRecord | null {
    const { state, sickness } = this.#decision;
    const { brokerId, mandate } = this.#sick;
    const leader = state.partitions.leaderOf(row);
    if (mandate !== 'FORCED_MOVES' || (leader !== brokerId && !this.#isCutOff(leader))) return null;
    const isAtOtherEnd = (id: number): boolean => (leader === brokerId ? this.#isCutOff(id) : id === brokerId);
    const partition = partitionAt(state, this.#topicAt(row), row);
    const isr = partition.isr.filter((id) => !isAtOtherEnd(id) || !sickness.reports.cannotConnect(id, leader));
    if (isr.length === partition.isr.length || isr.length < this.#neededAt(row)) return null;
    const rules = rulesFor(this.#decision, this.#topicAt(row).name, () => true);
    const change = buildPartitionChange(partition, { ...goalOf(partition, 'ONLINE'), isr }, rules);
    return change === null ? null : { ...change, leader: change.leader ?? leader };
  }

  /** Whether the election at any other fencing would have the same result. */
  isOrdinary(row: number, move: Move): boolean {
    if (move.kind === 'stays') return this.#decision.state.partitions.leaderOf(row) !== this.#sick.brokerId;
    return move.kind === 'safe' && move.leader === this.#acceptable.successorOf(row, this.#acceptable.isDemoted);
  }

  /** The change of a partition with the broker in its ISR, if the broker is fenced. */
  changeForFencing(row: number, move: Move): PartitionChangeRecord | null {
    const { partitions } = this.#decision.state;
    if (move.kind !== 'stays') return this.#changeTo(row, move.leader, true);
    const leader = partitions.leaderOf(row);
    if (leader !== this.#sick.brokerId && leader !== NO_LEADER) return this.#changeTo(row, leader, true);
    return this.#changeTo(row, NO_LEADER, partitions.isrOf(row).length === 1); // invariant 2
  }

  /** The same if it stays unfenced. Under the same leader, a smaller ISR would not end that leader's wait. */
  changeForMove(row: number, move: Move): PartitionChangeRecord | null {
    return move.kind === 'stays' ? null : this.#changeTo(row, move.leader, this.canSpareSick(row)); // invariant 3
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

  #changeTo(row: number, leader: number, leavesIsr: boolean): PartitionChangeRecord | null {
    const topic = this.#topicAt(row);
    const partition = partitionAt(this.#decision.state, topic, row);
    const isr = partition.isr.filter((id) => !leavesIsr || id !== this.#sick.brokerId);
    const isAcceptable = leader === NO_LEADER ? () => false : this.#acceptable.accepts;
    // The election takes the one replica that does not count as demoted.
    const rules = { ...rulesFor(this.#decision, topic.name, isAcceptable), isDemoted: (id: number) => id !== leader };
    return buildPartitionChange(partition, { ...goalOf(partition, 'HAND_OVER'), isr }, rules);
  }

  /** A leader that can go on with the followers that reach it drops the others by itself, without a loss. */
  #forceAt(row: number): Force {
    const { mandate, finding, brokerId, removal } = this.#sick;
    if (mandate !== 'FORCED_MOVES') return 'none';
    const { state, sickness, options, now } = this.#decision;
    const { partitions } = state;
    const ifSaved = removal.comparison?.hasFailedToSave(now.monotonicMs) === true ? 'none' : 'savedTails'; // invariant 6
    if (isHang(finding))
      return options.sickBrokers.endAfterMs > 0 || sickness.isOverdue(brokerId, now.monotonicMs) ? 'all' : ifSaved;
    if (finding.blocked !== 'REPLICAS') return 'all';
    const isr = partitions.isrOf(row);
    const isLinkBroken = finding.symptom === 'LINK_BROKEN';
    const isConnected = (id: number): boolean => id === brokerId || (isLinkBroken && !this.#isCutOff(id));
    if (isr.filter(isConnected).length < Math.min(this.#neededAt(row), isr.length)) return 'all';
    return isLinkBroken ? ifSaved : 'none';
  }

  /** Whether this broker is the other end of a broken link. */
  #isCutOff(brokerId: number): boolean {
    const { symptom, peers } = this.#sick.finding;
    return symptom === 'LINK_BROKEN' && peers.includes(brokerId);
  }

  /** The replicas in sync whose brokers show no symptom. */
  #wellReplicasAt(row: number): readonly number[] {
    const { partitions } = this.#decision.state;
    return partitions.replicasOf(row).filter((id, at) => this.#acceptable.canLead(row, at) && this.#isWell(id));
  }

  #isWell(brokerId: number): boolean {
    return brokerId !== this.#sick.brokerId && this.#decision.sickness.caseOf(brokerId)?.hasSymptom !== true;
  }

  /** How many replicas must be in sync, whichever leads. */
  #neededAt(row: number): number {
    const { brokers, partitions } = this.#decision.state;
    return Math.max(1, neededInSync(brokers, this.#minimums.highestAt(row), partitions.replicaCountOf(row)));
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
