/**
 * Finds the brokers that a node reaches again after a cut. Its own broker's connections to them must end, because TCP
 * retries those ever more rarely. The other leaders would wait for this follower as soon as it is unfenced.
 *
 * Invariants:
 * 1. A short failure does not count. TCP recovers from it by itself.
 * 2. A broker that has restarted does not count. The old connections to it are gone.
 * 3. A link counts as mended only when it is prompt. If it turns out to be slow, it was not cut, and the old
 *    connections work. New ones would begin with a long timeout, and so stall for seconds after the link has recovered.
 */
import type { BrokerSighting } from '../../schema/commands/node-reports.ts';

/** After this long, TCP's next retry is more than a second away. */
const LONG_CUT_MS = 1_500;

export class MendedLinks {
  /** The epoch of each broker that has been unreachable for long, and has not been prompt or slow since. */
  #cut = new Map<number, number>();

  /** Returns the ids of those that are prompt again, once. */
  take(sightings: readonly BrokerSighting[], isPrompt: (brokerId: number) => boolean): readonly number[] {
    const before = this.#cut;
    const mendedIds: number[] = [];
    this.#cut = new Map();
    for (const { brokerId, brokerEpoch, isUnreachable, hasResponded, waitingMs, slowForMs } of sightings) {
      const wasCut = before.get(brokerId) === brokerEpoch; // invariant 2
      if (isUnreachable) {
        if (wasCut || (hasResponded && waitingMs >= LONG_CUT_MS)) this.#cut.set(brokerId, brokerEpoch); // invariant 1
      } else if (wasCut && isPrompt(brokerId)) mendedIds.push(brokerId);
      else if (wasCut && slowForMs === 0) this.#cut.set(brokerId, brokerEpoch); // invariant 3
    }
    return mendedIds;
  }
}
