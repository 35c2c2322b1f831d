import { expect, test } from 'vitest';
import { succeeded } from '../../src/base/error.ts';
import type { MergedAudit } from '../../src/client/collect-audit.ts';
import { STEADY_LEADER } from './cluster.ts';
import { createTopic } from './paper-broker.ts';
import { run, runJson } from './program.ts';
import { startCluster } from './start-cluster.ts';
import { until } from './until.ts';

test('finds a topic that was deleted by id, across a change of leader and a restart', async () => {
  const { running, admin } = await startCluster({ brokers: 1, yaml: STEADY_LEADER });
  const audit = (): Promise<MergedAudit> =>
    runJson(['audit', '--topic', 'orders', '--since', '1h', '--json', '-c', running.config]);
  await createTopic(admin, 'orders', 1);
  await createTopic(admin, 'other', 1);
  const first = await running.activeController(admin);
  await running.kill(first, 'SIGTERM');
  const second = await running.activeController(admin);
  const [topic] = (await admin.describeTopics([{ name: 'orders' }])).topics;
  if (topic === undefined) throw new Error('the topic is not described');
  await admin.deleteTopics([{ topicId: succeeded(topic).topicId }]);
  const deletion = { command: 'DeleteTopics', resource: 'topic orders', recordedBy: second, isUncertain: false };

  expect(await audit()).toMatchObject({
    entries: [deletion],
    warnings: [expect.stringContaining(`controller ${first} are missing: it does not respond`)],
  });

  const restartMs = Date.now();
  running.start(first);
  await until(async () => (await audit()).warnings.length === 0, 'all controllers to respond');
  const { entries, sinceMs } = await audit();
  expect(entries).toMatchObject([{ command: 'CreateTopics', recordedBy: first }, deletion]);
  expect(sinceMs).toBeLessThan(restartMs);
});

test("records the system's user behind a command, and keeps it across a restart", async () => {
  const { running, admin } = await startCluster({ brokers: 1, yaml: STEADY_LEADER });
  const asCarol = (line: string): Promise<unknown> =>
    run([...line.split(' '), '-c', running.config], { wrapper: ['env', 'SUDO_USER=carol'] });
  const first = await running.activeController(admin);
  await createTopic(admin, 'by-a-program', 1);
  expect(await asCarol('topics create --topic orders --partitions 1 --replication-factor 1')).toMatchObject({
    code: 0,
  });
  expect(await asCarol('quorum transfer-leader')).toMatchObject({ code: 0 });
  await running.kill(first, 'SIGTERM');
  running.start(first);
  const audit = (): Promise<MergedAudit> => runJson(['audit', '--user', 'carol', '--json', '-c', running.config]);
  await until(async () => (await audit()).warnings.length === 0, 'all controllers to respond');
  expect((await audit()).entries).toMatchObject([
    { command: 'CreateTopics', resource: 'topic orders', principal: null, systemUser: 'carol' },
    { command: 'TransferLeadership', systemUser: 'carol' },
  ]);
  expect((await run(['audit', '-c', running.config])).stdout).toMatch(/SystemUser[\s\S]* carol /);
});
