import { once } from 'node:events';
import { createServer } from 'node:net';
import { expect, test } from 'vitest';
import { DevProcess } from '../../../src/node/dev/dev-process.ts';
import { freePorts } from '../../e2e/cluster.ts';
import { until } from '../../e2e/until.ts';

test('detects a process that was started by hand, and detects when it exits', async () => {
  const [port = 0] = await freePorts(1);
  const quiet = { logFile: null, onLine: null, onLost: () => undefined };
  const process = new DevProcess({
    name: 'broker-1',
    kind: 'broker',
    id: 1,
    port,
    args: ['true'],
    foreign: true,
    ...quiet,
  });
  await until(() => process.status.state === 'ended', 'the process to end');
  const byHand = createServer((socket) => socket.destroy()).listen(port, '127.0.0.1');
  await until(() => process.status.state === 'external', 'the lab to notice the other process');
  expect(() => process.start()).toThrow('broker-1 is already running');
  expect(() => process.kill()).toThrow('was started outside the lab');
  await once(byHand.close(), 'close');
  await until(() => process.status.state === 'ended', 'the lab to notice its end');
  await process.stop();
});
