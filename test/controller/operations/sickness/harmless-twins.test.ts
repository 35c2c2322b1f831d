/** Harmless events that give the same evidence as a sick broker, and measures that must end with their cause. */
import { expect, test } from 'vitest';
import type { ReportNodeCommand } from '../../../../src/schema/commands/commands.ts';
import { ALL_IN_SYNC, ReportingNodes, SPREAD } from './reporting-nodes.ts';

test('neither believes nor instructs a node of another cluster that has the id of a broker', () => {
  const nodes = new ReportingNodes(SPREAD);
  // Kafka's own script has started broker 1.
  nodes.mute.add(1);
  const foreignReport: ReportNodeCommand = {
    ...nodes.reportOf(1),
    clusterId: 'another-cluster',
    disks: [{ path: '/data', operation: 'APPEND', waitingMs: 60_000, slowForMs: 0 }],
  };
  nodes.pass(5_000, () => nodes.world.run(foreignReport));
  expect(nodes.layout).toEqual(ALL_IN_SYNC);
  expect(nodes.sick).toEqual([]);
  expect(nodes.world.run(foreignReport).reply).toMatchObject({ code: 'INCONSISTENT_CLUSTER_ID' });
});

/** The port of broker 1 has been blocked so often that it must stay well for four minutes. It has just been mended. */
function afterRelapses(): ReportingNodes {
  const nodes = new ReportingNodes(SPREAD);
  for (let count = 0; count < 5; count++) {
    while (nodes.sick.length > 0) nodes.pass(1_000, () => nodes.catchUp());
    nodes.inject({ kind: 'port', node: 1 });
    nodes.pass(4_000);
    nodes.mend();
  }
  return nodes;
}

test('lets a broker with many relapses follow again after 30 s, although it must wait longer to lead', () => {
  const nodes = afterRelapses();
  nodes.pass(28_000, () => nodes.catchUp());
  expect(nodes.fenced).toEqual([1]);
  nodes.pass(4_000, () => nodes.catchUp());
  expect(nodes.layout).toEqual(['2: 1,2,3', '2: 1,2,3', '3: 1,2,3']);
  expect(nodes.sick).toEqual(['1 UNREACHABLE RECOVERING']);
});

test('fences such a broker at each further relapse, because it has been well in between', () => {
  const nodes = afterRelapses();
  for (let count = 0; count < 5; count++) {
    nodes.pass(35_000, () => nodes.catchUp());
    nodes.inject({ kind: 'port', node: 1 });
    nodes.pass(4_000);
    expect(nodes.fenced).toEqual([1]);
    nodes.mend();
  }
});
