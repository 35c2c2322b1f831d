/** Runs a plan with the watch for sick brokers and without it, and checks what the zones add to that comparison. */
import { CUT_OFF_LOCK_OUT_MS } from '../../../src/base/brokers/watch-times.ts';
import type { ObservedRun } from '../comparison/observed-run.ts';
import { type Comparison, runComparison } from '../comparison/run-comparison.ts';
import { type LongerWait, longerWaits } from '../comparison/verdict.ts';
import { Violation } from '../oracles/oracle.ts';
import { isGateOpen } from '../sickness/clients.ts';
import type { Fault } from '../sickness/plan.ts';
import { brokersIn, HARMLESS, type ZonesPlan } from './plan.ts';

const INVARIANTS = {
  Z1: 'a harmless event fences or locks out no broker that is not fenced without the watch',
  Z2: 'the active controller stays if only brokers lose it',
  Z3: 'with three racks or more, writes go on soon after a zone is lost, or a zone, a link or a broker is cut off',
  Z4: 'a broker that runs is fenced before its session has ended only if its node sends its clients away',
} as const;

/** A session must end first if the gate is closed, or if a broker has lost only the active controller. */
const CURE_MS = { usual: 7_000, afterSession: 12_000 };

export function runZones(plan: ZonesPlan, print: (line: string) => void = () => {}): Comparison {
  const { on, off, violations } = runComparison(plan, print);
  const { counters } = on.world;
  const [waitMs, isCurable] = [longestWaitMs(on), mustBeCured(plan)];
  const found: Record<keyof typeof INVARIANTS, string | null> = {
    Z1: HARMLESS.some((kind) => kind === plan.kind) ? needlessRemoval(on, off) : null,
    Z2: hasOnlyCutBrokers(plan) && on.world.active?.id !== plan.site.firstActive ? 'another one has taken over' : null,
    Z4: heldEarly(plan, on),
    Z3: isCurable && waitMs > cureMsOf(plan) ? `a partition waits for ${waitMs} ms` : null,
  };
  const own = (Object.keys(INVARIANTS) as (keyof typeof INVARIANTS)[]).flatMap((id) => {
    const what = found[id];
    return what === null ? [] : new Violation(id, INVARIANTS[id], what);
  });
  if (plan.hidden !== null) counters.add(`hidden.${plan.hidden}`);
  if (isCurable) {
    const group = `cured.${plan.kind}${cureMsOf(plan) === CURE_MS.usual ? '' : '.afterSession'}`;
    counters.add(`${group}.seeds`);
    counters.add(`${group}.waitedMs.on`, waitMs);
    counters.add(`${group}.waitedMs.off`, longestWaitMs(off));
  }
  const isKnownCost = delaysOnlySingleReplicas(on, off);
  if (isKnownCost) counters.add('singleReplicaWaitsLonger');
  // A link that comes and goes is many incidents. Each may cost a fail-over, and take a broker out once more.
  const isWaived = ({ oracle }: Violation): boolean =>
    plan.kind === 'flappingLink' ? ['D2', 'D3'].includes(oracle) : oracle === 'D3' && isKnownCost;
  return { on, off, violations: [...violations.filter((one) => !isWaived(one)), ...own] };
}

/** The manual names this cost: an isolated node also locks out the clients of partitions that have no other replica. */
function delaysOnlySingleReplicas(on: ObservedRun, off: ObservedRun): boolean {
  const { committed, invariants } = on.world;
  const isExplained = ({ name, extraMs }: LongerWait): boolean => {
    const [only, ...others] = committed.view.partitions.get(name)?.replicas ?? [];
    return only !== undefined && others.length === 0 && invariants.wasCutOff(only) && extraMs <= CUT_OFF_LOCK_OUT_MS;
  };
  const longer = longerWaits(on, off);
  return longer.length > 0 && longer.every(isExplained);
}

function longestWaitMs({ waits }: ObservedRun): number {
  return Math.max(0, ...[...waits.values()].map(({ forMs }) => forMs));
}

/** No zone has half of the brokers or of the voters, or two replicas of a partition. */
function mustBeCured(plan: ZonesPlan): boolean {
  const { kind, site, racks, nodes, silentNodes, hidden, isSpread, layout, topics } = plan;
  const isSingle = hidden === null && ['cutZones', 'isolatedZone', 'lostZone', 'cutBroker'].includes(kind);
  const areZonesSmall = layout === 'equal' && site.zones.every((zone) => 2 * brokersIn(zone).length < nodes.length);
  const isReplicated =
    isSpread && topics.every(({ replicationFactor, minIsr }) => replicationFactor === 3 && minIsr < 3);
  return (
    isSingle && areZonesSmall && isReplicated && racks >= 3 && site.hasOwnRacks !== true && silentNodes.length === 0
  );
}

function cureMsOf(plan: ZonesPlan): number {
  const { kind, site, incidents } = plan;
  if (!isGateOpen(plan)) return CURE_MS.afterSession;
  const hasActive = incidents.some(({ faults }) =>
    faults.some(({ sides }) => sides?.flat().includes(site.firstActive)),
  );
  return hasActive && kind !== 'isolatedZone' ? CURE_MS.afterSession : CURE_MS.usual;
}

function hasOnlyCutBrokers({ incidents }: ZonesPlan): boolean {
  const isOfBrokers = ([near]: Required<Fault>['sides']): boolean => brokersIn(near).length === near.length;
  return incidents.every(({ faults }) => faults.every(({ sides }) => sides !== undefined && isOfBrokers(sides)));
}

function heldEarly({ silentNodes }: ZonesPlan, { heldEarlyIds }: ObservedRun): string | null {
  const id = [...heldEarlyIds].find((each) => !silentNodes.includes(each));
  return id === undefined ? null : `broker ${id} holds its clients`;
}

function needlessRemoval(on: ObservedRun, off: ObservedRun): string | null {
  if (off.removals.size === 0 && on.world.counters.get('lockOut') > 0) return 'a node has locked its clients out';
  const id = [...on.removals.keys()].find((each) => !off.removals.has(each));
  return id === undefined ? null : `broker ${id} was fenced`;
}
