/** The states of a broker, and the transitions by heartbeats: KRaft's table as a pure function. */

/** The state according to the registration. */
export type BrokerState = 'FENCED' | 'UNFENCED' | 'CONTROLLED_SHUTDOWN';
/** SHUTDOWN_NOW: fenced for good, and the process may exit. */
export type NextBrokerState = BrokerState | 'SHUTDOWN_NOW';

/** The input for the next state. */
export interface BrokerSituation {
  readonly state: BrokerState;
  readonly wantFence: boolean;
  readonly wantShutDown: boolean;
  /** It has applied its own registration, one of its directories is online, and no sickness keeps it fenced. */
  readonly mayUnfence: boolean;
  readonly leadsPartitions: boolean;
  /** All active brokers know that it no longer leads any partition. */
  readonly othersKnow: boolean;
}

/** The state after a heartbeat. */
export function nextBrokerState(situation: BrokerSituation): NextBrokerState {
  const { state, wantFence, wantShutDown, mayUnfence, leadsPartitions, othersKnow } = situation;
  switch (state) {
    case 'FENCED':
      if (wantShutDown) return 'SHUTDOWN_NOW';
      return !wantFence && mayUnfence ? 'UNFENCED' : 'FENCED';
    case 'UNFENCED':
      if (wantFence) return wantShutDown ? 'SHUTDOWN_NOW' : 'FENCED';
      if (wantShutDown) return leadsPartitions ? 'CONTROLLED_SHUTDOWN' : 'SHUTDOWN_NOW';
      return 'UNFENCED';
    case 'CONTROLLED_SHUTDOWN':
      return !leadsPartitions && othersKnow ? 'SHUTDOWN_NOW' : 'CONTROLLED_SHUTDOWN';
  }
}
