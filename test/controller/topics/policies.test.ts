/** The operator's policies for topics and configs. */

import { expect, test } from 'vitest';
import type { Policies } from '../../../src/controller/topics/policies.ts';
import type { Command, NewTopic } from '../../../src/schema/commands/commands.ts';
import { startBroker, topic } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const POLICIES: Policies = {
  minReplicationFactor: 2,
  maxPartitionsPerTopic: 10,
  topicNamePattern: 'team-[a-z]+|other',
  fixedSettings: ['min.insync.replicas', 'log.retention.ms'],
  protectedTopics: [],
};

function worldWith(policies: Policies): World {
  const world = activeWorld({ policies });
  for (const id of [1, 2, 3]) startBroker(world, id);
  return world;
}

/** Runs the command as a dry run and then for real; the outcome must be the same. */
function outcome(world: World, command: Extract<Command, { readonly validateOnly: boolean }>): string {
  const [tried, done] = [true, false].map((validateOnly) => {
    const { reply } = world.run({ ...command, validateOnly } as Command);
    const [one] = Object.values(reply as object).find(Array.isArray) as [{ failure?: unknown; result?: unknown }];
    const problem = (one.failure ?? one.result) as { code?: string; message?: string } | null;
    return problem?.code === undefined ? 'done' : `${problem.code}: ${problem.message}`;
  });
  expect(tried).toBe(done);
  return done ?? '';
}

const GOOD = topic('team-a', { partitions: 10, replicationFactor: 2 });
const created = (world: World, fields: Partial<NewTopic> = {}): string =>
  outcome(world, { kind: 'CreateTopics', topics: [{ ...GOOD, ...fields }], validateOnly: false });

test.each<[string, Partial<NewTopic>, RegExp]>([
  ['that obeys all rules', {}, /^done$/],
  ['with one replica', { replicationFactor: 1 }, /^POLICY_VIOLATION: .*at least 2 replicas, not 1 \(policies.minRep/],
  ['with one replica by default', { replicationFactor: -1 }, /^POLICY_VIOLATION: .*at least 2 replicas/],
  [
    'with one assigned replica',
    { replicationFactor: -1, partitions: -1, assignments: [{ partition: 0, replicas: [1] }] },
    /^POLICY_VIOLATION: .*at least 2 replicas/,
  ],
  ['with 11 partitions', { partitions: 11 }, /^POLICY_VIOLATION: .*at most 10 partitions, not 11/],
  [
    'whose name matches the pattern only at its start',
    { name: 'team-a1' },
    /^POLICY_VIOLATION: .*'team-a1' does not match team-/,
  ],
  [
    'that sets a locked config',
    { configs: [{ name: 'min.insync.replicas', value: '1' }] },
    /^POLICY_VIOLATION: 'min.insync/,
  ],
  ['that sets an unlocked config', { configs: [{ name: 'retention.ms', value: '1' }] }, /^done$/],
  ['that is internal to Kafka', { name: '__consumer_offsets', partitions: 50, replicationFactor: 1 }, /^done$/],
])('checks the policies for a new topic %s', (_, fields, expected) => {
  expect(created(worldWith(POLICIES), fields)).toMatch(expected);
});

test("rejects adding partitions beyond the policy's maximum", () => {
  const world = worldWith(POLICIES);
  created(world, { partitions: 9 });
  const grow = (count: number): string =>
    outcome(world, {
      kind: 'CreatePartitions',
      topics: [{ name: 'team-a', count, assignments: null }],
      validateOnly: false,
    });
  expect(grow(11)).toMatch(/^POLICY_VIOLATION/);
  expect(grow(10)).toBe('done');
});

test('clients cannot set, delete or omit a locked config, but can change the others', () => {
  const before = worldWith({ ...POLICIES, fixedSettings: [] });
  created(before, { configs: [{ name: 'min.insync.replicas', value: '2' }] });
  // The topic existed before the rule.
  Object.assign(before.options.policies, POLICIES);
  const resource = { resourceType: 'TOPIC', resourceName: 'team-a' } as const;
  const change = (name: string, operation: 'SET' | 'DELETE', value: string | null): string =>
    outcome(before, {
      kind: 'IncrementalAlterConfigs',
      resources: [{ ...resource, configs: [{ name, operation, value }] }],
      validateOnly: false,
    });
  expect(change('min.insync.replicas', 'SET', '1')).toMatch(
    /^POLICY_VIOLATION: 'min.insync.replicas' cannot be changed/,
  );
  expect(change('min.insync.replicas', 'DELETE', null)).toMatch(/^POLICY_VIOLATION/);
  expect(change('min.insync.replicas', 'SET', '2')).toBe('done');
  expect(change('retention.ms', 'SET', '2')).toBe('done');
  const replace = (configs: { name: string; value: string }[]): string =>
    outcome(before, { kind: 'AlterConfigs', resources: [{ ...resource, configs }], validateOnly: false });
  expect(replace([{ name: 'retention.ms', value: '3' }])).toMatch(/^POLICY_VIOLATION/);
  expect(replace([{ name: 'min.insync.replicas', value: '2' }])).toBe('done');
  const brokers = { resourceType: 'BROKER', resourceName: '' } as const;
  const configs = [{ name: 'log.retention.ms', value: '3' }];
  expect(outcome(before, { kind: 'AlterConfigs', resources: [{ ...brokers, configs }], validateOnly: false })).toMatch(
    /^POLICY_VIOLATION/,
  );
});

test.each([
  ['retention.bytes', 'log.retention.bytes', '1'],
  ['cleanup.policy', 'log.cleanup.policy', 'compact'],
  ['max.message.bytes', 'message.max.bytes', '1000'],
  ['consumer.assignment.interval.ms', 'group.consumer.assignment.interval.ms', '1'],
  ['max.connections', 'listener.name.clients.max.connections', '1'],
])("clients cannot change the locked config %s under the brokers' name %s", (fixed, name, value) => {
  const world = worldWith({ ...POLICIES, fixedSettings: [fixed] });
  for (const resourceName of ['', '1']) {
    const resources = [{ resourceType: 'BROKER', resourceName, configs: [{ name, value }] }] as const;
    expect(outcome(world, { kind: 'AlterConfigs', resources, validateOnly: false })).toContain(
      `POLICY_VIOLATION: '${name}' cannot be changed, because it sets '${fixed}'`,
    );
  }
});
