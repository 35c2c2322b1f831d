/** One client takes as much as it can, and another one is served all the same. */
import { once } from 'node:events';
import { Agent } from 'node:http';
import { connect } from 'node:net';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type HttpResponse, ONLY_THE_ROLE, type Route } from '../../../src/server/http/http-route.ts';
import { json } from '../../../src/server/http/json-response.ts';
import { until } from '../../e2e/until.ts';
import { byPassword, callerOf, serve } from './served-routes.ts';

const GUARDED = { method: 'GET', role: 'readOnly', needs: ONLY_THE_ROLE } as const;
const EVENTS: Route = { ...GUARDED, path: '/api/events', handle: () => ({ events: () => () => {} }) };
const METRICS: Route = { ...GUARDED, path: '/metrics', handle: () => json('ok') };
const [ALICE, CAROL] = [{ auth: 'alice:right' }, { auth: 'carol:right' }];

/** A read that ends when the test says so. */
function slowRead(): { readonly route: Route; readonly running: (() => void)[] } {
  const running: (() => void)[] = [];
  const handle = () => new Promise<HttpResponse>((resolve) => running.push(() => resolve(json('done'))));
  return { route: { ...GUARDED, path: '/api/slow', handle }, running };
}

test('ends an event stream of the user who has the most, and refuses that user more', async () => {
  const { open, send, inUse } = await serve([EVENTS], { login: byPassword });
  const oldest = await open('/api/events', ALICE);
  for (let count = 1; count < 100; count++) await open('/api/events', ALICE);
  expect(await send('/api/events', ALICE)).toEqual({ status: 503, body: expect.stringContaining('close') });
  expect((await open('/api/events', CAROL)).statusCode).toBe(200);
  await once(oldest.resume(), 'end');
  expect(inUse('event_streams')).toBe(100);
});

test('frees the event streams that wait behind another one when their connection closes', async () => {
  const { port, inUse } = await serve([EVENTS]);
  const socket = connect(port, '127.0.0.1');
  socket.write('GET /api/events HTTP/1.1\r\nHost: localhost\r\n\r\n'.repeat(3));
  await until(() => inUse('event_streams') === 3, 'the streams');
  socket.destroy();
  await until(() => inUse('http_connections') === 0, 'the end of the connection');
  expect(inUse('event_streams')).toBe(0);
});

test("keeps a user's idle connection while a client without a login opens more than the limit", async () => {
  const login = vi.fn(byPassword);
  const { port, send, http } = await serve([METRICS], { login });
  const scraper = { ...ALICE, agent: new Agent({ keepAlive: true }) };
  onTestFinished(() => scraper.agent.destroy());
  await send('/metrics', scraper);
  for (let count = 0; count < 510; count++) {
    const socket = connect(port, '127.0.0.1').on('error', () => {});
    onTestFinished(() => void socket.destroy());
    socket.write('GET /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n');
    await once(socket, 'data');
  }
  expect(http.bounds().find(({ name }) => name === 'http_connections')?.refused).toBeGreaterThan(0);
  expect(await send('/metrics', scraper)).toMatchObject({ status: 200 });
  // On a new connection, the password would have been checked again.
  expect(login).toHaveBeenCalledOnce();
});

test('runs sixteen reads of a user at a time, beside its scrapes and the reads of others', async () => {
  const { route, running } = slowRead();
  const login = vi.fn(byPassword);
  const { send } = await serve([route, METRICS], { login });
  const reads = Array.from({ length: 17 }, () => send('/api/slow', ALICE));
  await until(() => login.mock.calls.length === 17 && running.length >= 16, 'the reads');
  expect(await send('/metrics', ALICE)).toMatchObject({ status: 200 });
  expect(running).toHaveLength(16);
  reads.push(send('/api/slow', CAROL));
  await until(() => running.length === 17, "the other user's read");
  for (const end of running.splice(0)) end();
  await until(() => running.length === 1, 'the read that has waited');
  running[0]?.();
  expect(new Set((await Promise.all(reads)).map(({ status }) => status))).toEqual(new Set([200]));
});

test('refuses a read whose password was changed while it waited for its turn', async () => {
  const { route, running } = slowRead();
  let isCurrent = true;
  const login = vi.fn(async () => (isCurrent ? { caller: callerOf('alice'), isCurrent: () => isCurrent } : null));
  const { send } = await serve([route], { login });
  const reads = Array.from({ length: 17 }, () => send('/api/slow', ALICE));
  await until(() => login.mock.calls.length === 17 && running.length >= 16, 'the reads');
  isCurrent = false;
  for (const end of running) end();
  expect((await Promise.all(reads)).filter(({ status }) => status === 401)).toHaveLength(1);
});
