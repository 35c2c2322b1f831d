/** The failures that the benchmark measures, and the node that each one hits. */
import { NODE_IDS, type NodeId } from '../../test/machines/addresses.ts';
import type { Failure } from '../../test/machines/failure.ts';
import { LISTENER_PORTS } from '../../test/machines/node-properties.ts';

export interface Case {
  readonly name: string;
  readonly title: string;
  /** `peer`: another node, whose controller is a follower. */
  readonly failure: (node: NodeId, peer: NodeId) => Failure;
  /** Its figure is the share of delayed messages, so it always lasts for the full time. */
  readonly isAlwaysHeld?: boolean;
}

const SLOW_KILOBITS = 200;

export const CASES: readonly Case[] = [
  {
    name: 'port',
    title: 'port for replicas blocked',
    failure: (node) => ({ kind: 'blocked-port', node, port: LISTENER_PORTS.REPLICAS }),
  },
  { name: 'link', title: 'link to another node cut', failure: (node, peer) => ({ kind: 'cut-link', node, peer }) },
  { name: 'hang', title: 'disk hangs', failure: (node) => ({ kind: 'hung-disk', node }) },
  { name: 'freeze', title: 'JVM frozen', failure: (node) => ({ kind: 'frozen-jvm', node }) },
  { name: 'machine', title: 'machine lost', failure: (node) => ({ kind: 'lost-machine', node }) },
  { name: 'crash', title: 'kill -9 of the JVM', failure: (node) => ({ kind: 'killed-jvm', node }) },
  { name: 'kill', title: 'kill -9 of all processes', failure: (node) => ({ kind: 'killed-node', node }) },
  {
    name: 'slow',
    title: `link of ${SLOW_KILOBITS} kbit/s`,
    failure: (node) => ({ kind: 'slow-link', node, kilobitsPerSecond: SLOW_KILOBITS }),
    isAlwaysHeld: true,
  },
  { name: 'full', title: 'disk full', failure: (node) => ({ kind: 'full-disk', node }) },
];

/** The role of the controller on the node that fails. */
export const ROLES = ['follower', 'active'] as const;
export type Role = (typeof ROLES)[number];

/** The failure in run number `run`. The two followers take turns. */
export function failureOf(one: Case, role: Role, activeController: number, run: number): Failure {
  const active = NODE_IDS.find((node) => node === activeController);
  const followers = NODE_IDS.filter((node) => node !== active);
  const [first, second] = run % 2 === 0 ? followers : followers.toReversed();
  if (active === undefined || first === undefined || second === undefined)
    throw new Error(`the active controller ${activeController} is none of the nodes`);
  return role === 'active' ? one.failure(active, first) : one.failure(first, second);
}
