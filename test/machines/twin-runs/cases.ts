/** What can happen in a twin run, as plain data. */
import type { Controllers } from '../../../bench/options.ts';
import { NODE_IDS, type NodeId } from '../addresses.ts';
import type { Failure } from '../failure.ts';
import { type Layout, LISTENER_PORTS } from '../node-properties.ts';
import { BULK, FULL, HEAVY, LARGE, LOSSLESS, type Load } from './loads.ts';

export const ROLES = ['follower', 'active'] as const;
export type Role = (typeof ROLES)[number];

/** Where a case happens. */
export interface Target {
  readonly controllers: Controllers;
  readonly layout: Layout;
  /** The node of the broker that fails. */
  readonly node: NodeId;
  /** Another broker's node. Its controller, if it has one, is a follower. */
  readonly peer: NodeId;
  /** The node of the controller that fails. On combined nodes, it is the same as `node`. */
  readonly voter: NodeId;
}

export interface Case {
  readonly name: string;
  readonly title: string;
  /** The time until the mend. */
  readonly lengthMs: number;
  readonly failures?: (target: Target) => readonly Failure[];
  /** The large cluster that it needs. */
  readonly size?: 'racks' | 'much-data';
  /** What happens to the stored data of the node until the mend. */
  readonly incident?: 'recovery' | 'replacement' | 'reading';
  /** It runs until the mend, beside the steady loads. */
  readonly load?: Load;
  /** More lines for each server.properties. Cases with the same lines share a cluster. */
  readonly settings?: readonly string[];
  /** The role of the controller that fails. Default: the seed decides. */
  readonly role?: Role;
  /** Each broker has the only replica of a partition. */
  readonly hasSingleReplicas?: boolean;
  /** Each disk writes its dirty pages at this interval, as Linux does by default. */
  readonly writebackMs?: number;
  /** A lasting failure of the network. Producers with acks=all can go on only at the cost of messages with acks=1. */
  readonly forcesChoice?: boolean;
  /** Nothing fails, so no more leaderships may move than on Kafka. */
  readonly isOnlyLoad?: boolean;
  /** On combined nodes, Kafka has no such process, so nothing fails there. Quorate's producers may wait this long. */
  readonly unmatchedWaitMs?: number;
}

/** Longer than a session, so that Kafka's controllers act too. */
const LASTING_MS = 12_000;
const ONE_THREAD = ['num.io.threads=1'];

const frozenJvm = ({ node }: Target): readonly Failure[] => [{ kind: 'frozen-jvm', node }];

const HANGS: readonly Case[] = [
  { name: 'frozen-jvm', title: 'a JVM is frozen', lengthMs: LASTING_MS, failures: frozenJvm },
  {
    name: 'hung-disk',
    title: 'a disk hangs',
    lengthMs: LASTING_MS,
    failures: ({ node }) => [{ kind: 'hung-disk', node }],
  },
];

const NETWORK_FAILURES: readonly Case[] = [
  blockedPort('replica-port', 'replicas', LISTENER_PORTS.REPLICAS),
  blockedPort('client-port', 'clients', LISTENER_PORTS.CLIENTS),
  {
    name: 'cut-link',
    title: 'the link between two brokers is cut',
    lengthMs: LASTING_MS,
    failures: ({ node, peer }) => [{ kind: 'cut-link', node, peer }],
    forcesChoice: true,
  },
];

const SERVER_FAILURES: readonly Case[] = [
  {
    name: 'paused-server',
    title: "a controller's process is paused",
    lengthMs: LASTING_MS,
    failures: ({ controllers, layout, voter }) =>
      controllers === 'kafka' && layout === 'combined' ? [] : [{ kind: 'frozen-program', node: voter }],
    unmatchedWaitMs: 3000,
  },
  {
    name: 'killed-server',
    title: "a controller's process is killed",
    lengthMs: LASTING_MS,
    failures: ({ voter }) => [{ kind: 'killed-program', node: voter }],
  },
];

export const CASES: readonly Case[] = [
  ...[1, 2, 5].map((seconds) => ({
    name: `pause-${seconds}`,
    title: `a JVM pauses for ${seconds} s`,
    lengthMs: seconds * 1000,
    failures: frozenJvm,
  })),
  ...HANGS,
  ...HANGS.map((one) => ({
    ...one,
    name: `${one.name}-single`,
    title: `${one.title}, beside a topic with one replica`,
    hasSingleReplicas: true,
  })),
  ...NETWORK_FAILURES,
  ...NETWORK_FAILURES.map((one) => ({
    ...one,
    name: `${one.name}-lossless`,
    title: `${one.title}, beside a topic that has chosen Kafka's behaviour`,
    load: LOSSLESS,
  })),
  {
    name: 'lost-machine',
    title: 'a machine is lost',
    lengthMs: LASTING_MS,
    failures: ({ node }) => [{ kind: 'lost-machine', node }],
  },
  {
    name: 'crash',
    title: 'a JVM is killed',
    lengthMs: LASTING_MS,
    failures: ({ node }) => [{ kind: 'killed-jvm', node }],
  },
  {
    name: 'killed-node',
    title: 'all processes of a node are killed',
    lengthMs: LASTING_MS,
    failures: ({ node }) => [{ kind: 'killed-node', node }],
  },
  {
    name: 'restart',
    title: 'a node is stopped in order, and started again',
    lengthMs: 1000,
    failures: ({ node }) => [{ kind: 'stopped-node', node }],
  },
  {
    name: 'cpu-limit',
    title: 'a node gets a twentieth of a processor',
    lengthMs: LASTING_MS,
    failures: ({ node }) => [{ kind: 'cpu-limit', node, processors: 0.05 }],
  },
  ...SERVER_FAILURES.flatMap((one): readonly Case[] => [
    { ...one, role: 'follower' },
    { ...one, name: `${one.name}-active`, title: one.title.replace(/^a /, 'the active '), role: 'active' },
  ]),
  {
    name: 'busy-broker',
    title: 'one broker is overloaded',
    isOnlyLoad: true,
    lengthMs: LASTING_MS,
    load: HEAVY,
    settings: ONE_THREAD,
  },
  {
    name: 'overload',
    title: 'all brokers are overloaded',
    isOnlyLoad: true,
    lengthMs: LASTING_MS,
    load: { ...HEAVY, leaders: 'all' },
    settings: ONE_THREAD,
  },
  {
    name: 'full-load',
    title: 'producers write as fast as they can',
    isOnlyLoad: true,
    lengthMs: LASTING_MS,
    load: FULL,
  },
  {
    name: 'slow-followers',
    title: 'followers fetch less than their leader takes',
    isOnlyLoad: true,
    // A leader drops a follower from the ISR after 30 to 45 s.
    lengthMs: 52_000,
    load: BULK,
    settings: ['replica.fetch.max.bytes=2048', 'replica.fetch.min.bytes=100000'],
  },
  {
    name: 'busy-disks',
    title: 'all disks are capped at 20 MiB a second, and a third busy',
    isOnlyLoad: true,
    lengthMs: 65_000,
    failures: () => NODE_IDS.map((node) => ({ kind: 'capped-disk', node, bytesPerSecond: 20 * 2 ** 20 })),
    load: LARGE,
    writebackMs: 30_000,
    // The next run needs the space.
    settings: ['log.segment.delete.delay.ms=1000'],
  },
];

function blockedPort(name: string, users: string, port: number): Case {
  return {
    name,
    title: `the port for ${users} is blocked`,
    lengthMs: LASTING_MS,
    failures: ({ node }) => [{ kind: 'blocked-port', node, port }],
    forcesChoice: true,
  };
}
