/**
 * Says why a replica is offline. Elections, new partitions, move jobs, healing, dry runs and explanations all ask here.
 * A demoted or sick broker is not offline: it follows, and leads where no other can.
 */
import type { Uuid } from '../../base/uuid.ts';
import { type BrokerRegistration, type InactiveReason, whyInactive } from '../brokers.ts';
import { DIRECTORY_UNASSIGNED, isDirectoryOnline } from './directory-table.ts';

export type OfflineReason = InactiveReason | 'failed-directory';

/** undefined: the broker is not registered. */
type Broker = Pick<BrokerRegistration, 'fenced' | 'inControlledShutdown' | 'logDirs'> | undefined;

/** Each text continues "Broker 1 …". */
export const REASON_TEXTS: Readonly<Record<OfflineReason, string>> = {
  unregistered: 'is not registered',
  fenced: 'is fenced',
  'shutting-down': 'is shutting down',
  'failed-directory': 'has lost the log directory of this replica',
};

/** Why the replica can neither lead nor follow; null: it is online. Leave out `directory` for a new replica. */
export function whyOffline(broker: Broker, directory: Uuid = DIRECTORY_UNASSIGNED): OfflineReason | null {
  return whyInactive(broker) ?? (isDirectoryOnline(broker?.logDirs ?? [], directory) ? null : 'failed-directory');
}
