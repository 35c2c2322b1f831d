/**
 * Says which brokers a node probes, and how often it reports. The plan follows from the registrations alone, so it
 * stays the same when another controller becomes active.
 *
 * Invariants:
 * 1. A node probes a limited number of brokers, so the probes grow no faster than the cluster.
 * 2. Two nodes with brokers probe each other, or neither probes the other.
 * 3. While all is well, the controller gets a limited number of reports per second.
 * 4. Each node probes brokers in several racks, however their ids were chosen.
 */
import { MIN_REPORT_INTERVAL_MS } from '../../../base/brokers/watch-times.ts';
import type { BrokerRegistration, BrokersView } from '../../../metadata/brokers.ts';
import type { WatchReport } from './watch-report.ts';

/** The brokers form a ring. A node probes this many on each side of its own. */
const NEIGHBOURS = 4;
/** A controller without a broker probes this many brokers. */
const MAX_WATCHED_BY_CONTROLLER = 16;
const QUIET_REPORTS_PER_SECOND = 25;
const HURRY_FACTOR = 20;

type Brokers = Pick<BrokersView, 'all' | 'clusterKind' | 'size'>;

/** A cache. The list of brokers stays the same object until one of them changes. */
const RINGS = new WeakMap<readonly BrokerRegistration[], readonly BrokerRegistration[]>();

export function watchedBy(
  brokers: Brokers,
  { nodeId, hasBroker }: Pick<WatchReport, 'nodeId' | 'hasBroker'>,
): readonly BrokerRegistration[] {
  // The probes use Kafka's protocol.
  if (brokers.clusterKind() !== 'kafka') return [];
  const all = ringOf(brokers.all());
  if (!hasBroker) return all.slice(0, MAX_WATCHED_BY_CONTROLLER);
  const own = all.findIndex(({ brokerId }) => brokerId === nodeId);
  if (own < 0) return [];
  if (all.length <= 2 * NEIGHBOURS + 1) return all;
  return Array.from({ length: 2 * NEIGHBOURS + 1 }, (_, i) => all.at((own - NEIGHBOURS + i) % all.length) ?? []).flat();
}

/** The time between the reports of a node that sees no delay. */
export function reportIntervalMs({ size }: Brokers): number {
  return Math.max(MIN_REPORT_INTERVAL_MS, Math.round((1000 * size) / QUIET_REPORTS_PER_SECOND));
}

/** The same while a broker is being taken out. Each step of that waits for a report. */
export function hurriedIntervalMs(brokers: Brokers): number {
  return Math.round(reportIntervalMs(brokers) / HURRY_FACTOR);
}

/** Invariant 4. The brokers of each rack are spread evenly around the ring, in the order of their ids. */
function ringOf(all: readonly BrokerRegistration[]): readonly BrokerRegistration[] {
  const known = RINGS.get(all);
  if (known !== undefined) return known;
  const racks = new Map<string | null, BrokerRegistration[]>(all.map(({ rack }) => [rack, []]));
  for (const broker of all) racks.get(broker.rack)?.push(broker);
  const placed = [...racks.values()].flatMap((rack) => rack.map((broker, at) => ({ broker, place: at / rack.length })));
  const ring = placed.sort((a, b) => a.place - b.place).map(({ broker }) => broker);
  RINGS.set(all, ring);
  return ring;
}
