/** What happens to a cluster, as data. A history stays valid when any of its steps is removed. */

export type Engine = 'kafka' | 'quorate';

export interface Layout {
  readonly name: 'combined' | 'separate';
  readonly brokers: readonly number[];
  readonly controllers: readonly number[];
}

export const COMBINED: Layout = { name: 'combined', brokers: [1, 2, 3], controllers: [1, 2, 3] };
export const SEPARATE: Layout = { name: 'separate', brokers: [1, 2, 3], controllers: [11, 12, 13] };

/** Each topic has one partition, so that it has a past of its own. */
export interface Topic {
  readonly name: string;
  readonly replicas: readonly number[];
  readonly minIsr: number;
  readonly allowsUnclean: boolean;
  readonly isCompacted: boolean;
  readonly configs?: Readonly<Record<string, string>>;
}

export const DISKS = ['new', 'emptied', 'stale', 'cloned'] as const;
export type Disk = (typeof DISKS)[number];

export type Event =
  /** `tails`: topics in which the brokers among the nodes first take messages with acks=1 that nobody copies. */
  | { readonly kind: 'kill'; readonly nodes: readonly number[]; readonly tails: readonly string[] }
  | { readonly kind: 'stop' | 'start'; readonly nodes: readonly number[] }
  /** A long pause outlasts the brokers' sessions. */
  | { readonly kind: 'pause'; readonly nodes: readonly number[]; readonly isLong: boolean }
  | { readonly kind: 'signal'; readonly node: number; readonly signal: NodeJS.Signals }
  | { readonly kind: 'delete-records'; readonly topics: readonly string[]; readonly part: 'all' | 'half' }
  | { readonly kind: 'expire' | 'compact' | 'elect-unclean' | 'create-again'; readonly topics: readonly string[] }
  | { readonly kind: 'reassign'; readonly topics: readonly string[]; readonly replicas: readonly number[] }
  /** Copies every disk, as on day 0. A stale disk is the last such copy. A cloned one is a copy of the next node's. */
  | { readonly kind: 'back-up' }
  | { readonly kind: 'replace-disk'; readonly node: number; readonly disk: Disk }
  | { readonly kind: 'lose-volume'; readonly node: number }
  /** `hasOurId`: the broker was formatted again with this cluster's id, and has kept its other files. */
  | { readonly kind: 'foreign-broker'; readonly hasOurId: boolean }
  | { readonly kind: 'foreign-tool'; readonly replicaId: number; readonly offset: number; readonly epoch: number };

export interface Step {
  /** Counts from 1. The messages of a step have the timestamp of its day. */
  readonly day: number;
  readonly event: Event;
  /** The topics that get messages with acks=all after the event. */
  readonly writes: readonly string[];
  /** The topics in which an application then deletes all records, as Kafka Streams does with those that it has read. */
  readonly purges: readonly string[];
}

export interface History {
  readonly seed: number;
  readonly layout: Layout;
  readonly topics: readonly Topic[];
  readonly steps: readonly Step[];
}

export function nodesOf({ brokers, controllers }: Layout): readonly number[] {
  return [...new Set([...brokers, ...controllers])];
}

/** Whether these nodes have a broker and a majority of the controllers. */
export function canServe({ brokers, controllers }: Layout, nodes: readonly number[]): boolean {
  const voters = controllers.filter((id) => nodes.includes(id));
  return 2 * voters.length > controllers.length && brokers.some((id) => nodes.includes(id));
}

export function stepText({ day, event }: { readonly day: number; readonly event: { readonly kind: string } }): string {
  const { kind, ...details } = event;
  const fields = Object.entries(details).map(([name, value]) => `${name}=${value}`);
  return [`day ${day}:`, kind, ...fields].join(' ');
}

export function topicText({ name, replicas, minIsr, allowsUnclean, isCompacted, configs = {} }: Topic): string {
  const traits = [
    ...(allowsUnclean ? ['unclean elections'] : []),
    ...(isCompacted ? ['compacted'] : []),
    ...Object.entries(configs).map((config) => config.join('=')),
  ];
  return `${name} (${[`replicas ${replicas.join(':')}`, `min ISR ${minIsr}`, ...traits].join(', ')})`;
}

export function historyText({ seed, layout, topics, steps }: History): string {
  const lines = [
    ...topics.map(topicText),
    ...steps.map((step) => `${stepText(step)}; writes=${step.writes} purges=${step.purges}`),
  ];
  return [`seed ${seed}, ${layout.name} controllers`, ...lines].join('\n  ');
}
