/** The values in the audit log, from the real controller logic. Each revert runs through a real shell. */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ELR_FEATURE } from '../../../src/metadata/features.ts';
import type { AuditEntry } from '../../../src/schema/audit.ts';
import type { Command, ConfigResource, Reply } from '../../../src/schema/commands/commands.ts';
import { withAudit } from '../../../src/server/audit/audited-service.ts';
import { type ChangedResource, changedResources } from '../../../src/server/audit/changed-resources.ts';
import { visibleEntries } from '../../../src/server/audit/entry-needs.ts';
import { run } from '../../cli/run-in-process.ts';
import { createTopic, WorldAdmin, worldWith } from '../../cli/world-admin.ts';
import { allow } from '../../controller/access/clients.ts';
import { KeptCluster, restoreCommand } from '../../controller/operations/kept/kept-cluster.ts';
import { changeSettings, createTopics, topic } from '../../controller/requests.ts';
import type { World } from '../../controller/world.ts';
import { FakeService } from '../grpc/fake-service.ts';

const ORDERS = { resourceType: 'TOPIC', resourceName: 'orders' } as const;
const ALL_BROKERS = { resourceType: 'BROKER', resourceName: '' } as const;
const HOSTILE = `-a b'"$(echo x)\`echo y\`;*!`;
const validateOnly = false;

function cluster(): World {
  const world = worldWith([null]);
  createTopic(world, 'orders', [[1]]);
  changeSettings(world, ORDERS, { 'retention.ms': '2592000000', 'cleanup.policy': 'compact, delete' });
  return world;
}

async function entriesOf(world: World, command: Command): Promise<readonly ChangedResource[]> {
  const entries: ChangedResource[] = [];
  const service = new FakeService();
  service.submit = (watched, done) => done({ kind: 'reply', reply: world.run(watched).reply as Reply });
  const audited = withAudit(service, { add: (_kind, changed) => void entries.push(...changed) }, () => undefined);
  await new Promise((resolve) => audited.submit(command, resolve));
  return entries;
}

function replacing(resource: ConfigResource, values: Readonly<Record<string, string>>): Command {
  const configs = Object.entries(values).map(([name, value]) => ({ name, value }));
  return { kind: 'AlterConfigs', resources: [{ ...resource, configs }], validateOnly };
}

async function revert(world: World, entry: ChangedResource | undefined): Promise<void> {
  const script = `quorate() { printf '%s\\n' "$@"; }; ${entry?.effects?.revert}`;
  const words = execFileSync('sh', ['-c', script], { encoding: 'utf8' }).split('\n').slice(0, -1);
  const args = [...words, '--bootstrap-server', '127.0.0.1:19091'];
  expect(await run(args, { openAdmin: async () => new WorldAdmin(world) })).toMatchObject({ exitCode: 0 });
}

test('has the old and new values, names a key that is dropped, and reverts both', async () => {
  const world = cluster();
  const before = world.state.configs.configsOf('TOPIC', 'orders');
  const [entry] = await entriesOf(world, replacing(ORDERS, { 'retention.ms': '2592000', 'segment.ms': '60000' }));
  expect(entry).toMatchObject({
    detail: 'drop cleanup.policy; replace all settings with: retention.ms, segment.ms',
    effects: {
      losses: ['retention of orders: 30 days to 43 minutes', 'cleanup policy of orders: compact and delete to delete'],
      values: [
        { name: 'retention.ms', before: '2592000000', after: '2592000' },
        { name: 'segment.ms', before: null, after: '60000' },
        { name: 'cleanup.policy', before: 'compact, delete', after: null },
      ],
    },
  });
  await revert(world, entry);
  expect(world.state.configs.configsOf('TOPIC', 'orders')).toEqual(before);
});

test("says what a brokers' default loses without naming a topic", async () => {
  const world = cluster();
  const [entry] = await entriesOf(world, replacing(ALL_BROKERS, { 'log.retention.ms': '60000' }));
  expect(entry?.effects).toMatchObject({
    losses: ['default retention: 7 days to 1 minute'],
    revert: 'quorate configs alter --broker-defaults --delete-config log.retention.ms',
  });
});

test('has the old values of a request that takes many steps', async () => {
  const world = cluster();
  const names = Array.from({ length: 2_100 }, (_, n) => `t${n}`);
  createTopics(
    world,
    names.map((name) => topic(name, { partitions: 1, replicationFactor: 1 })),
  );
  const configs = [{ name: 'retention.ms', value: '1000' }];
  const resources = names.map((resourceName) => ({ ...ORDERS, resourceName, configs }));
  const entries = await entriesOf(world, { kind: 'AlterConfigs', resources, validateOnly });
  expect(entries.map(({ effects }) => effects?.losses[0])).toEqual(
    names.map((name) => `retention of ${name}: 7 days to 1 second`),
  );
});

test('has no secret, no value of an unknown key, and no revert that would need one', async () => {
  const world = cluster();
  const secrets = (value: string): Command => replacing(ALL_BROKERS, { 'my.password': value, 'my.plugin.url': value });
  const entries = [...(await entriesOf(world, secrets('hunter1'))), ...(await entriesOf(world, secrets('hunter2')))];
  expect(JSON.stringify(entries)).not.toContain('hunter');
  expect(entries[1]?.effects).toMatchObject({ values: [{ before: '(hidden)', after: '(hidden)' }, {}], revert: null });
});

test('reverts a quota and an ACL whose names have every sign of a shell', async () => {
  const world = cluster();
  const entity = [{ type: 'client-id', name: HOSTILE } as const, { type: 'user', name: null } as const];
  const quota = (value: number): Command => {
    const entries = [{ entity, changes: [{ key: 'producer_byte_rate', value }] }];
    return { kind: 'AlterClientQuotas', entries, validateOnly };
  };
  world.run(quota(5));
  await revert(world, (await entriesOf(world, quota(9)))[0]);
  expect([...world.state.clientQuotas.values()].map(({ values }) => [...values.values()])).toEqual([[5]]);

  const acl = allow('READ', HOSTILE, { principal: `User:${HOSTILE}`, patternType: 'PREFIXED', host: '10.0.0.1' });
  const creation: Command = { kind: 'CreateAcls', acls: [acl], validateOnly };
  const [created] = await entriesOf(world, creation);
  expect((await entriesOf(world, creation))[0]?.effects).toBeUndefined();
  await revert(world, (await entriesOf(world, { kind: 'DeleteAcls', filters: [acl], validateOnly }))[0]);
  expect([...world.state.acls.values()]).toMatchObject([acl]);
  await revert(world, created);
  expect(world.state.acls.size).toBe(0);
});

test('removes an ACL with an unusual operation, but has no command that adds it again', async () => {
  const world = cluster();
  const acl = allow('DELETE', null);
  const creation: Command = { kind: 'CreateAcls', acls: [acl], validateOnly };
  await revert(world, (await entriesOf(world, creation))[0]);
  expect(world.state.acls.size).toBe(0);
  world.run(creation);
  const [removed] = await entriesOf(world, { kind: 'DeleteAcls', filters: [acl], validateOnly });
  expect([removed?.resource, removed?.effects?.revert ?? null]).toEqual([expect.any(String), null]);
});

test('has the minimums that change with eligible leader replicas', async () => {
  const world = worldWith([]);
  const upgrade = (feature: string, maxVersionLevel: number): Command => ({
    kind: 'UpdateFeatures',
    updates: [{ feature, maxVersionLevel, upgradeType: 'UPGRADE' }],
    validateOnly,
  });
  world.run(upgrade('metadata.version', 25));
  expect(await entriesOf(world, upgrade(ELR_FEATURE, 1))).toMatchObject([
    { resource: `feature ${ELR_FEATURE}=1` },
    { resource: 'broker (default)', effects: { values: [{ name: 'min.insync.replicas', before: null, after: '1' }] } },
  ]);
});

test.each(['a\nb', 'a\u001b[2J', 'a\u202eb', 'x'.repeat(3_000)])(
  'has no revert for a name that is unsafe to show (%#)',
  async (name) => {
    const group = { resourceType: 'GROUP', resourceName: name } as const;
    const [entry] = await entriesOf(cluster(), replacing(group, { 'consumer.session.timeout.ms': '50000' }));
    expect(entry?.effects).toMatchObject({ values: [{ after: '50000' }], revert: null });
  },
);

test('has the old number of partitions and the old level, and reverts only what can be undone', async () => {
  const topics = [{ name: 'orders', count: 4, assignments: null }];
  expect(await entriesOf(cluster(), { kind: 'CreatePartitions', topics, validateOnly })).toMatchObject([
    { effects: { values: [{ name: 'partitions', before: '1', after: '4' }], revert: null } },
  ]);
  const updates = ['quorate.version', 'share.version'].map(
    (feature) => ({ feature, maxVersionLevel: 1, upgradeType: 'UPGRADE' }) as const,
  );
  expect(await entriesOf(worldWith([]), { kind: 'UpdateFeatures', updates, validateOnly })).toMatchObject([
    { effects: { values: [{ before: '0', after: '1' }], revert: null } },
    { effects: { revert: 'quorate features downgrade --feature share.version=0' } },
  ]);
});

test('shows no values to a client that may not describe the configs', () => {
  const effects = { values: [{ name: 'retention.ms', before: '2', after: '1' }], losses: [], revert: 'quorate' };
  const entries = ['topic orders', 'topic logs', 'broker 1'].map(
    (resource) => ({ resource, effects }) as unknown as AuditEntry,
  );
  const visible = visibleEntries(entries, (need) => need.operation === 'DESCRIBE' || need.resourceName === 'logs');
  expect(visible.map((entry) => 'effects' in entry)).toEqual([false, true, false]);
});

test('has a restore under another name under both names', () => {
  const command = restoreCommand('copy');
  const changed = changedResources(command, new KeptCluster().restore(command) as Reply);
  expect(Array.from(changed, ({ resource }) => resource)).toEqual(['topic copy', 'topic orders']);
});
