import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { AdminClient } from '../../src/client/admin-client.ts';
import type { Lab, LabProcess, Overview } from '../../src/server/console/api.ts';
import { freePortBlock } from './cluster.ts';
import { isAlive, Program } from './program.ts';
import { until } from './until.ts';

interface Ready {
  readonly console: string;
  readonly controllers: readonly string[];
  readonly pids: Readonly<Record<string, number>>;
}

const dir = mkdtempSync(join(tmpdir(), 'quorate-lab-'));
let dev: Program;
let ready: Ready;
let admin: AdminClient;

beforeAll(async () => {
  const ports = ['--base-port', `${await freePortBlock(3)}`];
  dev = Program.quorate(['dev', '--dir', dir, '--brokers', '0', ...ports, '--output', 'json']);
  await dev.prints(/"ready":true/);
  ready = JSON.parse(dev.stdout) as Ready;
  admin = AdminClient.connect({ bootstrap: ready.controllers });
});
afterAll(async () => {
  await admin?.close();
  await dev?.stop();
  rmSync(dir, { recursive: true, force: true });
});

const lab = async (): Promise<Lab> => (await (await fetch(`${ready.console}api/lab`)).json()) as Lab;
const controller = async (id: number): Promise<LabProcess | undefined> =>
  (await lab()).processes.find((process) => process.id === id);
const order = (body: unknown, headers: Readonly<Record<string, string>> = {}): Promise<Response> =>
  fetch(`${ready.console}api/lab`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'x-quorate-console': '1', ...headers },
    body: JSON.stringify(body),
  });
const act = async (id: number, action: string): Promise<void> => {
  const response = await order({ name: `controller-${id}`, action });
  expect([response.status, await response.text()]).toEqual([200, expect.stringContaining(`controller-${id}`)]);
};
/** Ask again each time: on a busy machine, the leader may change at any moment. */
const leader = async (): Promise<number> => (await admin.describeQuorum()).leaderId;
const untilReplaced = (former: number): Promise<void> =>
  until(async () => (await leader()) !== former, `another leader than ${former}`);
const untilInQuorum = (id: number): Promise<void> =>
  until(async () => {
    const { leader: known } = await admin.describeCluster({ address: ready.controllers[id - 1] ?? '' });
    return known?.id === (await leader());
  }, `controller ${id} to know the leader`);

test('an isolated leader is replaced, and follows the new leader once it is reconnected', async () => {
  const { leaderId } = await admin.describeQuorum();
  await act(leaderId, 'cut-off');
  expect(await controller(leaderId)).toMatchObject({ state: 'running', isCutOff: true });
  await untilReplaced(leaderId);
  const overview = async (): Promise<Overview> =>
    (await (await fetch(`${ready.console}api/overview`)).json()) as Overview;
  await until(async () => (await overview()).leader?.id === (await leader()), 'the console to show the new leader');
  await act(leaderId, 'reconnect');
  await untilInQuorum(leaderId);
});

test('a killed leader is replaced, and can be started again', async () => {
  const { leaderId } = await admin.describeQuorum();
  await act(leaderId, 'kill');
  await until(async () => (await controller(leaderId))?.state === 'ended', 'its end');
  expect((await order({ name: `controller-${leaderId}`, action: 'pause' })).status).toBe(400);
  await untilReplaced(leaderId);
  await act(leaderId, 'start');
  await untilInQuorum(leaderId);
});

test('a paused leader is replaced', async () => {
  const { leaderId } = await admin.describeQuorum();
  await act(leaderId, 'pause');
  await untilReplaced(leaderId);
  await act(leaderId, 'continue');
});

test.each([
  ['an unknown process', { name: 'controller-9', action: 'kill' }, 'allowed: controller-1, controller-2'],
  ['an unknown action', { name: 'controller-1', action: 'toString' }, 'allowed: pause'],
  ['nothing', null, 'name is missing'],
])('rejects a request for %s', async (_what, body, message) => {
  const response = await order(body);
  expect(response.status).toBe(400);
  expect(((await response.json()) as { message: string }).message).toContain(message);
});

test('a request from another site changes nothing', async () => {
  const { processes } = await lab();
  const body = { name: 'controller-1', action: 'kill' };
  expect((await order(body, { origin: 'http://example.org' })).status).toBe(403);
  expect((await order(body, { 'content-type': 'text/plain' })).status).toBe(403);
  expect(await lab()).toEqual({ processes });
});

test('no child process survives kill -9 of dev', async () => {
  await dev.stop('SIGKILL');
  await until(() => !Object.values(ready.pids).some(isAlive), 'the children of a killed dev to end', 10_000);
});
