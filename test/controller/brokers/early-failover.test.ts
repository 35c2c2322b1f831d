import { expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { EARLY_FAILOVER_TOPICS } from '../../../src/base/brokers/early-gate.ts';
import { succeeded } from '../../../src/base/error.ts';
import type { ExplainReply } from '../../../src/schema/commands/commands.ts';
import { ReportingNodes, SPREAD } from '../operations/sickness/reporting-nodes.ts';

test('an explanation is pending until the logs are read, and then follows the producers and the config', () => {
  const nodes = new ReportingNodes(SPREAD);
  const explained = () => {
    const { brokers } = nodes.world.run({ kind: 'Explain', brokerIds: [1], partitions: [] }).reply as ExplainReply;
    return succeeded(must(brokers[0], 'the broker is explained')).earlyFailover;
  };
  nodes.plain.add('t0');
  nodes.pass(1_000);
  expect(explained()).toEqual({ state: 'pending', isReading: true, closers: [] });
  nodes.pass(3_000);
  const closers = [{ closer: 'NOT_IDEMPOTENT', topicCount: 1, topics: ['t0'] }];
  expect(explained()).toEqual({ state: 'closed', isReading: false, closers });
  nodes.setConfig(EARLY_FAILOVER_TOPICS, 't0');
  nodes.pass(3_000);
  expect(explained()).toEqual({ state: 'open', isReading: false, closers: [] });
});
