/** The consoles of two real controllers, whose users log in with passwords and are limited by ACLs. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { must } from '../../../src/base/assert.ts';
import { SeededRandom } from '../../../src/base/random.ts';
import { randomUuid } from '../../../src/base/uuid.ts';
import { AdminCalls } from '../../../src/client/admin-calls.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { loadConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { NodeDisk } from '../../../src/engine/storage/node-disk.ts';
import type { Acl } from '../../../src/metadata/security/security-records.ts';
import { newCredential } from '../../../src/net/sasl/scram-keys.ts';
import type { Command } from '../../../src/schema/commands/commands.ts';
import { replyOf } from '../../../src/server/console/console-client.ts';
import { type RunningController, startController } from '../../../src/server/runtime/start-controller.ts';
import { named } from '../../controller/requests.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { KeptNode } from '../../fixtures/kept-node.ts';
import { format } from '../../fixtures/stored.ts';
import { SILENT } from '../runtime/formatted-node.ts';

const IDS = [1, 2] as const;
const USERS = ['root', 'viewer', 'operator', 'limited', 'leaver', 'monitor', 'steward'] as const;
type User = (typeof USERS)[number] | 'carol' | 'dave';
type Role = 'leader' | 'follower';
const ROLES: readonly Role[] = ['leader', 'follower'];

const random = new SeededRandom(1, 'console-rights');
const running = new Map<number, RunningController>();
let dir: string;
let ports: readonly number[];

function acl(user: User, permissionType: Acl['permissionType'], operation: Acl['operation'], topic?: string): Acl {
  const resource = { resourceType: topic ? 'TOPIC' : 'CLUSTER', resourceName: topic ?? 'kafka-cluster' } as const;
  return { ...resource, patternType: 'LITERAL', principal: `User:${user}`, host: '*', operation, permissionType };
}

const configOf = (id: number) => nodeConfig(loadConfig(join(dir, 'cluster.yaml')).config, id);
const nodeOf = (id: number): RunningController => must(running.get(id), `controller ${id} does not run`);
const idOf = (role: Role): number =>
  must(
    IDS.find((id) => nodeOf(id).service.status().active === (role === 'leader')),
    `there is no ${role}`,
  );

async function start(id: number): Promise<void> {
  running.set(id, await startController({ config: configOf(id), logger: SILENT }));
}

/** Runs a command as the leader itself, and waits until the follower has applied it. */
async function run<C extends Command>(command: C) {
  const leader = nodeOf(idOf('leader'));
  const reply = await replyOf(leader, command);
  const { appliedOffset } = leader.service.status();
  await until(() => nodeOf(idOf('follower')).service.status().appliedOffset >= appliedOffset, 'the follower');
  return reply;
}

function send(user: User, id: number, path: string, change?: object): Promise<Response> {
  const headers = { authorization: `Basic ${btoa(`${user}:${user}`)}`, 'content-type': 'application/json' };
  return fetch(`http://127.0.0.1:${ports[id + 1]}${path}`, {
    headers: { ...headers, 'x-quorate-console': '1' },
    ...(change && { method: 'POST', body: JSON.stringify({ dryRun: false, ...change }) }),
  });
}

async function ask(user: User, role: Role, path: string, change?: object) {
  const response = await send(user, idOf(role), path, change);
  return { status: response.status, body: await response.json() };
}

/** `payroll` has its only replica on broker 12, which is fenced afterwards. */
async function addBrokersAndTopics(): Promise<void> {
  const heartbeats = [];
  for (const brokerId of [11, 12]) {
    const { brokerEpoch } = await run({
      kind: 'RegisterBroker',
      brokerKind: 'native',
      clusterId: nodeOf(1).service.status().clusterId,
      brokerId,
      incarnationId: randomUuid(random),
      listeners: [{ name: 'PLAINTEXT', host: '127.0.0.1', port: 0, securityProtocol: 'PLAINTEXT' }],
      features: [
        { name: 'metadata.version', minVersion: 1, maxVersion: 25 },
        { name: 'quorate.native', minVersion: 1, maxVersion: 1 },
      ],
      rack: null,
      logDirs: [randomUuid(random)],
      previousBrokerEpoch: null,
    });
    const wants = { wantFence: false, wantShutDown: false, offlineLogDirs: [] };
    heartbeats.push({ kind: 'BrokerHeartbeat', brokerId, brokerEpoch, metadataEndOffset: 1_000, ...wants } as const);
  }
  for (const heartbeat of heartbeats) await run(heartbeat);
  const topic = (name: string, ...brokerIds: number[]) => ({
    ...{ name, partitions: -1, replicationFactor: -1 },
    assignments: brokerIds.map((id, partition) => ({ partition, replicas: [id] })),
    configs: [{ name: 'retention.ms', value: name === 'orders' ? '111111' : '777777' }],
  });
  const topics = [topic('orders', 11), topic('ledger', 11), topic('payroll', 11, 12)];
  await run({ kind: 'CreateTopics', topics, validateOnly: false });
  await run({ ...must(heartbeats[1], 'two brokers'), wantFence: true });
}

beforeAll(async () => {
  dir = mkdtempSync(join(tmpdir(), 'quorate-console-'));
  ports = await freePorts(4);
  const sasl = {
    mechanisms: ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'],
    controller: { name: 'controller', password: 'controller' },
    users: USERS.map((name) => ({ name, password: name })),
  };
  const file = {
    controllers: IDS.map((id) => ({
      ...{ id, dir: `node-${id}`, http: `127.0.0.1:${ports[id + 1]}` },
      listeners: { QUORATE: `127.0.0.1:${ports[id - 1]}` },
    })),
    timers: { brokerSessionTimeoutMs: 600_000 },
    security: {
      listeners: { QUORATE: { protocol: 'plaintext', sasl } },
      ...{ roles: { controller: ['User:controller'] }, superUsers: ['User:root'], authorizer: 'acls' },
    },
  };
  writeFileSync(join(dir, 'cluster.yaml'), JSON.stringify(file));
  const clusterId = randomUuid(random);
  for (const nodeId of IDS) {
    const config = configOf(nodeId);
    const voters = config.controllers.map(({ id, endpoints }) => ({ id, directoryId: null, endpoints }));
    format(new NodeDisk(config.dir), { clusterId, nodeId, directoryId: randomUuid(random) }, voters);
  }
  await Promise.all(IDS.map(start));
  await until(() => IDS.some((id) => nodeOf(id).service.status().active), 'a leader');
  await addBrokersAndTopics();
  const acls = [
    ...(['viewer', 'leaver', 'carol', 'dave', 'monitor'] as const).map((user) => acl(user, 'ALLOW', 'DESCRIBE')),
    ...(['operator', 'limited', 'steward'] as const).map((user) => acl(user, 'ALLOW', 'ALTER')),
    ...(['operator', 'limited'] as const).map((user) => acl(user, 'ALLOW', 'ALL', '*')),
    ...(['viewer', 'limited'] as const).map((user) => acl(user, 'ALLOW', 'CLUSTER_ACTION')),
    ...(['DESCRIBE', 'DESCRIBE_CONFIGS'] as const).map((operation) => acl('viewer', 'ALLOW', operation, '*')),
    acl('viewer', 'ALLOW', 'DESCRIBE_CONFIGS'),
    acl('limited', 'DENY', 'ALL', 'payroll'),
    ...(['READ', 'DELETE'] as const).map((operation) => acl('limited', 'DENY', operation, 'gone')),
    acl('limited', 'DENY', 'DESCRIBE_CONFIGS', 'ledger'),
    acl('limited', 'DENY', 'ALTER_CONFIGS', 'ledger'),
  ];
  await run({ kind: 'CreateAcls', acls, validateOnly: false });
});

afterAll(async () => {
  await Promise.all([...running.values()].map((node) => node.stop('the tests have ended')));
  rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
});

const retentionOf = (resourceName: string) => ({
  ...{ kind: 'set-setting', resourceType: 'TOPIC', resourceName },
  ...{ name: 'retention.ms', value: '222222' },
});

test.each(ROLES)('the %s leaves a denied topic out of each page that shows it to others', async (role) => {
  const paths = [
    ...['/api/topics', '/api/topics?text=pay', '/api/topics?only=offline', '/api/partitions/map'],
    ...['/api/replicas/11', '/api/log?type=Topic', '/api/log?text=payroll', '/api/log?type=Config'],
    // These wait only a second for other controllers, which a busy machine can exceed.
    ...(role === 'leader' ? ['/api/stop-check/11', '/api/ok-to-stop?id=11'] : []),
  ];
  for (const path of paths) {
    // The first request fills the caches that users share.
    const [ofViewer, ofLimited] = [await ask('viewer', role, path), await ask('limited', role, path)];
    const isShown = JSON.stringify(ofViewer).includes('payroll');
    expect([path, isShown, ofLimited.status]).toEqual([path, true, ofViewer.status]);
    expect(JSON.stringify(ofLimited), path).not.toContain('payroll');
  }
});

test.each(ROLES)('the %s lists, restores and purges kept topics with the rights of its user', async (role) => {
  const node = new KeptNode(11);
  const partitions = [{ replicas: [11], inSync: [11], leader: 11, leaderEpoch: 0 }];
  for (const name of ['gone', 'payroll'])
    node.keep({ topicId: named(name), name, deletedMs: Date.now(), configs: [], partitions });
  node.follow(await run(node.report()));
  node.follow(await run(node.report()));
  expect((await ask('viewer', role, '/api/kept-topics')).body).toMatchObject({ total: 2 });
  expect((await ask('limited', role, '/api/kept-topics')).body).toMatchObject({ items: [{ name: 'gone' }] });
  expect(await run({ kind: 'CheckHealth' })).toMatchObject({ keptTopics: 2 });
  const which = { topic: 'gone', topicId: named('gone'), dryRun: true };
  const refusal = (need: string) => ({ status: 403, body: { message: expect.stringContaining(need) } });
  const restore = { kind: 'restore-topic', ...which, newName: 'copy' };
  expect(await ask('limited', role, '/api/changes', restore)).toMatchObject(refusal('READ on TOPIC gone'));
  const purge = { kind: 'purge-topic', ...which };
  expect(await ask('limited', role, '/api/changes', purge)).toMatchObject(refusal('DELETE on TOPIC gone'));
  expect((await ask('operator', role, '/api/changes', purge)).status).toBe(200);
});

test.each(ROLES)('the %s counts hidden topics, so that it calls no cluster healthy because of them', async (role) => {
  const overviewOf = async (user: User) => (await ask(user, role, '/api/overview')).body as Record<string, unknown>;
  const hasOffline = ({ verdict }: Record<string, unknown>) => JSON.stringify(verdict).includes('offline-partitions');
  await until(async () => hasOffline(await overviewOf('viewer')), 'a verdict');
  for (const user of ['limited', 'monitor'] as const) {
    const overview = await overviewOf(user);
    expect(overview).toMatchObject({ topics: 3, partitions: { total: 4, offline: 1 }, verdict: { healthy: false } });
    expect([hasOffline(overview), JSON.stringify(overview).includes('payroll')]).toEqual([true, false]);
    expect((await ask(user, role, '/api/brokers/11')).body).toMatchObject({ broker: { leads: 3, inIsrs: 3 } });
  }
  expect((await ask('limited', role, '/api/replicas/11')).body).toMatchObject({ total: 2 });
  expect((await ask('limited', role, '/api/partitions/map')).body).toMatchObject({ total: 2 });
});

test.each(ROLES)('the %s shows no topic and no config for Describe on the cluster alone', async (role) => {
  for (const path of ['topics', 'partitions/map', 'replicas/11', 'brokers/12', 'jobs']) {
    const response = await ask('monitor', role, `/api/${path}`);
    expect([path, response.status]).toEqual([path, 200]);
    expect(JSON.stringify(response), path).not.toMatch(/orders|ledger|payroll/);
  }
  for (const path of ['topics/orders', 'settings/topics/orders', 'settings/brokers/11', 'log'])
    expect([path, (await ask('monitor', role, `/api/${path}`)).status]).toEqual([path, 403]);
});

test('keeps a node from stopping for the sake of topics that the monitoring user may not see', async () => {
  expect((await send('monitor', idOf('leader'), '/metrics')).status).toBe(200);
  expect(await ask('monitor', 'leader', '/api/ok-to-stop?id=11')).toMatchObject({
    status: 503,
    body: { okToStop: false, offlinePartitions: 3, topics: [] },
  });
});

test.each(ROLES)('the %s changes no topic for Alter on the cluster alone, and plans nothing in part', async (role) => {
  const refusalOf = async (change: object) => (await ask('steward', role, '/api/changes', change)).body;
  const saying = (text: string) => ({ message: expect.stringContaining(text) });
  const create = { kind: 'create-topic', name: 'new', partitions: 1, replicationFactor: 1 };
  expect(await refusalOf(create)).toMatchObject(saying('CREATE on TOPIC new'));
  expect(await refusalOf(retentionOf('orders'))).toMatchObject(saying('ALTER_CONFIGS on TOPIC orders'));
  const decommission = { kind: 'decommission', brokerId: 12, throttle: 0, ignoresRacks: true, dryRun: true };
  expect(await refusalOf(decommission)).toMatchObject(saying('you lack the permission Describe on some topics'));
});

test('replaces and removes the passwords of a user for all mechanisms', async () => {
  const MECHANISMS = ['SCRAM-SHA-256', 'SCRAM-SHA-512'] as const;
  const acceptedBy = (password: string) =>
    Promise.all(
      MECHANISMS.map((mechanism) => {
        const bootstrap = [`127.0.0.1:${ports[idOf('leader') - 1]}`];
        const admin = AdminClient.connect({ bootstrap, sasl: { mechanism, name: 'dave', password } });
        const isRefused = (thrown: unknown): false => {
          expect(String(thrown)).toMatch(/authentication|password/i);
          return false;
        };
        return admin
          .execute({ kind: 'DescribeFeatures' })
          .then(() => true, isRefused)
          .finally(() => admin.close());
      }),
    );
  const old = await newCredential({ name: 'dave', mechanism: 'SCRAM-SHA-256' } as const, 'old');
  await run({ kind: 'AlterUserScramCredentials', deletions: [], upsertions: [old] });
  expect(await acceptedBy('old')).toEqual([true, false]);
  await ask('root', 'leader', '/api/changes', { kind: 'set-password', user: 'dave', password: 'new' });
  expect(await acceptedBy('old')).toEqual([false, false]);
  expect(await acceptedBy('new')).toEqual([true, true]);
  await ask('root', 'leader', '/api/changes', { kind: 'remove-user', user: 'dave' });
  expect(await acceptedBy('new')).toEqual([false, false]);
});

test.each(ROLES)('the %s shows configs to a user who may describe them, unless an ACL denies it', async (role) => {
  const statusOf = async (user: User, path: string) => (await ask(user, role, path)).status;
  expect(await statusOf('viewer', '/api/settings/topics/payroll')).toBe(200);
  expect(await statusOf('viewer', '/api/settings/brokers/11')).toBe(200);
  expect(await statusOf('limited', '/api/settings/topics/orders')).toBe(200);
  const denied = [
    'settings/topics/ledger',
    'settings/topics/payroll',
    'topics/payroll',
    'explain/partitions/payroll/0',
  ];
  for (const path of [...denied, 'kafka/messages/payroll/0', 'kafka/sizes/payroll'])
    expect([path, await statusOf('limited', `/api/${path}`)]).toEqual([path, 403]);
  for (const path of ['/api/topics', '/api/topics/ledger', '/api/log?type=Config', '/api/log?text=7777']) {
    expect(JSON.stringify(await ask('viewer', role, path)), path).toContain('777777');
    expect(JSON.stringify(await ask('limited', role, path)), path).not.toContain('777777');
  }
});

test.each(ROLES)('the %s lets a user change the configs of all topics, unless an ACL denies it', async (role) => {
  const change = (user: User, body: object) => ask(user, role, '/api/changes', body);
  expect((await change('viewer', retentionOf('orders'))).status).toBe(403);
  expect((await change('limited', retentionOf('orders'))).status).toBe(200);
  for (const topic of ['payroll', 'ledger'])
    expect(await change('limited', retentionOf(topic))).toMatchObject({
      status: 403,
      body: {
        message: expect.stringContaining(`User:limited at 127.0.0.1 is not allowed the operation ALTER_CONFIGS`),
      },
    });
  // Without the right, the error would say that there is no such partition.
  const move = { kind: 'move-partition', topic: 'payroll', partition: 9, replicas: [11], dryRun: true };
  expect((await change('limited', move)).status).toBe(403);
});

test("the leader records a change from a follower's console under its user, and hides it from a denied one", async () => {
  const change = { ...retentionOf('payroll'), name: 'segment.ms' };
  // The login of the follower itself has no right to change a config.
  expect((await ask('operator', 'follower', '/api/changes', change)).status).toBe(200);
  const entriesFor = async (user: User) =>
    ((await ask(user, 'leader', '/api/audit')).body as { entries: object[] }).entries;
  const entry = { resource: 'topic payroll', principal: 'User:operator', recordedBy: idOf('leader') };
  await expect.poll(() => entriesFor('operator'), { timeout: 30_000 }).toContainEqual(expect.objectContaining(entry));
  expect(await entriesFor('limited')).not.toContainEqual(expect.objectContaining({ resource: 'topic payroll' }));
});

test('accepts the name of a user only from a client that may act as a controller', async () => {
  const consoleUser = { principal: 'User:root', address: '127.0.0.1:1', serializedPrincipal: '' };
  const requests = [{ kind: 'DescribeFeatures' }, { kind: 'TransferLeadership', to: null, dryRun: true }] as const;
  const resultsOf = async (name: string, user = consoleUser) => {
    const options = {
      bootstrap: [`127.0.0.1:${ports[idOf('leader') - 1]}`],
      sasl: { mechanism: 'PLAIN', name, password: name },
    } as const;
    const calls = new AdminCalls(options, () => {}, user);
    const results = requests.map((request) => calls.submit(request, {}).then(() => 'allowed', String));
    return Promise.all(results).finally(() => calls.close());
  };
  expect(await resultsOf('controller')).toEqual(['allowed', 'allowed']);
  expect(await resultsOf('operator')).toEqual(Array(2).fill(expect.stringMatching(/User:operator .* CLUSTER_ACTION/)));
  const nobody = { ...consoleUser, principal: 'User:nobody', address: '10.1.2.3:1' };
  expect(await resultsOf('controller', nobody)).toEqual(
    Array(2).fill(expect.stringContaining('User:nobody at 10.1.2.3')),
  );
});

test('ends a stream of events when its right or its password ends, and forgets that password', async () => {
  const carol = await newCredential({ name: 'carol', mechanism: 'SCRAM-SHA-512' } as const, 'carol');
  await run({ kind: 'AlterUserScramCredentials', deletions: [], upsertions: [carol] });
  const streams = await Promise.all(
    (['leaver', 'carol'] as const).map((user) => send(user, idOf('follower'), '/api/events')),
  );
  expect(streams.map(({ status }) => status)).toEqual([200, 200]);
  expect((await ask('carol', 'follower', '/api/lab')).status).toBe(200);
  const ends = streams.map((stream) => stream.text());
  await run({ kind: 'DeleteAcls', filters: [acl('leaver', 'ALLOW', 'DESCRIBE')], validateOnly: false });
  await run({ kind: 'AlterUserScramCredentials', deletions: [carol], upsertions: [] });
  expect((await ask('carol', 'follower', '/api/lab')).status).toBe(401);
  for (const text of await Promise.all(ends)) expect(text).toContain('event: tick');
});

test('shows no topic in the metrics or in the probes', async () => {
  for (const path of ['/metrics', '/metrics?compat=strimzi', '/readyz?verbose', '/health']) {
    const response = await send('limited', idOf('leader'), path);
    expect([path, response.status]).toEqual([path, 200]);
    expect(await response.text()).not.toMatch(/payroll|ledger/);
  }
});

test('hides the name of a deleted topic in the log from a user who was denied it', async () => {
  await run({ kind: 'DeleteTopics', topics: [{ name: 'payroll' }] });
  const path = '/api/log?type=RemoveTopic';
  expect((await ask('viewer', 'leader', path)).body).toMatchObject({ records: [{ summary: 'payroll' }] });
  expect((await ask('limited', 'leader', path)).body).toMatchObject({ records: [] });
});

test('asks a user to try again at a controller that has not caught up, and says why there is no leader', async () => {
  await Promise.all(IDS.map((id) => nodeOf(id).stop('a restart')));
  running.clear();
  // At the old port, fetch could use a connection that it has kept from the stopped controller.
  const [port = 0] = await freePorts(1);
  ports = ports.with(2, port);
  const config = { ...configOf(1), http: { host: '127.0.0.1', port } };
  running.set(1, await startController({ config, logger: SILENT }));
  expect((await send('viewer', 1, '/api/topics')).status).toBe(503);
  // At first it may still follow the leader that it knew before.
  const overview = async (): Promise<string> => (await send('viewer', 1, '/api/overview')).text();
  await until(
    async () => /knows no leader.*Try again.*This node is not ready: .*leader/.test(await overview()),
    'the reason',
  );
  expect((await send('root', 1, '/api/topics')).status).toBe(200);
  // It has no snapshot, so it knows no ACL yet.
  expect((await send('viewer', 1, '/api/quorum')).status).toBe(503);
  expect((await send('monitor', 1, '/metrics')).status).toBe(200);
  const quorum = async (): Promise<unknown> => (await send('root', 1, '/api/quorum')).json();
  await expect
    .poll(quorum, { timeout: 30_000 })
    .toMatchObject({ leaderId: null, replicas: [{ id: 1 }, { id: 2, state: 'silent' }] });
});
