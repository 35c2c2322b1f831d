/**
 * Evens out the leaders of a few very busy partitions, where no exchange between two brokers gains anything. Busy
 * leaderships are passed along a chain from a heavy broker to a light one, and quiet ones along a chain back.
 *
 * Invariants:
 * 1. Each broker leads as many partitions of each topic as before.
 * 2. The heavy broker gets clearly lighter. Each other one ends between that limit and the former load of the light
 *    broker, or hardly changes.
 */
import type { Steps } from './draft.ts';
import { type Gauge, TOLERANCE } from './gauge.ts';
import { byHolder } from './holdings.ts';
import type { Layout } from './layout.ts';
import type { Leaders } from './leaders.ts';
import { Pace } from './pace.ts';

/** The least gain, as a part of a broker's share. Only a few partitions per broker can be that busy. */
const MIN_GAIN = 1 / 8;
/** This limits the time. */
const MAX_RECEIVERS = 4;

interface Link {
  readonly index: number;
  readonly from: number;
  readonly to: number;
}

/** The partitions of one topic, by their leaders. */
type Led = ReadonlyMap<number, readonly number[]>;

/** `minYield`: the least gain, as a part of the weight of the busy partition. */
export function* relayBusyLeaders(layout: Layout, leaders: Leaders, minYield: number): Steps {
  const { writes } = leaders;
  if (writes.isWithin(TOLERANCE)) return;
  const pace = new Pace();
  const leastGain = MIN_GAIN * writes.meanShare;
  for (let index = 0; index < layout.size; index++) {
    if (pace.spend(1)) yield null;
    const [weight, heavy] = [writes.weightOf(index), leaders.leaderOf(index)];
    if (weight < leastGain || !leaders.isMovable(index) || writes.excessOf(heavy) <= TOLERANCE) continue;
    const led = yield* byHolder(leaders, layout.topicOf(index), pace);
    const isBusy = (other: number): boolean => writes.weightOf(other) > weight / 2;
    const chains = yield* chainsFrom(leaders, led, heavy, isBusy, pace);
    const lights = [...writes.loads.order].filter(
      (broker) => chains.has(broker) && writes.excessOf(broker) < -TOLERANCE,
    );
    for (const light of lights.slice(0, MAX_RECEIVERS)) {
      const back = (yield* chainsFrom(leaders, led, light, (other) => !isBusy(other), pace)).get(heavy);
      const links = [...(chains.get(light) ?? []), ...(back ?? [])];
      const maxLoad = writes.loads.of(heavy) - Math.max(leastGain, minYield * weight);
      const isAcceptable = ([broker, change]: readonly [number, number]): boolean => {
        const load = writes.loads.of(broker) + change;
        const hardlyChanges = broker !== heavy && Math.abs(change) <= TOLERANCE * writes.meanShare;
        return hardlyChanges || (load <= maxLoad && load >= writes.loads.of(light));
      };
      if (back === undefined || ![...changesOf(writes, links)].every(isAcceptable)) continue; // invariant 2
      for (const link of links) leaders.move(link.index, link.from, link.to);
      break;
    }
  }
}

/** The shortest chain of hand-overs from `start` to each broker that it can reach. */
function* chainsFrom(
  leaders: Leaders,
  led: Led,
  start: number,
  mayPass: (index: number) => boolean,
  pace: Pace,
): Steps<ReadonlyMap<number, readonly Link[]>> {
  const chains = new Map<number, readonly Link[]>([[start, []]]);
  // The loop also visits the brokers that it adds.
  for (const [from, chain] of chains) {
    for (const index of led.get(from) ?? []) {
      if (pace.spend(1)) yield null;
      if (!mayPass(index)) continue;
      for (const to of leaders.receiversOf(index, leaders.writes.loads))
        if (!chains.has(to)) chains.set(to, [...chain, { index, from, to }]);
    }
  }
  return chains;
}

/** By how much the load of each broker in the chains changes. */
function changesOf({ weightOf }: Gauge, links: readonly Link[]): ReadonlyMap<number, number> {
  const changes = new Map<number, number>();
  for (const { index, from, to } of links) {
    changes.set(from, (changes.get(from) ?? 0) - weightOf(index));
    changes.set(to, (changes.get(to) ?? 0) + weightOf(index));
  }
  return changes;
}
