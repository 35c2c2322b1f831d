import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { ERROR_NUMBERS } from '../../../src/base/error.ts';
import { AdminClient } from '../../../src/client/admin-client.ts';
import { ChannelTls } from '../../../src/net/channel/channel-tls.ts';
import { PeerTransport } from '../../../src/net/peer/peer-transport.ts';
import { CONFIG_SOURCES } from '../../../src/schema/commands/configs.ts';
import type { Overview, Quorum } from '../../../src/server/console/api.ts';
import { startController } from '../../../src/server/runtime/start-controller.ts';
import { listening, mockBroker } from '../../brokers/mock-broker.ts';
import { changeSettings, createTopics, heartbeat, topic } from '../../controller/requests.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { findChromium, TestBrowser } from '../../server/console/browser.ts';
import { getJson, postJson } from '../../server/console/page-requests.ts';
import { correlation, FakeInbox, VOTE } from '../../server/grpc/fake-service.ts';
import { formattedNode, SILENT } from '../../server/runtime/formatted-node.ts';
import { FakeKafka } from './fake-kafka.ts';
import { quorate, servedShadow, servedStandIn } from './served-shadow.ts';

function clientOf(...bootstrap: readonly string[]): AdminClient {
  const admin = AdminClient.connect({ bootstrap, retryBackoffMs: 1 });
  onTestFinished(() => admin.close());
  return admin;
}

/** It answers ApiVersions. */
async function brokerAt(port: number): Promise<Server> {
  const server = createServer(mockBroker());
  await once(server.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return server;
}

async function textAt(url: string): Promise<string> {
  return (await fetch(url)).text();
}

describe('a shadow', () => {
  test("describes topics, and reports health by Kafka's description of its quorum", async () => {
    const kafka = new FakeKafka();
    changeSettings(kafka.world, { resourceType: 'BROKER', resourceName: '' }, { 'min.insync.replicas': '2' });
    const { address } = await servedShadow(kafka);
    expect((await quorate(address, 'topics list')).out).toBe('orders\n');
    expect(await quorate(address, 'cluster health')).toEqual({
      exitCode: 0,
      err: '',
      out: `Healthy:    yes
Cluster ID: test-cluster
Leader:     Kafka's controller 1, epoch 7
Voters:     1 leader, 2 in-step, 3 in-step
Can lose:   1 more
Observers:  101, 102, 103
Partitions: 3 in all, 0 offline, 0 under-replicated, 0 under min ISR
Brokers:    3 registered, 0 fenced
`,
    });
    kafka.silentIds.add(3);
    const { exitCode, out } = await quorate(address, 'cluster health');
    expect(exitCode).toBe(10);
    expect(out).toMatch(/voter 3 has not fetched for 60.* s: start it/);
    expect(out).toContain('no more voters can be lost');
    expect(new Set(kafka.requests)).toEqual(new Set(['DescribeQuorum']));
  });

  test.each([
    ['epoch', { describedEpoch: -1 }],
    ['offset', { unread: 2 ** 63 }],
  ])('says that the leader has described its quorum with an impossible %s, and goes on', async (_what, wrong) => {
    const { address } = await servedShadow(Object.assign(new FakeKafka(), wrong));
    const { out, err } = await quorate(address, 'cluster health --timeout 0.5');
    expect(out + err).toContain('it names an impossible epoch or offset');
    expect((await quorate(address, 'topics list --consistency local')).out).toBe('orders\n');
  });

  test("counts the partitions under the minimum in the brokers' files", async () => {
    const name = 'min.insync.replicas';
    // This broker has not applied the removal of the value for all brokers yet.
    const synonyms = [
      { name, value: '1', source: CONFIG_SOURCES.DYNAMIC_DEFAULT_BROKER_CONFIG },
      { name, value: '2', source: CONFIG_SOURCES.STATIC_BROKER_CONFIG },
    ];
    const inForce = { name, value: '1', configSource: CONFIG_SOURCES.DYNAMIC_DEFAULT_BROKER_CONFIG, synonyms };
    const configs = [{ ...inForce, readOnly: false, isSensitive: false, configType: 3, documentation: null }];
    const broker = mockBroker({
      DescribeConfigs: ({ resources }) => ({
        results: resources.map((resource) => ({ ...resource, errorCode: 0, errorMessage: null, configs })),
      }),
    });
    const { port } = await listening(createServer(broker));
    const kafka = new FakeKafka([port, port, port]);
    createTopics(kafka.world, [topic('pair', { assignments: [{ partition: 0, replicas: [101, 102] }] })]);
    kafka.world.run(heartbeat(kafka.world, 102, { wantFence: true }));
    const { address, url } = await servedShadow(kafka);
    const isCounted = async (): Promise<boolean> => /_under_min_isr 1$/m.test(await textAt(`${url}/metrics`));
    await until(isCounted, 'the metric to count the partition');
    expect((await quorate(address, 'cluster health')).out).toContain('1 under min ISR');
  });

  test('counts a voter or a broker as stopped if it no longer fetches or responds', async () => {
    const ports = await freePorts(3);
    const brokers = await Promise.all(ports.map(brokerAt));
    const kafka = new FakeKafka(ports);
    const { address, url } = await servedShadow(kafka);
    const okToStop = (id: number) => quorate(address, `cluster ok-to-stop --id ${id} --min-insync-replicas 1`);
    expect((await okToStop(2)).exitCode).toBe(0);
    expect((await okToStop(101)).exitCode).toBe(0);
    kafka.silentIds.add(3).add(102);
    expect((await okToStop(2)).out).toContain('1 of 3 voters would be left');
    const { out } = await okToStop(101);
    expect(out).toContain('3 partitions would refuse writes');
    expect(out).toContain('broker 102 does not fetch the metadata');
    kafka.silentIds.delete(102);
    expect((await okToStop(101)).exitCode).toBe(0);
    brokers[2]?.close();
    expect((await okToStop(101)).out).toMatch(/OK to stop: +no[\s\S]*broker 103/);
    expect((await getJson(`${url}/api/ok-to-stop?id=2`)).status).toBe(503);
    expect((await getJson(`${url}/api/ok-to-stop?id=3`)).status).toBe(200);
    expect((await getJson(`${url}/api/ok-to-stop`)).status).toBe(400);
  });

  test('refuses every change, and has no log, snapshot or history to hand out', async () => {
    const kafka = new FakeKafka();
    const { address, url } = await servedShadow(kafka);
    const admin = clientOf(address);
    const readOnly = { code: 'READ_ONLY' };
    await expect(admin.deleteTopics([{ name: 'orders' }])).rejects.toMatchObject(readOnly);
    await expect(admin.transferLeadership(2)).rejects.toMatchObject(readOnly);
    await expect(admin.snapshot()).rejects.toMatchObject(readOnly);
    await expect(admin.describeElectionHistory()).rejects.toThrow('has no history of elections');
    const change = { kind: 'create-topic', name: 'new', partitions: 1, replicationFactor: 1, dryRun: false };
    expect(await postJson(`${url}/api/changes`, change)).toMatchObject({ status: 409, body: readOnly });
    for (const path of ['log', 'snapshot', 'audit', 'elections'])
      expect(await getJson(`${url}/api/${path}`)).toMatchObject({ status: 409, body: readOnly });
  });

  test('answers a read only when it has what the leader had committed', async () => {
    const kafka = new FakeKafka();
    const admin = clientOf((await servedShadow(kafka)).address);
    kafka.unread = 2;
    const listed = admin.listTopics();
    await until(() => kafka.requests.length > 0, 'the request to the leader');
    createTopics(kafka.world, [topic('late')]);
    expect((await listed).topics.map(({ name }) => name).sort()).toEqual(['late', 'orders']);
  });

  test('makes a long response in steps', async () => {
    const kafka = new FakeKafka();
    createTopics(kafka.world, [topic('large', { partitions: 10_000 })]);
    const freeze = vi.spyOn(kafka.world.state, 'freeze');
    const client = clientOf((await servedShadow(kafka)).address);
    const { topics } = await client.execute({ kind: 'DescribeTopics', topics: [{ name: 'large' }] });
    expect(topics).toMatchObject([{ name: 'large', partitions: { length: 10_000 } }]);
    expect(freeze).toHaveBeenCalledOnce();
  });

  test('is neither healthy nor ready while it hears no leader, and says so', async () => {
    const kafka = new FakeKafka();
    const { address, url } = await servedShadow(kafka);
    await until(async () => (await fetch(`${url}/readyz`)).ok, 'readiness');
    expect((await getJson<Overview>(`${url}/api/overview`)).body.leader?.id).toBe(1);
    kafka.hasLeader = false;
    const health = await quorate(address, 'cluster health');
    expect(health.exitCode).toBe(10);
    expect(health.out).toContain("no leader of Kafka's controllers answers");
    expect(await textAt(`${url}/api/acls`)).toMatch(/NOT_CONTROLLER.*hears no leader.*nothing accepts/);
    expect((await clientOf(address).listTopics({ consistency: 'local' })).readFrom?.msSinceLeader).toBe(60_000);
    expect((await getJson(`${url}/api/ok-to-stop?id=2`)).status).toBe(503);
    const quorum = await getJson<Quorum>(`${url}/api/quorum`);
    expect(quorum.body.replicas.map(({ state }) => state)).toEqual(['unknown', 'unknown', 'unknown']);
    const verdict = async () => (await getJson<Overview>(`${url}/api/overview`)).body.verdict;
    await until(async () => (await verdict()) !== null, 'a verdict');
    expect(await verdict()).toMatchObject({ healthy: false, problems: [{ code: 'no-leader' }] });
    await until(async () => !(await fetch(`${url}/readyz`)).ok, 'the end of readiness');
  });

  test('does not trust a leader from which no majority fetches', async () => {
    const kafka = new FakeKafka();
    kafka.silentIds.add(2).add(3);
    expect(await textAt(`${(await servedShadow(kafka)).url}/api/acls`)).toMatch(/NOT_CONTROLLER.*it has no majority/);
  });

  test('still answers reads without the right to describe the quorum, but promises nothing', async () => {
    const kafka = new FakeKafka();
    kafka.describeError = ERROR_NUMBERS.CLUSTER_AUTHORIZATION_FAILED;
    const { address } = await servedShadow(kafka);
    expect((await quorate(address, 'topics list')).out).toBe('orders\n');
    for (const line of ['cluster health', 'cluster ok-to-stop --id 2']) {
      const { exitCode, out, err } = await quorate(address, line);
      expect(exitCode).not.toBe(0);
      expect(out + err).toContain('the operation Describe on the cluster');
    }
  });

  test('does not guess why a broker is fenced', async () => {
    const kafka = new FakeKafka();
    kafka.world.run(heartbeat(kafka.world, 103, { wantFence: true }));
    const { out } = await quorate((await servedShadow(kafka)).address, 'brokers explain 103');
    expect(out).toContain("Only Kafka's active controller gets its heartbeats");
  });

  test('has no counts in its metrics before it has the metadata, and never figures of a leader', async () => {
    const kafka = new FakeKafka();
    kafka.hasMetadata = false;
    const { url } = await servedShadow(kafka);
    expect(await textAt(`${url}/metrics`)).not.toContain('quorate_partitions_offline');
    kafka.hasMetadata = true;
    const text = await textAt(`${url}/metrics?compat=strimzi`);
    expect(text).toContain('\nquorate_partitions 3\n');
    expect(text).toContain('\nquorate_follows_kafka{as="shadow"} 1\n');
    expect(text).toContain('\nkafka_controller_kafkacontroller_activebrokercount 3\n');
    expect(text.slice(0, text.indexOf('# HELP kafka_'))).not.toMatch(
      /flush|latency|elections|fencing|quorate_active_controller/,
    );
  });
});

describe('a stand-in', () => {
  test("is no leader, and names no address of Kafka's leader", async () => {
    const admin = clientOf((await servedStandIn(new FakeKafka())).address);
    const status = { nodeId: 2, role: 'follower', active: false, followsKafka: true, leader: { id: 1, endpoints: [] } };
    expect(await admin.describeCluster()).toMatchObject(status);
    await expect(admin.deleteTopics([{ name: 'orders' }])).rejects.toMatchObject({ code: 'READ_ONLY' });
  });

  test("sends clients on to Quorate's leader once Kafka's no longer answers", async () => {
    const kafka = new FakeKafka();
    // The follower has not noticed yet.
    kafka.describeError = ERROR_NUMBERS.NOT_LEADER_OR_FOLLOWER;
    const standIns = [(await servedStandIn(kafka)).address, (await servedStandIn(kafka)).address];
    const { dir, config } = formattedNode(await freePorts(1));
    const controller = await startController({ config, logger: SILENT });
    onTestFinished(() => controller.stop('the test has ended').then(() => rmSync(dir, { recursive: true })));
    const all = [...standIns, controller.address];
    // Each client begins at a random address.
    for (let round = 0; round < 8; round++) {
      await clientOf(...all).setPassword(`user-${round}`, 'a-password');
      expect((await clientOf(...all).listTopics()).topics).toEqual([]);
    }
    expect(kafka.requests.length).toBeGreaterThan(0);
    const { out } = await quorate(all.join(), 'cluster health');
    expect(out).toContain('Leader:     controller 1');
  });

  test("gives no vote to Quorate's controllers", async () => {
    const { address } = await servedStandIn(new FakeKafka());
    const transport = new PeerTransport({ log: () => {}, tls: new ChannelTls(null) });
    onTestFinished(() => transport.close());
    const inbox = new FakeInbox();
    transport.attach(inbox);
    const endpoints = [{ name: 'QUORATE', host: '127.0.0.1', port: Number(address.split(':')[1]) }];
    transport.request(2, endpoints, correlation(1), VOTE);
    await until(() => inbox.count('requestFailed') + inbox.count('response') > 0, 'the outcome of the request');
    expect(inbox.count('response')).toBe(0);
  });
});

const chromium = findChromium();

test.skipIf(chromium === null)('a browser keeps the token of the address for other tabs, and hides it', async () => {
  const { url } = await servedShadow(new FakeKafka(), '', '127.0.0.1', 'the-token');
  const browser = await TestBrowser.launch(chromium ?? '');
  onTestFinished(() => browser.close());
  const context = await browser.context(1280);
  const [first, second] = [await context.newPage(), await context.newPage()];
  await first.goto(`${url}/topics`);
  await first.getByText('this shadow needs its token').first().waitFor();
  await first.goto(`${url}/topics?token=the-token`);
  await first.getByRole('link', { name: 'orders' }).first().waitFor();
  expect(first.url()).toBe(`${url}/topics`);
  await second.goto(`${url}/topics`);
  await second.getByRole('link', { name: 'orders' }).first().waitFor();
  // This notice comes with the stream of events.
  await second.getByText("This cluster runs on Kafka's controllers.").waitFor();
});
