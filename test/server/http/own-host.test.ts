/** Requests under a domain that another web site has pointed at the controller. */
import { connect, createServer } from 'node:tls';
import { expect, test } from 'vitest';
import { parseConfig } from '../../../src/config/load-config.ts';
import { nodeConfig } from '../../../src/config/node-config.ts';
import { ONLY_THE_ROLE, type Route } from '../../../src/server/http/http-route.ts';
import { json } from '../../../src/server/http/json-response.ts';
import { CONSOLE_HEADER } from '../../../src/server/http/same-site.ts';
import { namesOf } from '../../../src/server/runtime/http-routes.ts';
import { KEYS_TIMEOUT_MS, newAuthority } from '../../net/tls/test-certificates.ts';
import { byPassword, callerOf, serve } from './served-routes.ts';

const GUARDED = { method: 'GET', role: 'readOnly', needs: ONLY_THE_ROLE, handle: () => json('payroll') } as const;
const ROUTES: readonly Route[] = [
  { ...GUARDED, path: '/api/topics' },
  { ...GUARDED, path: '/api/changes', method: 'POST' },
  { ...GUARDED, path: '/api/check', isProbe: true, handle: ({ query }) => json('payroll', Number(query.get('is'))) },
  { ...GUARDED, path: '/metrics' },
  { method: 'GET', path: '/api/lab', role: null, handle: GUARDED.handle },
  { method: 'GET', path: '/livez', role: null, handle: GUARDED.handle },
];
const FOREIGN = { headers: { host: 'games.example:9190' } };
const changeAt = (host: string) => ({
  method: 'POST',
  headers: { host, [CONSOLE_HEADER]: '1', 'content-type': 'application/json' },
});

function namesIn(hostNames: string): readonly string[] {
  const lines = [
    'process.roles=controller',
    'node.id=1',
    'log.dirs=/var/lib/kafka',
    'controller.listener.names=CONTROLLER',
    'listeners=CONTROLLER://kafka-1:9093',
    'controller.quorum.voters=1@kafka-1:9093',
    `quorate.console.hostNames=${hostNames}`,
  ];
  const { config } = parseConfig('/etc/server.properties', lines.join('\n'), { hostname: 'h', environment: {} });
  return [...namesOf(nodeConfig(config, null))];
}

test.each(['/api/topics', '/api/lab'])('refuses %s under a foreign name, and names the setting', async (path) => {
  const { send } = await serve(ROUTES);
  expect(await send(path, FOREIGN)).toEqual({ status: 403, body: expect.stringContaining('console.hostNames') });
});

test.each([
  ['10.1.2.3:9190', 200],
  ['[::1]:9190', 200],
  ['localhost:8080', 200],
  ['KAFKA-1.:9190', 200],
  ['console.corp.example', 200],
  ['a.b.svc.cluster.local:9190', 200],
  ['notsvc.cluster.local', 403],
  ['console.corp.example.games.example', 403],
  ['localhost.games.example', 403],
  ['not a host', 403],
])('responds to reads and changes under the host %s with %i', async (host, status) => {
  const { send } = await serve(ROUTES, { names: namesIn('Console.corp.example, *.svc.cluster.local') });
  expect(await send('/api/topics', { headers: { host } })).toMatchObject({ status });
  expect(await send('/api/changes', changeAt(host))).toMatchObject({ status });
});

test.each(['*', 'https://console.example', 'console.example:443'])('rejects %s as a host name', (name) => {
  expect(() => namesIn(name)).toThrow(/quorate\.console\.hostNames: .*without a port/);
});

test.each(['/metrics', '/livez'])('serves %s under any name', async (path) => {
  expect(await (await serve(ROUTES)).send(path, FOREIGN)).toMatchObject({ status: 200 });
});

test.each([200, 503])('gives a probe the status %i under any name, but nothing of the metadata', async (status) => {
  const { send } = await serve(ROUTES);
  expect(await send(`/api/check?is=${status}`, FOREIGN)).toEqual({
    status,
    body: expect.not.stringContaining('payroll'),
  });
});

test('lets a user with a password read under any name, but change nothing there', async () => {
  const { send } = await serve(ROUTES, { login: byPassword });
  const auth = 'alice:right';
  expect(await send('/api/topics', FOREIGN)).toMatchObject({ status: 401 });
  expect(await send('/api/topics', { ...FOREIGN, auth })).toMatchObject({ status: 200 });
  expect(await send('/api/changes', { ...changeAt('games.example'), auth })).toMatchObject({ status: 403 });
});

test('does not take a wrong password as a reason to serve a client with a certificate', async () => {
  const { send } = await serve(ROUTES, { caller: callerOf('alice'), login: byPassword });
  expect(await send('/api/topics', { ...FOREIGN, auth: 'alice:wrong' })).toMatchObject({ status: 403 });
});

test('serves the names in its own certificate', { timeout: KEYS_TIMEOUT_MS }, async () => {
  const names = { commonName: 'node', hosts: ['console.example'] };
  const validity = { validFrom: new Date(), validTo: new Date(Date.now() + 3_600_000) };
  const { certificate: cert, key } = await (await newAuthority('ca')).issue({ ...names, ...validity });
  const { send, port } = await serve(ROUTES, { serverOf: (take) => createServer({ cert, key }, take) });
  const createConnection = () => connect({ host: '127.0.0.1', port, rejectUnauthorized: false });
  const statusAt = async (host: string) => (await send('/api/topics', { createConnection, headers: { host } })).status;
  expect(await statusAt('console.example')).toBe(200);
  expect(await statusAt('games.example')).toBe(403);
});
