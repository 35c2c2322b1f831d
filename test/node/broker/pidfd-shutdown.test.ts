import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { PidfdShutdown, pidfdProblem } from '../../../src/node/broker/pidfd-shutdown.ts';
import { SupervisedProcess } from '../../../src/node/child-process.ts';
import { until } from '../../e2e/until.ts';

/** Has more files open than one turn visits, as far as its limit allows. Its sockets come after them. */
const SERVER = `
  try { for (let i = 0; i < 2100; i++) fs.openSync('/dev/null'); } catch { for (let fd = 900; fd < 910; fd++) fs.closeSync(fd); }
  const server = net.createServer((socket) => socket.on('error', () => {}).on('data', (data) => console.log(String(data))).write('hello'));
  server.listen(0, '127.0.0.1', () => console.log(String(server.address().port)));`;

async function frozenChild(skip: (why: string) => void) {
  const problem = process.platform === 'linux' ? await pidfdProblem() : 'this is not Linux';
  if (problem !== null) skip(problem);
  const lines: string[] = [];
  const child = new SupervisedProcess({
    ...{ args: [process.execPath, '-e', SERVER], foreign: true, logFile: null },
    onLine: (line) => lines.push(line),
    onEnd: () => undefined,
  });
  onTestFinished(() => child.signal('SIGKILL'));
  await until(() => lines.length > 0, 'the port');
  const address = { host: '127.0.0.1', port: Number(lines[0]) };
  const client = connect(address);
  await once(client, 'data');
  const closed = closing(client);
  const pid = child.runningPid ?? 0;
  child.signal('SIGSTOP');
  await until(() => readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') T '), 'the child to stop');
  return { child, pid, lines, address, client, closed };
}

/** A reset is an error, and closes the socket too. */
function closing(socket: Socket): Promise<unknown> {
  return new Promise((resolve) => socket.on('error', resolve).on('close', resolve).resume());
}

test('disconnects the clients of a frozen child, and refuses new ones', async ({ skip }) => {
  const { pid, address, closed } = await frozenChild(skip);
  await new PidfdShutdown().shutDown(pid);
  await closed;
  await expect(once(connect(address), 'connect')).rejects.toMatchObject({ code: 'ECONNREFUSED' });
});

test('discards the waiting requests and connections of a frozen child, which serves again later', async ({ skip }) => {
  const { child, pid, lines, address, client, closed } = await frozenChild(skip);
  const unaccepted = connect(address);
  const allClosed = Promise.all([closed, closing(unaccepted)]);
  for (const socket of [client, unaccepted]) await new Promise((resolve) => socket.write('early', resolve));
  await new PidfdShutdown().disconnect(pid, [address.port]);
  await allClosed;
  child.signal('SIGCONT');
  await closing(connect(address).end('late'));
  await until(() => lines.includes('late'), 'the next request');
  expect(lines.slice(1)).toEqual(['late']);
});

test('leaves the connections to other ports alone', async ({ skip }) => {
  const { child, pid, lines, address, client } = await frozenChild(skip);
  await new PidfdShutdown().disconnect(pid, [address.port - 1]);
  child.signal('SIGCONT');
  client.end('kept');
  await until(() => lines.includes('kept'), 'the request');
});
