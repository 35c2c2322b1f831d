/** Three real controllers get the reports of nodes from this test. Commands, routes and metrics must agree. */
import { expect, onTestFailed, onTestFinished, test } from 'vitest';
import type { BrokerDetail, ChangeResult, Overview } from '../../src/server/console/api.ts';
import { heartbeatCommand } from '../fixtures/records.ts';
import { blockedPortReports } from '../fixtures/sickness.ts';
import { getJson, postJson } from '../server/console/page-requests.ts';
import { Cluster, STEADY_LEADER } from './cluster.ts';
import { PAPER_YAML, registerKafkaBrokers } from './paper-broker.ts';
import { run } from './program.ts';
import { pause, until } from './until.ts';

test('every controller has the story of a sick broker, which only the active one knows', async () => {
  const cluster = await Cluster.create({ controllers: 3, http: true, yaml: `${PAPER_YAML}${STEADY_LEADER}` });
  let [isBlocked, isOver] = [false, false];
  let reporting = Promise.resolve();
  onTestFailed(() => console.error(cluster.logTails()));
  onTestFinished(async () => {
    isOver = true;
    await reporting.finally(() => cluster.destroy());
  });
  cluster.startAll();
  const admin = cluster.admin();
  const brokers = await registerKafkaBrokers(admin, cluster.clusterId);
  const report = async (): Promise<void> => {
    const beats = brokers.map(({ brokerId, brokerEpoch }) =>
      heartbeatCommand({ brokerId, brokerEpoch, metadataEndOffset: 2 ** 50 }),
    );
    const reports = blockedPortReports(brokers, 103, isBlocked ? 5_000 : 0);
    await Promise.all([...beats, ...reports].map((one) => admin.execute(one)));
  };
  await report();
  reporting = (async () => {
    for (; !isOver; await pause(100)) await report();
  })();
  const configs = [{ name: 'quorate.early.failover.topics', operation: 'SET', value: 'orders' }] as const;
  await admin.incrementalAlterConfigs([{ resourceType: 'BROKER', resourceName: '', configs }]);
  await admin.createTopic({ name: 'orders', assignments: [{ partition: 0, replicas: [103, 101, 102] }] });
  const leaderId = await cluster.activeController(admin);
  const follower = cluster.ids.find((id) => id !== leaderId) ?? 0;
  const onFollower = (line: string): ReturnType<typeof run> =>
    run([...line.split(' '), '--bootstrap-server', cluster.bootstrap[follower - 1] ?? '']);
  const get = async <T>(path: string): Promise<T> => (await getJson<T>(`${cluster.url(follower)}${path}`)).body;
  const stopStatus = async (id: number): Promise<number> =>
    (await getJson(`${cluster.url(follower)}/api/ok-to-stop?id=${id}&min-insync-replicas=1`)).status;
  const metrics = async (): Promise<string> => (await fetch(`${cluster.url(leaderId)}/metrics`)).text();

  isBlocked = true;
  await until(async () => (await get<BrokerDetail>('/api/brokers/103')).broker.leads === 0, 'its leader to move');
  const headline = 'broker 103 is sick and sidelined: other nodes cannot reach it';
  expect(await onFollower('cluster health')).toMatchObject({ code: 10, stdout: expect.stringContaining(headline) });
  expect([await stopStatus(101), await stopStatus(103)]).toEqual([503, 200]);
  const verdict = async (): Promise<string> =>
    (await get<Overview>('/api/overview')).verdict?.problems[0]?.message ?? '';
  await until(async () => (await verdict()).startsWith(headline), "the console's verdict");
  expect((await get<BrokerDetail>('/api/brokers/103')).broker.sickness).toMatchObject({ symptom: 'UNREACHABLE' });
  const election = { kind: 'elect-leaders', topic: 'orders', partition: null, dryRun: true };
  const forecast = await postJson<ChangeResult>(`${cluster.url(follower)}/api/changes`, election);
  expect(forecast.body.message).toContain('No partition would get another leader');
  expect(await metrics()).toContain('\nquorate_brokers_sick{symptom="unreachable",stage="sidelined"} 1\n');

  isBlocked = false;
  await until(async () => (await stopStatus(101)) === 200, 'the broker to return');
  expect(await metrics()).not.toMatch(/^quorate_brokers_sick.* 1$/m);
  expect(await metrics()).toContain('\nquorate_broker_sidelinings_total 1\n');
});
