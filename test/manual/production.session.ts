/** The examples on the cluster of docs/production.md. The tests share that cluster, and run in this order. */
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import type { BrokerDescription } from '../../src/schema/commands/commands.ts';
import { until } from '../e2e/until.ts';
import { ProductionNodes } from '../kafka/real/production/production-nodes.ts';
import { runExample, type Shell } from './examples.ts';
import { openTab, savePicture } from './pictures.ts';
import { shellOn } from './production-shell.ts';

const DATA = '/var/lib/quorate/data';
const CONTROLLER_DIR = `${DATA}/__cluster_metadata-1`;
let nodes: ProductionNodes;

beforeAll(async () => {
  nodes = await ProductionNodes.install();
  for (const id of [2, 3]) copyFileSync(nodes.file(id), nodes.path(id, '/root/server.properties'));
  await nodes.startAll();
});

afterAll(() => nodes?.destroy());

function on(id: number): Shell {
  return shellOn(nodes, id);
}

async function describeBroker(id: number): Promise<BrokerDescription> {
  return JSON.parse((await nodes.quorate(`brokers describe ${id} --json`)).stdout);
}

async function stopAll(): Promise<void> {
  await Promise.all(nodes.ids.map((id) => nodes.stop(id, 'SIGKILL')));
}

test('the page on going live checks the new cluster', async () => {
  await until(async () => !(await on(1)('quorate cluster health -c server.properties')).includes('pending'), 'checks');
  expect(await runExample('docs/production.md', 'health', on(1))).toMatch(/Healthy: +yes/);
  await runExample('docs/production.md', 'doctor', on(1));
  await runExample('docs/production.md', 'acls', on(1));
});

test('the page on security admits a new user', async () => {
  const page = 'docs/security.md';
  await runExample(page, 'issue', on(1));
  expect(await runExample(page, 'denied', on(1))).toContain('AUTHORIZATION_FAILED');
  expect(await runExample(page, 'allowed', on(1))).toContain('Created topic');
  expect(await runExample(page, 'no certificate', on(1))).toContain('error:');
});

test('the page on the console hides a topic from that user', async () => {
  expect(await runExample('docs/console.md', 'denied topic', on(1))).toContain('AUTHORIZATION_FAILED');
});

test('the page on operating shows what a shorter retention destroys', async () => {
  expect(await runExample('docs/audit.md', 'default retention', on(1))).toMatch(/7 days to 1 hour.*orders/);
});

test('the pages on failures and on the console follow a frozen broker', async () => {
  const page = 'docs/broker-failures.md';
  const baseURL = `https://${nodes.host(1)}:${nodes.port(9190)}`;
  const [certPath, keyPath] = ['crt', 'key'].map((ending) => nodes.path(1, `/root/certs/admin.${ending}`));
  const login = { origin: baseURL, certPath: `${certPath}`, keyPath: `${keyPath}` };
  const tab = await openTab({ baseURL, ignoreHTTPSErrors: true, clientCertificates: [login] });
  const load = await nodes.startLoad();
  await runExample(page, 'before', on(1));
  for (const [name, path, text] of [
    ['topic', '/topics/orders', 'Leader epoch'],
    ['group', '/groups/app', 'Committed offset'],
    ['overview', '/', 'Just written'],
  ] as const) {
    await tab.goto(path);
    await tab.getByText(/^Healthy\./).waitFor();
    await savePicture(tab, `console-${name}.png`, text, 720);
  }

  const pid = Number(must(/"kafka-broker-started".*?"pid":(\d+)/.exec(nodes.log(3)), 'broker 3 has started')[1]);
  const { leaderCount } = await describeBroker(3);
  process.kill(pid, 'SIGSTOP');
  try {
    await until(async () => (await describeBroker(3)).fenced, 'broker 3 to be fenced');
    // What other nodes see of a fenced broker counts only until its session ends. The example must not race with that.
    await until(async () => (await describeBroker(3)).sickness?.seen.length === 1, 'the session of broker 3 to end');
    expect(await runExample(page, 'frozen', on(1))).toContain('broker 3 is sick and sidelined');
    await savePicture(tab, 'console-sick-broker.png', /What happened to/, 500);
  } finally {
    process.kill(pid, 'SIGCONT');
  }
  await until(async () => (await describeBroker(3)).leaderCount === leaderCount, 'the leaderships to return');
  await nodes.untilHealthy();
  await runExample(page, 'back', on(1));
  expect(await load.execute('audit')).toMatchObject({ lost: 0, failed: 0 });
  load.stop();
});

test('the page on disasters saves a backup, and repairs a damaged directory', async () => {
  const page = 'docs/disaster.md';
  await runExample(page, 'backup', on(1));
  await nodes.stop(3, 'SIGTERM');
  const logDir = nodes.path(3, `${CONTROLLER_DIR}/__cluster_metadata-0`);
  const segment = join(
    logDir,
    must(
      readdirSync(logDir).find((name) => name.endsWith('.log')),
      'there is a segment',
    ),
  );
  writeFileSync(segment, readFileSync(segment).fill(0xff, 1000, 1010));
  expect(await runExample(page, 'damage', on(3))).toContain('damaged');
  await runExample(page, 'repair', on(3));
  nodes.startByQuorate(3);
  await until(async () => !(await describeBroker(3)).fenced, 'broker 3 to serve again');
  await runExample(page, 'replace', on(3));
  await nodes.untilHealthy();
});

test('the page on disasters restores the controllers from the brokers', async () => {
  const page = 'docs/disaster.md';
  await stopAll();
  await runExample(page, 'recover', on(1));
  for (const id of nodes.ids) await on(id)(`rm -r ${CONTROLLER_DIR}`);
  for (const id of nodes.ids) {
    const copy = (from: number): string =>
      `mkdir -p copies/kafka-${from} && cp -a ../../node-${from}${DATA}/{meta.properties,__cluster_metadata-*} $_`;
    expect(await nodes.shell(id, nodes.ids.map(copy).join(' && '))).toMatchObject({ code: 0 });
  }
  expect(await runExample(page, 'restore', on(1))).toContain('The log begins at');
  for (const id of [2, 3]) await on(id)('quorate snapshot restore -c server.properties --from-brokers copies/*');
  for (const id of nodes.ids) nodes.startByQuorate(id);
  await nodes.untilHealthy();
});
