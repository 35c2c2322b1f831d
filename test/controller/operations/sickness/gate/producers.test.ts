/** Nothing happens sooner than on Kafka unless the producers are known to be idempotent. */
import { describe, expect, test } from 'vitest';
import { EARLY_FAILOVER_TOPICS } from '../../../../../src/base/brokers/early-gate.ts';
import { LOSSLESS_TOPICS } from '../../../../../src/base/lossless-topics.ts';
import { changeSettings, createTopics, demotion, topic } from '../../../requests.ts';
import { partitionsNamed, successorOf } from '../../moves/move-world.ts';
import { type Fault, ReportingNodes } from '../reporting-nodes.ts';

const LED = [1, 2, 3];
const UNCHANGED = ['1: 1,2,3', '1: 1,2,3', '2: 1,2,3'];
const MOVED = ['2: 2,3', '2: 2,3', '2: 2,3'];
const T0_STAYS = ['1: 1,2,3', '2: 2,3', '2: 1,2,3'];
const FAULTS = ['frozen', 'hung-disk', 'lost', 'port', 'client-port'] as const;

/** Broker 1 leads t0 and t1, and follows in t2. These topics have a producer without idempotence. */
function cluster(...plainTopics: readonly string[]): ReportingNodes {
  const nodes = new ReportingNodes([LED, LED, [2, 1, 3]]);
  for (const name of plainTopics) nodes.plain.add(name);
  return nodes;
}

function withFault(nodes: ReportingNodes, kind: Fault['kind'], ms = 4_000): ReportingNodes {
  nodes.inject({ kind, node: 1 } as Fault);
  nodes.pass(ms);
  return nodes;
}

function expectUntouched(nodes: ReportingNodes): void {
  expect([nodes.layout, nodes.fenced, nodes.lockOuts]).toEqual([UNCHANGED, [], []]);
}

describe.each(FAULTS)('%s', (kind) => {
  test('fences the broker early if only a topic that it follows has other producers', () => {
    const nodes = withFault(cluster('t2'), kind);
    expect([nodes.layout, nodes.fenced]).toEqual([MOVED, [1]]);
  });

  test.each(['t0', 't*', '*'])('fences it early if the config has %s', (pattern) => {
    const nodes = cluster('t0');
    nodes.setConfig(EARLY_FAILOVER_TOPICS, `other,${pattern}`);
    expect(withFault(nodes, kind).fenced).toEqual([1]);
  });

  test("does not ask about the producers of Kafka's own topics", () => {
    const nodes = cluster('__transaction_state');
    createTopics(nodes.world, [topic('__transaction_state', { assignments: [{ partition: 0, replicas: LED }] })]);
    expect(partitionsNamed(withFault(nodes, kind).world, '__transaction_state')[0]?.leader).toBe(2);
  });

  test.each<[string, (nodes: ReportingNodes) => unknown]>([
    ['has a producer without idempotence', ({ plain }) => plain.add('t0')],
    [
      'is lossless, although all topics are named',
      (nodes) => [nodes.setConfig(LOSSLESS_TOPICS, 't0'), nodes.setConfig(EARLY_FAILOVER_TOPICS, '*')],
    ],
    ['cannot be read on any node', ({ unreadable, ids }) => ids.map((id) => unreadable.add(id))],
    ['has no reading in time', ({ late, ids }) => ids.map((id) => late.add(id))],
    ['is on a node of the last release', ({ earlier }) => earlier.add(1)],
  ])('neither fences it nor locks it out, and leaves it a topic that %s', (_, prepare) => {
    const nodes = cluster();
    prepare(nodes);
    nodes.pass(200);
    withFault(nodes, kind, 8_000);
    expect([nodes.layout[0], nodes.fenced, nodes.lockOuts]).toEqual(['1: 1,2,3', [], []]);
  });

  test("goes by the followers' logs if the leader's cannot be read", () => {
    const fenced = [cluster(), cluster('t0')].map((nodes) => {
      nodes.unreadable.add(1);
      return withFault(nodes, kind).fenced;
    });
    expect(fenced).toEqual([[1], []]);
  });
});

test.each(['frozen', 'lost'] as const)('%s: changes nothing at all before the session ends', (kind) => {
  expectUntouched(withFault(cluster('t0'), kind, 8_400));
});

test('locks the clients of a frozen broker out when its session ends', () => {
  const nodes = withFault(cluster('t0'), 'frozen', 9_400);
  expect([nodes.layout, nodes.fenced, nodes.isLockedOut(1)]).toEqual([MOVED, [1], true]);
});

test('locks none out even then if the broker has the only replica, and would store what waits in its sockets', () => {
  const nodes = new ReportingNodes([LED, [1]]);
  nodes.plain.add('t1');
  withFault(nodes, 'frozen', 20_000);
  expect([nodes.layout, nodes.fenced, nodes.lockOuts]).toEqual([['2: 2,3', '-1: 1'], [1], []]);
});

test('a lost broker with the only replica of a partition keeps all, because no log of that one can be read', () => {
  const nodes = withFault(new ReportingNodes([LED, [1]]), 'lost', 8_000);
  expect([nodes.layout, nodes.fenced]).toEqual([['1: 1,2,3', '1: 1'], []]);
});

test('a new controller gives a hung broker one session, as on Kafka, although its node runs a controller', () => {
  const nodes = cluster('t0');
  nodes.world = successorOf(nodes.world);
  expectUntouched(withFault(nodes, 'frozen', 8_900));
  nodes.pass(500);
  expect([nodes.fenced, nodes.isLockedOut(1)]).toEqual([[1], true]);
});

test('moves the other partitions at once from a blocked port, without a lock-out', () => {
  const nodes = withFault(cluster('t0'), 'port');
  expect([nodes.layout, nodes.fenced, nodes.lockOuts]).toEqual([T0_STAYS, [], []]);
});

test('moves them from a hung disk after half a minute, and never ends the broker', () => {
  const nodes = withFault(cluster('t0'), 'hung-disk', 29_000);
  expectUntouched(nodes);
  nodes.pass(60_000);
  expect([nodes.layout, nodes.fenced, nodes.lockOuts, nodes.endOrders]).toEqual([T0_STAYS, [], [], []]);
});

test("waits for a late reading of the leader, although the followers' have come, and acts when it arrives", () => {
  const nodes = cluster();
  nodes.late.add(1);
  expectUntouched(withFault(nodes, 'frozen', 6_000));
  nodes.late.clear();
  nodes.pass(1_000);
  expect(nodes.fenced).toEqual([1]);
});

test('does not wait for the late reading of a follower', () => {
  const nodes = cluster();
  nodes.late.add(3);
  expect(withFault(nodes, 'frozen', 2_400).fenced).toEqual([1]);
});

test('reads again under the lock-out, and lets the clients back if a producer without idempotence has begun', () => {
  const nodes = cluster();
  nodes.inject({ kind: 'frozen', node: 1 });
  nodes.pass(8_000, () => nodes.isLockedOut(1) && nodes.plain.add('t0'));
  expect([nodes.layout, nodes.fenced, nodes.lockOuts, nodes.isLockedOut(1)]).toEqual([UNCHANGED, [], [1], false]);
});

test('reads again when the symptom returns to a broker that is still recovering', () => {
  const nodes = cluster();
  nodes.leaky.add(1);
  withFault(nodes, 'hung-disk').mend();
  nodes.pass(2_000);
  nodes.leaky.clear();
  nodes.plain.add('t0');
  expect(nodes.sick).toEqual(['1 DISK_HUNG RECOVERING']);
  expectUntouched(withFault(nodes, 'hung-disk'));
});

test('a broker that was left alone has nothing to recover from, and no relapse counts against it', () => {
  const nodes = withFault(cluster('t0'), 'frozen');
  nodes.mend();
  nodes.pass(1_500);
  expect([nodes.sick, nodes.notices.flatMap(({ sickness }) => sickness?.stage ?? [])]).toEqual([[], ['REPORTED']]);
  nodes.plain.clear();
  withFault(nodes, 'frozen').mend();
  nodes.pass(1_500);
  expect(nodes.sicknessOf(1)?.done).toContain('stayed well for 5 s');
});

test.each<[string, (nodes: ReportingNodes) => unknown]>([
  ['the command that it gives', ({ world }) => world.run(demotion([1]))],
  ['naming the topic', (nodes) => nodes.setConfig(EARLY_FAILOVER_TOPICS, 't0')],
])('the story says which topic waits and what a move costs, and %s ends the wait', (_, act) => {
  const nodes = withFault(cluster('t0'), 'hung-disk');
  expect(nodes.sicknessOf(1)).toMatchObject({
    stage: 'REPORTED',
    done: expect.stringContaining("Producers without idempotence have written to the topic 't0'."),
    remedy: expect.stringMatching(/can lose the last messages with acks=1 or acks=0.* quorate brokers demote 1$/),
  });
  act(nodes);
  nodes.pass(2_500);
  expect([nodes.layout, nodes.fenced, nodes.isLockedOut(1)]).toEqual([MOVED, [1], true]);
});

test('at a broken link, a topic with such a producer loses a follower, but never its leader', () => {
  // With a minimum of three, only broker 3 reaches enough replicas of t1.
  const layouts = [false, true].map((isPlain) => {
    const nodes = new ReportingNodes([LED, LED]);
    changeSettings(nodes.world, { resourceType: 'TOPIC', resourceName: 't1' }, { 'min.insync.replicas': '3' });
    if (isPlain) nodes.plain.add('t0').add('t1');
    nodes.inject({ kind: 'cut', node: 1, other: 2 });
    nodes.pass(5_000);
    return nodes.layout;
  });
  expect(layouts).toEqual([
    ['1: 1,3', '3: 1,2,3'],
    ['1: 1,3', '1: 1,2,3'],
  ]);
});
