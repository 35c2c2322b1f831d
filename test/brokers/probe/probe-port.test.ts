import { createServer as createHttpServer } from 'node:http';
import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type TlsOptions } from 'node:tls';
import { beforeAll, expect, test } from 'vitest';
import { dial, knock } from '../../../src/brokers/probe/dial.ts';
import { probePort } from '../../../src/brokers/probe/probe-port.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';
import { issued, KEYS_TIMEOUT_MS, newAuthority } from '../../net/tls/test-certificates.ts';
import { AS_CONTROLLER, listening, mockBroker } from '../mock-broker.ts';

/** A probe that waits for it fails the test. */
const NEVER_MS = 3_600_000;
const TLS_ALERT = Buffer.of(0x15, 3, 3, 0, 2, 2, 10);

let keys: TlsOptions;
beforeAll(async () => {
  const { certificate: cert, key } = await issued(await newAuthority('authority'), 'broker');
  keys = { cert, key };
}, KEYS_TIMEOUT_MS);

const demandingCertificates = (maxVersion: 'TLSv1.2' | 'TLSv1.3'): Server =>
  createTlsServer({ ...keys, maxVersion, requestCert: true }, mockBroker());
const closing = (): Server => createServer((socket) => socket.destroy());
const web = (): Server => createHttpServer((_, response) => response.end());

test.each<[string, boolean, string, () => Server]>([
  ['a broker', false, 'broker', () => createServer(mockBroker())],
  ['a broker with an unknown certificate', true, 'broker', () => createTlsServer(keys, mockBroker())],
  ['a controller', false, 'controller', () => createServer(mockBroker(AS_CONTROLLER))],
  ['a broker that demands certificates in TLS 1.2', true, 'tls-rejected', () => demandingCertificates('TLSv1.2')],
  ['a broker that demands certificates in TLS 1.3', true, 'tls-rejected', () => demandingCertificates('TLSv1.3')],
  ['a broker that sends a TLS alert', false, 'tls-expected', () => createServer((one) => one.resume().end(TLS_ALERT))],
  ['a web server', false, 'other-program', web],
  ['a web server', true, 'other-program', web],
  ['a proxy without its broker', false, 'closed', closing],
  ['a proxy without its broker', true, 'closed', closing],
])('reports %s, with TLS %s, as %s', async (_, hasTls, kind, newServer) => {
  expect(await probePort(await listening(newServer()), { hasTls, timeoutMs: NEVER_MS })).toEqual({ kind });
});

test.each([false, true])(
  'reports a frozen process as silent, and closes its connection, with TLS %s',
  async (hasTls) => {
    const sockets: Socket[] = [];
    const address = await listening(createServer((socket) => sockets.push(socket.resume())));
    // On a busy machine, the time can be over before the connection is open.
    const isSilent = async (): Promise<boolean> =>
      (await probePort(address, { hasTls, timeoutMs: 50 })).kind === 'silent';
    await until(isSilent, 'a probe that gets no response');
    await until(() => sockets.length > 0 && sockets.every(({ destroyed }) => destroyed), 'the end of the connection');
  },
);

test('reports a port without a listener as refused', async () => {
  const [port = 0] = await freePorts(1);
  const refused = { kind: 'refused', reason: 'ECONNREFUSED' };
  expect(await probePort({ host: '127.0.0.1', port }, { hasTls: false, timeoutMs: NEVER_MS })).toEqual(refused);
  expect(await knock({ host: 'localhost', port }, NEVER_MS)).toEqual(refused);
});

test('knocks at the addresses of a name, and sends nothing', async () => {
  const sockets: Socket[] = [];
  const { port } = await listening(createServer((socket) => sockets.push(socket.resume())));
  expect(await knock({ host: 'localhost', port }, NEVER_MS)).toBeNull();
  await until(() => sockets[0]?.destroyed === true, 'the end of the connection');
  expect(sockets[0]?.bytesRead).toBe(0);
});

test('does not take a cancelled attempt for a refusal', async () => {
  const stop = new AbortController();
  const attempt = dial(await listening(closing()), NEVER_MS, stop.signal);
  stop.abort();
  expect(await attempt).toMatchObject({ kind: 'unreachable' });
});
