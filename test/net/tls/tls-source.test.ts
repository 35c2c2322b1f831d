import { createSecureContext } from 'node:tls';
import { afterAll, afterEach, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { CertificateAndKey } from '../../../src/net/tls/authority.ts';
import type { TlsFiles } from '../../../src/net/tls/tls-files.ts';
import { TlsSource } from '../../../src/net/tls/tls-source.ts';
import { pause, until } from '../../e2e/until.ts';
import { KEYS_TIMEOUT_MS, namelessCertificate, newAuthority, TestCertificates } from './test-certificates.ts';

const POLL_INTERVAL_MS = 5;

let certificates: TestCertificates;
let files: TlsFiles;
let source: TlsSource;
let reported: string[];
let made: Map<string, CertificateAndKey>;

beforeAll(async () => {
  certificates = await TestCertificates.create();
  made = new Map();
  for (const name of ['first', 'second', 'third']) made.set(name, await certificates.issue(name));
  made.set('weak', await namelessCertificate(await newAuthority('Authority'), 512));
}, KEYS_TIMEOUT_MS);
afterAll(() => certificates.remove());

beforeEach(() => {
  files = replace('first');
  reported = [];
  source = new TlsSource(
    files,
    {
      reloaded: (certificate) => reported.push(`reloaded ${certificate?.subject}`),
      refused: (error) => reported.push(`refused ${error.message}`),
    },
    POLL_INTERVAL_MS,
  );
});
afterEach(() => source.close());

function replace(name: string): TlsFiles {
  const pair = made.get(name);
  if (pair === undefined) throw new Error(`no certificate ${name} was made`);
  return certificates.put('node', pair);
}

test('reloads replaced files and logs it', async () => {
  const contexts: unknown[] = [];
  source.onReload((context) => contexts.push(context));
  replace('second');
  await until(() => reported.length > 0, 'a reload');
  expect(reported).toEqual(['reloaded CN=second']);
  expect(contexts).toEqual([source.context]);
});

test('logs invalid files once, keeps the old ones, and loads valid ones later', async () => {
  const before = source.context;
  const { certificateFile } = files;
  certificates.write('node.crt', 'half a certif');
  await until(() => reported.length > 0, 'a refusal');
  expect(source.context).toBe(before);
  replace('third');
  await until(() => reported.length > 1, 'a reload');
  expect(reported).toEqual([`refused ${certificateFile} holds no certificate in PEM form`, 'reloaded CN=third']);
});

test('keeps the old key if TLS rejects the new one', async () => {
  const contexts: unknown[] = [];
  source.onReload((context) => contexts.push(createSecureContext(context)));
  const { certificateFile } = files;
  replace('weak');
  await until(() => reported.length > 0, 'a refusal');
  replace('second');
  await until(() => contexts.length > 0, 'a reload');
  expect(reported).toEqual([
    expect.stringContaining(`refused the certificate in ${certificateFile} cannot be used: `),
    'reloaded CN=second',
  ]);
});

test('logs a certificate that is not yet valid once, and loads it when it becomes valid', async () => {
  const validFrom = new Date(Date.now() + 3_600_000);
  const early = await certificates.issue('early', 1, validFrom);
  certificates.put('node', early);
  await until(() => reported.length > 0, 'a refusal');
  onTestFinished(() => void vi.useRealTimers());
  vi.useFakeTimers({ toFake: ['Date'], now: validFrom });
  await until(() => reported.length > 1, 'a reload');
  expect(reported).toEqual([expect.stringContaining('is valid only from'), 'reloaded CN=early']);
});

test('logs nothing if the files are rewritten with the same content', async () => {
  replace('second');
  await until(() => reported.length === 1, 'a reload');
  replace('second');
  await pause(POLL_INTERVAL_MS * 10);
  replace('third');
  await until(() => reported.length > 1, 'a reload');
  expect(reported).toEqual(['reloaded CN=second', 'reloaded CN=third']);
});
