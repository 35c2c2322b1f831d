/** Brokers of Kafka 4.3 and later skip the markers of a partition without a leader, which breaks its transactions. */
import { expect, test } from 'vitest';
import { maySkipMarkers } from '../../../../src/controller/operations/sickness/open-transactions.ts';
import { createTopics, startKafkaBroker, topic } from '../../requests.ts';
import { activeWorld, type World } from '../../world.ts';
import { ReportingNodes } from './reporting-nodes.ts';

function createCoordinators(world: World, replicas: readonly number[]): void {
  createTopics(world, [topic('__transaction_state', { assignments: [{ partition: 0, replicas }] })]);
}

/** Broker 1 leads t0 and t1. No node has seen a transaction in them. */
function cluster(replicasOfFirst: readonly number[] = [1, 2, 3]): ReportingNodes {
  const nodes = new ReportingNodes([replicasOfFirst, [1, 2, 3]]);
  createCoordinators(nodes.world, [2, 3, 1]);
  return nodes;
}

function passWithLeaders(nodes: ReportingNodes, ms: number): void {
  nodes.pass(ms, () => expect(nodes.partitions.map(({ leader }) => leader)).not.toContain(-1));
}

test.each([
  [29, true, false],
  [30, false, false],
  [30, true, true],
])(
  'expects skipped markers only from Kafka 4.3 on, and with coordinators (%i, %s)',
  (level, hasCoordinators, expected) => {
    const world = activeWorld();
    startKafkaBroker(world, 1, 29);
    startKafkaBroker(world, 2, level);
    if (hasCoordinators) createCoordinators(world, [1]);
    expect(maySkipMarkers(world.state)).toBe(expected);
  },
);

test.each(['lost', 'frozen', 'hung-disk'] as const)('%s: a partition with a tail keeps its leader', (kind) => {
  const nodes = cluster();
  nodes.plainTopics.add('t0');
  nodes.tails.add('t0');
  nodes.inject({ kind, node: 1 });
  passWithLeaders(nodes, 6_000);
  expect([nodes.partitions[0]?.leader, nodes.fenced, nodes.isLockedOut(1)]).toEqual([1, [], false]);
  expect(nodes.sicknessOf(1)?.done).toContain('partition t0-0 would have no leader');
});

test('does not fence the only replica of a partition with transactions', () => {
  const nodes = cluster([1]);
  nodes.inject({ kind: 'lost', node: 1 });
  passWithLeaders(nodes, 6_000);
  expect([nodes.layout, nodes.fenced]).toEqual([['1: 1', '2: 2,3'], []]);
});

test.each([false, true])('returns a leadership without a pause (the node never reads: %s)', (isStuck) => {
  const nodes = cluster();
  nodes.plainTopics.add('t0');
  nodes.inject({ kind: 'hung-disk', node: 1 });
  nodes.pass(4_000);
  nodes.mend();
  nodes.pass(2_000, () => nodes.catchUp());
  expect(nodes.layout).toEqual(['2: 1,2,3', '2: 1,2,3']);
  if (isStuck) nodes.stillReading.add(1);
  passWithLeaders(nodes, 30_000);
  expect(nodes.layout).toEqual(['1: 1,2,3', '1: 1,2,3']);
});
