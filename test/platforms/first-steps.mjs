// What a new user does, on whatever system runs this file. It needs only Node, and the package `quorate`: this
// checkout, or one that is installed beside a copy of this file.
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { AdminClient, BrokerClient, LocalCluster } from 'quorate';

const PROGRAM = fileURLToPath(new URL('../../bin/quorate', import.meta.resolve('quorate')));
const TIMEOUT_MS = 180_000;
const LISTENERS = [{ name: 'PLAINTEXT', host: 'localhost', port: 9092, securityProtocol: 'PLAINTEXT' }];
const cwd = mkdtempSync(join(tmpdir(), 'quorate first steps '));
const children = new Set();

function attempt(...args) {
  return spawnSync(process.execPath, [PROGRAM, ...args], { cwd, encoding: 'utf8', timeout: TIMEOUT_MS });
}

function quorate(...args) {
  const { status, stdout, stderr } = attempt(...args);
  assert.equal(status, 0, `quorate ${args.join(' ')}: ${stdout}${stderr}`);
  return stdout.trim();
}

/** `before`: the flags of Node. */
function start(args, before = []) {
  const child = spawn(process.execPath, [...before, PROGRAM, ...args], { cwd });
  const started = { child, output: '', ended: once(child, 'close').finally(() => children.delete(started)) };
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (data) => {
      started.output += data;
    });
  children.add(started);
  return started;
}

async function until(what, isSo) {
  for (const endMs = performance.now() + TIMEOUT_MS; !(await isSo()); await sleep(50))
    assert(performance.now() < endMs, `timeout while waiting for ${what}`);
}

async function freePorts(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const ports = servers.map((server) => server.address().port);
  await Promise.all(servers.map((server) => once(server.close(), 'close')));
  return ports;
}

async function runControllersByHand() {
  const bootstrap = (await freePorts(3)).map((port) => `127.0.0.1:${port}`);
  const entries = bootstrap.map((QUORATE, at) => ({ id: at + 1, dir: `data-${at + 1}`, listeners: { QUORATE } }));
  writeFileSync(join(cwd, 'cluster.yaml'), JSON.stringify({ controllers: entries }));
  const clusterId = quorate('storage', 'random-uuid');
  for (const { id } of entries) quorate('storage', 'format', '-t', clusterId, '--node-id', `${id}`);
  const startController = (id) => start(['controller', '--node-id', `${id}`, '--exit-with-parent']);
  const controllers = entries.map(({ id }) => startController(id));
  const admin = AdminClient.connect({ bootstrap, timeoutMs: TIMEOUT_MS, unreachableAfterMs: TIMEOUT_MS });
  const broker = new BrokerClient({ brokerId: 101, bootstrap, listeners: LISTENERS });
  await broker.start();
  await broker.ready();
  await admin.createTopic({ name: 'orders', partitions: 3, replicationFactor: 1 });
  console.log('ok: three controllers run, and a broker has registered');

  const { leaderId } = await admin.describeQuorum();
  const leader = controllers[leaderId - 1];
  const second = attempt('controller', '--node-id', `${leaderId}`);
  assert.match(second.stderr, new RegExp(`is in use by process ${leader.child.pid}`));
  leader.child.kill('SIGKILL');
  await leader.ended;
  assert.notEqual((await admin.describeQuorum()).leaderId, leaderId);
  assert.equal(quorate('topics', 'list'), 'orders');
  console.log('ok: another controller has taken over');

  // This process stands for one that has got the id of the killed controller.
  writeFileSync(join(cwd, `data-${leaderId}`, '.lock'), `${process.pid} 0\n`);
  const returned = startController(leaderId);
  controllers[leaderId - 1] = returned;
  await until('a healthy cluster', () => {
    assert.equal(returned.child.exitCode, null, returned.output);
    return attempt('cluster', 'health').status === 0;
  });
  quorate('snapshot', 'save', 'backup.snapshot');
  await broker.shutdown();
  await admin.close();
  for (const { child } of controllers) child.stdin.end();
  for (const { ended, output } of controllers) assert.deepEqual(await ended, [0, null], output);
  console.log('ok: the killed controller has returned, and a snapshot is saved');
}

async function testWithLocalCluster() {
  const cluster = await LocalCluster.start();
  const broker = new BrokerClient({ brokerId: 1, bootstrap: cluster.bootstrap, listeners: LISTENERS });
  await broker.start();
  await broker.ready();
  await cluster.admin.createTopic({ name: 'a', partitions: 1, replicationFactor: 1 });
  await broker.shutdown();
  await cluster.stop();
  console.log('ok: LocalCluster');
}

/** Windows cannot send Ctrl-C to a single process. So the child raises it by itself, when its input ends. */
const CTRL_C = "data:text/javascript,process.stdin.on('end',()=>process.emit('SIGINT')).resume()";

async function runDev() {
  const [port] = await freePorts(1);
  // Its children inherit the flags of Node, and end with their input too.
  const dev = start(['dev', '--base-port', `${20_000 + (port % 9_000)}`, '--brokers', '2'], ['--import', CTRL_C]);
  await until('quorate dev', () => {
    assert.equal(dev.child.exitCode, null, dev.output);
    return /^ready: /m.test(dev.output);
  });
  quorate('topics', 'create', '--topic', 'orders', '--replication-factor', '2', '-c', join('data', 'cluster.yaml'));
  dev.child.stdin.end();
  assert.deepEqual(await dev.ended, [0, null], dev.output);
  assert.match(readFileSync(join(cwd, 'data', 'logs', 'broker-101.log'), 'utf8'), /broker 101: stopped$/m);
  console.log('ok: quorate dev has started, and has stopped its brokers in order');
}

function checkRefusals() {
  if (process.platform !== 'win32') return;
  for (const args of [['server'], ['dev', '--kafka']])
    assert.match(attempt(...args).stderr, /^error: .* does not work on Windows, so run it in WSL or on Linux\r?\n$/);
  console.log('ok: what needs Linux says so');
}

try {
  await runControllersByHand();
  await testWithLocalCluster();
  await runDev();
  checkRefusals();
} finally {
  for (const { child } of children) child.kill('SIGKILL');
  await Promise.all([...children].map(({ ended }) => ended));
}
rmSync(cwd, { recursive: true, maxRetries: 5 });
