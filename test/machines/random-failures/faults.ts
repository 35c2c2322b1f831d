/** Turns the faults of a schedule into failures of the machines. */
import { NODE_IDS, type NodeId } from '../addresses.ts';
import type { Failure } from '../failure.ts';
import { type Layout, LISTENER_PORTS, nodesOfLayout, rackOf } from '../node-properties.ts';
import { cuts, cutZoneLink, isolateZone, loseZone } from '../zone-failures.ts';
import { type Fault, hasPeer, isOfCluster, type Role } from './schedule.ts';

const SLOW_KILOBITS = 200;

/** A role names a broker. Beside separate controllers, `active` is a broker in the zone of the active one. */
export interface NodesByRole extends Readonly<Record<Role, NodeId>> {
  readonly layout: Layout;
  readonly activeController: NodeId;
}

export function nodesByRole(activeController: NodeId, layout: Layout = 'combined'): NodesByRole {
  const next = (node: NodeId): NodeId => NODE_IDS.find((other) => other > node) ?? NODE_IDS[0];
  const active = NODE_IDS.find((node) => rackOf(node) === rackOf(activeController)) ?? NODE_IDS[0];
  return { layout, activeController, active, follower: next(active), 'other follower': next(next(active)) };
}

export function failuresOf({ kind, role, peer }: Fault, nodes: NodesByRole): readonly Failure[] {
  const { layout, activeController } = nodes;
  const node = nodes[role];
  const others = nodesOfLayout(layout).filter((other) => other !== node);
  switch (kind) {
    case 'blocked-port':
      return [{ kind, node, port: LISTENER_PORTS.REPLICAS }];
    case 'controller-fail-over':
      return [{ kind: 'blocked-port', node: activeController, port: LISTENER_PORTS.CONTROLLER }];
    case 'killed-cluster':
      return nodesOfLayout(layout).map((one) => ({ kind: 'killed-node', node: one }));
    case 'stopped-cluster':
      return nodesOfLayout(layout).map((one) => ({ kind: 'stopped-node', node: one }));
    case 'slow-link':
      return [{ kind, node, kilobitsPerSecond: SLOW_KILOBITS }];
    case 'cut-link':
      return cuts([node], [nodes[peer]]);
    case 'isolation':
      return cuts([node], others);
    case 'blackout':
      return cuts([node], [...others, 'clients']);
    case 'controller-link':
      return cuts([node], [activeController]);
    case 'zone-link':
      return cutZoneLink(node, nodes[peer], layout);
    case 'zone-cut-off':
      return isolateZone(node, layout);
    case 'zone-lost':
      return loseZone(node, layout);
    default:
      return [{ kind, node }];
  }
}

/** The nodes that a fault hits. A cut link hits both its ends, but an isolation only those that are cut off. */
export function victimsOf(fault: Fault, nodes: NodesByRole): readonly NodeId[] {
  const ends = failuresOf(fault, nodes).flatMap((one) =>
    hasPeer(fault) && 'peer' in one && one.peer !== 'clients' ? [one.node, one.peer] : one.node,
  );
  return [...new Set(ends)];
}

/** The kind and the place, as in the output. */
export function placeText(fault: Fault, nodes: NodesByRole): string {
  const { kind, role, peer } = fault;
  if (isOfCluster(kind)) return kind;
  return `${kind} of node ${nodes[role]} (${role})${hasPeer(fault) ? ` to node ${nodes[peer]}` : ''}`;
}
