/** Draws from a seed the order of the cases, and whom they hit. Both kinds of controllers get the same schedule. */
import { Draw } from '../../../src/checker/faults/draw.ts';
import { NODE_IDS, type NodeId } from '../addresses.ts';
import { rackOf } from '../node-properties.ts';
import { type Case, LASTING_MS, ROLES, type Role, type Setup, type Target } from './cases.ts';

export interface Episode extends Case {
  readonly role: Role;
  /** Which of the nodes that have the role fails. */
  readonly choice: number;
}

/** The episodes of one cluster. */
export interface Series {
  readonly setup: Setup;
  readonly episodes: readonly Episode[];
}

export interface ScheduleOptions {
  readonly seed: number;
  readonly cases: readonly Case[];
  /** For all clusters. Its lists add to those of a case, and its numbers replace them. */
  readonly setup: Partial<Setup>;
  /** null: the seed decides. */
  readonly role: Role | null;
  /** Of the lasting failures. null: each has its own length. */
  readonly lengthMs: number | null;
  /** No two cases share a cluster. */
  readonly isFresh: boolean;
}

export function scheduleOf({
  seed,
  cases,
  setup: chosen,
  role,
  lengthMs,
  isFresh,
}: ScheduleOptions): readonly Series[] {
  const clusters = new Map<string, Series>();
  for (const one of new Draw(seed, 'twin runs').shuffled(cases)) {
    // A case has its own stream, so it stays the same when it is repeated alone.
    const draw = new Draw(seed, one.name);
    const drawn = { choice: draw.below(6), role: draw.pick(ROLES) };
    const length = one.lengthMs < LASTING_MS || lengthMs === null ? {} : { lengthMs };
    const episode = { ...one, ...drawn, role: one.role ?? role ?? drawn.role, ...length };
    const setup = setupOf(one, chosen);
    const key = isFresh ? one.name : JSON.stringify([one.size, setup]);
    clusters.set(key, { setup, episodes: [...(clusters.get(key)?.episodes ?? []), episode] });
  }
  return [...clusters.values()];
}

function setupOf(own: Partial<Setup>, chosen: Partial<Setup>): Setup {
  const { isSecured = false, idlePartitions = 0, oldLogMiB = 0, slower = 1, moreLoads = [] } = { ...own, ...chosen };
  const both = (list: 'settings' | 'javaSettings' | 'librdkafkaSettings'): readonly string[] => [
    ...new Set([...(own[list] ?? []), ...(chosen[list] ?? [])]),
  ];
  const lists = {
    settings: both('settings'),
    javaSettings: both('javaSettings'),
    librdkafkaSettings: both('librdkafkaSettings'),
  };
  const { outdated = null, device = null, roundTripMs = 0, hasLoadBalancers = false } = own;
  const { hasReplicaLogin = false, hasFixedCoordinators = false } = own;
  const ofCase = { outdated, device, roundTripMs, hasLoadBalancers, hasReplicaLogin, hasFixedCoordinators };
  return { ...lists, ...ofCase, isSecured, idlePartitions, oldLogMiB, slower, moreLoads };
}

/** `hasRacks`: a broker has the role of the controller in its rack. */
export function nodesOf(
  { role, choice }: Pick<Episode, 'role' | 'choice'>,
  voters: readonly NodeId[],
  activeController: number,
  hasRacks = false,
): Pick<Target, 'node' | 'peer' | 'voter'> {
  const choose = (nodes: readonly NodeId[]): NodeId => {
    const chosen = nodes[choice % nodes.length];
    if (chosen === undefined) throw new Error(`the active controller ${activeController} is none of the nodes`);
    return chosen;
  };
  const voter = choose(voters.filter((id) => (id === activeController) === (role === 'active')));
  const isBeside = (id: NodeId, other: number): boolean =>
    id === other || (hasRacks && voters.some((one) => one === other && rackOf(one) === rackOf(id)));
  const node = NODE_IDS.find((id) => isBeside(id, voter)) ?? choose(NODE_IDS);
  return { voter, node, peer: choose(NODE_IDS.filter((id) => id !== node && !isBeside(id, activeController))) };
}
