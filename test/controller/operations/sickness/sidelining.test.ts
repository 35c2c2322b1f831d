import { expect, test } from 'vitest';
import { ELIGIBLE_LEADER_REPLICAS, ELR_FEATURE, METADATA_VERSION } from '../../../../src/metadata/features.ts';
import type { ExplainReply } from '../../../../src/schema/commands/commands.ts';
import { createTopics, demotion, heartbeat, topic } from '../../requests.ts';
import { partitionsNamed, successorOf } from '../moves/move-world.ts';
import { ALL_IN_SYNC, type Fault, ReportingNodes, SICK_BROKERS, SPREAD, WITHOUT_1 } from './reporting-nodes.ts';

const promote = { kind: 'PromoteBrokers', brokerIds: [1], validateOnly: false } as const;

test.each<[Fault['kind'], number, string, number[]]>([
  ['hung-disk', 2_400, 'DISK_HUNG', []],
  ['frozen', 2_400, 'FROZEN', []],
  ['port', 2_400, 'UNREACHABLE', [1]],
  ['lost', 2_400, 'LOST', []],
])('%s: takes the broker out within %i ms, and brings it back when it has stayed well', (kind, ms, symptom, fenced) => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind, node: 1 } as Fault);
  nodes.pass(ms - 700);
  expect([nodes.sick, nodes.layout]).toEqual([[], ALL_IN_SYNC]);
  nodes.pass(700);
  expect([nodes.sick, nodes.layout, nodes.fenced]).toEqual([[`1 ${symptom} SIDELINED`], WITHOUT_1, [1]]);
  nodes.pass(3_000);
  nodes.mend();
  nodes.pass(4_000, () => nodes.catchUp());
  expect([nodes.sick, nodes.partitions[0]?.leader, nodes.fenced]).toEqual([[`1 ${symptom} RECOVERING`], 2, fenced]);
  nodes.pass(9_000, () => nodes.catchUp());
  expect([nodes.sick, nodes.layout]).toEqual([[], ALL_IN_SYNC]);
  expect(nodes.notices.map(({ sickness }) => sickness?.stage ?? 'well')).toEqual(['SIDELINED', 'RECOVERING', 'well']);
  expect(nodes.world.controller.nextDeadlineMs()).toBeGreaterThan(nodes.world.nowMs + 500);
});

test('frees a leader from a sick follower by fencing it, and never by a new leader epoch', () => {
  const leaderEpochWith = (others: readonly (readonly number[])[]): unknown => {
    const nodes = new ReportingNodes([[2, 3, 1], ...others]);
    nodes.inject({ kind: 'hung-disk', node: 1 });
    nodes.pass(4_000);
    return [nodes.layout[0], nodes.fenced, nodes.partitions[0]?.leaderEpoch];
  };
  expect(leaderEpochWith([])).toEqual(['2: 2,3', [1], 0]);
  expect(leaderEpochWith([[1]])).toEqual(['2: 2,3', [1], 0]);
});

test('lets a needed broker with a blocked port follow again, but gives it no leadership in any way', () => {
  const nodes = new ReportingNodes([...SPREAD, [1]], { leaderImbalanceCheckIntervalMs: 1_000 });
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(10_000, () => nodes.catchUp());
  nodes.world.run({ kind: 'ElectLeaders', electionType: 'PREFERRED', partitions: null });
  expect(nodes.layout).toEqual(['2: 1,2,3', '2: 1,2,3', '3: 1,2,3', '1: 1']);
  createTopics(nodes.world, [topic('new', { assignments: [{ partition: 0, replicas: [1, 2] }] })]);
  expect(partitionsNamed(nodes.world, 'new')[0]?.leader).toBe(2);
  nodes.world.run(heartbeat(nodes.world, 3, { wantFence: true }));
  expect(nodes.layout).toEqual(['2: 1,2', '2: 1,2', '2: 1,2', '1: 1']);
});

test('blames one end of a broken link, but fences nobody and locks no client out', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'cut', node: 2, other: 3 });
  nodes.pass(5_000, () => expect(nodes.fenced).toEqual([]));
  expect(nodes.sick).toEqual(['3 LINK_BROKEN SIDELINED']);
  expect(nodes.layout).toEqual(['1: 1,2,3', '2: 1,2', '3: 1,3']);
  expect(nodes.lockOuts).toEqual([]);
  expect(nodes.notices).toHaveLength(1);
  expect(nodes.notices[0]?.isCutOff).toBeUndefined();
  expect(nodes.sicknessOf(3)?.done).toContain('The broker is not fenced.');
});

test('returns no leadership by itself if the balancing of leaders is off', () => {
  const nodes = new ReportingNodes(SPREAD, { autoLeaderRebalance: false });
  nodes.inject({ kind: 'frozen', node: 1 });
  nodes.pass(3_000);
  nodes.mend();
  nodes.pass(20_000, () => nodes.catchUp());
  expect([nodes.sick, nodes.layout[0]]).toEqual([[], '2: 1,2,3']);
});

test('changes the partitions whose ISR a relapsing broker has not joined yet, so that their leaders stop waiting', () => {
  const nodes = new ReportingNodes([[2, 3, 1]]);
  const afterPause = (): unknown => {
    nodes.inject({ kind: 'frozen', node: 1 });
    nodes.pass(3_000);
    nodes.mend();
    nodes.pass(1_000);
    return nodes.partitions[0];
  };
  expect(afterPause()).toMatchObject({ isr: [2, 3], leaderEpoch: 0, partitionEpoch: 1 });
  expect(afterPause()).toMatchObject({ isr: [2, 3], leaderEpoch: 0, partitionEpoch: 2 });
});

test('does not call a broker lost because of its own lock-out', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'port', node: 3 });
  nodes.pass(2_200);
  expect(nodes.lockOuts).toEqual([3]);
  // The broker looks for the active controller.
  nodes.silent.add(3);
  nodes.pass(1_200);
  expect(nodes.sick).toEqual(['3 UNREACHABLE SIDELINED']);
});

test('blames the node that reaches nobody, not those that it complains about', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'cut', node: 1, other: 2 }, { kind: 'cut', node: 1, other: 3 });
  nodes.pass(2_400);
  expect([nodes.sick, nodes.layout]).toEqual([['1 UNREACHABLE SIDELINED'], WITHOUT_1]);
});

test.each<Fault['kind']>(['port', 'client-port'])(
  '%s: leaves the broker in each partition that needs it, for as long as the fault lasts',
  (kind) => {
    const nodes = new ReportingNodes([[1, 2, 3], [1], [1, 2]]);
    nodes.inject({ kind, node: 1 } as Fault);
    nodes.pass(30_000);
    expect([nodes.layout, nodes.fenced]).toEqual([['2: 2,3', '1: 1', '2: 1,2'], []]);
  },
);

test('says why a broker with a blocked port is not fenced', () => {
  const nodes = new ReportingNodes([[1, 2, 3], [1]]);
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(4_000);
  expect(nodes.layout).toEqual(['2: 2,3', '1: 1']);
  expect(nodes.sicknessOf(1)?.done).toContain('It is not fenced, because it is needed by partition t1-0.');
});

test('lets a fenced broker with a blocked port back when a partition falls below its minimum', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(4_000);
  nodes.silent.add(3);
  nodes.world.run(heartbeat(nodes.world, 3, { wantShutDown: true, wantFence: true }));
  nodes.pass(2_000, () => nodes.catchUp());
  expect(nodes.layout).toEqual(['2: 1,2', '2: 1,2', '2: 1,2']);
});

test('prefers a demoted broker to a sick one', () => {
  const nodes = new ReportingNodes([[1, 2]]);
  nodes.world.run(demotion([2]));
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(5_000);
  expect([nodes.layout, nodes.partitions[0]?.leaderEpoch]).toEqual([['2: 1,2'], 1]);
});

test.each<Fault['kind']>(['hung-disk', 'frozen'])(
  '%s: has the broker ended after half a minute, not before',
  (kind) => {
    const nodes = new ReportingNodes(SPREAD);
    const startMs = nodes.world.nowMs;
    nodes.inject({ kind, node: 1 } as Fault);
    nodes.pass(30_300);
    expect(nodes.endOrders[0]).toMatchObject({ node: 1, atMs: startMs + 30_000 });
    expect(nodes.sicknessOf(1)?.done).toContain('has ordered its node to kill its process');
  },
);

test('ends no broker for a pause of 5 s, even with a short session, unless the setting says so', () => {
  const ended = [0, 2_000].map((endAfterMs) => {
    const nodes = new ReportingNodes(SPREAD, {
      brokerSessionTimeoutMs: 2_000,
      sickBrokers: { ...SICK_BROKERS, endAfterMs },
    });
    nodes.inject({ kind: 'frozen', node: 1 });
    nodes.pass(5_200);
    nodes.mend();
    nodes.pass(10_000);
    return nodes.endOrders.length > 0;
  });
  expect(ended).toEqual([false, true]);
});

test.each([false, true])(
  'fences a hung broker with the only copy of a partition, but never ends it (ELR: %s)',
  (hasElr) => {
    const nodes = new ReportingNodes([[1, 2, 3], [1]]);
    if (hasElr)
      nodes.world.write([
        { kind: 'FeatureLevel', name: METADATA_VERSION, level: ELIGIBLE_LEADER_REPLICAS },
        { kind: 'FeatureLevel', name: ELR_FEATURE, level: 1 },
      ]);
    nodes.inject({ kind: 'hung-disk', node: 1 });
    nodes.pass(2_400);
    expect(nodes.fenced).toEqual([1]);
    nodes.pass(40_000);
    expect([nodes.fenced, nodes.endOrders]).toEqual([[1], []]);
    expect(nodes.sicknessOf(1)?.done).toContain('the only complete copy of partition t1-0');
    nodes.mend();
    nodes.pass(300);
    expect(nodes.layout).toEqual(['2: 2,3', '1: 1']);
  },
);

test('makes a broker wait longer after a relapse, unless an operator promotes it', () => {
  const nodes = new ReportingNodes(SPREAD);
  const sickFor = (afterMend: () => void = () => {}): number => {
    nodes.inject({ kind: 'port', node: 1 });
    nodes.pass(6_000);
    nodes.mend();
    afterMend();
    let seconds = 0;
    for (; nodes.sick.length > 0; seconds++) nodes.pass(1_000);
    return seconds;
  };
  const waits = [sickFor(), sickFor(), sickFor(), sickFor(() => nodes.world.run(promote)), sickFor()];
  expect(waits).toEqual([6, 30, 60, 2, 6]);
});

test('releases a recovering broker early when another one is sick', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(2_000, () => nodes.catchUp());
  nodes.mend();
  nodes.inject({ kind: 'port', node: 2 });
  nodes.pass(2_000);
  expect(nodes.sick).toEqual(['2 UNREACHABLE SIDELINED']);
});

test('releases a recovering broker early when it serves again beside a sidelined one', () => {
  const nodes = new ReportingNodes(SPREAD);
  const disk: Fault = { kind: 'hung-disk', node: 1 };
  nodes.inject(disk);
  nodes.silent.add(1);
  nodes.pass(10_000);
  nodes.inject({ kind: 'hung-disk', node: 2 });
  nodes.pass(3_000);
  expect(nodes.sick).toEqual(['1 DISK_HUNG SIDELINED', '2 DISK_HUNG SIDELINED']);
  nodes.mend(disk);
  nodes.silent.clear();
  nodes.pass(1_500);
  expect(nodes.sick).toEqual(['2 DISK_HUNG SIDELINED']);
});

test('a new active controller learns the symptom from the next reports, and has the broker ended', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'frozen', node: 1 });
  nodes.pass(3_000);
  const { nowMs } = nodes.world;
  nodes.world = successorOf(nodes.world);
  nodes.world.nowMs = nowMs;
  nodes.pass(27_200);
  expect([nodes.sick, nodes.endOrders[0]?.node]).toEqual([['1 FROZEN SIDELINED'], 1]);
});

test('forgets a lost broker when its session has expired, so that it does not use up the limit', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'lost', node: 1 });
  nodes.pass(10_000);
  expect([nodes.sick, nodes.fenced]).toEqual([[], [1]]);
  nodes.inject({ kind: 'port', node: 2 });
  nodes.pass(2_400);
  expect(nodes.layout).toEqual(['3: 2,3', '3: 2,3', '3: 2,3']);
});

test.each([0, 20, 40])('does not fence a broker that only partition %i of many needs', (needed) => {
  const replicas = Array.from({ length: 41 }, (_, at) => (at === needed ? [2, 1] : [2, 3, 1]));
  const nodes = new ReportingNodes(replicas, { maxScanRowsPerStep: 1_000 });
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(6_000, () => expect(nodes.fenced).toEqual([]));
  expect(nodes.sicknessOf(1)?.done).toContain(`needed by partition t${needed}-0`);
});

test('explains who saw what, what was done, and what to fix', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(2_600);
  const { brokers } = nodes.world.run({ kind: 'Explain', partitions: [], brokerIds: [1] }).reply as ExplainReply;
  expect(brokers[0]).toMatchInlineSnapshot(`
    {
      "brokerId": 1,
      "earlyFailover": {
        "closers": [],
        "isReading": true,
        "state": "pending",
      },
      "reason": "Node 2 has had no response from broker 1 at broker1:9092 for 2.1 s. Node 3 has had no response from broker 1 at broker1:9092 for 2.0 s. The controller has taken it out of leaderships and ISRs, and keeps it fenced.",
      "remedy": "Check the firewalls and routes on the way to that address of broker 1. The broker returns by itself when it is well.",
      "state": "fenced",
      "summary": "Broker 1 has been sick since 2023-11-14T22:13:22.000Z: other nodes cannot reach it. Broker 1 is fenced: it leads no partition, and clients are not sent to it.",
    }
  `);
});

test.each<[Fault, number, number[], string]>([
  [{ kind: 'port', node: 1 }, 2, [2, 3, 1], '2: 1,2,3'],
  [{ kind: 'cut', node: 1, other: 2 }, 4, [4, 3, 2, 1], '4: 1,2,3,4'],
])('leaves a partition alone once %j delays it no more', (fault, minInsyncReplicas, replicas, layout) => {
  const nodes = new ReportingNodes([replicas, [1]], { minInsyncReplicas }, 4);
  nodes.inject(fault);
  nodes.pass(4_000);
  const before = nodes.partitions;
  nodes.pass(4_000);
  expect([nodes.partitions, nodes.layout[0]]).toEqual([before, layout]);
  expect(nodes.notices.map(({ sickness }) => sickness?.done)).toEqual([expect.not.stringContaining('acks=1')]);
});

test('keeps the leader at one end of a broken link if the other end is not in sync', () => {
  const nodes = new ReportingNodes([[2, 3, 1]], { minInsyncReplicas: 3 }, 4);
  nodes.world.run(heartbeat(nodes.world, 3, { wantFence: true }));
  nodes.pass(1_000);
  nodes.inject({ kind: 'cut', node: 2, other: 3 });
  nodes.pass(4_000);
  expect([nodes.sick, nodes.layout]).toEqual([['3 LINK_BROKEN SIDELINED'], ['2: 1,2']]);
});

test('logs the story of a broker with many leaderships when they have moved', () => {
  const nodes = new ReportingNodes(new Array<number[]>(35).fill([1, 2, 3]), { maxElectionsPerTick: 10 });
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(2_600);
  expect(nodes.notices.map(({ sickness }) => sickness?.done)).toEqual([expect.stringContaining('has taken it out')]);
});
