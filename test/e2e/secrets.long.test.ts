/**
 * Checks on real controllers that no interface shows secrets to clients with the role readOnly, and that others get
 * them.
 */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { checkServerIdentity, connect } from 'node:tls';
import { Client, credentials } from '@grpc/grpc-js';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { BROKER_SERVICE } from '../../src/net/channel/service-definitions.ts';
import { asBuffer } from '../../src/net/channel/stream-writer.ts';
import { followRequest } from '../../src/schema/follow-messages.ts';
import { LogClient } from '../sim/kafka/log-client.ts';
import { Cluster, quorate } from './cluster.ts';
import { Program, run, runJson } from './program.ts';
import { askConsole, certificateFile, keysOf, securityYaml } from './secure-cluster.ts';
import { until } from './until.ts';

const SECURITY = `${securityYaml(1, '    readOnly: ["User:dashboard"]\n')}log:\n  snapshotIntervalRecords: 1000\n`;
const KEY_PASSWORD = 'the-password-of-a-key';

let cluster: Cluster;
/** Salt and keys of a user, as they are stored in the log. */
let secrets: readonly Buffer[];

const file = (name: string): string => certificateFile(cluster, name);
const as = (name: string): string[] => ['--tls-cert', file(`${name}.crt`), '--tls-key', file(`${name}.key`)];
const at = (name: string): string[] => [
  ...['--bootstrap-server', cluster.bootstrap.join(), '--tls-ca', file('ca.crt')],
  ...as(name),
];
const keys = (name: string) => keysOf(cluster, name);
const countSecrets = (bytes: Uint8Array): number =>
  secrets.filter((secret) => Buffer.from(bytes).includes(secret)).length;

beforeAll(async () => {
  cluster = await Cluster.create({ controllers: 1, http: true, yaml: SECURITY });
  await quorate('certs', 'init', '-c', cluster.config);
  await quorate('certs', 'issue', 'read-only', '--name', 'dashboard', '--dir', join(cluster.dir, 'certs'));
  cluster.startAll();
  await until(async () => (await run(['topics', 'list', '-c', cluster.config])).code === 0, 'a leader', 120_000);
  const password = join(cluster.dir, 'alice.txt');
  writeFileSync(password, 'the-password-of-alice\n');
  await quorate('users', 'add', 'alice', '--password-file', password, '-c', cluster.config);
  const setting = `listener.name.a.ssl.key.password=${KEY_PASSWORD}`;
  await quorate('configs', 'alter', '--broker-defaults', '--add-config', setting, '-c', cluster.config);
  const { records } = await recordsOfUsers();
  secrets = [Buffer.from(KEY_PASSWORD), ...records];
  expect(secrets).toHaveLength(4);
}, 300_000);
afterAll(() => cluster?.destroy());

/** The records that an admin's client gets about the only user. */
async function recordsOfUsers(): Promise<{ records: readonly Buffer[] }> {
  const { AdminClient } = await import('../../src/client/admin-client.ts');
  const tls = { caFile: file('ca.crt'), certificateFile: file('admin.crt'), keyFile: file('admin.key') };
  const admin = AdminClient.connect({ bootstrap: cluster.bootstrap, tls });
  try {
    for await (const { record } of admin.follow({ fromBeginning: true })) {
      if (record.kind !== 'UserScramCredential') continue;
      return { records: [record.salt, record.storedKey, record.serverKey].map((each) => Buffer.from(each)) };
    }
  } finally {
    await admin.close();
  }
  return { records: [] };
}

/** The frames of the stream, up to the last record. */
function followed(name: string, unfolded: boolean): Promise<Buffer> {
  const { ca, cert, key } = keys(name);
  // grpc-js would send the address as the server's name, which Node refuses.
  const secured = credentials.createSsl(ca, key, cert, {
    checkServerIdentity: (_name, certificate) => checkServerIdentity('127.0.0.1', certificate),
  });
  const client = new Client(cluster.bootstrap[0] ?? '', secured, { 'grpc.ssl_target_name_override': 'localhost' });
  const { path, requestSerialize, responseDeserialize } = BROKER_SERVICE.Follow;
  const asked = asBuffer(followRequest.encode({ position: null, followerName: 'test', unfolded }));
  const stream = client.makeServerStreamRequest(path, requestSerialize, responseDeserialize, asked);
  const frames: Buffer[] = [];
  return new Promise((resolve, reject) => {
    stream.on('data', (frame: Buffer) => {
      frames.push(frame);
      // The setting was written after the user.
      const all = Buffer.concat(frames);
      if (all.includes('listener.name.a.ssl.key.password') && all.includes('alice')) resolve(all);
    });
    stream.on('error', reject);
  }).finally(() => {
    stream.on('error', () => {});
    stream.cancel();
    client.close();
  }) as Promise<Buffer>;
}

test.each([false, true])(
  'over gRPC, a read-only client gets no secrets, but brokers and admins do (unfolded: %s)',
  async (unfolded) => {
    expect(countSecrets(await followed('dashboard', unfolded))).toBe(0);
    expect(countSecrets(await followed('broker', unfolded))).toBe(4);
    expect(countSecrets(await followed('admin', unfolded))).toBe(4);
  },
);

/** Everything that is sent to a client of Kafka's protocol until it has the user. */
function fetched(name: string): Promise<Buffer> {
  const kafka = new LogClient({ brokerId: 9, clusterId: cluster.clusterId, fetchVersion: 18, maxBytes: 1_000_000 });
  const socket = connect({ ...keys(name), host: '127.0.0.1', port: cluster.ports[0] ?? 0 });
  const frames: Buffer[] = [];
  let rest = Buffer.alloc(0);
  const ask = (): void => {
    const query = kafka.nextRequest();
    const size = Buffer.alloc(4);
    size.writeInt32BE(query.length);
    socket.write(Buffer.concat([size, query]));
  };
  return new Promise<Buffer>((resolve, reject) => {
    socket.on('secureConnect', ask).on('error', reject);
    socket.on('close', () => reject(new Error('the controller has ended the connection')));
    socket.on('data', (bytes: Buffer) => {
      rest = Buffer.concat([rest, bytes]);
      while (rest.length >= 4 && rest.length >= 4 + rest.readInt32BE()) {
        const end = 4 + rest.readInt32BE();
        const frame = rest.subarray(4, end);
        rest = rest.subarray(end);
        frames.push(frame);
        const all = Buffer.concat(frames);
        // The simulator's client cannot read records of users. It is only used to fetch up to them.
        if (all.includes('listener.name.a.ssl.key.password') && all.includes('alice')) {
          resolve(all);
          return;
        }
        kafka.handleResponse(frame);
        ask();
      }
    });
  }).finally(() => socket.destroy());
}

test('only an admin gets the archive for a bug report, and it has no secrets', async () => {
  const archive = join(cluster.dir, 'report.tar.gz');
  const doctor = ['doctor', '--cluster', '--archive', archive];
  expect((await run([...doctor, ...at('dashboard')])).stderr).toContain('CLUSTER_AUTHORIZATION_FAILED');
  expect((await run([...doctor, ...at('admin')])).stdout).toContain('Wrote');
  const content = execFileSync('tar', ['-xzOf', archive]);
  expect(content.includes('listener.name.a.ssl.key.password')).toBe(true);
  expect(countSecrets(content)).toBe(0);
  const keyLines = readFileSync(file('controller-1.key'), 'utf8').match(/\S{64}/g) ?? [];
  const texts = ['the-password-of', ...secrets.map((secret) => secret.toString('base64')), ...keyLines];
  expect(texts.filter((text) => content.includes(text))).toEqual([]);
});

test("over Kafka's protocol, a read-only client gets no secrets, but brokers and admins do", async () => {
  expect(countSecrets(await fetched('dashboard'))).toBe(0);
  expect(countSecrets(await fetched('broker'))).toBe(4);
  expect(countSecrets(await fetched('admin'))).toBe(4);
});

test('the command line and the console show no secrets to anyone', async () => {
  for (const name of ['dashboard', 'admin']) {
    const watch = Program.quorate(['watch', '--from-beginning', '--json', ...at(name)]);
    await watch.prints(/key\.password/);
    await watch.stop('SIGINT');
    expect(watch.stdout).toContain('"(hidden)"');
    expect(countSecrets(Buffer.from(watch.stdout))).toBe(0);
    const log = await page('/api/log?limit=500', name);
    expect(log).toContain('alice');
    expect(countSecrets(Buffer.from(log))).toBe(0);
  }
  const dump = await quorate('log', 'dump', '--dir', cluster.controllerDir(1), '-o', 'json');
  expect(dump).toContain('alice');
  expect(countSecrets(Buffer.from(dump))).toBe(0);
  expect(countSecrets(readFileSync(cluster.logFile(1)))).toBe(0);
});

const page = async (path: string, name: string) => (await askConsole(cluster, 1, path, name)).text;

test("a read-only client's backup lists its missing secrets, and restoring it needs an explicit flag", async () => {
  const [part, whole] = [join(cluster.dir, 'part'), join(cluster.dir, 'whole')];
  const saved = await run(['snapshot', 'save', part, ...at('dashboard')]);
  expect(saved).toMatchObject({ code: 0, stderr: expect.stringContaining('the password of user alice') });
  expect(countSecrets(readFileSync(part))).toBe(0);
  expect(await run(['snapshot', 'save', whole, '-c', cluster.config])).toMatchObject({ code: 0, stderr: '' });
  expect(countSecrets(readFileSync(whole))).toBe(4);

  const status = await runJson<{ missingSecrets: string[] }>(['snapshot', 'status', part]);
  expect(status.missingSecrets).toEqual([
    'listener.name.a.ssl.key.password of all brokers',
    'the password of user alice (SCRAM-SHA-512)',
    'the password of user alice (SCRAM-SHA-256)',
  ]);
  const next = join(cluster.dir, 'next.yaml');
  const controller = `{id: 1, dir: ${join(cluster.dir, 'next')}, listeners: {QUORATE: "127.0.0.1:1"}}`;
  writeFileSync(next, `controllers:\n  - ${controller}\n`);
  const restore = (...args: string[]) =>
    run(['snapshot', 'restore', ...args, '--node-id', '1', '-t', cluster.clusterId, '-c', next]);
  expect(await restore(part)).toMatchObject({ code: 5, stderr: expect.stringContaining('with the role readOnly') });
  expect(readdirSync(cluster.dir)).not.toContain('next');
  expect(await restore(part, '--without-secrets')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('Set these again afterwards: listener.name.a.ssl.key.password of all brokers'),
  });
  const dump = await quorate('log', 'dump', '--dir', join(cluster.dir, 'next'), '--snapshot');
  expect(dump).toContain('FeatureLevel');
  expect(dump).not.toMatch(/alice|key\.password/);
});

test('a snapshot that is sent to a read-only client has its secrets redacted', async () => {
  const many = Array.from({ length: 1_000 }, (_, i) => `k${i}=1`).join();
  await quorate('configs', 'alter', '--broker-defaults', '--add-config', many, '-c', cluster.config);
  const logDir = join(cluster.controllerDir(1), '__cluster_metadata-0');
  const hasSnapshot = (): boolean => readdirSync(logDir).some((name) => /^\d{20}-\d{10}\.checkpoint$/.test(name));
  await until(hasSnapshot, 'a snapshot', 60_000);
  for (const unfolded of [false, true]) {
    const frames = await followed('dashboard', unfolded);
    expect(countSecrets(frames)).toBe(0);
    expect(countSecrets(await followed('broker', unfolded))).toBe(4);
  }
  expect(countSecrets(await fetched('dashboard'))).toBe(0);
});
