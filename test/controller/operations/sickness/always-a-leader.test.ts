/** Until a broker's session ends, a partition loses that leader only to another one. */
import { expect, test } from 'vitest';
import { EARLY_FAILOVER_TOPICS } from '../../../../src/base/brokers/early-gate.ts';
import { LOSSLESS_TOPICS } from '../../../../src/base/lossless-topics.ts';
import { ELIGIBLE_LEADER_REPLICAS, ELR_FEATURE, METADATA_VERSION } from '../../../../src/metadata/features.ts';
import type { MetadataRecord } from '../../../../src/metadata/records.ts';
import { changeSettings, demotion, heartbeat, kafkaFeatures, named, registration } from '../../requests.ts';
import type { World } from '../../world.ts';
import { successorOf } from '../moves/move-world.ts';
import { type Fault, ReportingNodes, SPREAD } from './reporting-nodes.ts';

const UNCHANGED = ['1: 1,2,3', '1: 1,2,3', '2: 1,2,3', '1: 1'];
const MOVED = ['2: 2,3', '2: 2,3', '2: 2,3', '1: 1'];
const SESSION_OVER = ['2: 2,3', '2: 2,3', '2: 2,3', '-1: 1'];
const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;
const DOWN = ['frozen', 'hung-disk', 'lost'] as const;
const DIRECTORIES = [named('directory of 1')];

/** Broker 1 leads t0 and t1. It follows in t2, and has the only replica of t3, whose log is lost with its machine. */
function cluster(): ReportingNodes {
  const led = [1, 2, 3];
  const nodes = new ReportingNodes([led, led, [2, 1, 3], [1]], { brokerDisconnectTimeoutMs: 400 });
  nodes.setConfig(EARLY_FAILOVER_TOPICS, 't3');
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

test.each([false, true])(
  'takes the last leaderships of a lost broker when its session ends (fail-over: %s)',
  (fails) => {
    const nodes = after('lost');
    if (fails) failOver(nodes);
    nodes.pass(fails ? 6_900 : 4_900);
    expect(nodes.layout).toEqual(MOVED);
    nodes.pass(100);
    expect(nodes.layout).toEqual(SESSION_OVER);
  },
);

test('leaves the last leaderships to a broker with a hung disk for as long as its heartbeats go on', () => {
  const nodes = after('hung-disk');
  passWithLeaders(nodes, 60_000);
  expect([nodes.layout, nodes.fenced, nodes.endOrders]).toEqual([MOVED, [1], []]);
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
  for (const nodes of [after('hung-disk'), after('hung-disk', enableElr)]) {
    disturb(nodes);
    nodes.pass(5_000);
    expect(nodes.partitions[3]).toMatchObject({ leader: 1, leaderEpoch: 0 });
  }
});

test.each([
  ['process-ended', MOVED, [1]],
  ['disconnected', UNCHANGED, []],
] as const)('a broker that is taken for crashed (%s) leads %j until its session ends', (cause, layout, fenced) => {
  const nodes = cluster();
  makeT0Lossless(nodes);
  nodes.mute.add(1);
  crash(nodes, cause);
  passWithLeaders(nodes, 8_900);
  expect([nodes.layout, nodes.fenced]).toEqual([layout, fenced]);
  nodes.pass(100);
  expect(nodes.layout).toEqual(SESSION_OVER);
});

test('a broker that is only disconnected is fenced early if other nodes miss it too, and its gate is open', () => {
  const nodes = cluster();
  crash(nodes, 'disconnected');
  passWithLeaders(nodes, 4_000);
  nodes.inject({ kind: 'lost', node: 1 });
  passWithLeaders(nodes, 2_500);
  expect([nodes.layout, nodes.fenced]).toEqual([MOVED, [1]]);
});

test.each(['process-ended', 'disconnected'] as const)(
  '%s: takes the last leaderships when the next process registers',
  (cause) => {
    const nodes = cluster();
    crash(nodes, cause);
    passWithLeaders(nodes, 4_000);
    const next = { brokerKind: 'kafka', features: kafkaFeatures(), logDirs: DIRECTORIES } as const;
    nodes.world.run(registration(1, { ...next, incarnationId: named('next') }));
    expect(nodes.layout).toEqual(SESSION_OVER);
  },
);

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
