import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { AdminClient } from '../../src/client/admin-client.ts';
import { BrokerClient } from '../../src/client/broker-client.ts';
import type { ClientTls } from '../../src/client/client-tls.ts';
import type { Overview, Verdict } from '../../src/server/console/api.ts';
import { Cluster, quorate, STEADY_LEADER } from './cluster.ts';
import { run, runJson } from './program.ts';
import { askConsole, certificateFile, securityYaml } from './secure-cluster.ts';
import { TIMEOUT_MS, until } from './until.ts';

const SECURITY = securityYaml(3);

let cluster: Cluster;
const clients: { close(): Promise<void> }[] = [];

beforeAll(async () => {
  cluster = await Cluster.create({ controllers: 3, http: true, yaml: `${SECURITY}timers:\n${STEADY_LEADER}` });
  expect(await quorate('certs', 'init', '-c', cluster.config)).toContain(SECURITY);
  cluster.startAll();
  await until(async () => (await status()).leaderId > 0, 'a leader', 120_000);
}, 180_000);
afterAll(async () => {
  await Promise.all(clients.map((client) => client.close()));
  await cluster?.destroy();
});

const status = (): Promise<{ leaderId: number }> => runJson(['quorum', 'describe', '--status', '-c', cluster.config]);
const file = (name: string): string => certificateFile(cluster, name);
const tlsOf = (name: string): ClientTls => ({
  ...{ caFile: file('ca.crt'), certificateFile: file(`${name}.crt`), keyFile: file(`${name}.key`) },
});
const log = (id: number): string => readFileSync(cluster.logFile(id), 'utf8');
const count = (text: string): number => cluster.ids.reduce((sum, id) => sum + log(id).split(text).length - 1, 0);

test('three controllers with TLS form a quorum, and none warns of an open listener', () => {
  expect(count('"event":"certificates-loaded"')).toBe(3);
  expect(count('listener-open')).toBe(0);
  expect(count('access-refused')).toBe(0);
});

test('the command line can make changes with the certificate from the configuration', async () => {
  const create = ['topics', 'create', '--topic', 't', '--partitions', '1', '--replication-factor', '1'];
  // The client is accepted, and the error is that there is no broker yet.
  expect((await run([...create, '-c', cluster.config])).stderr).toContain('INVALID_REPLICATION_FACTOR');
});

test('the command line without a certificate is rejected with exit code 5, which is logged once', async () => {
  const args = ['topics', 'list', '--bootstrap-server', `127.0.0.1:${cluster.ports[0]}`, '--tls-ca', file('ca.crt')];
  for (let attempt = 0; attempt < 2; attempt++) {
    const { code, stderr } = await run(args);
    expect(stderr).toMatch(
      /^error: CLUSTER_AUTHORIZATION_FAILED: this client is rejected: it presented no certificate/,
    );
    expect(code).toBe(5);
  }
  expect(log(1).split('"event":"access-refused"')).toHaveLength(2);
});

test("a broker's certificate can register but not administer, and an admin's cannot register", async () => {
  const broker = (brokerId: number, name: string): BrokerClient => {
    const listeners = [{ name: 'P', host: 'localhost', port: 0, securityProtocol: 'PLAINTEXT' as const }];
    const client = new BrokerClient({
      brokerId,
      bootstrap: cluster.bootstrap,
      listeners,
      tls: tlsOf(name),
      onFatal: () => {},
    });
    clients.push(client);
    return client;
  };
  const own = broker(101, 'broker');
  await own.start();
  await own.ready();
  expect(own.isFenced).toBe(false);
  await expect(broker(102, 'admin').start()).rejects.toMatchObject({ code: 'CLUSTER_AUTHORIZATION_FAILED' });
  const admin = AdminClient.connect({ bootstrap: cluster.bootstrap, tls: tlsOf('broker') });
  clients.push(admin);
  await expect(admin.createTopics([])).rejects.toMatchObject({ code: 'CLUSTER_AUTHORIZATION_FAILED' });
  expect((await admin.describeCluster()).clusterId).toBe(cluster.clusterId);
});

const ask = (id: number, path: string, name: string | null, body?: object) => askConsole(cluster, id, path, name, body);

test("a follower's console checks health with its own certificate, and changes need an admin's", async () => {
  const { leaderId } = await status();
  const [follower = 0] = cluster.ids.filter((id) => id !== leaderId);
  expect((await ask(follower, '/api/overview', null)).status).toBe(401);
  const verdict = async (): Promise<Verdict | null> =>
    (JSON.parse((await ask(follower, '/api/overview', 'broker')).text) as Overview).verdict;
  // The console reports a leader that needs more than a second to respond, and checks again every few seconds.
  const problems = async () => (await verdict())?.problems.filter(({ code }) => code !== 'broker-fenced');
  await expect.poll(problems, { timeout: TIMEOUT_MS }).toEqual([]);

  const change = { kind: 'transfer-leadership', to: follower, dryRun: true };
  expect((await ask(leaderId, '/api/changes', 'broker', change)).status).toBe(403);
  expect((await ask(leaderId, '/api/changes', 'admin', change)).status).toBe(200);
  // Controllers do not have the role admin at each other. The leader decides by the role of the console's user.
  expect((await ask(follower, '/api/changes', 'broker', change)).status).toBe(403);
  expect((await ask(follower, '/api/changes', 'admin', change)).status).toBe(200);
});

test('the cluster keeps working while its CA is replaced in steps, and presents the new certificates', async () => {
  const next = join(cluster.dir, 'next');
  await quorate('certs', 'init', '-c', cluster.config, '--dir', next);
  const replaced = (name: string, text: string): void => writeFileSync(file(name), text);
  const taken = async (reloads: number): Promise<void> =>
    until(() => count('"event":"certificates-reloaded"') >= reloads, `${reloads} reloads`, 120_000);
  const [old, fresh] = [readFileSync(file('ca.crt'), 'utf8'), readFileSync(join(next, 'ca.crt'), 'utf8')];
  replaced('ca.crt', old + fresh);
  await taken(3);
  for (const name of ['controller-1', 'controller-2', 'controller-3', 'admin', 'broker']) {
    for (const kind of ['crt', 'key']) replaced(`${name}.${kind}`, readFileSync(join(next, `${name}.${kind}`), 'utf8'));
  }
  await taken(6);
  replaced('ca.crt', fresh);
  await taken(9);
  // From here on, clients trust only the new certificates, so each controller must have one.
  for (const port of cluster.ports) await handshake(port, fresh);
  const { leaderId } = await status();
  await cluster.kill(leaderId);
  await until(async () => ![0, -1, leaderId].includes((await status()).leaderId), 'another leader', 120_000);
  cluster.start(leaderId);
  await until(() => log(leaderId).split('"to":"follower"').length > 1, 'a follower again', 120_000);
  expect(count('"event":"certificates-refused"')).toBe(0);
});

/** Resolves if a client that trusts only this authority accepts the server at the port. */
function handshake(port: number, ca: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const socket = connect({ host: '127.0.0.1', port, ca, ALPNProtocols: ['h2'] }, () => {
      socket.destroy();
      resolve();
    });
    socket.on('error', reject);
  });
}
