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
