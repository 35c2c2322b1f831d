/** Runs a plan with the watch for sick brokers and without it, and checks what the zones add to that comparison. */
import { MAX_WATCHED_BY_CONTROLLER } from '../../../src/controller/operations/sickness/watch-plan.ts';
import type { ObservedRun } from '../comparison/observed-run.ts';
import { type Comparison, runComparison } from '../comparison/run-comparison.ts';
import { Violation } from '../oracles/oracle.ts';
import { HARMLESS, type ZonesPlan } from './plan.ts';

const INVARIANTS = {
  Z1: 'a harmless event locks no client out, and fences nobody who is not fenced without the watch',
  Z2: 'an incident causes at most a few hand-overs, also if a link comes and goes for ten minutes',
  Z3: 'with three racks or more, writes go on soon after a zone is lost, or a zone, a link or a broker is cut off',
} as const;

const MAX_HAND_OVERS = 3;
const CURE_MS = 7_000;

export function runZones(plan: ZonesPlan, print: (line: string) => void = () => {}): Comparison {
  const { on, off, violations } = runComparison(plan, print);
  const { counters } = on.world;
  const handOvers = counters.get('log.broker-cut-off');
  const [waitMs, isCurable] = [longestWaitMs(on), mustBeCured(plan)];
  const found: Record<keyof typeof INVARIANTS, string | null> = {
    Z1: HARMLESS.some((kind) => kind === plan.kind) ? needlessRemoval(on, off) : null,
    Z2: handOvers > MAX_HAND_OVERS ? `there were ${handOvers}` : null,
    Z3: isCurable && waitMs > CURE_MS ? `a partition waits for ${waitMs} ms` : null,
  };
  const own = (Object.keys(INVARIANTS) as (keyof typeof INVARIANTS)[]).flatMap((id) => {
    const what = found[id];
    return what === null ? [] : new Violation(id, INVARIANTS[id], what);
  });
  if (isCurable && plan.kind !== 'cutBroker') {
    const group = `cured.${plan.nodes.length}brokers`;
    counters.add(`${group}.seeds`);
    counters.add(`${group}.waitedMs.on`, waitMs);
    counters.add(`${group}.waitedMs.off`, longestWaitMs(off));
  }
  // A link that comes and goes is many incidents. Each may cost a fail-over, and take a broker out once more.
  const isWaived = ({ oracle }: Violation): boolean => plan.kind === 'flappingLink' && ['D2', 'D3'].includes(oracle);
  return { on, off, violations: [...violations.filter((one) => !isWaived(one)), ...own] };
}

function longestWaitMs({ waits }: ObservedRun): number {
  return Math.max(0, ...[...waits.values()].map(({ forMs }) => forMs));
}

/** No zone of three or more has a majority of the voters, or two replicas of a partition. */
function mustBeCured({ kind, site, racks, nodes, silentNodes }: ZonesPlan): boolean {
  // A controller does not notice the loss of a single broker that it does not probe.
  if (kind === 'cutBroker' && nodes.length > MAX_WATCHED_BY_CONTROLLER) return false;
  const isSingle = ['cutZones', 'isolatedZone', 'lostZone', 'cutBroker'].includes(kind);
  return isSingle && racks >= 3 && site.hasOwnRacks !== true && silentNodes.length === 0;
}

function needlessRemoval(on: ObservedRun, off: ObservedRun): string | null {
  if (on.world.counters.get('lockOut') > 0) return 'a node has locked its clients out';
  const id = [...on.removals.keys()].find((each) => !off.removals.has(each));
  return id === undefined ? null : `broker ${id} was fenced`;
}
