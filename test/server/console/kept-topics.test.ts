/** The console of a real controller, beside a node that reports kept files. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ChangeResult, KeptTopicList } from '../../../src/server/console/api.ts';
import { named } from '../../controller/requests.ts';
import { until } from '../../e2e/until.ts';
import { KeptNode } from '../../fixtures/kept-node.ts';
import { SmallConsole } from './small-console.ts';

const GAP = 'Partition 1 will be empty, because no running node has the files (broker 2 is down).';
const UNCHECKED = expect.stringContaining('The result cannot be checked');
const node = new KeptNode(1);
let small: SmallConsole;
let reports: ReturnType<typeof setInterval>;
let lastReport = Promise.resolve();

const listed = async (query = ''): Promise<readonly string[]> =>
  (await small.get<KeptTopicList>(`/api/kept-topics${query}`)).body.items.map(({ name }) => name);
const change = (kind: string, topic: string, fields: object) =>
  small.post<ChangeResult>('/api/changes', { kind, topic, topicId: named(topic), ...fields });

beforeAll(async () => {
  small = await SmallConsole.start('timers: { brokerSessionTimeoutMs: 600000 }');
  await small.addBroker(1);
  await small.addBroker(2, true);
  const partitions = [1, 2].map((id) => ({ replicas: [id], inSync: [id], leader: id, leaderEpoch: 0 }));
  const configs = [{ name: 'retention.ms', value: '86400000' }];
  for (const [at, name] of ['orders', 'logs'].entries())
    node.keep({ topicId: named(name), name, deletedMs: Date.now() - 1_000 * (at + 1), configs, partitions });
  reports = setInterval(() => {
    lastReport = lastReport.then(async () => node.follow(await small.run(node.report())));
  }, 20);
  await until(async () => (await listed()).length === 2, 'the report of the node');
});

afterAll(async () => {
  clearInterval(reports);
  await lastReport.finally(() => small.stop());
});

test('lists the kept topics, the latest first, and names the brokers that do not report', async () => {
  const { body } = await small.get<KeptTopicList>('/api/kept-topics');
  expect(body).toMatchObject({ total: 2, silentBrokerIds: [2], command: expect.stringContaining('topics kept') });
  expect(body.items[0]).toMatchObject({ name: 'orders', partitions: 2, keptPartitions: 1, brokerIds: [1] });
  expect(await listed('?text=LOG')).toEqual(['logs']);
});

test('restores a topic under another name, but only with the gaps that it has shown', async () => {
  const restore = (fields: object) => change('restore-topic', 'orders', { newName: 'copy', ...fields });
  const { body: plan } = await restore({ dryRun: true });
  expect(plan).toMatchObject({ lacks: [GAP, UNCHECKED], command: expect.stringContaining('--as copy') });
  expect((await restore({ dryRun: false })).body.message).toContain(`nothing was restored. ${GAP}`);
  expect(node.stageOrders).toEqual([]);
  const { body } = await restore({ dryRun: false, acceptedLacks: plan.lacks });
  expect(body.message).toContain('Topic orders (2 partitions) was created again as copy, but not checked.');
  expect((await small.get('/api/topics/copy')).body).toMatchObject({ topic: { configs: [{ name: 'retention.ms' }] } });
});

test('purges a topic, but not in a dry run', async () => {
  expect((await change('purge-topic', 'logs', { dryRun: true })).body.message).toContain('can never be restored');
  expect(await listed()).toContain('logs');
  expect((await change('purge-topic', 'logs', { dryRun: false })).body.message).toBe(
    'The kept files of logs (1.0 KiB) were removed. Those on broker 2 stay until its node runs again.',
  );
  expect(await listed()).not.toContain('logs');
  expect((await change('purge-topic', 'logs', { dryRun: true, topicId: 'logs' })).body.message).toContain('topic id');
});
