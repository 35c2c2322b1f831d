/** The cases that need what a cloud has: devices that hang, load balancers, or distance. */
import { FILE_SYSTEMS } from '../disk.ts';
import { AS_ON_KAFKA, type Case, frozenJvm, LASTING_MS, variants } from './cases.ts';
import { FLOOD } from './loads.ts';

const HUNG_DEVICES = FILE_SYSTEMS.map(
  (device): Case => ({
    name: `hung-${device}`,
    title: `a device with ${device} hangs at 2 MB a second`,
    // The page cache takes up to 16 s of the load. The rest of the hang is much longer than the goal.
    lengthMs: 28_000,
    role: 'follower',
    device,
    load: FLOOD,
    // A follower calls fsync at the first batch of a new topic. In a steady load, it waits for no flush.
    loadAheadMs: 4_000,
    failures: ({ node }) => [{ kind: 'hung-device', node }],
    earlyGoals: { waitMs: 7_000 },
    lateGoals: AS_ON_KAFKA,
  }),
);

/** At this distance, a transaction takes longer than its usual interval. */
const DISTANT = { roundTripMs: 60, slower: 2, lengthMs: LASTING_MS } as const;

export const CLOUD_CASES: readonly Case[] = [
  ...HUNG_DEVICES,
  ...variants(HUNG_DEVICES, 'active', "on the active controller's node", { role: 'active' }),
  {
    name: 'balanced-pause',
    title: 'a JVM pauses for 25 s behind a load balancer that follows readiness',
    lengthMs: 25_000,
    role: 'follower',
    hasLoadBalancers: true,
    failures: frozenJvm,
    goals: { inSyncMs: 30_000 },
  },
  {
    ...DISTANT,
    name: 'distant',
    title: 'nodes are 60 ms apart, and nothing fails',
    lengthMs: 30_000,
    isOnlyLoad: true,
  },
  {
    ...DISTANT,
    name: 'distant-crash',
    title: "nodes are 60 ms apart, and the active controller's is killed",
    role: 'active',
    failures: ({ node }) => [{ kind: 'killed-node', node }],
  },
  {
    ...DISTANT,
    name: 'distant-pause',
    title: 'nodes are 60 ms apart, and a JVM is frozen',
    role: 'follower',
    failures: frozenJvm,
  },
];
