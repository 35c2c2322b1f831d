/**
 * Says which delays between nodes count, and what fault of the network they show.
 *
 * Invariants:
 * 1. A node without a broker is not believed against a node that gets responses.
 * 2. A link is slow only if both ends respond promptly to their own nodes. Otherwise a broker may be busy, and its load
 *    would only make the next broker slow.
 * 3. Leaderships move only if connections fail, and if the machine is lost or no broker at the ends may have paused.
 * 4. If only two nodes are left, nothing shows which end of their slow link is at fault.
 * 5. An overload explains neither a port that no node can connect to, nor a link whose connections fail both ways.
 * 6. A broker at a broken link that cannot reach the controller keeps its leaderships, as on Kafka. It would not learn
 *    of a move, and would go on acknowledging messages.
 */
import type { BrokerSighting } from '../../../schema/commands/commands.ts';
import { CONFIRMING_SEVERITY, type Severity } from './severity.ts';
import { type Finding, observation, type Symptom } from './symptoms.ts';
import {
  type Circumstances,
  collectViews,
  isCutOffFromController,
  type Link,
  linkText,
  MAX_SEEN,
  type Views,
} from './views.ts';
import type { WatchReport } from './watch-report.ts';

export function isCredible(
  { witness, severity, sighting }: Link,
  target: Views | undefined,
  around: Circumstances,
): boolean {
  if (target === undefined) return false;
  const areBothPrompt = target.own !== null && [target.brokerId, witness.nodeId].every(around.hasStayedPrompt);
  if (!severity.isStall && !areBothPrompt) return false; // invariant 2
  // Its own node knows best why it does not respond.
  if (sighting.isUnreachable !== true && isWaiting(target.own, around)) return false;
  if (witness.hasBroker && around.isRunning(witness.nodeId)) return true;
  // Invariant 1.
  return target.defenders.length === 0 && (target.incoming.length > 1 || around.isFetchOverdue(sighting.brokerId));
}

/** What the delayed links of one broker show together. */
interface Evidence {
  readonly views: Views;
  readonly worst: Severity;
  /** Whether new connections fail on one of the links. */
  readonly isBlocked: boolean;
}

export function findOnLinks(views: Views, around: Circumstances): Finding {
  const links = linksOf(views);
  const worst = links.map(({ severity }) => severity).reduce((a, b) => (b.value > a.value ? b : a));
  const evidence = { views, worst, isBlocked: worst.isStall && countFailures(links) > 0 };
  if (!worst.isStall) return slowLink(evidence);
  if (views.incoming.length === 0 || views.defenders.length > 0) return brokenLink(evidence, around);
  return around.isFetchOverdue(views.brokerId) ? lostBroker(evidence, around) : unreachableBroker(evidence, around);
}

/** Probes succeed, but slowly. */
function slowLink(evidence: Evidence): Finding {
  const { views, worst } = evidence;
  // A slow link is slow for both ends. A node that lacks processor time is slow only for the others.
  const isSlowBothWays = views.incoming.length > 0 && views.outgoing.length > 0;
  const hasThirdNode = peersOf(views).length + views.defenders.length > 1; // invariant 4
  return { ...commonFinding('LINK_SLOW', evidence), isCertain: worst.value >= 1 && isSlowBothWays && hasThirdNode };
}

/** Some links of the broker fail, but nothing shows that all do. */
function brokenLink(evidence: Evidence, around: Circumstances): Finding {
  const { views, worst, isBlocked } = evidence;
  const mayPass = mayAnEndBePaused(views, around);
  const isCutBothWays = countFailures(views.incoming) > 0 && countFailures(views.outgoing) > 0;
  const isBeyondLoad = isCutBothWays && !mayPass && worst.forMs >= around.blockedPortMs; // invariant 5
  const mandate = isBlocked && !mayPass ? 'MOVES' : 'AFTER_LOCK_OUT'; // invariant 3
  return {
    ...commonFinding('LINK_BROKEN', evidence),
    isCertain: (worst.value >= 1 && isBlocked) || isBeyondLoad,
    mandate: isCutOffFromController(views, around) ? 'NOTHING' : mandate, // invariant 6
  };
}

/** No other node gets a response from the broker, but the active controller gets its requests. */
function unreachableBroker(evidence: Evidence, around: Circumstances): Finding {
  const { views, worst, isBlocked } = evidence;
  const mayPass = around.wasFetchOverdue(views.brokerId) || mayAnEndBePaused(views, around);
  const isPortBlocked = countFailures(views.incoming) > 1;
  const isBeyondLoad = isPortBlocked && !mayPass && worst.forMs >= around.blockedPortMs; // invariant 5
  return {
    ...commonFinding('UNREACHABLE', evidence),
    isCertain: (worst.value >= 1 && isBlocked) || isBeyondLoad,
    mandate: isBlocked && !mayPass ? 'MOVES' : 'AFTER_LOCK_OUT', // invariant 3
  };
}

/**
 * Neither another node nor the active controller hears anything of the broker. Both must have lasted, because one link
 * may have failed long before the others.
 */
function lostBroker(evidence: Evidence, around: Circumstances): Finding {
  const { views, worst, isBlocked } = evidence;
  const common = commonFinding('LOST', evidence);
  return {
    ...common,
    seen: [...common.seen, 'The active controller gets no requests from it.'],
    isCertain: worst.value >= 1 && around.missedForMs(views.brokerId) >= around.blockedPortMs,
    mandate: isBlocked ? 'MOVES' : 'AFTER_LOCK_OUT', // invariant 3
    isDown: isBlocked,
    mayServeBrokers: false,
  };
}

/** The part of a finding that follows from the links in the same way for each symptom. It permits nothing. */
function commonFinding(symptom: Symptom, { views, worst, isBlocked }: Evidence): Finding {
  const { brokerId, defenders } = views;
  const links = linksOf(views);
  const seen = links.slice(0, MAX_SEEN).map(linkText);
  if (defenders.length > 0) seen.push(`It responds promptly to node ${defenders.slice(0, MAX_SEEN).join(', ')}.`);
  return {
    ...observation(brokerId, symptom, worst.forMs, seen),
    blocked: isBlocked ? 'REPLICAS' : null,
    peers: peersOf(views),
    mayServeBrokers: !links.some(({ witness }) => witness.hasBroker),
  };
}

/** Connections also fail while a paused or busy broker does not accept them. */
function mayAnEndBePaused(views: Views, around: Circumstances): boolean {
  return isWaiting(views.own, around) || [views.brokerId, ...peersOf(views)].some(around.mayHavePaused);
}

function linksOf({ incoming, outgoing }: Views): readonly Link[] {
  return [...incoming, ...outgoing];
}

/** On how many of these links new connections fail. */
function countFailures(links: readonly Link[]): number {
  return links.filter(({ sighting }) => sighting.isUnreachable === true).length;
}

/** A port for clients is blocked if at least two nodes cannot connect to it, and only its own node gets responses. */
export function findOnClientPorts(reports: readonly WatchReport[], around: Circumstances): readonly Finding[] {
  const byAddress = new Map<string, WatchReport[]>();
  for (const { clientPorts = [] } of reports)
    for (const sighting of clientPorts) if (isWaiting(sighting, around)) byAddress.set(sighting.address, []);
  for (const report of reports)
    for (const sighting of report.clientPorts ?? [])
      byAddress.get(sighting.address)?.push({ ...report, brokers: [sighting] });
  return [...byAddress.values()].flatMap((atAddress) => {
    return [...collectViews(atAddress, around).values()].flatMap((views): Finding[] => {
      const { brokerId, incoming, defenders, own } = views;
      if (incoming.length < 2 || defenders.length > 0 || isWaiting(own, around) || around.isFetchOverdue(brokerId))
        return [];
      const finding = findOnLinks(views, around);
      return finding.symptom === 'UNREACHABLE' ? [{ ...finding, blocked: 'CLIENTS', peers: [] }] : [];
    });
  });
}

export function peersOf({ incoming, outgoing }: Pick<Views, 'incoming' | 'outgoing'>): readonly number[] {
  const ids = [...incoming.map(({ witness }) => witness.nodeId), ...outgoing.map(({ sighting }) => sighting.brokerId)];
  return [...new Set(ids)].sort((a, b) => a - b);
}

function isWaiting(sighting: BrokerSighting | null, { stallMs }: Circumstances): boolean {
  return sighting !== null && sighting.waitingMs >= CONFIRMING_SEVERITY * stallMs;
}
