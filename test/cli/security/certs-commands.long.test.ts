import { execFileSync } from 'node:child_process';
import { X509Certificate } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { loadConfig } from '../../../src/config/load-config.ts';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { KEYS_TIMEOUT_MS } from '../../net/tls/test-certificates.ts';
import { type Outcome, run } from '../run-in-process.ts';

const CONTROLLERS = `controllers:
  - id: 1
    dir: a
    listeners: {QUORATE: "0.0.0.0:9093"}
    advertised: {QUORATE: "one.example:9093"}
  - id: 2
    dir: b
    listeners: {QUORATE: "10.0.0.2:9093"}
    advertised: {QUORATE: "two.example:9093"}
  - id: 3
    dir: c
    listeners: {QUORATE: "[::1]:9093", KAFKA: "three.example:9094"}
  - id: 4
    dir: d
    listeners: {QUORATE: "[fe80::1%eth0]:9093"}
  - id: 5
    dir: e
    listeners: {QUORATE: "[::ffff:10.0.0.5]:9093"}
`;
const CONTROLLER_NAMES = [1, 2, 3, 4, 5].map((id) => `controller-${id}`);

const dir = scratchForAllTests();
let config: string;
let made: Outcome;

beforeAll(async () => {
  config = join(dir, 'cluster.yaml');
  writeFileSync(config, CONTROLLERS);
  made = await run(['certs', 'init', '-c', config, '--days', '90']);
}, KEYS_TIMEOUT_MS);

const certificate = (name: string): X509Certificate =>
  new X509Certificate(readFileSync(join(dir, 'certs', `${name}.crt`)));

test('writes key pairs for the CA, controllers, brokers and an admin, with keys only the owner can read', () => {
  expect(made).toMatchObject({ exitCode: 0, err: '' });
  const names = ['admin', 'broker', 'ca', ...CONTROLLER_NAMES];
  expect(readdirSync(join(dir, 'certs')).sort()).toEqual(names.flatMap((name) => [`${name}.crt`, `${name}.key`]));
  for (const name of names) expect(statSync(join(dir, 'certs', `${name}.key`)).mode & 0o777).toBe(0o600);
  expect(statSync(join(dir, 'certs')).mode & 0o777).toBe(0o700);
});

test('a dry run lists the files and writes none', async () => {
  const other = join(dir, 'other');
  const { exitCode, out } = await run(['certs', 'init', '-c', config, '--dir', other, '--dry-run']);
  expect([exitCode, out.split('\n')[0]]).toEqual([
    0,
    `A certificate authority and 7 certificates can be created in ${other}:`,
  ]);
  expect(out).toContain('  controller-2, for two.example, 10.0.0.2\n');
  expect(existsSync(other)).toBe(false);
  expect((await run(['certs', 'init', '-c', config, '--dry-run'])).exitCode).toBe(5);
});

test('certificates are signed by the CA and name their owners, and those of controllers list their hosts', () => {
  const ca = certificate('ca');
  expect(ca.ca).toBe(true);
  for (const name of [...CONTROLLER_NAMES, 'broker', 'admin']) {
    const one = certificate(name);
    expect([one.subject, one.ca, one.checkIssued(ca), one.verify(ca.publicKey)]).toEqual([
      `CN=${name}`,
      false,
      true,
      true,
    ]);
  }
  expect(certificate('controller-1').subjectAltName).toBe('DNS:one.example');
  expect(certificate('controller-2').subjectAltName).toBe('DNS:two.example, IP Address:10.0.0.2');
  expect(certificate('controller-3').subjectAltName).toBe('IP Address:0:0:0:0:0:0:0:1, DNS:three.example');
  expect(certificate('controller-4').subjectAltName).toBe('IP Address:FE80:0:0:0:0:0:0:1');
  expect(certificate('controller-5').subjectAltName).toBe('IP Address:0:0:0:0:0:FFFF:A00:5');
  expect(certificate('broker').subjectAltName).toBeUndefined();
  const [server, client] = ['1.3.6.1.5.5.7.3.1', '1.3.6.1.5.5.7.3.2'];
  expect([...(certificate('controller-1').keyUsage ?? [])].sort()).toEqual([server, client]);
  expect(certificate('admin').keyUsage).toEqual([client]);
  expect(Date.parse(certificate('admin').validTo)).toBe(1_700_000_000_000 + 90 * 86_400_000);
});

test('prints settings that make a valid configuration', () => {
  const settings = made.out.slice(made.out.indexOf('security:'));
  const secured = join(dir, 'secured.yaml');
  writeFileSync(secured, CONTROLLERS + settings);
  const { security } = loadConfig(secured).config;
  expect(security.listeners.QUORATE).toMatchObject({ protocol: 'mtls', caFile: join(dir, 'certs', 'ca.crt') });
  expect(security.roles.controller).toEqual(CONTROLLER_NAMES.map((name) => `User:${name}`));
});

test('refuses to run a second time, and writes nothing', async () => {
  const before = readFileSync(join(dir, 'certs', 'ca.crt'), 'utf8');
  rmSync(join(dir, 'certs', 'admin.key'));
  const again = await run(['certs', 'init', '-c', config]);
  expect(again).toMatchObject({ exitCode: 5, out: '' });
  expect(again.err).toContain('are not overwritten: give another --dir, or move them away');
  expect(readFileSync(join(dir, 'certs', 'ca.crt'), 'utf8')).toBe(before);
  expect(readdirSync(join(dir, 'certs'))).not.toContain('admin.key');
});

test(
  'prints keys that a server.properties accepts',
  async () => {
    const folder = join(dir, 'kafka');
    const file = join(folder, 'server.properties');
    const lines = [
      'process.roles=broker,controller',
      'node.id=1',
      'controller.quorum.voters=1@one.example:9093',
      'controller.listener.names=QUORUM',
      'listeners=PLAINTEXT://:9092,QUORUM://:9093',
      `log.dirs=${join(folder, 'logs')}`,
    ];
    mkdirSync(folder);
    writeFileSync(file, lines.join('\n'));
    const { out } = await run(['certs', 'init', '-c', file]);
    const [advice = '', settings = ''] = out.split('\n\n');
    execFileSync('sh', ['-c', /\(umask.*\)/.exec(advice)?.[0] ?? 'false'], { cwd: join(folder, 'certs') });
    expect(advice).toContain('QUORUM:SSL');
    writeFileSync(
      file,
      [...lines, 'listener.security.protocol.map=QUORUM:SSL,PLAINTEXT:PLAINTEXT', settings].join('\n'),
    );
    const { config: loaded, warnings } = loadConfig(file);
    expect([loaded.security.listeners.QUORATE.protocol, warnings]).toEqual(['mtls', []]);
    expect(statSync(join(folder, 'certs', 'node.pem')).mode & 0o777).toBe(0o600);
    expect((await run(['certs', 'issue', 'admin', '--name', 'alice', '-c', file])).out).toContain(
      'It is User:CN=alice ',
    );
  },
  KEYS_TIMEOUT_MS,
);
