/** A client that tries many passwords, and what the others notice. */
import { Agent } from 'node:http';
import { connect, type Socket } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ONLY_THE_ROLE, type Route } from '../../../src/server/http/http-route.ts';
import { json } from '../../../src/server/http/json-response.ts';
import type { Login } from '../../../src/server/http/request-senders.ts';
import { until } from '../../e2e/until.ts';
import { byPassword, callerOf, serve } from './served-routes.ts';

const ROUTES: readonly Route[] = [
  { method: 'GET', path: '/who', role: 'readOnly', needs: ONLY_THE_ROLE, handle: ({ principal }) => json(principal) },
  { method: 'GET', path: '/livez', role: null, handle: () => json('ok') },
];
const ALICE = { status: 200, body: '"User:alice"' };

/** Sends all requests at once, on one connection. */
function pipeline(port: number, logins: readonly string[]): Socket {
  const socket = connect(port, '127.0.0.1');
  onTestFinished(() => void socket.destroy());
  const requestOf = (login: string): string =>
    `GET /who HTTP/1.1\r\nHost: localhost\r\nAuthorization: Basic ${btoa(login)}\r\n\r\n`;
  socket.write(logins.map(requestOf).join(''));
  return socket;
}

const guesses = (count: number): readonly string[] => Array.from({ length: count }, (_, n) => `alice:guess ${n}`);

test('checks no password for a route that needs none', async () => {
  const login = vi.fn(byPassword);
  const { send } = await serve(ROUTES, { login });
  expect(await send('/livez', { auth: 'alice:wrong' })).toMatchObject({ status: 200 });
  expect(login).not.toHaveBeenCalled();
});

test('gives each of the pipelined requests its own sender, and checks their passwords one at a time', async () => {
  const overlaps: number[] = [];
  let running = 0;
  const login: Login = async (name, password) => {
    overlaps.push(running++);
    await new Promise(setImmediate);
    running--;
    return byPassword(name, password);
  };
  const { port } = await serve(ROUTES, { login });
  let received = '';
  pipeline(port, ['alice:right', 'alice:right', 'alice:wrong', 'carol:right']).on('data', (chunk) => {
    received += chunk;
  });
  await until(() => received.includes('User:carol'), 'the last response');
  expect(received.match(/HTTP\/1.1 \d+|"User:\w+"/g)?.join(' ')).toBe(
    'HTTP/1.1 200 "User:alice" HTTP/1.1 200 "User:alice" HTTP/1.1 401 HTTP/1.1 200 "User:carol"',
  );
  expect(overlaps).toEqual([0, 0, 0]);
});

test('lets a new client in ahead of the guesses from its own address', async () => {
  const login = vi.fn(byPassword);
  const { port, send } = await serve(ROUTES, { login });
  for (let count = 0; count < 12; count++) pipeline(port, guesses(16));
  await until(() => login.mock.calls.length >= 12, 'a guess of each connection');
  expect(await send('/who', { auth: 'alice:right' })).toEqual(ALICE);
  expect(login.mock.calls.length).toBeLessThan(12 * 8);
});

test('checks four guesses of an address in a tenth of a second, even if each connection leaves at once', async () => {
  const startsMs: number[] = [];
  const { port } = await serve(ROUTES, {
    login: async () => {
      startsMs.push(performance.now());
      for (const socket of sockets.splice(0)) socket.destroy();
      sockets.push(pipeline(port, guesses(1)));
      return null;
    },
  });
  const sockets = [pipeline(port, guesses(1))];
  await until(() => startsMs.length > 4, 'five guesses');
  // A timer can be early by a millisecond or two.
  expect((startsMs[4] ?? 0) - (startsMs[0] ?? 0)).toBeGreaterThan(90);
});

test('checks a known password again while guesses hold all turns of its address', async () => {
  let version = 0;
  const login = vi.fn<Login>(async (name, password) => {
    if (password !== 'right') return new Promise(() => {});
    const proved = version;
    return { caller: callerOf(name), isCurrent: () => proved === version };
  });
  const { port, send, inUse } = await serve(ROUTES, { login });
  const scraper = { auth: 'alice:right', agent: new Agent({ keepAlive: true, maxSockets: 1 }) };
  onTestFinished(() => scraper.agent.destroy());
  expect(await send('/who', scraper)).toEqual(ALICE);
  for (let count = 0; count < 10; count++) pipeline(port, guesses(12));
  await until(() => (inUse('http_logins') ?? 0) >= 4, 'the guesses');
  version++;
  expect(await send('/who', scraper)).toEqual(ALICE);
  expect(inUse('http_logins')).toBe(4);
});
