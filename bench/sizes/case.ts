/** A case is one way to use one operation through one interface. It may take the cluster from one state to another. */
import type { CopiedPartition } from './cluster/metadata-copy.ts';
import type { Usage } from './cluster/probe.ts';
import type { SizedCluster } from './cluster/sized-cluster.ts';
import type { Subject } from './shapes.ts';

/** `node` is what controllers do without a request. */
export type Interface = 'command' | 'library' | 'kafka' | 'console' | 'node';

function hasPartition(matches: (partition: CopiedPartition, brokerId: number) => boolean) {
  return ({ copy, broker }: SizedCluster): boolean => copy.partitionsWhere((one) => matches(one, broker.id)).length > 0;
}

const isOutOfSync = hasPartition(({ replicas, isr }, id) => replicas.includes(id) && !isr.includes(id));
const isInSomeIsr = hasPartition(({ isr }, id) => isr.includes(id));
const isMoving = hasPartition((partition) => partition.isMoving);
/** The copy does not show this state. The case that leaves it fails if it was not reached. */
const UNSEEN = (): boolean => true;

/** For each state, whether the copy of the metadata shows it. "The broker" is {@link SizedCluster.broker}. */
export const STATES = {
  /** The cluster has the content of its shape. */
  filled: (cluster) =>
    cluster.copy.topics.size === cluster.content.topics.length &&
    cluster.copy.aclIds.size === cluster.content.acls.length &&
    cluster.copy.users.size === cluster.content.users.length &&
    !isOutOfSync(cluster) &&
    !isMoving(cluster),
  noTopics: ({ copy }) => copy.topics.size === 0,
  extraTopic: ({ copy, content }) => copy.topics.size === content.topics.length + 1,
  noAcls: ({ copy }) => copy.aclIds.size === 0,
  fewerAcls: ({ copy, content }) => copy.aclIds.size < content.acls.length,
  extraAcl: ({ copy, content }) => copy.aclIds.size === content.acls.length + 1,
  noUsers: ({ copy }) => copy.users.size === 0,
  extraUser: ({ copy, content }) => copy.users.size === content.users.length + 1,
  shutDown: (cluster) => !isInSomeIsr(cluster),
  unregistered: (cluster) => !isInSomeIsr(cluster),
  fenced: (cluster) => !isInSomeIsr(cluster),
  /** The broker is unfenced again, but in no ISR. */
  lagging: isOutOfSync,
  /** The broker's partitions have other preferred leaders than their present ones. */
  displaced: hasPartition(({ replicas, leader }) => leader !== replicas[0]),
  demoted: UNSEEN,
  /** The broker's replicas are being reassigned. */
  moving: isMoving,
  /** A job empties the broker. */
  decommissioning: UNSEEN,
  /** That job was cancelled. */
  decommissioned: UNSEEN,
  healing: UNSEEN,
  withoutElr: UNSEEN,
  /** One controller was killed. */
  oneStopped: UNSEEN,
  /** All controllers were killed. */
  stopped: UNSEEN,
} satisfies Record<string, (cluster: SizedCluster) => boolean>;
export type State = keyof typeof STATES;

export interface Traits {
  /** Default: `filled`. */
  readonly from?: State;
  /** Default: the same as `from`. */
  readonly to?: State;
  /** The leader changes by intention, so heartbeats must wait. */
  readonly endsLeadership?: true;
  /** A process that starts serves nobody yet, so its stalls delay nothing. */
  readonly startsController?: true;
  /** It is not compared with Kafka's controllers, although they list its request. */
  readonly isBeyondKafka?: true;
  /** The console passes its user's password on to the brokers, and the mock brokers accept none. */
  readonly needsOpenCluster?: true;
}

/** What an operation has returned. */
export interface Outcome {
  /** Throws if the operation has failed. It is not timed. */
  check(): unknown;
  /** Of the process that has run the command. */
  readonly usage?: Usage;
}

/** The part that is timed. A command writes its CPU profile to `profileFile`. */
export type Work = (profileFile: string | null) => Promise<Outcome>;

export interface Case extends Traits {
  readonly via: Interface;
  /** It begins with the operation, as the product's table names it. */
  readonly name: string;
  readonly from: State;
  readonly to: State;
  /** It runs on the shapes that have one of these. Absent: on all. */
  readonly subjects?: readonly Subject[];
  prepare(cluster: SizedCluster): Promise<Work>;
}

export function newCase(via: Interface, name: string, traits: Traits, prepare: Case['prepare']): Case {
  const { from = 'filled', to = from } = traits;
  return { ...traits, via, name, from, to, prepare };
}

export function about(subjects: readonly Subject[], cases: readonly Case[]): readonly Case[] {
  return cases.map((one) => ({ ...one, subjects }));
}

export function labelOf({ via, name }: Case): string {
  return `${via} ${name}`;
}

/** Whether it needs nothing of Quorate's own, so that it can run on Kafka's controllers. */
export function isPortable({ via }: Case): boolean {
  return via === 'kafka' || via === 'node';
}

/** The fewest cases that lead from one state to another, if possible only portable ones; null: none do. */
export function route(cases: readonly Case[], from: State, to: State): readonly Case[] | null {
  return shortestRoute(cases.filter(isPortable), from, to) ?? shortestRoute(cases, from, to);
}

function shortestRoute(steps: readonly Case[], from: State, to: State): readonly Case[] | null {
  const routes = new Map<State, readonly Case[]>([[from, []]]);
  for (const [state, before] of routes)
    for (const step of steps) if (step.from === state && !routes.has(step.to)) routes.set(step.to, [...before, step]);
  return routes.get(to) ?? null;
}
