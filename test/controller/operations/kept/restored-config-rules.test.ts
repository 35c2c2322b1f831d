import { expect, test } from 'vitest';
import { NO_ENDS } from '../../../../src/controller/operations/kept/open-transactions.ts';
import { planPartitions } from '../../../../src/controller/operations/kept/restore-plan.ts';
import {
  expiringPartitions,
  newTopicProblem,
  restoredConfigs,
  retentionMsOf,
} from '../../../../src/controller/operations/kept/restored-configs.ts';
import { NO_POLICIES } from '../../../../src/controller/topics/policies.ts';
import type { PolicyRequest } from '../../../../src/schema/policy-request.ts';
import { keptLog } from '../../../fixtures/kept-node.ts';
import { restoreCommand } from './kept-cluster.ts';
import { deletedTopic, KeptTerm, ON_ALL } from './kept-term.ts';

function entries(configs: Readonly<Record<string, string>>) {
  return Object.entries(configs).map(([name, value]) => ({ name, value }));
}

function restored(configs: Readonly<Record<string, string>>, command = restoreCommand()) {
  return restoredConfigs(new KeptTerm().decision, deletedTopic('orders', { configs: entries(configs) }), command);
}

test('brings a tiered topic back as a local one, and says so', () => {
  const tiered = { 'remote.storage.enable': ' True', 'local.retention.ms': '5', 'flush.ms': '7' };
  expect(restored(tiered)).toMatchObject({ configs: entries({ 'flush.ms': '7' }), gaps: [{ codes: ['no-tiering'] }] });
});

test('keeps all configs of a topic whose tiering was off', () => {
  const local = { 'remote.storage.enable': 'false', 'local.retention.ms': '5', preallocate: 'true' };
  expect(restored(local)).toEqual({ configs: entries(local), gaps: [] });
});

test('a new retention replaces no other config', () => {
  const { configs } = restored({ 'retention.ms': '5', 'flush.ms': '7' }, { ...restoreCommand(), retentionMs: '9' });
  expect(configs).toEqual(entries({ 'retention.ms': '9', 'flush.ms': '7' }));
});

test.each([
  [{}, 5_000],
  [{ 'retention.ms': '0' }, 0],
  [{ 'retention.ms': '9000' }, 9_000],
  [{ 'retention.ms': '-1' }, null],
  [{ 'cleanup.policy': 'compact' }, null],
])('on brokers with different defaults, the configs %j give a shortest retention of %s', (configs, retentionMs) => {
  const term = new KeptTerm();
  term.configure('log.retention.ms', '5000', '1');
  term.configure('log.cleanup.policy', 'compact', '2');
  expect(retentionMsOf(term.decision, entries(configs))).toBe(retentionMs);
});

test('finds the partitions whose messages expire in less than a minute', () => {
  const logs = [40_001, 40_000, 200_000].map((oldestAgeMs, partition) => keptLog({ partition, oldestAgeMs })).reverse();
  expect(expiringPartitions([...logs, keptLog({ partition: 3 })], 100_000)).toEqual([0, 2]);
  expect(expiringPartitions(logs, null)).toEqual([]);
});

test("shows a topic to the user's policy only if the command changes it, with its lowest number of replicas", () => {
  const { decision } = new KeptTerm([1, 2, 3], { policies: { ...NO_POLICIES, topicNamePattern: 'team-.*' } });
  const topic = deletedTopic('orders', { partitions: [ON_ALL, { ...ON_ALL, replicas: [1, 2] }] });
  const plans = planPartitions(topic, [], NO_ENDS);
  const requests: PolicyRequest[] = [];
  const policy = (request: PolicyRequest): null => {
    requests.push(request);
    return null;
  };
  const conflicting = entries({ 'min.compaction.lag.ms': '9', 'max.compaction.lag.ms': '5' });
  expect(newTopicProblem(decision, { ...restoreCommand(), policy }, conflicting, plans)).toBeNull();
  expect(requests).toEqual([]);
  const configs = entries({ 'retention.ms': '9' });
  expect(newTopicProblem(decision, { ...restoreCommand(), retentionMs: '9', policy }, configs, plans)).toBeNull();
  expect(requests.at(-1)).toMatchObject({ kind: 'topic', partitions: 2, replicationFactor: 2, configs });
});
