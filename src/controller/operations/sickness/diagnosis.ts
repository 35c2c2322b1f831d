/**
 * Finds the brokers that explain the delays in the nodes' reports. A pure function of one moment.
 *
 * Invariants:
 * 1. What a node sees of its own disks and broker comes first, and explains the delays on its links.
 * 2. Each other delay between two nodes is blamed on one of them. A lost broker is taken first, and then the one with
 *    the most such links that are still unexplained.
 * 3. Between equals, the broker that is sidelined already is blamed, so the blame does not wander.
 * 4. A cut between two racks is blamed on one of them, also if each node probes only some brokers of the other.
 * 5. A broker that is cut off from the controller comes right after a lost one. Its session will end, so sidelining the
 *    other end would take both away, and could leave a partition without a leader.
 */
import { findOnClientPorts, findOnLinks, isCredible, peersOf } from './link-faults.ts';
import { findLongWait, findOnOwnNode } from './node-faults.ts';
import type { Finding } from './symptoms.ts';
import { type Circumstances, collectViews, isCutOffFromController, isMissing, type Link, type Views } from './views.ts';
import type { WatchReport } from './watch-report.ts';

export function diagnose(reports: readonly WatchReport[], around: Circumstances): readonly Finding[] {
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
  const blamedRacks = new Set([...views.keys()].filter(around.isSidelined).map(around.rackOf));
  for (let open = withOpenLinks([...views.values()], isOpen); ; open = withOpenLinks(open, isOpen)) {
    const racks = [...blamedRacks].filter((rack) => rack !== null && explainsAll(rack, open, around));
    const culprit = nextToBlame(open, racks, around);
    if (culprit === null) break;
    findings.set(culprit.brokerId, findOnLinks(culprit, around));
    blamedRacks.add(around.rackOf(culprit.brokerId));
  }
  const longWaits = reports.flatMap((report) => findLongWait(report, views.get(report.nodeId), around) ?? []);
  for (const finding of [...findOnClientPorts(reports, around), ...longWaits])
    if (!findings.has(finding.brokerId)) findings.set(finding.brokerId, finding);
  return [...findings.values()];
}

/** Keeps the links that no finding explains yet, and the brokers that have one. */
function withOpenLinks(all: readonly Views[], isOpen: (link: Link) => boolean): readonly Views[] {
  return all.flatMap((views) => {
    const [incoming, outgoing] = [views.incoming.filter(isOpen), views.outgoing.filter(isOpen)];
    return incoming.length + outgoing.length === 0 ? [] : { ...views, incoming, outgoing };
  });
}

/** Whether each link has an end in this rack. */
function explainsAll(rack: string, open: readonly Views[], around: Circumstances): boolean {
  const comesFromRack = ({ witness }: Link): boolean => witness.hasBroker && around.rackOf(witness.nodeId) === rack;
  return open.every(({ brokerId, incoming }) => around.rackOf(brokerId) === rack || incoming.every(comesFromRack));
}

/**
 * Invariants 2 to 5. `racks`: each has been blamed before, and would explain all links. The last criteria choose the
 * broker whose sidelining moves the fewest leaders.
 */
function nextToBlame(open: readonly Views[], racks: readonly (string | null)[], around: Circumstances): Views | null {
  const ranked = open.map((views) => {
    const { brokerId } = views;
    const isLost = isMissing(views, around) && views.defenders.length === 0;
    const rank = [
      Number(isLost),
      Number(isCutOffFromController(views, around)),
      Number(racks.includes(around.rackOf(brokerId))),
      peersOf(views).length,
      Number(around.isSidelined(brokerId)),
      views.incoming.length,
      -around.leadsOf(brokerId),
      brokerId,
    ];
    return { views, rank };
  });
  ranked.sort((a, b) => b.rank.map((value, at) => value - (a.rank[at] ?? 0)).find((gap) => gap !== 0) ?? 0);
  return ranked[0]?.views ?? null;
}
