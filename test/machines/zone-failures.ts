/** The failures of whole zones. Each function takes any node of a zone. */
import type { MachineId, NodeId } from './addresses.ts';
import type { Failure } from './failure.ts';
import { type Layout, nodesOfLayout, zoneOf } from './node-properties.ts';

export function cuts(near: readonly NodeId[], far: readonly MachineId[]): readonly Failure[] {
  return near.flatMap((node) => far.map((peer) => ({ kind: 'cut-link', node, peer })));
}

export function cutZoneLink(node: NodeId, peer: NodeId, layout: Layout): readonly Failure[] {
  return cuts(zoneOf(node, layout), zoneOf(peer, layout));
}

/** The clients still reach the zone. */
export function isolateZone(node: NodeId, layout: Layout): readonly Failure[] {
  const zone = zoneOf(node, layout);
  const others = nodesOfLayout(layout).filter((other) => !zone.includes(other));
  return cuts(zone, others);
}

export function loseZone(node: NodeId, layout: Layout): readonly Failure[] {
  return zoneOf(node, layout).map((member) => ({ kind: 'lost-machine', node: member }));
}
