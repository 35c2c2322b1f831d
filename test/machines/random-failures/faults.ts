/** Turns the faults of a schedule into failures of the machines. */
import { type MachineId, NODE_IDS, type NodeId } from '../addresses.ts';
import type { Failure } from '../failure.ts';
import { LISTENER_PORTS } from '../node-properties.ts';
import type { Fault, Role } from './schedule.ts';

const SLOW_KILOBITS = 200;

export type NodesByRole = Readonly<Record<Role, NodeId>>;

export function nodesByRole(active: NodeId): NodesByRole {
  const next = (node: NodeId): NodeId => NODE_IDS.find((other) => other > node) ?? NODE_IDS[0];
  return { active, follower: next(active), 'other follower': next(next(active)) };
}

export function failuresOf({ kind, role, peer }: Fault, nodes: NodesByRole): readonly Failure[] {
  const node = nodes[role];
  const cut = (peers: readonly MachineId[]): Failure[] => peers.map((one) => ({ kind: 'cut-link', node, peer: one }));
  switch (kind) {
    case 'blocked-port':
      return [{ kind, node, port: LISTENER_PORTS.REPLICAS }];
    case 'controller-fail-over':
      return [{ kind: 'blocked-port', node: nodes.active, port: LISTENER_PORTS.CONTROLLER }];
    case 'killed-cluster':
      return NODE_IDS.map((one) => ({ kind: 'killed-node', node: one }));
    case 'stopped-cluster':
      return NODE_IDS.map((one) => ({ kind: 'stopped-node', node: one }));
    case 'slow-link':
      return [{ kind, node, kilobitsPerSecond: SLOW_KILOBITS }];
    case 'cut-link':
      return cut([nodes[peer]]);
    case 'isolation':
      return cut(othersOf(node));
    case 'blackout':
      return cut([...othersOf(node), 'clients']);
    default:
      return [{ kind, node }];
  }
}

function othersOf(node: NodeId): readonly NodeId[] {
  return NODE_IDS.filter((other) => other !== node);
}
