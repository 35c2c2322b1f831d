/** Until a broker's session ends, a partition loses that leader only to another one. */
import { expect, test } from 'vitest';
import { LOSSLESS_TOPICS } from '../../../../src/base/lossless-topics.ts';
import { ELIGIBLE_LEADER_REPLICAS, ELR_FEATURE, METADATA_VERSION } from '../../../../src/metadata/features.ts';
import type { MetadataRecord } from '../../../../src/metadata/records.ts';
import { changeSettings, demotion, heartbeat, kafkaFeatures, named, registration } from '../../requests.ts';
import type { World } from '../../world.ts';
import { successorOf } from '../moves/move-world.ts';
import { type Fault, ReportingNodes, SPREAD } from './reporting-nodes.ts';

const UNCHANGED = ['1: 1,2,3', '1: 1,2,3', '2: 1,2,3', '1: 1'];
const MOVED = ['2: 2,3', '2: 2,3', '2: 2,3', '1: 1'];
const T0_STAYS = ['1: 1,2,3', '2: 2,3', '2: 2,3', '1: 1'];
const SESSION_OVER = ['2: 2,3', '2: 2,3', '2: 2,3', '-1: 1'];
const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;
const DOWN = ['frozen', 'hung-disk', 'lost'] as const;
const DIRECTORIES = [named('directory of 1')];

/** Broker 1 leads t0, which has a tail, and t1. It follows in t2, and has the only replica of t3. */
function cluster(): ReportingNodes {
  const led = [1, 2, 3];
  const nodes = new ReportingNodes([led, led, [2, 1, 3], [1]]);
  nodes.tails.add('t0');
  return nodes;
}

/** Broker 1 has had the fault for 4 s. */
function after(kind: Fault['kind'], ...preparations: readonly ((nodes: ReportingNodes) => unknown)[]): ReportingNodes {
  const nodes = cluster();
  for (const prepare of preparations) prepare(nodes);
  nodes.inject({ kind, node: 1 } as Fault);
  passWithLeaders(nodes, 4_000);
  return nodes;
}

function passWithLeaders(nodes: ReportingNodes, ms: number): void {
  nodes.pass(ms, () => expect(nodes.world.state.partitions.leaderless).toBe(0));
}

function enableElr({ world }: ReportingNodes): void {
  expect(changeSettings(world, ALL_BROKERS, { 'min.insync.replicas': '2' })).toBeNull();
  world.write([
    { kind: 'FeatureLevel', name: METADATA_VERSION, level: ELIGIBLE_LEADER_REPLICAS },
    { kind: 'FeatureLevel', name: ELR_FEATURE, level: 1 },
  ]);
}

function makeT0Lossless({ world }: ReportingNodes): void {
  expect(changeSettings(world, ALL_BROKERS, { [LOSSLESS_TOPICS]: 't0' })).toBeNull();
}

function failOver(nodes: ReportingNodes): void {
  nodes.world = successorOf(nodes.world);
  passWithLeaders(nodes, 2_000);
}

function crash(nodes: ReportingNodes, cause: 'process-ended' | 'disconnected'): void {
  const { world } = nodes;
  const evidence =
    cause === 'process-ended'
      ? [{ kind: 'processEnded', brokerId: 1, directories: DIRECTORIES } as const]
      : (['connected', 'disconnected'] as const).map((kind) => ({ kind, brokerId: 1 }));
  for (const one of evidence) world.crashes.note(one, world.state.brokers, world.endOffset, world.nowMs);
  nodes.silent.add(1);
}

test.each(DOWN)('%s: fences the broker, which keeps only the partition that nobody else can lead', (kind) => {
  for (const nodes of [after(kind), after(kind, enableElr)]) {
    expect([nodes.layout, nodes.fenced]).toEqual([MOVED, [1]]);
    expect(nodes.sicknessOf(1)?.done).toContain('still leads partition t3-0, which no other replica can take over');
    nodes.mend();
    passWithLeaders(nodes, 600);
    expect([nodes.layout, nodes.fenced, nodes.isLockedOut(1)]).toEqual([MOVED, [], false]);
    expect(nodes.partitions[3]?.leaderEpoch).toBe(0);
  }
});

test.each(DOWN)('%s: a lossless topic keeps its leader, and holds up no other topic', (kind) => {
  const nodes = after(kind, makeT0Lossless);
  expect([nodes.layout, nodes.fenced, nodes.saved]).toEqual([T0_STAYS, [1], []]);
  expect(nodes.sicknessOf(1)).toMatchObject({
    done: expect.stringContaining('still leads partition t0-0, whose topic is lossless'),
    remedy: expect.stringContaining('quorate brokers demote 1'),
  });
  nodes.world.run(demotion([1]));
  passWithLeaders(nodes, 1_000);
  expect(nodes.partitions.map(({ leader }) => leader)).toEqual([2, 2, 2, 1]);
});

test.each([false, true])(
  'takes the last leaderships of a lost broker when its session ends (fail-over: %s)',
  (fails) => {
    const nodes = after('lost', makeT0Lossless);
    if (fails) failOver(nodes);
    nodes.pass(fails ? 6_900 : 4_900);
    expect(nodes.layout).toEqual(T0_STAYS);
    nodes.pass(100);
    expect(nodes.layout).toEqual(SESSION_OVER);
  },
);

test('leaves the last leaderships to a broker with a hung disk for as long as its heartbeats go on', () => {
  const nodes = after('hung-disk', makeT0Lossless);
  passWithLeaders(nodes, 60_000);
  expect([nodes.layout, nodes.fenced, nodes.endOrders]).toEqual([T0_STAYS, [1], []]);
  nodes.silent.add(1);
  nodes.pass(9_000);
  expect(nodes.layout).toEqual(SESSION_OVER);
});

test.each<[string, (nodes: ReportingNodes) => unknown]>([
  ['a fail-over', failOver],
  [
    'the fencing of both followers',
    ({ world }) => [2, 3].map((id) => world.run(heartbeat(world, id, { wantFence: true }))),
  ],
  ['the demotion of a follower', ({ world }) => world.run(demotion([2]))],
  [
    'unclean elections',
    ({ world }) => changeSettings(world, ALL_BROKERS, { 'unclean.leader.election.enable': 'true' }),
  ],
])('keeps a fenced leader despite %s', (_, disturb) => {
  for (const nodes of [after('hung-disk', makeT0Lossless), after('hung-disk', makeT0Lossless, enableElr)]) {
    disturb(nodes);
    nodes.pass(5_000);
    expect([nodes.partitions[0], nodes.partitions[3]]).toMatchObject(new Array(2).fill({ leader: 1, leaderEpoch: 0 }));
  }
});

test.each([
  ['process-ended', MOVED],
  ['disconnected', T0_STAYS],
] as const)('a broker that is taken for crashed (%s) leads %j until its session ends', (cause, layout) => {
  const nodes = cluster();
  makeT0Lossless(nodes);
  nodes.mute.add(1);
  crash(nodes, cause);
  passWithLeaders(nodes, 8_900);
  expect([nodes.layout, nodes.fenced]).toEqual([layout, [1]]);
  nodes.pass(100);
  expect(nodes.layout).toEqual(SESSION_OVER);
});

test('takes the last leaderships when the next process registers, because that may have lost messages', () => {
  const nodes = cluster();
  crash(nodes, 'process-ended');
  passWithLeaders(nodes, 1_000);
  const next = { brokerKind: 'kafka', features: kafkaFeatures(), logDirs: DIRECTORIES } as const;
  nodes.world.run(registration(1, { ...next, incarnationId: named('next') }));
  expect(nodes.layout).toEqual(SESSION_OVER);
});

test.each([...DOWN, 'port'] as const)('%s: the follower with the longest log leads', (kind) => {
  const nodes = after(kind, ({ behind }) => behind.add(2));
  expect(nodes.layout.slice(0, 2)).toEqual(['3: 2,3', '3: 2,3']);
  // At the blocked port, t3 needs the broker. So it is not fenced, and its clients stay.
  const isHung = kind === 'frozen' || kind === 'hung-disk';
  expect(nodes.saved.map(({ topic, fromOffset }) => [topic, fromOffset])).toEqual(isHung ? [['t0', 10]] : []);
  expect(nodes.lockOuts).toEqual(isHung ? [1] : []);
});

test('elects the longest follower if the logs of the leader cannot be read, and says that messages may be lost', () => {
  const nodes = after('frozen', ({ unreadable, behind }) => [unreadable.add(1), behind.add(2)]);
  expect([nodes.layout, nodes.fenced]).toEqual([['3: 2,3', '3: 2,3', '2: 2,3', '1: 1'], [1]]);
  expect(nodes.sicknessOf(1)?.done).toMatch(/may be lost in 2 partitions, such as t0-0\. Its node could not save/);
});

test('moves a leadership whose tail the node fails to save, and says so', () => {
  const nodes = after('hung-disk', ({ unableToSave }) => unableToSave.add(1));
  expect(nodes.layout).toEqual(MOVED);
  expect(nodes.sicknessOf(1)?.done).toMatch(/may be lost in partition t0-0\. Its node could not save/);
});

test('prefers a follower whose node has read its log', () => {
  expect(after('frozen', ({ unreadable }) => unreadable.add(2)).layout[1]).toBe('3: 2,3');
});

test('changes nothing before the session ends if the node cannot lock the clients out', () => {
  const nodes = after('frozen', ({ leaky }) => leaky.add(1));
  expect([nodes.layout, nodes.fenced]).toEqual([UNCHANGED, []]);
  expect(nodes.sicknessOf(1)?.done).toContain('cannot lock its clients out');
});

test('moves the leaderships of a hung disk without a lock-out only after half a minute', () => {
  const nodes = after('hung-disk', ({ leaky }) => leaky.add(1));
  nodes.pass(25_000);
  expect(nodes.layout).toEqual(UNCHANGED);
  passWithLeaders(nodes, 3_000);
  expect(nodes.layout).toEqual(MOVED);
});

test('locks no client out if the broker cannot be fenced', () => {
  const nodes = after('port', makeT0Lossless);
  nodes.pass(20_000);
  expect(nodes.layout[1]).toBe('2: 2,3');
  expect(nodes.fenced).toEqual([]);
  expect(nodes.lockOuts).toEqual([]);
});

test('takes a hung broker out right after pauses of the two others', () => {
  const nodes = new ReportingNodes(SPREAD);
  for (const node of [2, 3]) {
    nodes.inject({ kind: 'frozen', node });
    nodes.pass(3_000);
    nodes.mend();
    nodes.pass(1_000, () => nodes.catchUp());
  }
  nodes.inject({ kind: 'hung-disk', node: 1 });
  nodes.pass(2_400);
  expect([nodes.fenced, nodes.world.state.partitions.inIsrOf(1)]).toEqual([[1], 0]);
});

test('returns no leadership while a replica in sync shows a symptom, and returns it when that is gone', () => {
  const nodes = after('frozen');
  nodes.mend();
  nodes.inject({ kind: 'slow-disk', node: 3 });
  nodes.pass(20_000, () => nodes.catchUp());
  expect([nodes.sick, nodes.layout[0]]).toEqual([['3 DISK_SLOW REPORTED'], '2: 1,2,3']);
  nodes.mend();
  passWithLeaders(nodes, 3_000);
  expect(nodes.layout).toEqual(UNCHANGED);
});

/** Release 0.6 took the leader away like this, and left the ISR as it was. */
function withoutLeader({ state }: World, topic: string): MetadataRecord {
  const topicId = state.topics.byName(topic)?.id ?? expect.unreachable(`${topic} is missing`);
  return {
    ...{ kind: 'PartitionChange', topicId, partition: 0, leader: -1, isr: null, replicas: null, directories: null },
    ...{ removingReplicas: null, addingReplicas: null, leaderRecoveryState: null, elr: null, lastKnownElr: null },
  };
}

test('a new active controller ends a pause that release 0.6 has left', () => {
  const nodes = cluster();
  nodes.world.write([withoutLeader(nodes.world, 't0')]);
  nodes.world = successorOf(nodes.world);
  nodes.pass(100);
  expect(nodes.layout).toEqual(UNCHANGED);
});

test('a new active controller ends a wait that release 0.6 has left', () => {
  const nodes = after('hung-disk', makeT0Lossless);
  nodes.world.maxDepartureMs = 101;
  nodes.world.controller.deactivate();
  nodes.world.write([withoutLeader(nodes.world, 't0')]);
  nodes.world.activate();
  nodes.pass(100);
  expect(nodes.layout).toEqual(MOVED);
});
