/** The cases that need thousands of partitions, twelve nodes, or gigabytes of logs. */
import { ALL_NODE_IDS, NODE_IDS } from '../addresses.ts';
import { rackMatesOf, rackOf, replicasFrom } from '../node-properties.ts';
import type { Case, Procedure } from './cases.ts';
import { LARGE } from './loads.ts';

const MIB = 2 ** 20;

const MANY_PARTITIONS = {
  idlePartitions: 4000,
  oldLogMiB: 11,
  slower: 4,
  settings: ['transaction.state.log.num.partitions=12'],
} as const;

const replaceTopics: Procedure = async ({ clients }) => {
  for (const command of ['shrink', 'grow'] as const) await clients.resize(command, MANY_PARTITIONS.idlePartitions);
};

const IN_RACKS = { size: 'racks', lengthMs: 20_000, slower: 4 } as const;

/** The load takes half of the rate at which the disks write. */
const WITH_MUCH_DATA: Omit<Case, 'name' | 'title'> = {
  size: 'much-data',
  lengthMs: 40_000,
  failures: () =>
    NODE_IDS.map((node) => ({ kind: 'capped-disk', node, bytesPerSecond: 14 * MIB, readBytesPerSecond: 60 * MIB })),
  load: LARGE,
  writebackMs: 30_000,
};

export const LARGE_CASES: readonly Case[] = [
  {
    name: 'large-restart',
    title: 'a node with 4,000 replicas and old transaction logs is stopped in order, and started again',
    lengthMs: 1000,
    failures: ({ node }) => [{ kind: 'stopped-node', node }],
    ...MANY_PARTITIONS,
  },
  {
    name: 'many-topics',
    title: '4,000 partitions are deleted at once, and created again',
    lengthMs: 0,
    procedure: { quorate: replaceTopics, kafka: replaceTopics },
    ...MANY_PARTITIONS,
  },
  {
    ...IN_RACKS,
    name: 'lost-rack',
    title: 'one of three racks is lost',
    failures: (target) => rackMatesOf(target.node).map((node) => ({ kind: 'lost-machine', node })),
  },
  {
    ...IN_RACKS,
    name: 'cut-rack',
    title: 'one of three racks is cut off from the others, but not from the clients',
    failures: (target) =>
      rackMatesOf(target.node).flatMap((node) =>
        ALL_NODE_IDS.filter((peer) => rackOf(peer) !== rackOf(node)).map((peer) => ({ kind: 'cut-link', node, peer })),
      ),
  },
  {
    ...IN_RACKS,
    name: 'far-link',
    title: 'among twelve nodes, a link is cut that no probe uses',
    role: 'follower',
    failures: ({ node }) =>
      replicasFrom(node, 'racks')
        .slice(1, 2)
        .map((peer) => ({ kind: 'cut-link', node, peer })),
  },
  { ...WITH_MUCH_DATA, name: 'log-recovery', title: 'a node crashes, and recovers large logs', incident: 'recovery' },
  {
    ...WITH_MUCH_DATA,
    name: 'replaced-disk',
    title: 'one of two large log directories fails, and an empty one is filled from the others',
    incident: 'replacement',
  },
  {
    ...WITH_MUCH_DATA,
    name: 'full-read',
    title: 'a consumer reads large logs from their start',
    incident: 'reading',
    isOnlyLoad: true,
  },
];
