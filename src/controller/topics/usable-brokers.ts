/** The brokers on which the controller places new partitions. */
import type { BrokerRegistration } from '../../metadata/brokers.ts';
import { isDecommissioned } from '../../metadata/moves/move-tables.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';

/** Those that are not shutting down, cordoned or decommissioned, by id. */
export function usableBrokers(state: ReadonlyState): readonly BrokerRegistration[] {
  const usable = state.brokers.usable();
  // The same list as before has a cached layout.
  if (state.decommissionedBrokers.size === 0) return usable;
  return usable.filter(({ brokerId }) => !isDecommissioned(state, brokerId));
}
