/** Three controllers with Kafka files, whose authority has expired and is replaced by one with the same name. */
import { once } from 'node:events';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { must } from '../../src/base/assert.ts';
import { scratchForAllTests } from '../fixtures/scratch.ts';
import { type Content, issue, keyFor } from '../net/tls/any-certificate.ts';
import { freePorts, quorate } from './cluster.ts';
import { Program, run } from './program.ts';
import { until } from './until.ts';

const IDS = [1, 2, 3];
const TIMEOUT_MS = 120_000;
/** As a widely copied script makes it: without key ids, and with certificates that outlive it. */
const OLD: Content = { name: [[['CN', 'ca']]], key: keyFor('P-256', 'old'), isFirstVersion: true, period: 'past' };
const NEW: Content = { name: OLD.name, key: keyFor('P-256', 'new'), isAuthority: true, period: 'longer' };

const dir = scratchForAllTests();
const running = new Map<number, Program>();
const fileOf = (name: string | number): string => join(dir, `${name}.properties`);
const logOf = (id: number): string => `${running.get(id)?.stdout}${running.get(id)?.stderr}`;
const reloadsOf = (id: number): number => logOf(id).split('certificates-reloaded').length - 1;
let ports: readonly number[];

function replace(name: string, text: string): void {
  writeFileSync(join(dir, 'next'), text);
  renameSync(join(dir, 'next'), join(dir, name));
}

function trust(name: string | number, ...authorities: readonly Content[]): void {
  replace(`${name}.crt`, authorities.map((authority) => issue(authority)).join(''));
}

function certify(name: string | number, authority: Content): void {
  const key = keyFor('P-256', 'node');
  const own = issue({ name: [[['CN', 'node']]], key, hosts: ['127.0.0.1'], hasKeyIds: authority === NEW }, authority);
  replace(`${name}.pem`, `${key.privateKey.export({ type: 'pkcs8', format: 'pem' })}${own}`);
}

function writeFile(id: number, name: string | number, ...more: readonly string[]): void {
  const lines = [
    'process.roles=controller',
    `node.id=${id}`,
    `controller.quorum.voters=${IDS.map((voter) => `${voter}@127.0.0.1:${ports[voter - 1]}`)}`,
    `listeners=CONTROLLER://127.0.0.1:${ports[id - 1]}`,
    'controller.listener.names=CONTROLLER',
    'listener.security.protocol.map=CONTROLLER:SSL',
    `log.dirs=${join(dir, `data-${id}`)}`,
    'ssl.client.auth=required',
    'ssl.keystore.type=PEM',
    `ssl.keystore.location=${join(dir, `${name}.pem`)}`,
    'ssl.truststore.type=PEM',
    `ssl.truststore.location=${join(dir, `${name}.crt`)}`,
    'ssl.enabled.protocols=TLSv1.3',
    'ssl.cipher.suites=TLS_AES_256_GCM_SHA384',
    ...more,
  ];
  writeFileSync(fileOf(name), `${lines.join('\n')}\n`);
}

function start(id: number): void {
  running.set(id, Program.quorate(['controller', '-c', fileOf(id)]));
}

function untilHealthy(): Promise<unknown> {
  return until(async () => (await run(['cluster', 'health', '-c', fileOf(1)])).code === 0, 'health', TIMEOUT_MS);
}

/** Makes the change on these nodes, and waits until all of `reloading` have loaded new files. */
async function change(ids: readonly number[], action: (id: number) => void, reloading = ids): Promise<void> {
  const before = new Map(reloading.map((id) => [id, reloadsOf(id)]));
  for (const id of ids) action(id);
  await until(() => [...before].every(([id, count]) => reloadsOf(id) > count), 'the reload', TIMEOUT_MS);
}

beforeAll(async () => {
  ports = await freePorts(IDS.length);
  for (const id of IDS) {
    trust(id, OLD);
    certify(id, OLD);
    writeFile(id, id);
    await quorate('storage', 'format', '-t', 'AAAAAAAAQACAAAAAAAAAAQ', '-c', fileOf(id));
    start(id);
  }
  await untilHealthy();
}, 2 * TIMEOUT_MS);
afterAll(() => Promise.all([...running.values()].map((program) => program.crash())));

test('accepts files that work, and names the expired authority', async () => {
  const { code, stdout, stderr } = await run(['config', 'validate', '-c', fileOf(1)]);
  expect([code, stdout + stderr]).toEqual([0, expect.stringContaining('the CA CN=ca')]);
});

test.each([
  ['a certificate that they do not trust', [OLD, NEW], NEW, [], /rejects this node: its certificate \(CN=node\)/],
  ['a trust store that lacks their authority', [NEW], NEW, [], /does not accept the controller at .* \(CN=node\)/],
  ['other cipher suites', [OLD], OLD, ['ssl.cipher.suites=TLS_AES_128_GCM_SHA256'], /handshake with the controller/],
])('refuses files that work by themselves, but not with the voters: %s', async (_, trusted, issuer, lines, problem) => {
  trust('other', ...trusted);
  certify('other', issuer);
  writeFile(1, 'other', ...lines);
  const { code, stdout, stderr } = await run(['config', 'validate', '-c', fileOf('other')]);
  expect((stdout + stderr).replace(/\s+/g, ' ')).toMatch(problem);
  expect(code).not.toBe(0);
});

test('refuses the files of a node with only a broker, if the controllers reject its certificate', async () => {
  trust('broker', OLD);
  certify('broker', NEW);
  const role = ['process.roles=broker', 'node.id=7', 'listeners=PLAINTEXT://127.0.0.1:0'];
  writeFile(1, 'broker', ...role, 'listener.security.protocol.map=CONTROLLER:SSL,PLAINTEXT:PLAINTEXT');
  const { code, stdout } = await run(['doctor', '-c', fileOf('broker')]);
  expect(stdout.replace(/\s+/g, ' ')).toMatch(/problem tls the controller at \S+ rejects this node/);
  expect(code).not.toBe(0);
});

test('tries its own certificate also where a client need not have one', async () => {
  trust('other', OLD);
  const key = keyFor('P-256', 'node');
  const issuer: Content = { name: [[['CN', 'issuer']]], key: NEW.key, isAuthority: true, purposes: ['server'] };
  const chain = [
    issue({ name: [[['CN', 'node']]], key, hosts: ['127.0.0.1'] }, issuer),
    issue({ ...issuer, hasKeyIds: false }, OLD),
  ];
  replace('other.pem', `${key.privateKey.export({ type: 'pkcs8', format: 'pem' })}${chain.join('')}`);
  writeFile(1, 'other', 'ssl.client.auth=requested');
  const { stdout, stderr } = await run(['config', 'validate', '-c', fileOf('other')]);
  expect((stdout + stderr).replace(/\s+/g, ' ')).toContain('cannot connect to a node with the same files');
});

test('warns that it has not tried a voter that does not respond', async () => {
  const silent = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  onTestFinished(() => void silent.close());
  await once(silent, 'listening');
  const address = `127.0.0.1:${(silent.address() as AddressInfo).port}`;
  trust('other', OLD);
  certify('other', OLD);
  writeFile(1, 'other', `controller.quorum.voters=1@127.0.0.1:${ports[0]},2@127.0.0.1:${ports[1]},3@${address}`);
  const { stdout, stderr } = await run(['config', 'validate', '-c', fileOf('other')]);
  expect((stdout + stderr).replace(/\s+/g, ' ')).toContain(`not tried with the controller at ${address}`);
});

test(
  'refuses a certificate that a voter rejects only during the login',
  async () => {
    const [own, other] = await freePorts(2);
    const login = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="node" password="secret"';
    const lines = (port: number | undefined): readonly string[] => [
      `controller.quorum.voters=8@127.0.0.1:${own},9@127.0.0.1:${other}`,
      `listeners=CONTROLLER://127.0.0.1:${port}`,
      'listener.security.protocol.map=CONTROLLER:SASL_SSL',
      'listener.name.controller.ssl.client.auth=required',
      'sasl.enabled.mechanisms=PLAIN',
      'sasl.mechanism.controller.protocol=PLAIN',
      `listener.name.controller.plain.sasl.jaas.config=${login} user_node="secret";`,
    ];
    trust(9, OLD);
    certify(9, OLD);
    writeFile(9, 9, ...lines(other));
    await quorate('storage', 'format', '-t', 'AAAAAAAAQACAAAAAAAAAAQ', '-c', fileOf(9));
    start(9);
    onTestFinished(async () => void (await running.get(9)?.crash()));
    await until(() => logOf(9).includes('role-changed'), 'the start', TIMEOUT_MS);
    // Without its directory, a file is taken for that of another machine.
    mkdirSync(join(dir, 'data-8'));
    const validate = async (issuer: Content): Promise<string> => {
      trust(8, OLD, NEW);
      certify(8, issuer);
      writeFile(8, 8, ...lines(own));
      const { code, stdout, stderr } = await run(['config', 'validate', '-c', fileOf(8)]);
      return `${code} ${stdout}${stderr}`.replace(/\s+/g, ' ');
    };
    expect(await validate(NEW)).toMatch(/^[1-9].* rejects this node: its certificate \(CN=node\)/);
    expect(await validate(OLD)).toMatch(/^0 /);
  },
  TIMEOUT_MS,
);

test(
  'replaces the authority by the steps of the manual, and holds back a certificate that comes too early',
  async () => {
    await change([1], (id) => trust(id, OLD, NEW));
    certify(1, NEW);
    await until(() => /certificates-refused.*rejects this node/.test(logOf(1)), 'the refusal', TIMEOUT_MS);
    await change([2, 3], (id) => trust(id, OLD, NEW), IDS);
    await change([2, 3], (id) => certify(id, NEW));
    await change(IDS, (id) => trust(id, NEW));
    for (const id of IDS) {
      await must(running.get(id), 'it runs').stop();
      start(id);
      await untilHealthy();
    }
    const { stdout } = await run(['doctor', '-c', fileOf(1)]);
    expect(stdout).toMatch(/^ok +tls +the certificate of CN=node is valid until/m);
  },
  5 * TIMEOUT_MS,
);
