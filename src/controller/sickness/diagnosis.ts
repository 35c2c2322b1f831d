/**
 * Finds the brokers that explain the delays in the nodes' reports. A pure function of one moment.
 *
 * Invariants:
 * 1. A broker is frozen only if its own node gets no response, and no other node gets one.
 * 2. Each delay between two nodes is blamed on one of them. The broker with the most such links is taken first.
 * 3. A node without a broker is never blamed, and is not believed against a node that gets responses.
 * 4. A broker that is slow towards its own node too is busy. Its load would only make the next broker slow.
 * 5. Between equals, the broker that is sidelined already is blamed, so the blame does not wander.
 */
import type { BrokerSighting, ReportNodeCommand, Symptom } from '../../schema/commands/commands.ts';
import { NOTABLE, type Severity, severityOf, severityOfDisk } from './severity.ts';
import { type Finding, secondsText } from './symptoms.ts';

/** A story names at most this many witnesses. */
const MAX_SEEN = 8;

/** What the controller knows apart from the reports. */
export interface Circumstances {
  /** How long a stall must last. */
  readonly stallMs: number;
  /** The part of a sighting that counts; null: none, because the broker is not expected to respond. */
  weigh(sighting: BrokerSighting, isOwn: boolean): BrokerSighting | null;
  /** Whether the broker's disks count. They do not while it recovers its logs. */
  checksDisks(report: ReportNodeCommand): boolean;
  /** Whether the broker runs, so that its node's delays towards others can be blamed on it. */
  isRunning(brokerId: number): boolean;
  /** Whether the controller has stopped getting its fetches and heartbeats. */
  isSilent(brokerId: number): boolean;
  isSidelined(brokerId: number): boolean;
  leadsOf(brokerId: number): number;
}

/** What one node sees of a broker on another node. */
interface Link {
  readonly witness: ReportNodeCommand;
  readonly sighting: BrokerSighting;
  readonly severity: Severity;
}

/** Everything that the nodes see of one broker, and that its node sees of the others. */
interface Views {
  readonly brokerId: number;
  own: BrokerSighting | null;
  /** Delayed links to it, and from its node. */
  readonly incoming: Link[];
  readonly outgoing: Link[];
  /** Other nodes that get prompt responses from it. */
  readonly defenders: number[];
  /** Brokers from which its node gets prompt responses. */
  readonly reached: number[];
}

export function diagnose(reports: readonly ReportNodeCommand[], around: Circumstances): readonly Finding[] {
  const views = collectViews(reports, around);
  const findings = new Map<number, Finding>();
  for (const report of reports) {
    const finding = report.hasBroker ? findOnOwnNode(report, views.get(report.nodeId), around) : null;
    if (finding !== null) findings.set(finding.brokerId, finding);
  }
  const isOpen = (link: Link): boolean =>
    !findings.has(link.sighting.brokerId) &&
    !(link.witness.hasBroker && findings.has(link.witness.nodeId)) &&
    isCredible(link, views.get(link.sighting.brokerId), around);
  for (const view of inOrderOfBlame([...views.values()], isOpen, around)) {
    const [incoming, outgoing] = [view.incoming.filter(isOpen), view.outgoing.filter(isOpen)];
    if (incoming.length + outgoing.length > 0)
      findings.set(view.brokerId, findOnLinks({ ...view, incoming, outgoing }, around));
  }
  return [...findings.values()];
}

function collectViews(reports: readonly ReportNodeCommand[], around: Circumstances): ReadonlyMap<number, Views> {
  const views = new Map<number, Views>();
  const viewsOf = (brokerId: number): Views => {
    const found = views.get(brokerId) ?? {
      brokerId,
      own: null,
      incoming: [],
      outgoing: [],
      defenders: [],
      reached: [],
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
      const link = { witness, sighting, severity: severityOf(sighting, around.stallMs) };
      if (isOwn) target.own = sighting;
      else if (link.severity.value >= NOTABLE) {
        target.incoming.push(link);
        if (witness.hasBroker && around.isRunning(witness.nodeId)) viewsOf(witness.nodeId).outgoing.push(link);
      } else if (sighting.hasResponded) {
        target.defenders.push(witness.nodeId);
        if (witness.hasBroker) viewsOf(witness.nodeId).reached.push(sighting.brokerId);
      }
    }
  }
  return views;
}

function findOnOwnNode(report: ReportNodeCommand, views: Views | undefined, around: Circumstances): Finding | null {
  const { nodeId: brokerId } = report;
  const disks = (around.checksDisks(report) ? report.disks : [])
    .map((disk) => ({ disk, severity: severityOfDisk(disk, around.stallMs) }))
    .sort((a, b) => b.severity.value - a.severity.value);
  const appends = disks.flatMap(({ disk }) => (disk.operation === 'APPEND' ? [disk.waitingMs] : []));
  const frozenMs = views?.defenders.length === 0 ? (views.own?.waitingMs ?? 0) : 0; // invariant 1
  const hungMs = Math.max(frozenMs, ...appends);
  const stuckMs = Math.max(frozenMs, appends.length === 0 ? 0 : Math.min(...appends));
  const common = { brokerId, peers: [], reached: [], hungMs, stuckMs };
  const others = (views?.incoming ?? []).slice(0, MAX_SEEN).map(linkText);
  const [worst] = disks;
  const frozen = frozenMs / around.stallMs;
  // A hung disk soon blocks the broker's threads too. It is the cause, so it comes first.
  if (worst !== undefined && worst.severity.value >= Math.max(NOTABLE, Math.min(1, frozen))) {
    const { disk, severity } = worst;
    const what = `${disk.operation === 'APPEND' ? 'Writes' : 'Flushes'} of node ${brokerId} to ${disk.path}`;
    const seen = `${what} have ${severity.isStall ? 'been stuck' : 'been slow'} for ${secondsText(severity.forMs)}.`;
    const symptom = severity.isStall ? 'DISK_HUNG' : 'DISK_SLOW';
    return { ...common, symptom, isCertain: severity.value >= 1, forMs: severity.forMs, seen: [seen, ...others] };
  }
  if (frozen < NOTABLE) return null;
  const seen = `Node ${brokerId} has had no response from its own broker for ${secondsText(frozenMs)}.`;
  return { ...common, symptom: 'FROZEN', isCertain: frozen >= 1, forMs: frozenMs, seen: [seen, ...others] };
}

function isCredible({ witness, severity, sighting }: Link, target: Views | undefined, around: Circumstances): boolean {
  if (target === undefined) return false;
  if (!severity.isStall && (target.own?.slowForMs ?? 0) > 0) return false; // invariant 4
  if (witness.hasBroker && around.isRunning(witness.nodeId)) return true;
  // Invariant 3.
  return target.defenders.length === 0 && (target.incoming.length > 1 || around.isSilent(sighting.brokerId));
}

/** Invariants 2 and 5. The last criteria choose the broker whose sidelining moves the fewest leaders. */
function inOrderOfBlame(all: readonly Views[], isOpen: (link: Link) => boolean, around: Circumstances): Views[] {
  return all
    .filter(({ incoming, outgoing }) => incoming.length + outgoing.length > 0)
    .map((views) => {
      const [incoming, outgoing] = [views.incoming.filter(isOpen), views.outgoing.filter(isOpen)];
      const { brokerId } = views;
      const peers = peersOf({ incoming, outgoing }).length;
      const rank = [peers, Number(around.isSidelined(brokerId)), incoming.length, -around.leadsOf(brokerId), brokerId];
      return { views, rank };
    })
    .sort((a, b) => b.rank.map((value, at) => value - (a.rank[at] ?? 0)).find((gap) => gap !== 0) ?? 0)
    .map(({ views }) => views);
}

function peersOf({ incoming, outgoing }: Pick<Views, 'incoming' | 'outgoing'>): readonly number[] {
  const ids = [...incoming.map(({ witness }) => witness.nodeId), ...outgoing.map(({ sighting }) => sighting.brokerId)];
  return [...new Set(ids)].sort((a, b) => a - b);
}

function findOnLinks(views: Views, around: Circumstances): Finding {
  const { brokerId, incoming, outgoing, defenders, reached } = views;
  const links = [...incoming, ...outgoing];
  const worst = links.map(({ severity }) => severity).reduce((a, b) => (b.value > a.value ? b : a));
  let symptom: Symptom = 'LINK_BROKEN';
  if (!worst.isStall) symptom = 'LINK_SLOW';
  else if (incoming.length > 0 && defenders.length === 0) symptom = around.isSilent(brokerId) ? 'LOST' : 'UNREACHABLE';
  const seen = links.slice(0, MAX_SEEN).map(linkText);
  if (defenders.length > 0) seen.push(`It responds promptly to node ${defenders.slice(0, MAX_SEEN).join(', ')}.`);
  if (symptom === 'LOST') seen.push('The active controller gets no requests from it.');
  const isCertain = worst.value >= 1;
  return {
    brokerId,
    symptom,
    isCertain,
    forMs: worst.forMs,
    seen,
    peers: peersOf(views),
    reached,
    hungMs: 0,
    stuckMs: 0,
  };
}

function linkText({ witness, sighting, severity }: Link): string {
  const what = severity.isStall ? 'no response' : 'only slow responses';
  const from = `broker ${sighting.brokerId} at ${sighting.address}`;
  return `Node ${witness.nodeId} has had ${what} from ${from} for ${secondsText(severity.forMs)}.`;
}
