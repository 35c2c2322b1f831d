/**
 * Says which brokers cannot connect to which, by the nodes' reports of one moment.
 *
 * Invariants:
 * 1. What the two nodes see of each other decides about a pair. In a large cluster, most pairs have no probe. Such a
 *    pair is known only if there are probes between its two racks, and all of them agree.
 */
import type { BrokersView } from '../../../../metadata/brokers.ts';
import type { WatchReport } from '../watch-report.ts';

type LinkState = 'open' | 'cut' | 'unknown';

export class CutLinks {
  readonly #brokers: Pick<BrokersView, 'get'>;
  /** By "node broker". */
  readonly #probed = new Map<string, LinkState>();
  /** By a pair of racks. */
  readonly #betweenRacks = new Map<string, LinkState>();

  constructor(reports: readonly WatchReport[], brokers: Pick<BrokersView, 'get'>) {
    this.#brokers = brokers;
    for (const { nodeId, brokers: sightings } of reports.filter(({ hasBroker }) => hasBroker))
      for (const { brokerId, isUnreachable = false } of sightings) {
        const state = isUnreachable ? 'cut' : 'open';
        this.#probed.set(`${nodeId} ${brokerId}`, state);
        if (brokerId === nodeId) continue;
        const racks = this.#racksOf(nodeId, brokerId);
        this.#betweenRacks.set(racks, (this.#betweenRacks.get(racks) ?? state) === state ? state : 'unknown');
      }
  }

  isCut(fromId: number, toId: number): boolean {
    return this.#stateOf(fromId, toId) === 'cut';
  }

  isKnown(fromId: number, toId: number): boolean {
    return this.#stateOf(fromId, toId) !== 'unknown';
  }

  #stateOf(fromId: number, toId: number): LinkState {
    if (fromId === toId) return 'open';
    const probed = this.#probed.get(`${fromId} ${toId}`) ?? this.#probed.get(`${toId} ${fromId}`);
    return probed ?? this.#betweenRacks.get(this.#racksOf(fromId, toId)) ?? 'unknown';
  }

  /** The same in both directions. A broker without a rack stands for itself. */
  #racksOf(...brokerIds: readonly number[]): string {
    return JSON.stringify(brokerIds.map((id) => this.#brokers.get(id)?.rack ?? id).sort());
  }
}
