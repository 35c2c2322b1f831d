/**
 * The marks of demoted brokers. A demoted broker keeps its replicas, and leads only where no other in-sync replica
 * can. The mark is not part of the registration, so it outlasts restarts of the broker.
 */
import { timeText } from '../base/text/time-text.ts';
import type { MapView } from './cow-map.ts';
import { EntityTable } from './entity-tables.ts';

/** Who has demoted a broker. CONTROLLER: the active controller, in a rolling restart. */
export type DemotedBy = 'OPERATOR' | 'CONTROLLER';

/** Who has demoted a broker, why, and when. */
export interface Demotion {
  readonly by: DemotedBy;
  /** For people. It may be empty. */
  readonly reason: string;
  /** Milliseconds since 1970. */
  readonly sinceTimestampMs: number;
}

/** Marks a broker as demoted, or removes the mark. Kafka does not have this record. */
export interface BrokerDemotionRecord {
  readonly kind: 'BrokerDemotion';
  readonly brokerId: number;
  /** null: the broker is not demoted. */
  readonly demotion: Demotion | null;
}

export interface DemotedBroker {
  readonly brokerId: number;
  readonly demotion: Demotion;
}

type BrokerId = Pick<DemotedBroker, 'brokerId'>;

export class DemotedBrokerTable extends EntityTable<DemotedBroker, BrokerId> {
  protected readonly keyOf = ({ brokerId }: BrokerId): string => String(brokerId);
}

export interface DemotionMarks {
  readonly demotedBrokers: MapView<DemotedBroker>;
}

export function demotionOf({ demotedBrokers }: DemotionMarks, brokerId: number): Demotion | null {
  return demotedBrokers.size === 0 ? null : (demotedBrokers.get(String(brokerId))?.demotion ?? null);
}

export function isDemoted(state: DemotionMarks, brokerId: number): boolean {
  return demotionOf(state, brokerId) !== null;
}

/** The reason of a demotion that has outlasted its rolling restart. */
export const UNPROVEN = 'it has not passed the checks after its restart';

export function isUnproven(demotion: Demotion | null | undefined): boolean {
  return demotion?.by === 'CONTROLLER' && demotion.reason === UNPROVEN;
}

/** In ascending order. */
export function demotedBrokerIds(state: DemotionMarks): number[] {
  return demotionsInOrder(state).map(({ brokerId }) => brokerId);
}

/** In ascending order of the brokers. */
export function demotionsInOrder({ demotedBrokers }: DemotionMarks): DemotedBroker[] {
  return [...demotedBrokers.values()].sort((a, b) => a.brokerId - b.brokerId);
}

/** For example "demoted by an operator at 2026-03-01T09:30:00.000Z (new kernel)". */
export function demotionText({ by, reason, sinceTimestampMs }: Demotion): string {
  const who = by === 'OPERATOR' ? 'an operator' : 'the controller';
  return `demoted by ${who} at ${timeText(sinceTimestampMs)}${reason === '' ? '' : ` (${reason})`}`;
}
