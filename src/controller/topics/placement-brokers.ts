/**
 * Chooses the brokers among which new replicas are placed. It leaves out those whose disks are all nearly full.
 *
 * Invariants:
 * 1. The chosen brokers allow as many replicas as all brokers do, in as many racks, and as evenly spread.
 * 2. A nearly full broker is chosen only if invariant 1 needs it. It is still better than a fenced one.
 * 3. Unless some broker is known to have space, all are chosen.
 */
import { isNearlyFull } from '../../base/disk-reserve.ts';
import type { Failure } from '../../base/error.ts';
import type { Random } from '../../base/random.ts';
import type { LeaderRacks } from '../../base/settings/leader-racks.ts';
import { reserveOf } from '../configs/disk-reserve.ts';
import { leaderRacksOf } from '../configs/leader-racks.ts';
import type { Decision } from '../context.ts';
import {
  type BrokerLayout,
  layoutOf,
  placementProblem,
  StripedReplicaPlacer,
  type UsableBroker,
} from '../topics/striped-replica-placer.ts';
import { usableBrokers } from '../topics/usable-brokers.ts';

/** The brokers for the new partitions of one request. */
export class PlacementBrokers {
  readonly #usable: readonly UsableBroker[];
  readonly #full: ReadonlyMap<number, number>;
  readonly #layouts = new Map<number, BrokerLayout>();
  readonly #leaderRacks: LeaderRacks;
  readonly #random: Random;

  constructor(decision: Decision) {
    this.#usable = usableBrokers(decision.state);
    this.#full = brokersToAvoid(decision);
    this.#leaderRacks = leaderRacksOf(decision.state);
    this.#random = decision.random;
  }

  problemFor(replicationFactor: number): Failure | null {
    return placementProblem(this.#usable, replicationFactor);
  }

  placerFor(topic: string, replicationFactor: number): StripedReplicaPlacer {
    return new StripedReplicaPlacer(this.#layoutFor(replicationFactor), this.#random, this.#leaderRacks.of(topic));
  }

  #layoutFor(replicationFactor: number): BrokerLayout {
    if (this.#full.size === 0) return layoutOf(this.#usable);
    const layout =
      this.#layouts.get(replicationFactor) ?? layoutOf(chooseBrokers(this.#usable, this.#full, replicationFactor));
    this.#layouts.set(replicationFactor, layout);
    return layout;
  }
}

/** The most free bytes that each has on a disk, by id. */
function brokersToAvoid(decision: Decision): ReadonlyMap<number, number> {
  const full = new Map<number, number>();
  const reservePercent = reserveOf(decision);
  if (reservePercent === null) return full;
  let hasAlternative = false;
  for (const broker of usableBrokers(decision.state)) {
    const status = decision.space.statusOf(broker, decision.now.monotonicMs);
    if (status.kind !== 'known') continue;
    const open = status.directories.filter(({ isCordoned }) => !isCordoned);
    if (open.some((directory) => !isNearlyFull(directory, reservePercent))) hasAlternative = true;
    else full.set(broker.brokerId, Math.max(0, ...open.map(({ freeBytes }) => freeBytes)));
  }
  return hasAlternative ? full : new Map();
}

/** `full`: the free bytes of the nearly full brokers, by id. */
export function chooseBrokers(
  usable: readonly UsableBroker[],
  full: ReadonlyMap<number, number>,
  replicationFactor: number,
): readonly UsableBroker[] {
  const chosen = new Set(usable.filter(({ brokerId, fenced }) => !fenced && !full.has(brokerId)));
  const freeOf = ({ brokerId }: UsableBroker): number => full.get(brokerId) ?? -1;
  const others = usable.filter((broker) => !chosen.has(broker)).sort((a, b) => freeOf(b) - freeOf(a));
  const inRack = new Map<string | null, number>();
  for (const { rack } of chosen) inRack.set(rack, (inRack.get(rack) ?? 0) + 1);
  // A partition takes one broker of each rack, then a second one, and so on.
  for (let perRack = 1; perRack <= replicationFactor; perRack++) {
    let replicas = [...inRack.values()].reduce((sum, count) => sum + Math.min(count, perRack), 0);
    for (const broker of others) {
      if (replicas >= replicationFactor) return [...chosen];
      const count = inRack.get(broker.rack) ?? 0;
      if (count >= perRack || chosen.has(broker)) continue;
      chosen.add(broker);
      inRack.set(broker.rack, count + 1);
      replicas++;
    }
  }
  return [...chosen];
}
