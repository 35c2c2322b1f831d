import { chmodSync, closeSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { loadKoffi } from '../../../src/server/runtime/native/koffi.ts';
import { ServiceManager } from '../../../src/server/runtime/service-manager.ts';
import { until } from '../../e2e/until.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-notify-'));
const said = join(folder, 'said');
const linesOf = (): string[] => (existsSync(said) ? readFileSync(said, 'utf8').trim().split('\n') : []);
afterEach(() => rmSync(folder, { recursive: true, force: true }));

test('runs systemd-notify if it cannot send the messages itself', async () => {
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

/** Stands for systemd. The returned function gives all messages so far. */
function listenForDatagrams(address: string): () => readonly string[] {
  const [AF_UNIX, SOCK_DGRAM, MSG_DONTWAIT] = [1, 2, 0x40];
  const libc = loadKoffi().load(null);
  const socket = libc.func('int socket(int, int, int)')(AF_UNIX, SOCK_DGRAM, 0);
  onTestFinished(() => closeSync(socket));
  const name = Buffer.from(`\0\0${address.replace(/^@/, '\0')}`);
  name.writeUInt16LE(AF_UNIX);
  expect(libc.func('int bind(int, void *, int)')(socket, name, name.length)).toBe(0);
  const receive = libc.func('long recv(int, void *, size_t, int)');
  const messages: string[] = [];
  return () => {
    for (const bytes = Buffer.alloc(256); ;) {
      const length = receive(socket, bytes, bytes.length, MSG_DONTWAIT);
      if (length < 0) return messages;
      messages.push(bytes.toString('utf8', 0, length));
    }
  };
}

test.runIf(process.platform === 'linux').each(['a path', 'an abstract name'])(
  'notifies systemd at %s without starting a process',
  async (kind) => {
    const dir = mkdtempSync(join(tmpdir(), 'quorate-notify-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const address = kind === 'a path' ? join(dir, 'socket') : `@${dir}`;
    const received = listenForDatagrams(address);
    const manager = new ServiceManager(() => {}, { PATH: dir, NOTIFY_SOCKET: address, WATCHDOG_USEC: '40000' });
    manager.update(null);
    await until(() => received().length > 2, 'a sign of life');
    manager.stopping();
    await until(() => received().includes('STOPPING=1'), 'the last message');
    expect([...new Set(received())]).toEqual(['STATUS=ready', 'READY=1', 'WATCHDOG=1\nREADY=1', 'STOPPING=1']);
  },
);

test('starts nothing without systemd, and logs once per message if systemd-notify is missing', async () => {
  const problems: string[] = [];
  const log = (_level: string, event: string): unknown => problems.push(event);
  new ServiceManager(log, { PATH: folder }).ready();
  new ServiceManager(log, { PATH: folder, NOTIFY_SOCKET: '/run/none' }).ready();
  await until(() => problems.length > 0, 'a line of the log');
  expect(problems).toEqual(['notify-failed']);
});
