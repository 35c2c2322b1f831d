import { expect, test } from 'vitest';
import { NO_POLICIES } from '../../../../src/controller/topics/policies.ts';
import type { World } from '../../world.ts';
import { KeptCluster, restoreCommand } from './kept-cluster.ts';

const CREATED = { stage: 'CREATED' };
const HOUR_MS = 3_600_000;

/** As Kafka's controllers have stored them, without a check. */
function storing(configs: Readonly<Record<string, string>>): (world: World) => void {
  const resource = { kind: 'Config', resourceType: 'TOPIC', resourceName: 'orders' } as const;
  return (world) => world.write(Object.entries(configs).map(([name, value]) => ({ ...resource, name, value })));
}

function clusterWith(configs: Readonly<Record<string, string>>): KeptCluster {
  return new KeptCluster([[1, 2, 3]], { beforeDeletion: storing(configs) });
}

function configsOf({ world }: KeptCluster, name = 'orders'): Record<string, string> {
  return Object.fromEntries(world.state.configs.configsOf('TOPIC', name));
}

test('drops the configs that a new topic cannot have, and says so before', () => {
  const cluster = clusterWith({ 'message.format.version': '3.0-IV1', 'segment.bytes': '100000', 'flush.ms': '7' });
  const gapCodes = ['dropped-config:message.format.version', 'dropped-config:segment.bytes'];
  expect(cluster.restore(restoreCommand())).toMatchObject({ stage: 'PLANNED', gapCodes });
  expect(cluster.restore(restoreCommand('orders', gapCodes))).toMatchObject(CREATED);
  expect(configsOf(cluster)).toEqual({ 'flush.ms': '7' });
});

test('leaves out the throttles of a reassignment', () => {
  const cluster = clusterWith({
    'leader.replication.throttled.replicas': '0:1',
    'follower.replication.throttled.replicas': '*',
  });
  expect(cluster.restore(restoreCommand())).toMatchObject(CREATED);
  expect(configsOf(cluster)).toEqual({ 'follower.replication.throttled.replicas': '*' });
});

test('applies a newer policy only to what the command changes', () => {
  const policies = { ...NO_POLICIES, fixedSettings: ['retention.ms'], topicNamePattern: 'o.*' };
  const cluster = new KeptCluster([[1, 2, 3]], {
    options: { policies },
    beforeDeletion: storing({ 'retention.ms': '-1' }),
  });
  const refused = { code: 'POLICY_VIOLATION' };
  expect(cluster.restore(restoreCommand('copy'))).toMatchObject(refused);
  expect(cluster.restore({ ...restoreCommand(), retentionMs: '5' })).toMatchObject(refused);
  expect(cluster.restore(restoreCommand('other'))).toMatchObject(CREATED);
  expect(configsOf(cluster, 'other')).toEqual({ 'retention.ms': '-1' });
});

test.each([
  [{ 'retention.ms': `${HOUR_MS}` }, HOUR_MS - 30_000, ['expired:0']],
  [{ 'retention.ms': `${HOUR_MS}` }, HOUR_MS - 90_000, []],
  [{ 'retention.ms': `${HOUR_MS}`, 'cleanup.policy': 'compact' }, 2 * HOUR_MS, []],
  [{ 'retention.ms': '-1' }, 999 * HOUR_MS, []],
  [{}, 169 * HOUR_MS, ['expired:0']],
])('with the configs %j and messages of the age %i, the plan has the gaps %j', (configs, oldestAgeMs, gapCodes) => {
  const cluster = clusterWith(configs);
  for (const node of cluster.nodes) node.log = { oldestAgeMs };
  expect(cluster.restore({ ...restoreCommand(), validateOnly: true })).toMatchObject({ gapCodes });
});

test('keeps expired messages if the command names a longer retention', () => {
  const cluster = clusterWith({ 'retention.ms': '1000' });
  for (const node of cluster.nodes) node.log = { oldestAgeMs: HOUR_MS };
  expect(cluster.restore({ ...restoreCommand(), retentionMs: 'long' })).toMatchObject({ code: 'INVALID_CONFIG' });
  expect(cluster.restore({ ...restoreCommand(), retentionMs: '-1' })).toMatchObject(CREATED);
  expect(configsOf(cluster)).toEqual({ 'retention.ms': '-1' });
});
