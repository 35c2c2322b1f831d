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
import { NOTABLE } from './severity.ts';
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
  const areBothPrompt = target.own !== null && [target.brokerId, witness.nodeId].every(around.isPrompt);
  if (!severity.isStall && !areBothPrompt) return false; // invariant 2
  // Its own node knows best why it does not respond.
  if (sighting.isUnreachable !== true && isWaiting(target.own, around)) return false;
  if (witness.hasBroker && around.isRunning(witness.nodeId)) return true;
  // Invariant 1.
  return target.defenders.length === 0 && (target.incoming.length > 1 || around.isSilent(sighting.brokerId));
}

export function findOnLinks(views: Views, around: Circumstances): Finding {
  const { brokerId, incoming, outgoing, defenders } = views;
  const links = [...incoming, ...outgoing];
  const worst = links.map(({ severity }) => severity).reduce((a, b) => (b.value > a.value ? b : a));
  let symptom: Symptom = 'LINK_BROKEN';
  if (!worst.isStall) symptom = 'LINK_SLOW';
  else if (incoming.length > 0 && defenders.length === 0) symptom = around.isSilent(brokerId) ? 'LOST' : 'UNREACHABLE';
  const seen = links.slice(0, MAX_SEEN).map(linkText);
  if (defenders.length > 0) seen.push(`It responds promptly to node ${defenders.slice(0, MAX_SEEN).join(', ')}.`);
  if (symptom === 'LOST') seen.push('The active controller gets no requests from it.');
  const peers = peersOf(views);
  const isBlocked = worst.isStall && links.some(({ sighting }) => sighting.isUnreachable === true);
  // Connections also fail while a paused or busy broker does not accept them.
  const mayBeAsleep = symptom !== 'LINK_BROKEN' && around.wasSilent(brokerId);
  const mayPass = mayBeAsleep || isWaiting(views.own, around) || [brokerId, ...peers].some(around.mayHavePaused);
  // A slow link is slow for both ends. A node that lacks processor time is slow only for the others.
  const isSlowBothWays = incoming.length > 0 && outgoing.length > 0 && peers.length + defenders.length > 1; // invariant 4
  const isProven = worst.isStall ? isBlocked || symptom === 'LOST' : isSlowBothWays;
  const failuresIn = (some: readonly Link[]): number => some.filter((one) => one.sighting.isUnreachable).length;
  const isPortBlocked = symptom === 'UNREACHABLE' && failuresIn(incoming) > 1;
  const isCutBothWays = symptom === 'LINK_BROKEN' && failuresIn(incoming) > 0 && failuresIn(outgoing) > 0;
  const isBeyondLoad = (isPortBlocked || isCutBothWays) && !mayPass; // invariant 5
  const isDown = symptom === 'LOST' && isBlocked;
  const mandateAtStall = isDown || (isBlocked && !mayPass) ? 'MOVES' : 'AFTER_LOCK_OUT'; // invariant 3
  return {
    ...observation(brokerId, symptom, worst.forMs, seen),
    isCertain: (worst.value >= 1 && isProven) || (isBeyondLoad && worst.forMs >= around.blockedPortMs),
    mandate: worst.isStall && !isCutOffFromController(views, around) ? mandateAtStall : 'NOTHING', // invariant 6
    blocked: isBlocked ? 'REPLICAS' : null,
    peers,
    isDown,
    mayServeBrokers: symptom !== 'LOST' && !links.some(({ witness }) => witness.hasBroker),
  };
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
      if (incoming.length < 2 || defenders.length > 0 || isWaiting(own, around) || around.isSilent(brokerId)) return [];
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
  return sighting !== null && sighting.waitingMs >= NOTABLE * stallMs;
}
