/**
 * Says which partitions a broker goes on leading after a fencing that came before the end of its session.
 *
 * From Kafka 4.3 on, a transaction coordinator takes a partition without a leader for deleted, and never sends it the
 * marker that ends a transaction (KAFKA-20734). It does retry a marker for a leader that is fenced.
 *
 * Invariants:
 * 1. Until the session ends, a partition loses its leader only to another in-sync replica.
 * 2. Unless the process is known to be gone, no successor may show a symptom.
 * 3. Native brokers keep nothing. They have no such coordinators, and rely on a fenced broker leading no partition.
 */

import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { NO_LEADER } from '../../metadata/records.ts';
import type { ControllerContext, Decision } from '../context.ts';
import { AcceptableReplicas } from '../partitions/acceptable-replicas.ts';

export type RowTest = (row: number) => boolean;

export const NO_ROW: RowTest = () => false;

/** When Kafka's controller would take the broker's leaderships, unless another heartbeat comes; 0: it has done so. */
export function leadsUntilMs(
  { state, sessions }: Pick<ControllerContext, 'state' | 'sessions'>,
  broker: BrokerRegistration | undefined,
): number {
  if (state.brokers.clusterKind() !== 'kafka') return 0; // invariant 3
  if (broker === undefined || broker.inControlledShutdown) return 0;
  const session = sessions.get(broker.brokerId);
  const hasResigned = session !== undefined && (session.ended || session.wantFence || session.lacksDirectory);
  return hasResigned ? 0 : sessions.endMs(broker.brokerId);
}

/** The rows that the broker must go on leading although it is fenced, or is being fenced. Valid for one unit. */
export function keptLeaderships(decision: Decision, brokerId: number): RowTest {
  const { state, sickness, crashes, now } = decision;
  const broker = state.brokers.get(brokerId);
  if (broker === undefined || leadsUntilMs(decision, broker) <= now.monotonicMs) return NO_ROW;
  const acceptable = new AcceptableReplicas(state, { brokerId, registration: null });
  const mayRun = !crashes.hasEnded(broker);
  const isUnfit = (id: number): boolean => mayRun && sickness.showsSymptom(id); // invariant 2
  return (row) => state.partitions.leaderOf(row) === brokerId && acceptable.successorOf(row, isUnfit) === NO_LEADER; // invariant 1
}
