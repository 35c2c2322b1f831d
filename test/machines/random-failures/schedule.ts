/**
 * Draws from a seed what happens in a run, and when. A schedule names nodes by their role, because nobody knows
 * beforehand which controller will be active. Each kind comes once before any comes again, so short runs are varied.
 */
import { Draw } from '../../../src/checker/faults/draw.ts';
import type { Failure } from '../failure.ts';

/** The roles are assigned when an episode begins, and stay until it ends. */
export const ROLES = ['active', 'follower', 'other follower'] as const;
export type Role = (typeof ROLES)[number];

/** `isolation` cuts the links to both other nodes, and `blackout` also that to the clients. */
type OfNode = Exclude<Failure['kind'], OfTwinRuns> | 'isolation' | 'blackout';
/** `controller-fail-over` blocks the port of the active controller. The other two end all nodes at once. */
export type FaultKind = OfNode | OfZones | 'controller-fail-over' | 'killed-cluster' | 'stopped-cluster';
/** These are the failures of the twin runs that have the same names. */
type OfZones = 'controller-link' | 'zone-link' | 'zone-cut-off' | 'zone-lost';
type OfTwinRuns =
  | 'hung-device'
  | 'no-new-connections'
  | 'capped-disk'
  | 'cpu-limit'
  | 'slow-jvm'
  | 'lost-packets'
  | 'frozen-program'
  | 'killed-program';

export interface Fault {
  readonly kind: FaultKind;
  readonly role: Role;
  /** The other end of a cut link. */
  readonly peer: Role;
  /** From the start of the episode. */
  readonly afterMs: number;
  readonly lengthMs: number;
}

const OPERATION_KINDS = ['demote', 'replication-factor', 'reassign', 'rebalance', 'transfer-leader'] as const;

/** An operator's command at the start of an episode. A demotion lasts until its end. */
export interface Operation {
  readonly kind: (typeof OPERATION_KINDS)[number];
  readonly role: Role;
}

/** Its faults may overlap. The next episode waits until they are mended, but not until the cluster has recovered. */
export interface Episode {
  readonly atMs: number;
  readonly faults: readonly Fault[];
  readonly operation: Operation | null;
  /** Whether it begins with `brokers promote` for each broker that only waits for its return. */
  readonly promotes: boolean;
}

export type Schedule = readonly Episode[];

export const FAULT_KINDS: readonly FaultKind[] = Object.keys({
  'blocked-port': true,
  'cut-link': true,
  'slow-link': true,
  isolation: true,
  blackout: true,
  'hung-disk': true,
  'full-disk': true,
  'frozen-jvm': true,
  'stopped-jvm': true,
  'stopped-node': true,
  'killed-jvm': true,
  'killed-node': true,
  'lost-machine': true,
} satisfies Record<OfNode, true>) as FaultKind[];

type Shares = Readonly<Partial<Record<FaultKind | 'restart', number>>>;

/**
 * How often each kind comes among 20 faults of the mode `transactions`. Those that end a JVM are rare, because its
 * start takes long. The exception is a lost machine, where Quorate and Kafka's controllers differ most.
 */
const SHARES: Shares = {
  'lost-machine': 3,
  'frozen-jvm': 3,
  'hung-disk': 3,
  'cut-link': 2,
  isolation: 2,
  'controller-fail-over': 2,
  'blocked-port': 1,
  'killed-jvm': 1,
  'killed-node': 1,
  'stopped-node': 1,
  restart: 1,
};

/** The same for separate controllers, and brokers in three zones. */
const SHARES_IN_ZONES: Shares = {
  'zone-link': 4,
  'zone-cut-off': 4,
  'controller-link': 3,
  'zone-lost': 2,
  'frozen-jvm': 2,
  'hung-disk': 2,
  'killed-jvm': 1,
  isolation: 1,
  'controller-fail-over': 1,
};

export const SESSION_MS = 9_000;
export const BLIP_MS = 500;
const LONGEST_MS = 20_000;
const PAUSE_MS = 5_000;
const FIRST_MS = 2_000;

/** Failures of all kinds. A third of them last longer than a session, and a third of the episodes have two. */
export function randomSchedule(seed: number, lengthMs: number): Schedule {
  const draw = new Draw(seed, 'random failures');
  const [nextKind, nextOperation] = [deal(draw, FAULT_KINDS), deal(draw, OPERATION_KINDS)];
  const nextLength = deal(draw, [
    () => draw.spread(BLIP_MS, 3_000),
    () => draw.between(3_000, SESSION_MS),
    () => draw.between(SESSION_MS + 1_000, LONGEST_MS),
  ]);
  const fault = (afterMs: number): Fault => ({
    kind: nextKind(),
    ...drawRoles(draw),
    afterMs,
    lengthMs: nextLength()(),
  });
  const episodes: Episode[] = [];
  for (let atMs = FIRST_MS; ;) {
    const operation = draw.chance(2) ? { kind: nextOperation(), role: draw.pick(ROLES) } : null;
    // The command needs a moment to start.
    const first = fault(operation === null ? 0 : draw.between(500, 2_000));
    const second = draw.chance(3) ? [fault(first.afterMs + draw.below(first.lengthMs))] : [];
    const faults = [first, ...second.map((one) => apartFrom(first, one))];
    const episode = { atMs, faults, operation, promotes: draw.chance(2) };
    if (endOf(episode) > lengthMs) return episodes;
    episodes.push(episode);
    atMs = endOf(episode) + draw.between(3_000, 15_000);
  }
}

/** First events that must cost a broker nothing, and then pauses, which may cost it its leaderships. */
export function harmlessSchedule(seed: number, lengthMs: number): Schedule {
  const draw = new Draw(seed, 'harmless events');
  const [nextKind, nextRole] = [deal<FaultKind>(draw, ['hung-disk', 'blackout']), deal(draw, ROLES)];
  const episodes: Episode[] = [];
  for (let atMs = FIRST_MS; ;) {
    const isPause = atMs > lengthMs / 2;
    const fault: Fault = {
      kind: isPause ? 'frozen-jvm' : nextKind(),
      ...withPeer(draw, nextRole()),
      afterMs: 0,
      lengthMs: isPause ? PAUSE_MS : BLIP_MS,
    };
    const episode = { atMs, faults: [fault], operation: null, promotes: false };
    if (endOf(episode) > lengthMs) return episodes;
    episodes.push(episode);
    atMs = endOf(episode) + draw.between(2_000, 4_000) + (isPause ? PAUSE_MS : 0);
  }
}

/**
 * The faults of each incident, `count` in all. Some incidents have two, on different nodes. An incident has no time,
 * because it begins when the cluster has recovered from the last one.
 */
export function randomIncidents(seed: number, count: number, hasZones = false): readonly (readonly Fault[])[] {
  const draw = new Draw(seed, 'incidents');
  const shares = Object.entries(hasZones ? SHARES_IN_ZONES : SHARES) as [keyof Shares, number][];
  const nextShare = deal(
    draw,
    shares.flatMap(([kind, share]) => Array.from({ length: share }, () => kind)),
  );
  const nextRestart = deal<FaultKind>(draw, ['killed-cluster', 'stopped-cluster']);
  const nextLength = deal(draw, [
    () => draw.between(1_000, 3_000),
    () => draw.between(3_000, 7_000),
    () => draw.between(SESSION_MS + 500, SESSION_MS + 3_000),
  ]);
  const incidents: Fault[][] = [];
  for (let drawn = 0; drawn < count; drawn++) {
    const share = nextShare();
    const kind = share === 'restart' ? nextRestart() : share;
    const roles = kind === 'controller-fail-over' ? withPeer(draw, 'active') : drawRoles(draw);
    const fault = { kind, ...roles, afterMs: draw.below(500), lengthMs: nextLength()() };
    const [first, second] = incidents.at(-1) ?? [];
    if (first !== undefined && second === undefined && canOverlap(first, fault) && draw.chance(2))
      incidents.at(-1)?.push({ ...fault, afterMs: first.afterMs + draw.below(first.lengthMs) });
    else incidents.push([fault]);
  }
  return incidents;
}

export function isOfCluster(kind: FaultKind): boolean {
  return kind === 'killed-cluster' || kind === 'stopped-cluster';
}

/** Whether the fault is that of a link, whose other end is `peer`. */
export function hasPeer({ kind }: Fault): boolean {
  return kind === 'cut-link' || kind === 'zone-link';
}

function canOverlap(first: Fault, second: Fault): boolean {
  return !isOfCluster(first.kind) && !isOfCluster(second.kind) && first.role !== second.role;
}

export function endOf({ atMs, faults }: Episode): number {
  return atMs + Math.max(...faults.map(({ afterMs, lengthMs }) => afterMs + lengthMs));
}

export function scheduleLines(schedule: Schedule): readonly string[] {
  return schedule.flatMap(({ atMs, faults, operation, promotes }) => [
    ...(promotes ? [timedLine(atMs, 'promote brokers that wait')] : []),
    ...(operation === null ? [] : [timedLine(atMs, `${operation.kind}, ${operation.role}`)]),
    ...faults.map((fault) => timedLine(atMs + fault.afterMs, faultText(fault))),
  ]);
}

export function incidentLines(incidents: readonly (readonly Fault[])[]): readonly string[] {
  return incidents.map((faults, at) => `${`${at + 1}`.padStart(4)}  ${faults.map(faultText).join('; beside it ')}`);
}

function faultText(fault: Fault): string {
  const { kind, role, peer, lengthMs } = fault;
  const where = hasPeer(fault) ? `${role} to ${peer}` : role;
  return [kind, ...(isOfCluster(kind) ? [] : [where]), `for ${(lengthMs / 1000).toFixed(1)} s`].join(', ');
}

export function timedLine(atMs: number, text: string): string {
  return `${(atMs / 1000).toFixed(1).padStart(7)} s  ${text}`;
}

/** The time of day in UTC, as in the logs. */
export function clockText(wallMs: number): string {
  return new Date(wallMs).toISOString().slice(11, -1);
}

/** Returns a function that gives out all items in random order, again and again. */
function deal<T>(draw: Draw, items: readonly T[]): () => T {
  const left: T[] = [];
  return () => {
    if (left.length === 0) left.push(...items);
    const item = draw.pick(left);
    left.splice(left.indexOf(item), 1);
    return item;
  };
}

/** Half of the faults hit the active controller's node. */
function drawRoles(draw: Draw): Pick<Fault, 'role' | 'peer'> {
  return withPeer(draw, draw.pick<Role>(['active', ...ROLES]));
}

function withPeer(draw: Draw, role: Role): Pick<Fault, 'role' | 'peer'> {
  return { role, peer: draw.pick(ROLES.filter((other) => other !== role)) };
}

/** A node has one fault of a kind at a time, and its disk has only one. */
function apartFrom(first: Fault, second: Fault): Fault {
  const isOfDisk = ({ kind }: Fault): boolean => kind === 'hung-disk' || kind === 'full-disk';
  const clashes = first.role === second.role && (first.kind === second.kind || (isOfDisk(first) && isOfDisk(second)));
  return clashes ? { ...second, role: second.peer, peer: second.role } : second;
}
