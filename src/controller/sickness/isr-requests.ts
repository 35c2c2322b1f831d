/**
 * Checks a leader's request for another ISR against what is known about sick brokers.
 *
 * Invariants:
 * 1. A sidelined broker joins an ISR if it can follow that leader, or if the partition needs it.
 * 2. A leader may not drop several well followers at once and fall below the minimum, if it can be sidelined instead.
 *    The followers have every committed message, and under the old leader the partition would refuse writes for good.
 * 3. Followers whose nodes get prompt responses from the leader are only behind. They are dropped as requested, because
 *    a new leader would lose messages that were sent with acks=1.
 */
import { type Failure, failure } from '../../base/error.ts';
import type { PartitionRecord } from '../../metadata/records.ts';
import type { Decision } from '../context.ts';
import { isSilent } from './circumstances.ts';
import { areMostOverloaded, isDelayed } from './node-reports.ts';
import { isSidelined } from './sick-case.ts';
import { SickReplicas } from './sick-replicas.ts';
import { mayFollow } from './symptoms.ts';

/** Valid for one request. */
export class IsrRequestCheck {
  readonly #decision: Decision;
  #known: SickReplicas | null = null;
  #hasAccused = false;

  constructor(decision: Decision) {
    this.#decision = decision;
  }

  /** Why the partition in this row may not get `isr`; null: it may. */
  problemOf(row: number, partition: PartitionRecord, isr: readonly number[]): Failure | null {
    const why = this.#whyNotJoin(row, partition, isr) ?? this.#whyNotShrink(row, partition, isr);
    // With this code, a Kafka broker returns to the ISR that it had.
    return why === null ? null : failure('INELIGIBLE_REPLICA', `partition ${this.#replicas.nameAt(row)}: ${why}`);
  }

  /** Most requests never need it. */
  get #replicas(): SickReplicas {
    this.#known ??= new SickReplicas(this.#decision);
    return this.#known;
  }

  /** Invariant 1. */
  #whyNotJoin(row: number, { leader, isr: before }: PartitionRecord, isr: readonly number[]): string | null {
    const { sickness } = this.#decision;
    if (sickness.cases.size === 0) return null;
    const joining = isr.find((brokerId) => {
      const sick = before.includes(brokerId) ? null : sickness.caseOf(brokerId);
      return sick !== null && isSidelined(sick) && !mayFollow(sick.finding, leader);
    });
    if (joining === undefined || !this.#replicas.canSpareSick(row)) return null;
    return `broker ${joining} cannot be in the ISR: it is sick; see quorate brokers explain ${joining}`;
  }

  /** Invariant 2. */
  #whyNotShrink(row: number, { leader, isr: before }: PartitionRecord, isr: readonly number[]): string | null {
    const { state, options, sickness, now } = this.#decision;
    if (isr.length > 1 || before.length < 3 || !options.sickBrokers.enabled) return null;
    const followers = before.filter((brokerId) => brokerId !== leader);
    if (!followers.every((brokerId) => this.#isWell(brokerId)) || this.#replicas.neededAt(row) < 2) return null;
    const broker = state.brokers.get(leader);
    if (broker !== undefined && !this.#hasAccused && !sickness.isSidelined(leader)) {
      if (this.#areOnlyBehind(leader, followers)) return null;
      this.#hasAccused = true;
      sickness.signs.noteLostFollowers(broker, this.#replicas.nameAt(row), followers, now.monotonicMs);
      sickness.examine(now);
    }
    if (!sickness.isSidelined(leader)) return null;
    return `its followers are well, so one of them takes over from broker ${leader}`;
  }

  /** Only Kafka's brokers fetch in this way. */
  #isWell(brokerId: number): boolean {
    const { sessions, sickness, now } = this.#decision;
    const isInContact = sessions.fetchedMs(brokerId) !== null && !isSilent(this.#decision, brokerId, now.monotonicMs);
    return isInContact && sickness.caseOf(brokerId) === null;
  }

  /** Invariant 3. */
  #areOnlyBehind(leader: number, followers: readonly number[]): boolean {
    const { sickness, now } = this.#decision;
    const reports = sickness.reports.current(now.monotonicMs);
    const sightings = reports.flatMap(({ nodeId, hasBroker, brokers }) =>
      hasBroker && followers.includes(nodeId) ? brokers : [],
    );
    const responds = sightings.some((each) => each.brokerId === leader && each.hasResponded && !isDelayed(each));
    return responds || areMostOverloaded(reports);
  }
}
