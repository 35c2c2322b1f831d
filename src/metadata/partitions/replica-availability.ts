/**
 * Says why a replica is offline, and why it may not lead. Elections, new partitions, move jobs, healing, dry runs and
 * explanations all ask here.
 *
 * Invariants:
 * 1. An offline replica may not lead.
 */
import type { Uuid } from '../../base/uuid.ts';
import { type BrokerRegistration, type InactiveReason, whyInactive } from '../brokers.ts';
import { DIRECTORY_UNASSIGNED, isDirectoryOnline } from './directory-table.ts';

export type OfflineReason = InactiveReason | 'failed-directory';
export type CannotLeadReason = OfflineReason;

/** undefined: the broker is not registered. */
type Broker = Pick<BrokerRegistration, 'fenced' | 'inControlledShutdown' | 'logDirs'> | undefined;

/** Each text continues "Broker 1 …". */
export const REASON_TEXTS: Readonly<Record<CannotLeadReason, string>> = {
  unregistered: 'is not registered',
  fenced: 'is fenced',
  'shutting-down': 'is shutting down',
  'failed-directory': 'has lost the log directory of this replica',
};

/** Why the replica can neither lead nor follow; null: it is online. Leave out `directory` for a new replica. */
export function whyOffline(broker: Broker, directory: Uuid = DIRECTORY_UNASSIGNED): OfflineReason | null {
  return whyInactive(broker) ?? (isDirectoryOnline(broker?.logDirs ?? [], directory) ? null : 'failed-directory');
}

/**
 * Why the replica may not lead, even if it is in sync; null: it may. A reason that lets the replica follow belongs
 * here and not in `whyOffline`, because healing replaces offline replicas. A demotion is no such reason: a demoted
 * broker leads where no other can.
 */
export function whyCannotLead(broker: Broker, directory?: Uuid): CannotLeadReason | null {
  return whyOffline(broker, directory);
}
