/**
 * Finds the brokers that explain the delays in the nodes' reports. A pure function of one moment.
 *
 * Invariants:
 * 1. What a node sees of its own disks and broker comes first, and explains the delays on its links.
 * 2. Each other delay between two nodes is blamed on one of them. A lost broker is taken first, and then the one with
 *    the most such links that are still unexplained. So a cut between two zones is blamed on one of them.
 * 3. Between equals, the broker that is sidelined already is blamed, so the blame does not wander.
 */
import { findOnClientPorts, findOnLinks, isCredible, peersOf } from './link-faults.ts';
import { findLongWait, findOnOwnNode } from './node-faults.ts';
import type { Finding } from './symptoms.ts';
import { type Circumstances, collectViews, isMissing, type Link, type Views } from './views.ts';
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
  for (;;) {
    const culprit = nextToBlame([...views.values()], isOpen, around);
    if (culprit === null) break;
    findings.set(culprit.brokerId, findOnLinks(culprit, around));
  }
  const longWaits = reports.flatMap((report) => findLongWait(report, views.get(report.nodeId), around) ?? []);
  for (const finding of [...findOnClientPorts(reports, around), ...longWaits])
    if (!findings.has(finding.brokerId)) findings.set(finding.brokerId, finding);
  return [...findings.values()];
}

/**
 * Invariants 2 and 3. The last criteria choose the broker whose sidelining moves the fewest leaders. The result has
 * only the links that no finding explains yet; null: there are none.
 */
function nextToBlame(all: readonly Views[], isOpen: (link: Link) => boolean, around: Circumstances): Views | null {
  const ranked = all.flatMap((views) => {
    const [incoming, outgoing] = [views.incoming.filter(isOpen), views.outgoing.filter(isOpen)];
    if (incoming.length + outgoing.length === 0) return [];
    const { brokerId } = views;
    const isLost = isMissing(views, around) && views.defenders.length === 0;
    const rank = [
      Number(isLost),
      peersOf({ incoming, outgoing }).length,
      Number(around.isSidelined(brokerId)),
      incoming.length,
      -around.leadsOf(brokerId),
      brokerId,
    ];
    return { views: { ...views, incoming, outgoing }, rank };
  });
  ranked.sort((a, b) => b.rank.map((value, at) => value - (a.rank[at] ?? 0)).find((gap) => gap !== 0) ?? 0);
  return ranked[0]?.views ?? null;
}
