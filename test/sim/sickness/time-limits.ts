/** How soon the controllers must give a partition prompt service again, if a fault is the only one. */
import { LASTING_MS } from '../../../src/base/brokers/watch-times.ts';
import { isGateOpen, isGuarded, isNamed, isPair } from './clients.ts';
import type { PartitionView } from './committed.ts';
import { type Fault, HUNG_DEVICES, type Plan, throttlesWrites } from './plan.ts';
import type { SicknessWorld } from './sickness-world.ts';

/** 3 s to detect a fault, 1.5 s for logs that cannot be read, and a fail-over. */
export const CURE_MS = 6_000;
/** The same where the broker's session must end first. */
const CURE_AFTER_SESSION_MS = 12_000;
/** If a hung device lets some writes through, its hang counts only after two slow probes, of up to a second each. */
const THROTTLED_MS = 2_000;
const NEVER = Number.POSITIVE_INFINITY;

export function cureMsOf({ plan, active }: SicknessWorld, { replicas, topic }: PartitionView, fault: Fault): number {
  const { kind, node, peer } = fault;
  const ends = kind === 'cutLink' ? [node, peer] : [node];
  if (!ends.some((id) => replicas.includes(id))) return CURE_MS;
  if (kind === 'slowDisk' || kind === 'slowLink') return NEVER;
  if (kind !== 'blockedPort' && replicas.length <= topic.minIsr) return NEVER;
  if (kind === 'frozenBroker' || kind === 'lostMachine') return isOpenAt(plan, fault) ? CURE_MS : CURE_AFTER_SESSION_MS;
  if (kind === 'cutLink' && ends.includes(active?.id ?? 0)) return CURE_AFTER_SESSION_MS;
  // From here on, the broker's heartbeats go on. So a partition for which the gate is closed waits as on Kafka.
  const mustStay = ends.includes(replicas[0] ?? 0) && (isGuarded(plan, topic) || plan.readFault !== null);
  if (mustStay || isPair(topic)) return NEVER;
  if (kind === 'blockedPort' || kind === 'cutLink') return CURE_MS;
  const throttledMs = kind === 'hungXfs' && throttlesWrites(plan) ? THROTTLED_MS : 0;
  return CURE_MS + throttledMs + (isOpenAt(plan, fault) ? 0 : LASTING_MS);
}

/** If the broker's own logs cannot be read, nothing shows the producers of a topic with one replica. */
function isOpenAt(plan: Plan, { kind }: Fault): boolean {
  const hidesLogs = kind === 'lostMachine' || HUNG_DEVICES.some((hang) => hang === kind);
  const hasSingle = plan.topics.some((topic) => topic.replicationFactor === 1 && !isNamed(plan, topic));
  return isGateOpen(plan) && !(hidesLogs && hasSingle);
}
