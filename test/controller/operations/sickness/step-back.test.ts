/** The controller gives up on a symptom if its measures do not help. */
import { expect, test } from 'vitest';
import { heartbeat } from '../../requests.ts';
import { ALL_IN_SYNC, type Fault, ReportingNodes, SPREAD } from './reporting-nodes.ts';

const PROMOTE = { kind: 'PromoteBrokers', brokerIds: [1], validateOnly: false } as const;

/** Returns a function that lets time pass, while a load balancer refuses the clients of broker 1 if that is fenced. */
function behindLoadBalancer(nodes: ReportingNodes): (ms: number) => void {
  const refusal: Fault = { kind: 'client-port', node: 1 };
  let isRefusing = false;
  return (ms) =>
    nodes.pass(ms, () => {
      const isFenced = nodes.fenced.includes(1);
      if (isFenced && !isRefusing) nodes.inject(refusal);
      if (!isFenced) nodes.mend(refusal);
      isRefusing = isFenced;
      nodes.catchUp();
    });
}

/** Broker 1 was fenced for a blocked port for replicas. That is mended, but its load balancer has dropped it. */
function fencedAndUnreachable(): { nodes: ReportingNodes; pass: (ms: number) => void } {
  const nodes = new ReportingNodes(SPREAD);
  const pass = behindLoadBalancer(nodes);
  const blockedPort: Fault = { kind: 'port', node: 1 };
  nodes.inject(blockedPort);
  pass(5_000);
  nodes.mend(blockedPort);
  pass(10_000);
  expect([nodes.sick, nodes.fenced]).toEqual([['1 UNREACHABLE SIDELINED'], [1]]);
  return { nodes, pass };
}

/** The broker responds to nobody and fetches nothing, but sends a heartbeat every 3 s. */
function hangWithHeartbeats(nodes: ReportingNodes, ms: number): { fencings: number } {
  let [fencings, wasFenced] = [0, nodes.fenced.includes(1)];
  nodes.pass(ms, () => {
    if (nodes.world.nowMs % 3_000 === 0) nodes.world.run(heartbeat(nodes.world, 1));
    const isFenced = nodes.fenced.includes(1);
    if (isFenced && !wasFenced) fencings++;
    wasFenced = isFenced;
  });
  return { fencings };
}

function flapping(): ReportingNodes {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'frozen', node: 1 });
  expect(hangWithHeartbeats(nodes, 20_000)).toEqual({ fencings: 3 });
  return nodes;
}

test('lets a broker back that is unreachable only because it is fenced, and says why', () => {
  const { nodes, pass } = fencedAndUnreachable();
  pass(25_000);
  expect([nodes.sick, nodes.fenced, nodes.layout]).toEqual([[], [], ALL_IN_SYNC]);
  expect(nodes.notices.map(({ sickness }) => sickness?.done)).toContainEqual(
    expect.stringContaining('stepped back, because the symptom has outlasted a fencing of 15 s'),
  );
});

test('lets such a broker back at once when an operator promotes it', () => {
  const { nodes, pass } = fencedAndUnreachable();
  nodes.world.run(PROMOTE);
  pass(500);
  expect(nodes.fenced).toEqual([]);
  pass(3_000);
  expect([nodes.sick, nodes.layout]).toEqual([[], ALL_IN_SYNC]);
});

test.each(['port', 'client-port'] as const)(
  '%s: unfences a broker that stays blocked, but lets it lead nothing',
  (kind) => {
    const nodes = new ReportingNodes(SPREAD, { leaderImbalanceCheckIntervalMs: 1_000 });
    nodes.inject({ kind, node: 1 });
    nodes.pass(16_000, () => nodes.catchUp());
    expect(nodes.fenced).toEqual([1]);
    nodes.pass(10_000, () => nodes.catchUp());
    expect([nodes.sick, nodes.fenced]).toEqual([['1 UNREACHABLE SIDELINED'], []]);
    expect(nodes.layout).toEqual(['2: 1,2,3', '2: 1,2,3', '3: 1,2,3']);
  },
);

test('keeps a broker fenced for a symptom that its fencing cannot cause', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'hung-disk', node: 1 });
  nodes.pass(25_000);
  expect(nodes.fenced).toEqual([1]);
});

test('stops fencing a broker whose symptom keeps returning, and says why', () => {
  const nodes = flapping();
  expect([nodes.fenced, nodes.isLockedOut(1)]).toEqual([[], false]);
  expect(nodes.sicknessOf(1)?.done).toContain('stepped back, because it has acted 3 times');
});

test('stops locking out the clients of a broker that it never gets to fence', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'frozen', node: 1 });
  // The reading under each lock-out is late.
  nodes.pass(20_000, () => {
    if (nodes.isLockedOut(1)) nodes.late.add(1);
    else nodes.late.clear();
    if (nodes.world.nowMs % 4_000 === 0) nodes.world.run(heartbeat(nodes.world, 1));
  });
  expect([nodes.fenced, nodes.lockOuts]).toEqual([[], [1, 1, 1]]);
});

test('still acts on another symptom of that broker', () => {
  const nodes = flapping();
  nodes.inject({ kind: 'hung-disk', node: 1 });
  expect(hangWithHeartbeats(nodes, 6_000)).toEqual({ fencings: 1 });
  expect([nodes.sick, nodes.fenced]).toEqual([['1 DISK_HUNG SIDELINED'], [1]]);
});

test('tries again after a promotion', () => {
  const nodes = flapping();
  nodes.world.run(PROMOTE);
  expect(hangWithHeartbeats(nodes, 6_000).fencings).toBeGreaterThan(0);
});

test('tries again when the broker has been well', () => {
  const nodes = flapping();
  nodes.mend();
  nodes.pass(7_000);
  nodes.inject({ kind: 'frozen', node: 1 });
  nodes.pass(2_400);
  expect(nodes.fenced).toEqual([1]);
});

test('blames a cut between two zones on only one of them', () => {
  // The zones are 1 and 2, 3 and 4, 5 and 6. Brokers 1 and 3 lead, so each zone has one that is cheaper to sideline.
  const nodes = new ReportingNodes(
    [
      [1, 3, 5],
      [3, 1, 5],
    ],
    {},
    6,
  );
  nodes.inject(...[1, 2].flatMap((node) => [3, 4].map((other) => ({ kind: 'cut', node, other }) as const)));
  nodes.pass(3_000);
  expect(nodes.sick).toEqual(['3 LINK_BROKEN SIDELINED', '4 LINK_BROKEN SIDELINED']);
  expect(nodes.layout).toEqual(['1: 1,5', '3: 3,5']);
  expect(nodes.fenced).toEqual([]);
});
