import { once } from 'node:events';
import { connect } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { PidfdShutdown, pidfdProblem } from '../../../src/node/broker/pidfd-shutdown.ts';
import { SupervisedProcess } from '../../../src/node/child-process.ts';
import { until } from '../../e2e/until.ts';

/** Has more files open than one turn visits, as far as its limit allows. Its sockets come after them. */
const SERVER = `
  try { for (let i = 0; i < 2100; i++) fs.openSync('/dev/null'); } catch { for (let fd = 900; fd < 910; fd++) fs.closeSync(fd); }
  const server = net.createServer((socket) => socket.on('error', () => {}).write('hello'));
  server.listen(0, '127.0.0.1', () => console.log(String(server.address().port)));`;

test('disconnects the clients of a frozen child, and refuses new ones', async ({ skip }) => {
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
  const closed = once(client, 'close');
  child.signal('SIGSTOP');
  await new PidfdShutdown().shutDown(child.runningPid ?? 0);
  await closed;
  await expect(once(connect(address), 'connect')).rejects.toMatchObject({ code: 'ECONNREFUSED' });
});
