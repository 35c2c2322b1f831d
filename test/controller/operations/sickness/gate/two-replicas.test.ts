/** No early measure leaves a partition acknowledging acks=all on one replica. */
import { expect, test } from 'vitest';
import { EARLY_FAILOVER_TOPICS } from '../../../../../src/base/brokers/early-gate.ts';
import { ReportingNodes } from '../reporting-nodes.ts';

test.each(['frozen', 'hung-disk', 'lost', 'port'] as const)(
  '%s: keeps the follower of two replicas in the ISR, as Kafka does',
  (kind) => {
    const nodes = new ReportingNodes([[2, 1]], { minInsyncReplicas: 1 });
    nodes.inject({ kind, node: 1 });
    nodes.pass(8_000);
    expect([nodes.layout, nodes.fenced, nodes.lockOuts]).toEqual([['2: 1,2'], [], []]);
  },
);

test('fences that follower if its leader then refuses writes with acks=all', () => {
  const nodes = new ReportingNodes([[2, 1]], { minInsyncReplicas: 2 });
  nodes.inject({ kind: 'frozen', node: 1 });
  nodes.pass(3_000);
  expect(nodes.fenced).toEqual([1]);
});

test.each(['frozen', 'hung-disk', 'lost', 'port'] as const)(
  '%s: keeps the leader of two replicas, whatever is named',
  (kind) => {
    const nodes = new ReportingNodes([[1, 2]], { minInsyncReplicas: 1 });
    nodes.setConfig(EARLY_FAILOVER_TOPICS, '*');
    nodes.inject({ kind, node: 1 });
    nodes.pass(8_000);
    expect([nodes.layout, nodes.fenced, nodes.lockOuts]).toEqual([['1: 1,2'], [], []]);
    expect(nodes.sicknessOf(1)?.done).toContain("the topic 't0' would acknowledge acks=all on one replica");
  },
);

test('a broken link leaves no partition with one replica in sync', () => {
  const nodes = new ReportingNodes(
    [
      [1, 2],
      [1, 2, 3],
    ],
    { minInsyncReplicas: 1 },
  );
  nodes.inject({ kind: 'cut', node: 1, other: 2 });
  nodes.pass(8_000);
  expect(nodes.layout).toEqual(['1: 1,2', '1: 1,3']);
});

test('of two sick brokers in one rack, only one leaves the ISR of three replicas', () => {
  const nodes = new ReportingNodes([[3, 1, 2]], { minInsyncReplicas: 1, racks: 'aabbcc' }, 6);
  nodes.inject({ kind: 'frozen', node: 1 }, { kind: 'frozen', node: 2 });
  nodes.pass(8_000);
  expect([nodes.fenced.length, nodes.partitions[0]?.isr.length]).toEqual([1, 2]);
});
