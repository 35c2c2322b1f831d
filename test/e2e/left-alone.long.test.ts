/** Controllers whose log is not read any more, or whose session ends. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { afterEach, expect, test } from 'vitest';
import type { AdminClient } from '../../src/client/admin-client.ts';
import { Cluster } from './cluster.ts';
import { QUORATE } from './program.ts';
import { until } from './until.ts';

/** More than the buffers of a pipe and of this process can hold, and less than the controller keeps. */
const UNREAD_LINES = 400;

let cluster: Cluster | undefined;
let child: ChildProcess | undefined;
let admin: AdminClient | undefined;

afterEach(async () => {
  child?.kill('SIGKILL');
  await admin?.close();
  await cluster?.destroy();
});

/** Starts the only controller of a cluster. Its output is not read yet. */
async function startUnread(): Promise<{ running: ChildProcess; client: AdminClient }> {
  cluster = await Cluster.create({ controllers: 1 });
  const args = ['controller', '-c', cluster.config, '--node-id', '1'];
  const running = spawn(QUORATE, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  child = running;
  const client = cluster.admin();
  admin = client;
  await client.describeQuorum();
  // Each signal requests a line of figures. It is written before the next command is answered.
  for (let i = 0; i < UNREAD_LINES; i++) {
    running.kill('SIGUSR2');
    await client.describeQuorum();
  }
  return { running, client };
}

test('the controller keeps running while its log is not read, and delivers the buffered lines later', async () => {
  const { running, client } = await startUnread();
  await client.describeQuorum();
  const { stdout } = running;
  if (stdout === null) throw new Error('no pipe');
  const events: string[] = [];
  createInterface({ input: stdout }).on('line', (line) => {
    events.push((JSON.parse(line) as { event: string }).event);
  });
  await until(() => events.filter((event) => event === 'diagnostics').length >= UNREAD_LINES, 'what waited');
  running.kill('SIGTERM');
  expect(await once(running, 'close')).toEqual([0, null]);
  expect(events.at(-1)).toBe('process-stopped');
});

test('the controller shuts down cleanly even if its log is never read', async () => {
  const { running } = await startUnread();
  running.kill('SIGTERM');
  expect(await once(running, 'exit')).toEqual([0, null]);
});

test('on SIGHUP a controller hands over leadership and stops, unless it runs under nohup', async () => {
  const running = await Cluster.create({ controllers: 3, prepare: async (id) => (id === 3 ? ['nohup'] : []) });
  cluster = running;
  running.startAll();
  const client = running.admin();
  admin = client;
  const log = (id: number): string => readFileSync(running.logFile(id), 'utf8');
  // Controller 3 runs under nohup, so it would stay the leader. The transfer is rejected if an election comes first.
  await until(async () => {
    const leads = await running.activeController(client);
    if (leads === 3) await client.transferLeadership(1);
    return leads !== 3;
  }, 'another leader than controller 3');
  const leader = await running.activeController(client);

  running.signal(3, 'SIGHUP');
  running.signal(leader, 'SIGHUP');
  await until(() => !running.isRunning(leader), 'the end of the leader');
  expect(log(leader)).toContain('"process-stopping","reason":"SIGHUP"');
  expect(log(leader)).toContain('"process-stopped","exitCode":0');
  expect(await running.activeController(client)).not.toBe(leader);
  expect(running.isRunning(3)).toBe(true);
  expect(log(3)).not.toContain('process-stopping');
});
