/**
 * Checks a leader's request for another ISR against what is known about sick brokers.
 *
 * Invariants:
 * 1. A sidelined broker joins an ISR if its symptom is gone, it can follow that leader, or the partition needs it.
 * 2. A leader may always drop followers. They may only be slow, and as leaders they would lose what they lack.
 */
import { type Failure, failure } from '../../base/error.ts';
import type { PartitionRecord } from '../../metadata/records.ts';
import type { Decision } from '../context.ts';
import { SickReplicas } from './sick-replicas.ts';
import { mayFollow } from './symptoms.ts';

/** Valid for one request. */
export class IsrRequestCheck {
  readonly #decision: Decision;
  #known: SickReplicas | null = null;

  constructor(decision: Decision) {
    this.#decision = decision;
  }

  /** Why the partition in this row may not get `isr`; null: it may. */
  problemOf(row: number, partition: PartitionRecord, isr: readonly number[]): Failure | null {
    const why = this.#whyNotJoin(row, partition, isr);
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
      return sick?.delaysLeaders === true && !mayFollow(sick.finding, leader);
    });
    if (joining === undefined || !this.#replicas.canSpareSick(row)) return null;
    return `broker ${joining} cannot be in the ISR: it is sick; see quorate brokers explain ${joining}`;
  }
}
