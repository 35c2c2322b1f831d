import { createPrivateKey } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Authority, CertificateAndKey } from '../../../src/net/tls/authority.ts';
import { readTlsFiles } from '../../../src/net/tls/tls-files.ts';
import {
  issued,
  JAVA_DEFAULTS,
  KEYS_TIMEOUT_MS,
  madeElsewhere,
  namelessCertificate,
  newAuthority,
  TestCertificates,
} from './test-certificates.ts';

const NONE = { certificateFile: null, keyFile: null, keyPassword: null, caFile: null };

let certificates: TestCertificates;
let foreign: Authority;

beforeAll(async () => {
  certificates = await TestCertificates.create();
  foreign = await newAuthority('Foreign authority');
}, KEYS_TIMEOUT_MS);
afterAll(() => certificates.remove());

test('reads and summarizes the certificate, key and authorities', async () => {
  const { context, certificate } = readTlsFiles(await certificates.files('one'), Date.now());
  expect(certificate).toMatchObject({ subject: 'CN=one', issuer: 'CN=Test authority' });
  expect(context).toMatchObject({ minVersion: 'TLSv1.2', cert: expect.stringContaining('BEGIN CERTIFICATE') });
});

test("uses Node's default authorities and no certificate if no files are given", () => {
  expect(readTlsFiles(NONE, Date.now())).toMatchObject({ context: { minVersion: 'TLSv1.2' }, certificate: null });
});

test("leaves the verdict to Node's authorities if a Kafka file has no trust store and the machine has no Java", () => {
  const { context } = readTlsFiles({ ...NONE, java: JAVA_DEFAULTS }, Date.now());
  expect(context.ca).toBeUndefined();
  expect(context.javaTrust).toBeUndefined();
});

test('reads an encrypted key, rejects a wrong password, and never prints the password', async () => {
  const { certificate, key } = await certificates.issue('secret');
  const options = { type: 'pkcs8', format: 'pem', cipher: 'aes-256-cbc', passphrase: 'right' } as const;
  const files = certificates.put('secret', { certificate, key: String(createPrivateKey(key).export(options)) });
  expect(readTlsFiles({ ...files, keyPassword: 'right' }, Date.now()).certificate?.subject).toBe('CN=secret');
  expect(() => readTlsFiles({ ...files, keyPassword: 'wrong' }, Date.now())).toThrow(
    `${files.keyFile} holds no private key in PEM form, or the password is wrong`,
  );
  expect(() => readTlsFiles(files, Date.now())).toThrow('or the key needs a password and none is given');
});

test('reads a certificate without a subject', async () => {
  const files = certificates.put('nameless', await namelessCertificate(foreign));
  expect(readTlsFiles(files, Date.now()).certificate).toMatchObject({ subject: '', issuer: 'CN=Foreign authority' });
});

test('accepts a server-only certificate for a server, but not if it is also the client certificate', async () => {
  const usage = (purpose: object): Promise<CertificateAndKey> =>
    madeElsewhere(foreign, [{ name: 'commonName', value: 'x' }], [{ name: 'extKeyUsage', ...purpose }]);
  const serving = certificates.put('serving', await usage({ serverAuth: true }));
  expect(readTlsFiles({ ...serving, purposes: ['server'] }, Date.now()).certificate?.subject).toBe('CN=x');
  expect(() => readTlsFiles({ ...serving, purposes: ['server', 'client'] }, Date.now())).toThrow(
    `the certificate in ${serving.certificateFile} is for servers only`,
  );
  const asking = certificates.put('asking', await usage({ clientAuth: true }));
  expect(() => readTlsFiles({ ...asking, purposes: ['server'] }, Date.now())).toThrow('is not valid for servers');
  const any = { ...(await certificates.files('any')), purposes: ['server', 'client'] } as const;
  expect(readTlsFiles(any, Date.now()).certificate?.subject).toBe('CN=any');
});

test('names the file in each error', async () => {
  const files = await certificates.files('two');
  const other = certificates.put('other', await issued(foreign, 'other'));
  const expired = await certificates.files('expired', 'expired', -1);
  const weak = certificates.put('weak', await namelessCertificate(foreign, 512));
  const empty = certificates.write('empty.pem', 'nothing\n');
  const refusals: [object, string][] = [
    [{ certificateFile: '/nowhere/a.crt' }, 'cannot read the certificate file /nowhere/a.crt: there is no such file'],
    [{ certificateFile: empty }, `${empty} holds no certificate in PEM form`],
    [{ keyFile: empty }, `${empty} holds no private key in PEM form`],
    [{ keyFile: null }, 'a certificate needs its key: give both files, or none'],
    [{ keyFile: other.keyFile }, `the key in ${other.keyFile} does not belong to the certificate in`],
    [{ caFile: empty }, `${empty} holds no certificate in PEM form`],
    [weak, `the certificate in ${weak.certificateFile} cannot be used: `],
    [expired, `the certificate in ${expired.certificateFile} expired on `],
  ];
  for (const [change, message] of refusals) {
    expect(() => readTlsFiles({ ...files, ...change }, Date.now())).toThrow(message);
  }
  expect(() => readTlsFiles(files, Date.now() - 20 * 86_400_000)).toThrow('is the clock of this machine right?');
});
