import { describe, expect, test } from 'vitest';
import { KEEP_DELETED_TOPICS, MAX_KEPT_TOPICS } from '../../../src/base/settings/kept-topics.ts';
import type { Client } from '../../../src/controller/access/client.ts';
import { GuardedController } from '../../../src/controller/access/guarded-controller.ts';
import { ValueChanges, type WatchedCommand } from '../../../src/controller/losses/value-changes.ts';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import type { ConfigResource } from '../../../src/schema/commands/commands.ts';
import type { DestructiveCommand, PreviewChangeReply } from '../../../src/schema/commands/previews.ts';
import { lossText, possibleLosses } from '../../../src/schema/loss-text.ts';
import { allow, client, deny, plugin } from '../access/clients.ts';
import { createTopics, topic, worldOf } from '../requests.ts';
import { activeWorld, type World } from '../world.ts';

const ORDERS = { resourceType: 'TOPIC', resourceName: 'orders' } as const;
const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;
const validateOnly = false;

/** `orders` keeps its messages for 30 days, `users` is compacted, and `logs` and `salaries` have the defaults. */
function cluster(kind: 'kafka' | 'native' = 'native'): World {
  const world = worldOf(kind);
  const one = { partitions: 3, replicationFactor: 1 };
  createTopics(world, [
    topic('orders', { ...one, configs: [{ name: 'retention.ms', value: '2592000000' }] }),
    topic('users', { ...one, configs: [{ name: 'cleanup.policy', value: 'compact' }] }),
    topic('logs', one),
    topic('salaries', one),
  ]);
  return world;
}

function setting(resource: ConfigResource, name: string, value: string): DestructiveCommand {
  const resources = [{ ...resource, configs: [{ name, operation: 'SET', value } as const] }];
  return { kind: 'IncrementalAlterConfigs', resources, validateOnly };
}

function preview(world: World, change: DestructiveCommand): PreviewChangeReply {
  const { batches, reply } = world.run({ kind: 'PreviewChange', change });
  expect(batches.flat().filter(({ kind }) => !kind.endsWith('Transaction'))).toEqual([]);
  const found = reply as PreviewChangeReply;
  if (found.losses?.length > 0) expect(possibleLosses(change), 'or no client asks for a preview').not.toEqual([]);
  return found;
}

function lossesOf(change: DestructiveCommand, world: World = cluster()): readonly string[] {
  return preview(world, change).losses.map(lossText);
}

describe('a change of configs', () => {
  test.each([
    ['orders', 'retention.ms', '2592000', ['retention of orders: 30 days to 43 minutes']],
    ['orders', 'retention.ms', '2591999999', ['retention of orders: 2592000000 ms to 2591999999 ms']],
    ['orders', 'retention.bytes', '1048576', ['retention per partition of orders: unlimited to 1.0 MiB']],
    ['users', 'cleanup.policy', 'delete,compact', ['cleanup policy of users: compact to compact and delete']],
    ['orders', 'retention.ms', '-1', []],
    ['orders', 'retention.ms', 'soon', []],
    ['users', 'retention.ms', '1', []],
  ])('of %s to %s=%s loses %j', (resourceName, name, value, losses) => {
    expect(lossesOf(setting({ ...ORDERS, resourceName }, name, value))).toEqual(losses);
  });

  test('loses what an AlterConfigs leaves out', () => {
    const resources = ['orders', 'users'].map((resourceName) => ({ ...ORDERS, resourceName, configs: [] }));
    expect(lossesOf({ kind: 'AlterConfigs', resources, validateOnly })).toEqual([
      'retention of orders: 30 days to 7 days',
      'cleanup policy of users: compact to delete',
    ]);
  });

  test('loses the remote messages if it turns off tiered storage', () => {
    const world = worldOf('native');
    const configs = [{ name: 'remote.storage.enable', value: 'true' }];
    createTopics(world, [topic('orders', { configs }), topic('logs')]);
    const loss = 'tiered storage of orders: on to off. The messages that are only there will be deleted';
    const turnOff = setting(ORDERS, 'remote.storage.enable', 'false');
    expect(lossesOf(turnOff, world)).toEqual([loss]);
    expect(lossesOf({ kind: 'AlterConfigs', resources: [{ ...ORDERS, configs: [] }], validateOnly }, world)).toEqual([
      loss,
    ]);
    expect(lossesOf(setting({ ...ORDERS, resourceName: 'logs' }, 'remote.storage.enable', 'false'), world)).toEqual([]);
    const valueChanges = new ValueChanges();
    const watched: WatchedCommand = { ...turnOff, valueChanges };
    world.run(watched);
    expect(valueChanges.ofConfigs(ORDERS)?.losses).toEqual([loss]);
  });

  test.each([
    [KEEP_DELETED_TOPICS, '0', /^deleted topics will not be kept/],
    [KEEP_DELETED_TOPICS, '3600000', /^deleted topics will be kept for 1 hour instead of 6 hours\./],
    [MAX_KEPT_TOPICS, '10', /^number of deleted topics that are kept: 20000 to 10\./],
  ])('loses deleted topics through %s=%s', (name, value, loss) => {
    const world = cluster();
    const change = setting(ALL_BROKERS, name, value);
    expect(lossesOf(change, world)).toEqual([expect.stringMatching(loss)]);
    const valueChanges = new ValueChanges();
    const watched: WatchedCommand = { ...change, valueChanges };
    world.run(watched);
    expect(valueChanges.ofConfigs(ALL_BROKERS)?.losses).toEqual([expect.stringMatching(loss)]);
  });

  test.each([
    [KEEP_DELETED_TOPICS, '86400000', /6 hours instead of 1 day/],
    [MAX_KEPT_TOPICS, '50000', /50000 to 20000/],
  ])('loses no deleted topics through %s=%s, until that value is deleted', (name, value, loss) => {
    const world = cluster();
    const raise = setting(ALL_BROKERS, name, value);
    expect(lossesOf(raise, world)).toEqual([]);
    world.run(raise);
    const resources = [{ ...ALL_BROKERS, configs: [{ name, operation: 'DELETE', value: null } as const] }];
    expect(lossesOf({ kind: 'IncrementalAlterConfigs', resources, validateOnly }, world)).toEqual([
      expect.stringMatching(loss),
    ]);
  });

  test("names the topics that lose messages through the brokers' default", () => {
    expect(lossesOf(setting(ALL_BROKERS, 'log.retention.ms', '3600000'))).toEqual([
      'default retention: 7 days to 1 hour. This applies to logs, salaries',
    ]);
  });

  test("does not call a retention longer while the brokers' files are not known", () => {
    const logs = { ...ORDERS, resourceName: 'logs' };
    expect(lossesOf(setting(logs, 'retention.ms', '2592000000'), cluster('kafka'))).toEqual([
      "retention of logs: the unknown value in the brokers' files to 30 days",
    ]);
  });

  test('of thousands of topics is previewed in steps, and a list of topics has a limit', () => {
    const world = cluster();
    const names = Array.from({ length: 2_500 }, (_, n) => `t${n}`);
    createTopics(
      world,
      names.map((name) => topic(name, { partitions: 1, replicationFactor: 1 })),
    );
    const configs = [{ name: 'retention.ms', value: '1' }];
    const resources = names.map((resourceName) => ({ ...ORDERS, resourceName, configs }));
    const change = { kind: 'AlterConfigs', resources, validateOnly } as const;
    expect(world.run({ kind: 'PreviewChange', change }).outcome.kind).toBe('transaction');
    expect(lossesOf(change, world)).toHaveLength(2_500);
    const [loss] = preview(world, setting(ALL_BROKERS, 'log.retention.ms', '1')).losses;
    expect([loss?.topics.length, loss?.hasMoreTopics]).toEqual([1_000, true]);
  });
});

test('a deletion loses the topics that exist, and says why the others are refused', () => {
  const topics = ['orders', 'missing', 'logs'].map((name) => ({ name }));
  expect(preview(cluster(), { kind: 'DeleteTopics', topics })).toMatchObject({
    losses: [{ text: 'Topics orders, logs will be deleted with all messages' }],
    refusals: [{ code: 'UNKNOWN_TOPIC_OR_PARTITION' }],
  });
});

test('more partitions cannot be removed again', () => {
  const topics = [6, 2].map((count, at) => ({ name: at === 0 ? 'orders' : 'logs', count, assignments: null }));
  expect(lossesOf({ kind: 'CreatePartitions', topics, validateOnly })).toEqual([
    'partitions of orders: 3 to 6. They cannot be removed again, and keys move to other partitions',
  ]);
});

test('an ACL that two filters match is lost once', () => {
  const [world, acl] = [cluster(), allow('READ', 'orders')];
  world.run({ kind: 'CreateAcls', acls: [acl], validateOnly });
  expect(lossesOf({ kind: 'DeleteAcls', filters: [acl, acl], validateOnly }, world)).toEqual([
    "1 ACL(s) will be removed: ALLOW User:alice READ on LITERAL TOPIC 'orders'",
  ]);
});

test('only a password that exists is lost', () => {
  const [world, mechanism] = [cluster(), 'SCRAM-SHA-256' as const];
  const keys = { salt: new Uint8Array(16), storedKey: new Uint8Array(32), serverKey: new Uint8Array(32) };
  const kind = 'AlterUserScramCredentials';
  world.run({ kind, deletions: [], upsertions: [{ name: 'bob', mechanism, iterations: 4096, ...keys }] });
  const deletions = ['bob', 'eve'].map((name) => ({ name, mechanism }));
  expect(preview(world, { kind, deletions, upsertions: [] })).toMatchObject({
    losses: [{ text: 'User bob will not be able to authenticate with SCRAM-SHA-256 any more' }],
    refusals: [{ code: 'RESOURCE_NOT_FOUND' }],
  });
});

test.each([
  ['metadata.version', 22, []],
  [
    'metadata.version',
    23,
    [expect.stringMatching(/^metadata.version: 20 \(3.8-IV0\) to 23 \(4.0-IV1\). Only an unsafe downgrade/)],
  ],
  ['quorate.version', 1, [expect.stringMatching(/^quorate.version: 0 to 1. It cannot be lowered/)]],
  ['group.version', 1, []],
])('an upgrade of %s to %i is a loss only if it cannot be undone', (feature, maxVersionLevel, losses) => {
  const world = activeWorld({ bootstrapRecords: [{ kind: 'FeatureLevel', name: 'metadata.version', level: 20 }] });
  const updates = [{ feature, maxVersionLevel, upgradeType: 'UPGRADE' } as const];
  expect(lossesOf({ kind: 'UpdateFeatures', updates, validateOnly }, world)).toEqual(losses);
});

describe('a client', () => {
  function replyTo(who: Client, acls: readonly Acl[], change: DestructiveCommand): string {
    const world = cluster();
    world.run({ kind: 'CreateAcls', acls, validateOnly });
    const guarded = new GuardedController(world.controller, world.state, () => null);
    return JSON.stringify(guarded.execute(who, { kind: 'PreviewChange', change }, world.now, world.endOffset));
  }

  test('does not learn the names of hidden topics, with ACLs or with a Java authorizer', () => {
    const shorter = setting(ALL_BROKERS, 'log.retention.ms', '1');
    const acls = [allow('ALL', null), allow('DESCRIBE', 'logs')];
    expect(replyTo(client('alice'), acls, shorter)).toContain('"topics":["logs"]');
    const rules = plugin((action) => !action.endsWith(' salaries'));
    expect(replyTo(client('alice', { rules }), [], shorter)).toContain('"topics":["logs"]');
  });

  test('needs the rights for the change, and for the old values', () => {
    const shorter = setting(ORDERS, 'retention.ms', '1');
    const mayAlter = allow('ALTER_CONFIGS', 'orders');
    expect(replyTo(client('alice'), [mayAlter], shorter)).toContain('30 days');
    for (const acls of [[allow('DESCRIBE_CONFIGS', 'orders')], [mayAlter, deny('DESCRIBE_CONFIGS', 'orders')]])
      expect(replyTo(client('alice'), acls, shorter)).toContain('CLUSTER_AUTHORIZATION_FAILED');
  });
});
