import { createPrivateKey, X509Certificate } from 'node:crypto';
import { chmodSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, onTestFinished, test } from 'vitest';
import { scratchForAllTests } from '../../fixtures/scratch.ts';
import { issued, newAuthority } from '../../net/tls/test-certificates.ts';
import { run } from '../run-in-process.ts';

const YAML = 'controllers: [{id: 3, dir: c, listeners: {QUORATE: "[fd00::3]:1"}, advertised: {QUORATE: "three:1"}}]';
const root = scratchForAllTests();
const [config, dir] = [join(root, 'cluster.yaml'), join(root, 'certs')];

const text = (name: string): string => readFileSync(join(dir, name), 'utf8');
const snapshot = (): Record<string, string> => Object.fromEntries(readdirSync(dir).map((name) => [name, text(name)]));
const changedSince = (before: Record<string, string>): readonly string[] =>
  readdirSync(dir).filter((name) => before[name] !== text(name));
const renew = (...args: readonly string[]) => run(['certs', 'renew', ...args, '--dir', dir]);

beforeAll(async () => {
  writeFileSync(config, YAML);
  expect((await run(['certs', 'init', '--days', '1', '-c', config])).exitCode).toBe(0);
});

test('renews an expired certificate with its name, hosts and file modes, and with a new key', async () => {
  chmodSync(join(dir, 'controller-3.key'), 0o640);
  const [before, old] = [snapshot(), new X509Certificate(text('controller-3.crt'))];
  const nowMs = Date.parse(old.validTo) + 1_000;
  expect((await run(['certs', 'renew', 'controller-3', '-c', config], { wallMs: () => nowMs })).exitCode).toBe(0);
  const renewed = new X509Certificate(text('controller-3.crt'));
  expect(changedSince(before)).toEqual(['controller-3.crt', 'controller-3.key']);
  expect([renewed.subject, renewed.subjectAltName]).toEqual([old.subject, old.subjectAltName]);
  expect(Date.parse(renewed.validTo)).toBe(nowMs + 365 * 86_400_000);
  expect(renewed.checkPrivateKey(createPrivateKey(text('controller-3.key')))).toBe(true);
  expect(statSync(join(dir, 'controller-3.key')).mode & 0o777).toBe(0o640);
});

test('renews all but the authority by default, also one whose key has moved away', async () => {
  rmSync(join(dir, 'admin.key'));
  const before = snapshot();
  expect((await renew()).out).toContain('Renewed 3 certificates');
  expect(changedSince(before)).toEqual(readdirSync(dir).filter((name) => !name.startsWith('ca.')));
  expect(statSync(join(dir, 'admin.key')).mode & 0o777).toBe(0o600);
});

test.each([
  [['--dry-run'], 0, 'This would renew 3 certificates'],
  [['admin', 'controller-1'], 2, 'allowed: admin, broker, controller-3'],
  [['ca'], 2, 'a certificate authority is not renewed'],
])('changes nothing for %j', async (args, code, message) => {
  const before = snapshot();
  const { exitCode, out, err } = await renew(...args);
  expect([exitCode, out + err, changedSince(before)]).toEqual([code, expect.stringContaining(message), []]);
});

test('does not sign the name in a certificate of another authority', async () => {
  writeFileSync(join(dir, 'other.crt'), (await issued(await newAuthority('Quorate authority'), 'admin')).certificate);
  onTestFinished(() => rmSync(join(dir, 'other.crt')));
  const before = snapshot();
  expect([(await renew()).err, changedSince(before)]).toEqual([expect.stringContaining('did not issue'), []]);
});
