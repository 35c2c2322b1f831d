/**
 * Producers with default timeouts, which reach every machine that runs. A leader that is cut off does not learn that it
 * has been replaced, and holds their requests. A lost machine holds them too, but no controller can change that.
 */
import { LASTING_MS } from '../../../src/base/brokers/watch-times.ts';
import type { PartitionView } from './committed.ts';
import { serviceOf } from './service.ts';
import type { SicknessWorld } from './sickness-world.ts';

export class HeldClients {
  /** By partition: the broker that has the producer's request, and since when. */
  readonly #requests = new Map<string, { readonly brokerId: number; readonly sentMs: number }>();

  /** Whether a former leader holds the partition's producer. Call this ten times a second. */
  areHeld(world: SicknessWorld, partition: PartitionView): boolean {
    const { name, leader } = partition;
    const { nowMs } = world.timeline;
    const request = this.#requests.get(name);
    const broker = request && world.brokers.get(request.brokerId);
    const isWaiting =
      request !== undefined &&
      nowMs - request.sentMs < LASTING_MS &&
      broker?.responds === true &&
      !broker.isLockedOut &&
      broker.view.partitions.get(name)?.leader === broker.id;
    if (isWaiting && broker.id !== leader) return true;
    if (!isWaiting || serviceOf(world, partition) !== 'none')
      this.#requests.set(name, { brokerId: leader, sentMs: nowMs });
    return false;
  }
}
