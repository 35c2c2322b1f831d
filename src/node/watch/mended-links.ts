/**
 * Finds the brokers that a node reaches again after a cut. Its own broker's connections to them must end, because TCP
 * retries those ever more rarely. The other leaders would wait for this follower as soon as it is unfenced.
 *
 * Invariants:
 * 1. A short failure does not count. TCP recovers from it by itself.
 * 2. A broker that has restarted does not count. The old connections to it are gone.
 */
import type { BrokerSighting } from '../../schema/commands/node-reports.ts';

/** After this long, TCP's next retry is more than a second away. */
const LONG_CUT_MS = 1_500;

export class MendedLinks {
  /** The epoch of each broker that has been unreachable for long. */
  #cut = new Map<number, number>();

  /** Returns the ids of those that accept connections again, once. */
  take(sightings: readonly BrokerSighting[]): readonly number[] {
    const before = this.#cut;
    const cut = sightings.filter(
      ({ isUnreachable, hasResponded, waitingMs }) => isUnreachable && hasResponded && waitingMs >= LONG_CUT_MS,
    );
    this.#cut = new Map(cut.map(({ brokerId, brokerEpoch }) => [brokerId, brokerEpoch]));
    return sightings
      .filter(({ brokerId, brokerEpoch, isUnreachable }) => !isUnreachable && before.get(brokerId) === brokerEpoch)
      .map(({ brokerId }) => brokerId);
  }
}
