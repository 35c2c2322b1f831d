/** What the controller does, and leaves undone, for producers that may use acks=1. */
import { expect, test } from 'vitest';
import { EARLY_FAILOVER_TOPICS } from '../../../../src/base/brokers/early-gate.ts';
import { LOSSLESS_TOPICS } from '../../../../src/base/lossless-topics.ts';
import { changeSettings } from '../../requests.ts';
import { successorOf } from '../moves/move-world.ts';
import { ALL_IN_SYNC, type Fault, ReportingNodes, SPREAD } from './reporting-nodes.ts';

/** Broker 1 leads t0 and t1, and follows in t2. */
function mixed(minInsyncReplicas = 2, size = 3): ReportingNodes {
  return new ReportingNodes(
    [
      [1, 2, 3],
      [1, 2, 3],
      [2, 1, 3],
    ],
    { minInsyncReplicas },
    size,
  );
}

const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;

test.each([
  ['slow-disk', 'DISK_SLOW'],
  ['slow-link', 'LINK_SLOW'],
] as const)('%s: only reports the broker, and names the command that moves its leaderships', (kind, symptom) => {
  const nodes = mixed();
  const before = nodes.partitions;
  nodes.inject({ kind, node: 1 });
  nodes.pass(40_000);
  expect([nodes.sick, nodes.partitions, nodes.fenced, nodes.lockOuts]).toEqual([
    [`1 ${symptom} REPORTED`],
    before,
    [],
    [],
  ]);
  expect(nodes.sicknessOf(1)?.remedy).toContain('quorate brokers demote 1');
});

test.each(['frozen', 'hung-disk'] as const)('%s: acts in time on a broker whose disk has long been slow', (kind) => {
  const nodes = mixed();
  nodes.inject({ kind: 'slow-disk', node: 1 });
  nodes.pass(60_000);
  nodes.inject({ kind, node: 1 });
  nodes.pass(2_400);
  expect(nodes.fenced).toEqual([1]);
});

test('unfences a broker whose disk no longer hangs, but is slow', () => {
  const nodes = mixed();
  nodes.inject({ kind: 'hung-disk', node: 1 });
  nodes.pass(4_000);
  nodes.mend();
  nodes.inject({ kind: 'slow-disk', node: 1 });
  nodes.pass(20_000, () => nodes.catchUp());
  expect([nodes.sick, nodes.layout[0], nodes.fenced]).toEqual([['1 DISK_SLOW SIDELINED'], '2: 1,2,3', []]);
});

test('does not guess which end of a slow link is at fault while the third node is down', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'lost', node: 3 });
  nodes.pass(12_000);
  nodes.inject({ kind: 'slow-link', node: 1 });
  nodes.pass(8_000);
  expect(nodes.sick).toEqual([]);
});

test.each<[Fault['kind'], number]>([
  ['port', 2_600],
  ['frozen', 2_400],
  ['hung-disk', 2_400],
])('%s: moves a partition within %i ms, but only while the clients are locked out', (kind, ms) => {
  const nodes = mixed();
  nodes.inject({ kind, node: 1 } as Fault);
  nodes.pass(ms, () => expect(nodes.partitions[0]?.leader === 1 || nodes.lockOuts.length > 0).toBe(true));
  expect(nodes.partitions[0]?.leader).toBe(2);
});

test('resets the connections at a blocked port for clients only when these can learn the new leaders', () => {
  const nodes = mixed();
  nodes.inject({ kind: 'client-port', node: 1 });
  nodes.pass(2_000);
  expect([nodes.fenced, nodes.lockOuts]).toEqual([[1], []]);
  nodes.pass(5_000);
  expect([nodes.lockOuts, nodes.isLockedOut(1)]).toEqual([[1], false]);
});

test("resets the connections at a blocked port for clients, also if the node's next report comes late", () => {
  const nodes = mixed();
  nodes.inject({ kind: 'client-port', node: 1 });
  nodes.pass(1_400);
  nodes.mute.add(1);
  nodes.pass(1_000);
  nodes.mute.delete(1);
  nodes.pass(1_000);
  expect([nodes.lockOuts, nodes.isLockedOut(1)]).toEqual([[1], false]);
});

test.each(['port', 'client-port', 'hung-disk'] as const)('%s: never moves a lossless topic', (kind) => {
  const nodes = mixed();
  expect(changeSettings(nodes.world, ALL_BROKERS, { [LOSSLESS_TOPICS]: 't, t0*' })).toBeNull();
  nodes.inject({ kind, node: 1 });
  nodes.pass(40_000);
  expect([nodes.partitions.map(({ leader }) => leader), nodes.endOrders]).toEqual([[1, 2, 2], []]);
  expect(nodes.fenced).toEqual([]);
});

/** Brokers 2 and 3 each have the only replica of a partition. */
function cutBetweenNeededBrokers(): ReportingNodes {
  const nodes = new ReportingNodes([[2, 3, 1], [3, 2, 1], [2, 3], [2], [3]]);
  expect(changeSettings(nodes.world, ALL_BROKERS, { [LOSSLESS_TOPICS]: 't*' })).toBeNull();
  nodes.inject({ kind: 'cut', node: 2, other: 3 });
  return nodes;
}

test('a leader that stays at a broken link drops its cut-off follower in a new epoch, but not below the minimum', () => {
  const nodes = cutBetweenNeededBrokers();
  nodes.pass(5_000);
  expect([nodes.layout, nodes.fenced]).toEqual([['2: 1,2', '3: 1,3', '2: 2,3', '2: 2', '3: 3'], []]);
  expect(nodes.partitions.map(({ leaderEpoch }) => leaderEpoch)).toEqual([1, 1, 0, 0, 0]);
});

test('steps back if a dropped follower keeps coming back', () => {
  const nodes = cutBetweenNeededBrokers();
  nodes.pass(20_000, () => nodes.catchUp());
  expect(nodes.partitions.map(({ leaderEpoch }) => leaderEpoch)).toEqual([3, 3, 0, 0, 0]);
  expect(nodes.sicknessOf(3)?.done).toContain('The controller has stepped back');
});

test.each(['a b', 'a,,b', '*a', 'a;b'])('rejects "%s" as a list of topics', (value) => {
  const { world } = mixed();
  for (const name of [LOSSLESS_TOPICS, EARLY_FAILOVER_TOPICS])
    expect(changeSettings(world, ALL_BROKERS, { [name]: value })).toMatchObject({ code: 'INVALID_CONFIG' });
});

test('moves the leaderships from a blocked port also if the leader could go on alone', () => {
  const nodes = mixed(1);
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(5_000);
  expect(nodes.layout.slice(0, 2)).toEqual(['2: 2,3', '2: 2,3']);
});

test('does not take a machine that wakes up for a blocked port', () => {
  const nodes = mixed();
  const pause: Fault = { kind: 'lost', node: 1 };
  // The probes succeed later than its requests arrive.
  nodes.inject(pause, { kind: 'port', node: 1 });
  nodes.pass(1_200);
  nodes.mend(pause);
  nodes.pass(1_100);
  expect([nodes.sick, nodes.partitions[0]?.leader]).toEqual([['1 UNREACHABLE SIDELINED'], 1]);
});

test.each<[Fault, string]>([
  [{ kind: 'long-queue', node: 1 }, 'FROZEN'],
  [{ kind: 'busy-disk', node: 1 }, 'DISK_SLOW'],
  [{ kind: 'hung-disk', node: 1, operation: 'FLUSH' }, 'DISK_SLOW'],
])('leaves a broker with %j alone, and reports it after half a minute', (fault, symptom) => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject(fault);
  nodes.pass(29_000);
  expect([nodes.notices, nodes.replies.get(1)?.showsLife]).toEqual([[], true]);
  nodes.pass(10_000);
  expect([nodes.sick, nodes.layout, nodes.endOrders]).toEqual([[`1 ${symptom} REPORTED`], ALL_IN_SYNC, []]);
});

test.each(['long-queue', 'busy'] as const)('%s: leaves the broker alone if its node sends no reports', (kind) => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.mute.add(1);
  nodes.pass(4_000);
  nodes.inject({ kind, node: 1 });
  nodes.pass(20_000);
  expect([nodes.notices, nodes.layout]).toEqual([[], ALL_IN_SYNC]);
});

test('leaves a JVM alone that stands still while its disk is busy', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'busy-disk', node: 1 }, { kind: 'frozen', node: 1 });
  nodes.pass(8_000);
  expect([nodes.notices, nodes.layout]).toEqual([[], ALL_IN_SYNC]);
});

test('does not call a busy broker frozen while it looks for a new active controller', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'long-queue', node: 1 });
  nodes.pass(3_000);
  nodes.world = successorOf(nodes.world);
  nodes.inject({ kind: 'frozen', node: 1 });
  nodes.pass(2_800);
  expect(nodes.sick).toEqual([]);
  nodes.pass(600);
  expect(nodes.sick).toEqual(['1 FROZEN SIDELINED']);
});

test.each(['hung-disk', 'frozen'] as const)(
  '%s: keeps the broker fenced if the fail-over overloads the nodes',
  (kind) => {
    const nodes = mixed();
    nodes.inject({ kind, node: 1 });
    nodes.pass(2_400);
    nodes.isOverloaded = true;
    nodes.pass(10_000, () => expect([nodes.fenced, nodes.isLockedOut(1)]).toEqual([[1], true]));
  },
);

test('does not wait longer at a blocked port while the nodes are overloaded', () => {
  const nodes = mixed();
  nodes.isOverloaded = true;
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(2_600);
  expect(nodes.partitions[0]?.leader).toBe(2);
});

test('does not take a node without processor time, which notices no delay itself, for a slow link', () => {
  const nodes = new ReportingNodes(SPREAD);
  const calm = nodes.reportOf(1);
  nodes.mute.add(1);
  nodes.inject({ kind: 'busy', node: 1 });
  nodes.pass(10_000, () => nodes.world.run(calm));
  expect([nodes.notices, nodes.layout]).toEqual([[], ALL_IN_SYNC]);
});

test.each([
  ['busy', []],
  ['frozen', [1]],
  ['lost', [1]],
  ['hung-disk', [1]],
] as const)('after a fail-over, a silent broker that is %s leaves %j fenced in the second session', (kind, fenced) => {
  const nodes = mixed();
  nodes.world = successorOf(nodes.world);
  nodes.silent.add(1);
  nodes.inject({ kind, node: 1 });
  nodes.pass(10_000);
  expect(nodes.fenced).toEqual(fenced);
  nodes.pass(9_000);
  expect(nodes.fenced).toEqual([1]);
});

test('after a fail-over, a pause of the reports does not end the wait for a broker that has just responded', () => {
  const nodes = mixed();
  nodes.world = successorOf(nodes.world);
  nodes.silent.add(1);
  nodes.pass(7_000);
  for (const id of nodes.ids) nodes.mute.add(id);
  nodes.pass(5_000);
  expect(nodes.fenced).toEqual([]);
  nodes.pass(2_500);
  expect(nodes.fenced).toEqual([1]);
});
