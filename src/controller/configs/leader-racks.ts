/** Reads the stored racks for leaders, and checks a new value against the brokers. */
import { type Failure, failure } from '../../base/error.ts';
import { LEADER_RACKS, LeaderRacks, rackInConfig } from '../../base/settings/leader-racks.ts';
import { DEFAULT_BROKER_RESOURCE } from '../../metadata/configs.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';

const NO_PREFERENCE = new LeaderRacks(null);

export function leaderRacksOf({ configs }: ReadonlyState): LeaderRacks {
  const value = configs.valueOf('BROKER', DEFAULT_BROKER_RESOURCE, LEADER_RACKS);
  return value === null ? NO_PREFERENCE : new LeaderRacks(value);
}

/** A rack that is stored already may stay after its last broker has gone, so that it prevents no other change. */
export function unknownRackProblem(state: ReadonlyState, value: string | null): Failure | null {
  const known = new Set(state.brokers.all().flatMap(({ rack }) => rack ?? []));
  const stored = leaderRacksOf(state).racks;
  const unknown = new LeaderRacks(value).racks.find((rack) => !known.has(rack) && !stored.includes(rack));
  if (unknown === undefined) return null;
  const wayOut =
    known.size === 0
      ? 'set broker.rack on the brokers, and restart them'
      : `choose among ${[...known].map(rackInConfig).sort().join(', ')}, or first start a broker with that broker.rack`;
  return failure('INVALID_CONFIG', `'${LEADER_RACKS}' names rack '${unknown}', which no broker has; ${wayOut}`);
}
