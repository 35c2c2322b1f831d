import { expect, test } from 'vitest';
import { must } from '../../../../src/base/assert.ts';
import { kafkaProblem } from '../../../../src/jvm/kafka-release.ts';
import { until } from '../../../e2e/until.ts';
import { writeMessages } from '../messages.ts';
import { STEP_MS } from '../migrating-cluster.ts';
import { destroyAfterTest } from '../migration-fixture.ts';
import { UndoCluster } from './undo-cluster.ts';

const GROUPS_TOOL = 'org.apache.kafka.tools.consumer.group.ConsumerGroupCommand';

test.skipIf(kafkaProblem() !== null)('a restore finds an offset that Kafka has failed to delete', async () => {
  const cluster = await UndoCluster.start('4.4.0');
  const { nodes } = cluster;
  destroyAfterTest(nodes);
  await cluster.untilReady();
  const group = (...args: readonly string[]): Promise<string> =>
    nodes.tool(GROUPS_TOOL, '--bootstrap-server', nodes.brokers, '--group', 'billing', ...args);
  await cluster.topics('create', '--topic', '__consumer_offsets', '--replica-assignment', '3,3,3');
  await cluster.topics('create', '--topic', 'orders', '--replica-assignment', '1:2');
  await writeMessages(nodes.brokers.split(','), 'orders', ['a', 'b', 'c']);
  expect(await group('--reset-offsets', '--topic', 'orders', '--to-offset', '2', '--execute')).toMatch(/orders +0 +2/);

  // The only coordinator is frozen at the deletion, and its next process does not learn of that.
  const pid = Number(must(/"kafka-broker-started","pid":(\d+)/.exec(nodes.log(3))?.[1], 'the broker runs'));
  process.kill(pid, 'SIGSTOP');
  await cluster.topics('delete', '--topic', 'orders', '--yes');
  process.kill(pid, 'SIGKILL');
  await until(() => nodes.log(3).split('Kafka Server started').length > 2, 'the next broker', STEP_MS);
  await cluster.untilReady();
  expect(nodes.log(3)).not.toContain('Generated 1 tombstone');
  await cluster.topics('restore', '--topic', 'orders', '--as', 'again');
  // Kafka's tool fails at an offset whose topic does not exist.
  await cluster.create('orders');
  expect(await group('--describe')).toMatch(/billing +again +0 +2 /);
});
