/** Says whether the process of a broker still runs. Nothing may treat such a broker as gone. */
import { PRESUMED_STOPPED_MS } from '../../base/brokers/broker-silence.ts';
import type { BrokerDescription } from '../../schema/commands/commands.ts';

/** How release 0.3.0 says that a broker runs without heartbeats. It is released, so these words cannot change. */
const RELEASED_SIGNS_OF_LIFE = ['it is starting', 'it has been starting', 'it fetches the metadata'];

export function isRunning(broker: BrokerDescription): boolean {
  return !broker.fenced || (broker.runsWhileFenced ?? runsByOlderController(broker));
}

function runsByOlderController({ fencedReason, msSinceLastContact }: BrokerDescription): boolean {
  if (msSinceLastContact !== null && msSinceLastContact < PRESUMED_STOPPED_MS) return true;
  return RELEASED_SIGNS_OF_LIFE.some((words) => fencedReason?.includes(words));
}
