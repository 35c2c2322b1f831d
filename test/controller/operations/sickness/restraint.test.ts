import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { EARLY_FAILOVER_TOPICS } from '../../../../src/base/brokers/early-gate.ts';
import { watchedBy } from '../../../../src/controller/operations/sickness/watch-plan.ts';
import type { ReportNodeReply } from '../../../../src/schema/commands/commands.ts';
import { brokerEpochOf, changeSettings, heartbeat, named, newIsr, startKafkaBroker } from '../../requests.ts';
import { activeWorld } from '../../world.ts';
import { ALL_IN_SYNC, type Fault, ReportingNodes, SICK_BROKERS, SPREAD, WITHOUT_1 } from './reporting-nodes.ts';

const KINDS = ['port', 'frozen', 'lost', 'slow-link', 'hung-disk', 'slow-disk'] as const;

function expectUntouched(nodes: ReportingNodes): void {
  expect([nodes.layout, nodes.fenced, nodes.endOrders]).toEqual([ALL_IN_SYNC, [], []]);
}

test.each(KINDS)('%s: does nothing if it lasts for less than a second, however often', (kind) => {
  const nodes = new ReportingNodes(SPREAD);
  for (let i = 0; i < 10; i++) {
    nodes.inject({ kind, node: 1 });
    nodes.pass(900);
    nodes.mend();
    nodes.pass(200);
  }
  expectUntouched(nodes);
  expect(nodes.notices).toEqual([]);
});

test.each(['port', 'hung-disk'] as const)('%s: only reports if it hits two of three brokers', (kind) => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind, node: 1 });
  nodes.pass(500);
  nodes.inject({ kind, node: 2 });
  nodes.pass(15_000);
  expectUntouched(nodes);
  expect(nodes.sicknessOf(1)).toMatchObject({ stage: 'REPORTED', done: expect.stringContaining('too many brokers') });
});

test('does not blame the last broker to recover from a common fault, unless its own fault goes on', () => {
  const sickAfter = (laterMs: number): readonly string[] => {
    const nodes = new ReportingNodes(SPREAD);
    const first: Fault = { kind: 'frozen', node: 1 };
    nodes.inject(first, { kind: 'frozen', node: 2 });
    nodes.pass(5_000);
    nodes.mend(first);
    nodes.pass(laterMs);
    nodes.mend();
    nodes.pass(2_000);
    return nodes.sick;
  };
  expect([sickAfter(1_000), sickAfter(3_000)]).toEqual([[], ['2 FROZEN RECOVERING']]);
});

test('waits five times as long while most nodes are overloaded', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.isOverloaded = true;
  nodes.inject({ kind: 'hung-disk', node: 1 });
  nodes.pass(8_800);
  expectUntouched(nodes);
  nodes.pass(30_000);
  expect([nodes.layout, nodes.endOrders]).toEqual([WITHOUT_1, []]);
});

test('leaves a busy broker its load', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'busy', node: 1 });
  nodes.pass(20_000);
  expectUntouched(nodes);
});

test('names the limit of connections before the JVM if a broker that sends heartbeats responds to no probe', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'long-queue', node: 1 });
  nodes.pass(32_000);
  expect(nodes.sicknessOf(1)?.remedy).toMatch(/^The broker may have reached max.connections in its file/);
  const store = (resourceName: string, configs: Record<string, string>): unknown =>
    changeSettings(nodes.world, { resourceType: 'BROKER', resourceName }, configs);
  store('', { 'max.connections': '1', 'max.connections.per.ip': '50' });
  expect(nodes.sicknessOf(1)?.remedy).toMatch(
    /max.connections=1\. .*--broker-defaults --delete-config max.connections /,
  );
  store('1', { 'max.connections': '900' });
  expect(nodes.sicknessOf(1)?.remedy).toContain('max.connections.per.ip=50');
});

test('does not believe a node that gets no response from its own broker while others do', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.mute.add(1);
  nodes.pass(15_000, () => {
    const report = nodes.reportOf(1);
    const brokers = report.brokers.map((each) => (each.brokerId === 1 ? { ...each, waitingMs: 20_000 } : each));
    nodes.world.run({ ...report, brokers });
  });
  expectUntouched(nodes);
});

test('believes a controller without a broker only if nobody contradicts it and another agrees, and fences nobody', () => {
  const sickWith = (witnesses: readonly number[], mute: readonly number[]): readonly string[] => {
    const nodes = new ReportingNodes(SPREAD);
    const voter = { directoryId: null, isVoter: true, newestMetadataVersion: 30, newestQuorateVersion: 2 };
    nodes.world.otherControllers = [101, 102].map((id) => ({ ...voter, id, msSinceLastFetch: 0 }));
    nodes.setConfig(EARLY_FAILOVER_TOPICS, '*');
    for (const id of mute) nodes.mute.add(id);
    const brokers = nodes.reportOf(2).brokers.map((each) => ({
      ...each,
      waitingMs: each.brokerId === 1 ? 5_000 : 0,
      isUnreachable: each.brokerId === 1,
    }));
    nodes.pass(5_000, () => {
      for (const nodeId of witnesses) nodes.world.run({ ...nodes.reportOf(2), nodeId, hasBroker: false, brokers });
    });
    expect(nodes.fenced).toEqual([]);
    return nodes.sick;
  };
  expect(sickWith([101], [1, 2, 3])).toEqual([]);
  expect(sickWith([101, 102], [1, 2])).toEqual([]);
  expect(sickWith([201, 202], [1, 2, 3])).toEqual([]);
  expect(sickWith([101, 102], [1, 2, 3])).toEqual(['1 UNREACHABLE SIDELINED']);
});

test('leaves a broker alone while it recovers its logs, and while it opens its ports', () => {
  const nodes = new ReportingNodes(SPREAD);
  const { world } = nodes;
  world.run(heartbeat(world, 1, { wantFence: true, wantShutDown: true }));
  const { features, logDirs, listeners } = world.state.brokers.get(1) ?? expect.unreachable();
  const again = { brokerId: 1, incarnationId: named('again'), features, logDirs, listeners, rack: null };
  const { clusterId } = world.options;
  world.run({ kind: 'RegisterBroker', brokerKind: 'kafka', clusterId, previousBrokerEpoch: null, ...again });
  const disk: Fault = { kind: 'hung-disk', node: 1 };
  nodes.starting.add(1);
  nodes.inject(disk, { kind: 'port', node: 1 });
  nodes.pass(30_000);
  nodes.mend(disk);
  nodes.silent.add(1);
  nodes.pass(200);
  nodes.pass(8_000, () => world.run(heartbeat(world, 1)));
  expect([nodes.notices, nodes.endOrders, nodes.fenced]).toEqual([[], [], []]);
  nodes.pass(2_000, () => world.run(heartbeat(world, 1)));
  expect(nodes.sick).toEqual(['1 UNREACHABLE SIDELINED']);
});

test('does not count the delay from before a broker was unfenced', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'lost', node: 1 }, { kind: 'port', node: 1 });
  nodes.pass(12_000);
  nodes.notices.length = 0;
  nodes.pass(1_000, () => nodes.world.run(heartbeat(nodes.world, 1)));
  expect([nodes.notices, nodes.fenced]).toEqual([[], []]);
});

test('needs no report from a node of an earlier release', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.mute.add(1);
  nodes.pass(30_000);
  expectUntouched(nodes);
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(2_000);
  expect(nodes.layout).toEqual(WITHOUT_1);
});

test('forgets the complaints of nodes that have stopped reporting', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'port', node: 1 });
  nodes.pass(2_000);
  for (const id of nodes.ids) nodes.mute.add(id);
  nodes.pass(8_000);
  expect(nodes.sick).toEqual([]);
});

test.each([
  [{ sickBrokers: { ...SICK_BROKERS, reportOnly: true } }, ['1 DISK_HUNG REPORTED']],
  [{ fastFencing: false }, ['1 DISK_HUNG REPORTED']],
  [{ sickBrokers: { ...SICK_BROKERS, enabled: false } }, []],
])('does not act with %j', (options, sick) => {
  const nodes = new ReportingNodes(SPREAD, options);
  nodes.inject({ kind: 'hung-disk', node: 1 });
  nodes.notFetching.add(1);
  nodes.pass(20_000);
  expectUntouched(nodes);
  expect(nodes.sick).toEqual(sick);
  expect((nodes.world.run(nodes.reportOf(2)).reply as ReportNodeReply).watched).toHaveLength(3 * sick.length);
});

test('never sidelines the only broker', () => {
  const nodes = new ReportingNodes([[1]], {}, 1);
  nodes.inject({ kind: 'hung-disk', node: 1 });
  nodes.pass(20_000);
  expect([nodes.sick, nodes.layout]).toEqual([['1 DISK_HUNG REPORTED'], ['1: 1']]);
});

test('reports a broker that has stopped fetching, and fences it only when it has long responded to nobody', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.mute.add(1);
  nodes.notFetching.add(1);
  nodes.pass(9_500);
  expect(nodes.sick).toEqual([]);
  nodes.pass(40_000);
  nodes.inject({ kind: 'long-queue', node: 1 });
  nodes.pass(29_000);
  expect(nodes.sick).toEqual(['1 METADATA_STALLED REPORTED']);
  expectUntouched(nodes);
  nodes.pass(2_000);
  expect([nodes.sick, nodes.layout, nodes.fenced]).toEqual([['1 METADATA_STALLED SIDELINED'], WITHOUT_1, [1]]);
  nodes.mend();
  nodes.notFetching.clear();
  nodes.pass(7_000);
  expect([nodes.sick, nodes.fenced]).toEqual([[], []]);
});

test.each([[[]], [[1, 2, 3]]])('lets a leader drop its slow followers while nodes %j send no reports', (mute) => {
  const nodes = new ReportingNodes(SPREAD);
  for (const id of mute) nodes.mute.add(id);
  nodes.pass(4_000);
  const isr = [{ brokerId: 1, brokerEpoch: brokerEpochOf(nodes.world, 1) }];
  nodes.world.run(newIsr(nodes.world, 1, 't0', 0, { isr }));
  nodes.pass(20_000);
  expect([nodes.layout[0], nodes.sick]).toEqual(['1: 1', []]);
});

test('under any faults that leave brokers working, keeps partitions online and most brokers in service', async () => {
  const ids = [1, 2, 3, 4, 5, 6];
  const node = fc.constantFrom(...ids);
  const fault = fc.oneof(
    fc.record({ kind: fc.constantFrom('port', 'slow-link', 'slow-disk'), node }),
    fc.record({ kind: fc.constant('cut'), node, other: node }).filter((cut) => cut.node !== cut.other),
  ) as fc.Arbitrary<Fault>;
  const steps = fc.array(fc.record({ fault, mends: fc.boolean(), ms: fc.constantFrom(500, 1_500, 4_000) }), {
    maxLength: 5,
  });
  const lists = fc.array(fc.shuffledSubarray(ids, { minLength: 1, maxLength: 4 }), { minLength: 1, maxLength: 6 });
  await fc.assert(
    fc.property(lists, steps, (replicas, faults) => {
      const nodes = new ReportingNodes(replicas, {}, ids.length);
      const check = (): void => {
        const harmed = nodes.partitions.filter((p) => p.leader < 0 || p.isr.length < Math.min(2, p.replicas.length));
        if (harmed.length > 0 || nodes.sick.filter((line) => !line.endsWith('REPORTED')).length > 2)
          expect.unreachable(`${nodes.layout.join('; ')} with ${nodes.sick.join('; ')}`);
        nodes.catchUp();
      };
      for (const { fault: next, mends, ms } of faults) {
        if (mends) nodes.mend();
        nodes.inject(next);
        nodes.pass(ms, check);
      }
      expect(nodes.endOrders).toEqual([]);
    }),
    { numRuns: 25 },
  );
});

test('gives each node at most nine brokers to probe, and two nodes probe each other or not at all', () => {
  const world = activeWorld();
  for (let size = 1; size <= 20; size++) {
    startKafkaBroker(world, 3 * size);
    const { brokers } = world.state;
    const plan = new Map(
      brokers.all().map(({ brokerId: nodeId }) => [nodeId, watchedBy(brokers, { nodeId, hasBroker: true })]),
    );
    for (const [nodeId, watched] of plan) {
      expect(new Set(watched).size).toBe(Math.min(size, 9));
      expect(watched.every(({ brokerId }) => plan.get(brokerId)?.some((back) => back.brokerId === nodeId))).toBe(true);
    }
    expect(watchedBy(brokers, { nodeId: 100, hasBroker: true })).toEqual([]);
    expect(watchedBy(brokers, { nodeId: 100, hasBroker: false })).toHaveLength(Math.min(size, 16));
  }
});

test('a new active controller counts a hung broker that its predecessor has fenced towards the limit', () => {
  const nodes = new ReportingNodes(SPREAD);
  nodes.inject({ kind: 'hung-disk', node: 1 });
  nodes.pass(3_000);
  nodes.inject({ kind: 'hung-disk', node: 2 });
  nodes.pass(2_000);
  nodes.world.controller.deactivate();
  nodes.world.activate();
  nodes.silent.add(1);
  nodes.pass(1_500);
  expect(nodes.sick).toEqual(['1 DISK_HUNG REPORTED', '2 DISK_HUNG REPORTED']);
});
