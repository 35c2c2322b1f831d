/** Sorts the sightings in the nodes' reports by the broker that they are about. */
import { HEARTBEAT_OVERDUE_MS } from '../../../base/brokers/broker-silence.ts';
import type { BrokerSighting } from '../../../schema/commands/commands.ts';
import { CONFIRMING_SEVERITY, type Severity, severityOfLink } from './severity.ts';
import { secondsText } from './symptoms.ts';
import type { WatchReport } from './watch-report.ts';

/** A story names at most this many witnesses. */
export const MAX_SEEN = 8;

/** What the controller knows apart from the reports. */
export interface Circumstances {
  /** How long a stall must last. */
  readonly stallMs: number;
  /** The same if new connections fail too. */
  unreachableMs(brokerId: number): number;
  /** The same for failures of connections that no overload explains. */
  readonly blockedPortMs: number;
  /** The same for what a node sees of its own broker and disks. */
  ownStallMs(brokerId: number): number;
  /** The part of a sighting that counts; null: none, because the broker is not expected to respond. */
  weigh(sighting: BrokerSighting, isOwn: boolean): BrokerSighting | null;
  /** Whether the broker's disks count. They do not while it recovers its logs. */
  checksDisks(report: WatchReport): boolean;
  /** Whether the broker runs, so that its node's delays towards others can be blamed on it. */
  isRunning(brokerId: number): boolean;
  /** Whether the controller has stopped getting its fetches and heartbeats. */
  isFetchOverdue(brokerId: number): boolean;
  /** For how long this controller has been active without a fetch or a heartbeat of it. */
  missedForMs(brokerId: number): number;
  /** For how long it has been silent although it knows this controller. */
  lifelessMs(brokerId: number): number;
  /** Whether this controller has heard nothing of it for a whole session. */
  hasMissedSession(brokerId: number): boolean;
  /** Whether its own node has had only prompt responses from it for some seconds. */
  hasStayedPrompt(brokerId: number): boolean;
  /** Whether its fetch was overdue just now. The probes of a broker that wakes up succeed only a little later. */
  wasFetchOverdue(brokerId: number): boolean;
  /** The same, and no node had a response from it. */
  mayHavePaused(brokerId: number): boolean;
  isSidelined(brokerId: number): boolean;
  leadsOf(brokerId: number): number;
  rackOf(brokerId: number): string | null;
}

/** What one node sees of a broker on another node. */
export interface Link {
  readonly witness: WatchReport;
  readonly sighting: BrokerSighting;
  readonly severity: Severity;
}

/** Everything that the nodes see of one broker, and that its node sees of the others. */
export interface Views {
  readonly brokerId: number;
  own: BrokerSighting | null;
  /** Delayed links to it, and from its node. */
  readonly incoming: Link[];
  readonly outgoing: Link[];
  /** Other nodes that get prompt responses from it. */
  defenders: number[];
}

export function collectViews(reports: readonly WatchReport[], around: Circumstances): ReadonlyMap<number, Views> {
  const views = new Map<number, Views>();
  const viewsOf = (brokerId: number): Views => {
    const found = views.get(brokerId) ?? {
      brokerId,
      own: null,
      incoming: [],
      outgoing: [],
      defenders: [],
    };
    views.set(brokerId, found);
    return found;
  };
  for (const witness of reports) {
    for (const reported of witness.brokers) {
      const isOwn = witness.hasBroker && reported.brokerId === witness.nodeId;
      const sighting = around.weigh(reported, isOwn);
      if (sighting === null) continue;
      const target = viewsOf(sighting.brokerId);
      const [lifelessMs, unreachableMs] = [around.lifelessMs(target.brokerId), around.unreachableMs(target.brokerId)];
      const link = { witness, sighting, severity: severityOfLink(sighting, lifelessMs, around.stallMs, unreachableMs) };
      if (isOwn) target.own = sighting;
      else if (link.severity.value >= CONFIRMING_SEVERITY) {
        target.incoming.push(link);
        if (witness.hasBroker && around.isRunning(witness.nodeId)) viewsOf(witness.nodeId).outgoing.push(link);
      } else if (sighting.hasResponded) target.defenders.push(witness.nodeId);
    }
  }
  // The last reports of nodes that were lost together still say that they reach each other.
  const missing = [...views.values()].filter((each) => isMissing(each, around));
  const missingIds = new Set(missing.map(({ brokerId }) => brokerId));
  for (const each of missing) each.defenders = each.defenders.filter((nodeId) => !missingIds.has(nodeId));
  return views;
}

/** Whether the controller hears nothing of the broker, and a node cannot connect to it. */
export function isMissing({ brokerId, incoming }: Views, around: Circumstances): boolean {
  return incoming.some(({ sighting }) => sighting.isUnreachable === true) && around.isFetchOverdue(brokerId);
}

/** Whether the controller has long heard nothing of the broker, although other nodes get responses from it. */
export function isCutOffFromController({ brokerId, defenders }: Views, around: Circumstances): boolean {
  return defenders.length > 0 && around.lifelessMs(brokerId) >= HEARTBEAT_OVERDUE_MS;
}

export function linkText({ witness, sighting, severity }: Link): string {
  const what = severity.isStall ? 'no response' : 'only slow responses';
  const from = `broker ${sighting.brokerId} at ${sighting.address}`;
  return `Node ${witness.nodeId} has had ${what} from ${from} for ${secondsText(severity.forMs)}.`;
}
