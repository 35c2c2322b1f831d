/** No early measure leaves a partition acknowledging acks=all on one replica. */
import { expect, test } from 'vitest';
import { ReportingNodes } from './reporting-nodes.ts';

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
