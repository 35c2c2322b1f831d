import { chmodSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { ServiceManager } from '../../../src/server/runtime/service-manager.ts';
import { until } from '../../e2e/until.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-notify-'));
const said = join(folder, 'said');
const linesOf = (): string[] => (existsSync(said) ? readFileSync(said, 'utf8').trim().split('\n') : []);
afterEach(() => rmSync(folder, { recursive: true, force: true }));

test('notifies systemd that the controller is ready, alive, and stopping', async () => {
  writeFileSync(join(folder, 'systemd-notify'), `#!/bin/sh\necho "$*" >>${said}\n`);
  chmodSync(join(folder, 'systemd-notify'), 0o755);
  const problems: unknown[] = [];
  const env = { PATH: `${folder}:/usr/bin:/bin`, NOTIFY_SOCKET: '/run/none', WATCHDOG_USEC: '40000' };
  const manager = new ServiceManager((...line) => problems.push(line), env);
  manager.ready();
  await until(() => linesOf().filter((line) => line.startsWith('WATCHDOG=1')).length > 1, 'two signs of life');
  manager.stopping();
  await until(() => linesOf().includes('STOPPING=1'), 'the last message');
  // Each sign of life repeats the first message, which an old systemd may have dropped.
  expect([...new Set(linesOf())]).toEqual(['--ready', 'WATCHDOG=1 --ready', 'STOPPING=1']);
  expect(problems).toEqual([]);
});

test('starts nothing without systemd, and logs once per message if systemd-notify is missing', async () => {
  const problems: string[] = [];
  const log = (_level: string, event: string): unknown => problems.push(event);
  new ServiceManager(log, { PATH: folder }).ready();
  new ServiceManager(log, { PATH: folder, NOTIFY_SOCKET: '/run/none' }).ready();
  await until(() => problems.length > 0, 'a line of the log');
  expect(problems).toEqual(['notify-failed']);
});
