/** Reports that look like a sickness, but do not count, or count for less. */
import { expect, test } from 'vitest';
import { EARLY_FAILOVER_TOPICS } from '../../../../src/base/brokers/early-gate.ts';
import { watchedBy } from '../../../../src/controller/operations/sickness/watch-plan.ts';
import type { BrokerSighting, ReportNodeCommand } from '../../../../src/schema/commands/commands.ts';
import { heartbeat } from '../../requests.ts';
import { type Fault, ReportingNodes, SPREAD } from './reporting-nodes.ts';

const BLOCKED = { waitingMs: 5_000, isUnreachable: true };

/** Who is sick after the nodes have sent such reports for some seconds. */
function sickWith(
  change: (report: ReportNodeCommand) => Partial<ReportNodeCommand>,
  nodes = new ReportingNodes(SPREAD, {}, 4),
): readonly string[] {
  nodes.setConfig(EARLY_FAILOVER_TOPICS, '*');
  for (const id of nodes.ids) nodes.mute.add(id);
  nodes.pass(3_000, () => {
    for (const report of nodes.ids.map((id) => nodes.reportOf(id))) nodes.world.run({ ...report, ...change(report) });
  });
  return nodes.sick;
}

function withBroker1(sightings: readonly BrokerSighting[], changes: Partial<BrokerSighting>): BrokerSighting[] {
  return sightings.map((one) => (one.brokerId === 1 ? { ...one, ...changes } : one));
}

function passWith(nodes: ReportingNodes, ms: number, ...faults: readonly Fault[]): void {
  nodes.inject(...faults);
  nodes.pass(ms);
  nodes.mend();
}

test('ignores what nodes see of an earlier registration', () => {
  const sickIf = (changes: Partial<BrokerSighting>): readonly string[] =>
    sickWith(({ nodeId, brokers }) => ({ brokers: withBroker1(brokers, nodeId === 1 ? {} : changes) }));
  expect([sickIf(BLOCKED), sickIf({ ...BLOCKED, brokerEpoch: 0 })]).toEqual([['1 UNREACHABLE SIDELINED'], []]);
});

test('ignores the disk of a broker that is shutting down', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.silent.add(1);
  nodes.world.run(heartbeat(nodes.world, 1, { wantShutDown: true }));
  passWith(nodes, 3_000, { kind: 'hung-disk', node: 1 });
  expect([nodes.sick, nodes.fenced]).toEqual([[], []]);
});

test('ignores the disks in the report of a controller that only shares its id with a broker', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.world.nodeId = 1;
  const disks = [{ path: '/data', operation: 'APPEND', waitingMs: 40_000, slowForMs: 0 }] as const;
  expect(sickWith(({ nodeId }) => (nodeId === 1 ? { hasBroker: false, disks } : {}), nodes)).toEqual([]);
});

test('does not take two busy brokers for a slow link between them', () => {
  const nodes = new ReportingNodes(SPREAD);
  passWith(nodes, 6_000, { kind: 'busy', node: 1 }, { kind: 'busy', node: 2 });
  expect(nodes.notices).toEqual([]);
});

test.each([
  ['all other nodes fail to connect', [2, 3, 4], [1], true],
  ['one of them gets responses', [2, 3], [1, 4], false],
  ['only one probes it', [2], [1], false],
  ['its own node fails too, as at a full backlog', [1, 2, 3, 4], [], false],
])('evaluates a port for clients if %s', (_, failing, prompt, isSick) => {
  const sick = sickWith(({ nodeId, clientPorts = [] }) => {
    if (failing.includes(nodeId)) return { clientPorts: withBroker1(clientPorts, BLOCKED) };
    return { clientPorts: prompt.some((id) => id === nodeId) ? clientPorts : [] };
  });
  expect(sick).toEqual(isSick ? ['1 UNREACHABLE SIDELINED'] : []);
});

test('forgets that a broker has stopped fetching once its session has expired', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.notFetching.add(1);
  nodes.pass(11_000);
  expect(nodes.sick).toEqual(['1 METADATA_STALLED REPORTED']);
  nodes.silent.add(1);
  nodes.pass(11_000);
  expect(nodes.sick).toEqual([]);
});

test('does not blame the load for a blocked port that follows a pause', () => {
  const nodes = new ReportingNodes(SPREAD);
  passWith(nodes, 3_000, { kind: 'frozen', node: 1 });
  passWith(nodes, 3_000, { kind: 'port', node: 2 });
  expect(nodes.sick).toEqual(['2 UNREACHABLE SIDELINED']);
});

test('counts no relapse for a sickness that was only reported', () => {
  const nodes = new ReportingNodes(SPREAD);
  passWith(nodes, 3_000, { kind: 'port', node: 1 }, { kind: 'port', node: 2 });
  nodes.pass(3_000);
  passWith(nodes, 2_000, { kind: 'port', node: 1 });
  nodes.pass(2_000);
  expect(nodes.sicknessOf(1)?.done).toContain('stayed well for 5 s');
});

test('does not sideline a recovering broker again for a short delay', () => {
  const nodes = new ReportingNodes(SPREAD);
  passWith(nodes, 2_000, { kind: 'port', node: 1 });
  nodes.pass(2_000);
  passWith(nodes, 800, { kind: 'port', node: 1 });
  expect(nodes.sick).toEqual(['1 UNREACHABLE RECOVERING']);
});

test('still counts the whole delay of a sick broker that was unfenced because a partition needs it', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(4_000);
  nodes.silent.add(3);
  nodes.world.run(heartbeat(nodes.world, 3, { wantShutDown: true, wantFence: true }));
  nodes.pass(4_000, () => expect(nodes.sick).toEqual(['1 UNREACHABLE SIDELINED']));
  expect(nodes.sicknessOf(1)?.seen[0]).toMatch(/for [78]\.\d s/);
});

test('drops no follower of a leader that may only have paused', () => {
  const nodes = new ReportingNodes([
    [3, 2, 1],
    [2, 3, 1],
  ]);
  const pause: Fault = { kind: 'lost', node: 3 };
  // After the pause, one node gets responses later than the other.
  nodes.inject(pause, { kind: 'cut', node: 2, other: 3 });
  nodes.pass(1_500);
  nodes.mend(pause);
  nodes.pass(800);
  expect([nodes.sick, nodes.layout[0]]).toEqual([['3 LINK_BROKEN SIDELINED'], '3: 1,2,3']);
});

test("has no native broker probed, because the probes use Kafka's protocol", () => {
  const all = new ReportingNodes([]).world.state.brokers.all();
  const brokers = { all: () => all, size: all.length, clusterKind: () => 'native' as const };
  expect(watchedBy(brokers, { nodeId: 100, hasBroker: false })).toEqual([]);
});
